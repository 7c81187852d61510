#include "sim/advice/symptoms/admin_checks.hpp"

#include <algorithm>

#include "sim/advice/symptoms/finding_choice.hpp"

namespace kafkasim::sim {
namespace {

// The clause with the error code in the key event of a timeline entry. Null if the entry did not fail.
const Message* error_clause(const StoryLine& line) {
  if (line.reasons.empty() || line.reasons.front().type != ClauseType::error) return nullptr;
  return &line.reasons.front().message;
}

bool admin_check_timed_out(const ExpectationResult& check) { return check.value == "REQUEST_TIMED_OUT"; }

// Whether `line` reports that the feature version which `request` asks for was rejected.
bool rejects_requested_version(const StoryLine& line, const StoryLine& request) {
  if (line.at < request.at || line.type() != ClauseType::finalize_rejected) return false;
  const MessageArgument* rejected = line.events.front().message.find("required");
  const MessageArgument* requested = request.events.front().message.find("version");
  return rejected->names == requested->names;
}

// Whether the key event has an error code, followed by the reason that there is no controller.
bool fails_for_lack_of_controller(const StoryLine& line) {
  return line.reasons.size() > 1 && line.reasons[0].type == ClauseType::error &&
         line.reasons[1].type == ClauseType::no_controller;
}

}  // namespace

const StoryLine* rejected_request(const Result& result, const ExpectationResult& expected) {
  if (!expected.of_call || admin_check_timed_out(expected)) return nullptr;
  for (const StoryLine& line : result.story) {
    const bool is_request = line.type() == ClauseType::admin_request || line.type() == ClauseType::finalize_request;
    if (!is_request || line.at != expected.at) continue;
    const Message* error = error_clause(line);
    if (error != nullptr && *error->find("result") == MessageArgument{"result", expected.value}) return &line;
  }
  return nullptr;
}

std::vector<Message> rejection_reasons(const Result& result, const StoryLine& request) {
  if (const MessageArgument* meaning = error_clause(request)->find("meaning")) return meaning->messages;
  // For a request to finalize a feature version, a separate key event has the reason.
  if (request.type() != ClauseType::finalize_request) return {};
  for (const StoryLine& line : result.story)
    if (rejects_requested_version(line, request)) return {line.message(), line.reason()};
  return {};
}

bool timed_out_without_controller(const Result& result, const ExpectationResult& expected) {
  if (!expected.of_call || !admin_check_timed_out(expected)) return false;
  const Finding* outage = select(result, {.kind = SymptomKind::controller}).finding;
  if (outage == nullptr) return false;
  return std::ranges::any_of(result.story, [&](const StoryLine& line) {
    return line.at >= outage->from && line.at < outage->to && fails_for_lack_of_controller(line);
  });
}

}  // namespace kafkasim::sim
