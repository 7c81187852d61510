#include "sim/import/applications/spring_listeners.hpp"

#include <algorithm>

#include "sim/import/applications/clients.hpp"

namespace kafkasim::sim {
namespace {

// A configuration does not say which records fail.
constexpr const char* kNoFailures = "0%";

}  // namespace

void add_default_error_handler(ImportedClient& consumer, bool takes_batches, ImportedConfig& imported) {
  consumer.keys.insert({{"on.failure/fail", kNoFailures},
                        {"on.failure/retries", "9"},
                        {"on.failure/backoff", "0s"},
                        {"on.failure/then", "skip"}});
  imported.remark(
      "on.failure is Spring's default error handler: it retries a record nine times, and then skips it. If your code "
      "has another handler, change `then`, for example to dead_letter(TOPIC). No record fails until you raise `fail`.");
  if (takes_batches)
    imported.remark("For a batch listener, Spring skips the whole batch. The scenario skips a record.");
}

void add_binding_retries(ImportedClient& consumer, const BindingRetries& retries, ImportedConfig& imported) {
  const bool is_retried = retries.attempts > 1 && !retries.takes_batches;
  const std::string& topic = retries.dead_letter_topic;
  // The exception then reaches the container.
  if (!is_retried && topic.empty()) return add_default_error_handler(consumer, retries.takes_batches, imported);
  consumer.keys.insert(
      {{"on.failure/fail", kNoFailures}, {"on.failure/then", topic.empty() ? "skip" : "dead_letter(" + topic + ")"}});
  if (is_retried) {
    const int first_ms = std::min(retries.first_backoff_ms, retries.longest_backoff_ms);
    consumer.keys.insert({{"on.failure/retries", std::to_string(retries.attempts - 1)},
                          {"on.failure/backoff", std::to_string(first_ms) + "ms"},
                          {"on.failure/backoff.max", std::to_string(retries.longest_backoff_ms) + "ms"}});
  }
  imported.remark(
      "on.failure is the error handling of the Spring Cloud Stream binding. No record fails until you raise `fail`.");
  if (retries.takes_batches)
    imported.remark("In batch mode, an exception fails the whole batch. With on.failure, it fails a record.");
}

void add_start_commit(ImportedClient& consumer) {
  const std::string reset = setting_of(consumer, "auto.offset.reset");
  if (reset.empty() || reset == "latest") consumer.keys["on.assigned"] = "commit";  // assignmentCommitOption
}

}  // namespace kafkasim::sim
