#include "sim/scenario/import/applications/spring_listeners.hpp"

#include <algorithm>

#include "sim/scenario/import/applications/clients.hpp"

namespace kafkasim::sim {
namespace {

constexpr const char* kExampleFailures = "0.1%";

}  // namespace

void add_default_error_handler(ImportedClient& consumer, bool takes_batches, ImportedConfig& imported) {
  consumer.keys.insert({{"on.failure/fail", kExampleFailures},
                        {"on.failure/retries", "9"},
                        {"on.failure/backoff", "0s"},
                        {"on.failure/then", "skip"}});
  imported.remark(
      "on.failure is Spring's default error handler: it retries a record nine times, and then skips it. If your code "
      "has another handler, change `then`, for example to dead_letter(TOPIC). If the listener never throws, remove "
      "on.failure.");
  if (takes_batches)
    imported.remark("For a batch listener, Spring skips the whole batch. The scenario skips a record.");
}

void add_binding_retries(ImportedClient& consumer, const BindingRetries& retries, ImportedConfig& imported) {
  const bool is_retried = retries.attempts > 1 && !retries.takes_batches;
  const std::string& topic = retries.dead_letter_topic;
  // The exception then reaches the container.
  if (!is_retried && topic.empty()) return add_default_error_handler(consumer, retries.takes_batches, imported);
  std::string keys = std::string{"fail: "} + kExampleFailures;
  if (is_retried) {
    const int first_ms = std::min(retries.first_backoff_ms, retries.longest_backoff_ms);
    keys += ", retries: " + std::to_string(retries.attempts - 1) + ", backoff: " + std::to_string(first_ms) +
            "ms, backoff.max: " + std::to_string(retries.longest_backoff_ms) + "ms";
  }
  keys += ", then: " + (topic.empty() ? "skip" : "dead_letter(" + topic + ")");
  consumer.binding_handler = "{ " + keys + " }";
  if (retries.takes_batches)
    imported.remark("In batch mode, an exception fails the whole batch. With on.failure, it fails a record.");
}

void add_start_commit(ImportedClient& consumer) {
  const std::string reset = setting_of(consumer, "auto.offset.reset");
  if (reset.empty() || reset == "latest") consumer.keys["on.assigned"] = "commit";  // assignmentCommitOption
}

}  // namespace kafkasim::sim
