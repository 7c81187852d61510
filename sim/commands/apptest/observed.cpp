#include "sim/commands/apptest/observed.hpp"

#include <cctype>

#include "sim/common/util/files.hpp"

namespace kafkasim::sim::apptest {
namespace {

std::optional<std::int64_t> known(const JsonValue& value) {
  const std::optional<std::uint64_t> number = value.unsigned_integer();
  return number ? std::optional{static_cast<std::int64_t>(*number)} : std::nullopt;
}

ObservedApplication read_application(const std::string& name, const JsonValue& requests, const JsonValue& records) {
  using Field = std::pair<const char*, std::int64_t ObservedApplication::*>;
  using Of = ObservedApplication;
  Of read{name, requests["topics"].strings(), requests["acks"].strings(),
          requests["lacks_idempotence"].text() == "true", requests["commits_in_transactions"].text() == "true"};
  for (const auto& [key, member] : {Field{"sent", &Of::sent}, Field{"lost", &Of::lost},
                                    Field{"duplicated", &Of::duplicated}, Field{"reordered", &Of::reordered}})
    read.*member = known(records[key]).value_or(0);
  constexpr Field kOfRequests[] = {{"connections", &Of::connections},
                                   {"committed_transactions", &Of::transactions},
                                   {"stored", &Of::stored},
                                   {"extra_copies", &Of::extra_copies},
                                   {"probable_retries", &Of::probable_retries},
                                   {"resent", &Of::resent},
                                   {"equal_records", &Of::equal_records},
                                   {"abandoned_rejected", &Of::abandoned_rejected},
                                   {"abandoned_unfinished", &Of::abandoned_unfinished},
                                   {"received", &Of::received},
                                   {"offset_commits", &Of::offset_commits},
                                   {"uncommitted_reads", &Of::uncommitted_reads},
                                   {"aborted_reads", &Of::aborted_reads},
                                   {"poll_timeouts", &Of::poll_timeouts}};
  for (const auto& [key, member] : kOfRequests) read.*member = known(requests[key]).value_or(0);
  return read;
}

std::string as_sentence(std::string text) {
  if (text.empty()) return text;
  text.front() = static_cast<char>(std::toupper(static_cast<unsigned char>(text.front())));
  return text.ends_with('.') ? text : text + ".";
}

}  // namespace

std::optional<Observed> read_observed(const std::filesystem::path& file) {
  const JsonValue result = read_json(file);
  Observed observed;
  for (const std::string& name : result["applications"].keys())
    observed.applications.push_back(read_application(name, result["applications"][name], result["records"][name]));
  if (observed.applications.empty()) return std::nullopt;
  for (const std::string& name : result["real_groups"].keys()) {
    const JsonValue group = result["real_groups"][name];
    observed.groups.push_back({name, known(group["skipped"]), known(group["processed"]), known(group["unprocessed"]),
                               known(group["fetched"]), known(group["refetched"]),
                               group["has_uncommitted"].text() == "true"});
  }
  for (const JsonValue& expectation : result["expectations"].elements()) {
    if (expectation["holds"].text() == "true") continue;
    if (expectation["text"].string() == "the command succeeds") observed.failure = expectation["value"].string();
    observed.failed_expectations.push_back(expectation["text"].string());
  }
  for (const JsonValue& entry : result["timeline"].elements())
    if (entry["struck"].elements().empty() || entry["got"].string() == "no members") observed.has_idle_entry = true;
  for (const char* list : {"findings", "story"})
    for (const JsonValue& line : result[list].elements())
      observed.reasons.try_emplace(line["message"]["id"].string(), as_sentence(line["why"].string()));
  return observed;
}

}  // namespace kafkasim::sim::apptest
