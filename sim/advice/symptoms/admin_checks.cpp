#include "sim/advice/symptoms/admin_checks.hpp"

#include <algorithm>

#include "sim/advice/symptoms/finding_choice.hpp"

namespace kafkasim::sim {
namespace {

// The clause of a timeline entry's key event that has its error code, or null.
const Message* error_clause(const StoryLine& line) {
  return !line.reasons.empty() && line.reasons.front().type == ClauseType::error ? &line.reasons.front().message
                                                                                 : nullptr;
}

}  // namespace

const StoryLine* rejected_request(const Result& result, const ExpectationResult& expected) {
  if (!expected.of_call || expected.value == "REQUEST_TIMED_OUT") return nullptr;
  for (const StoryLine& line : result.story) {
    const bool is_request = line.type() == ClauseType::admin_request || line.type() == ClauseType::finalize_request;
    const Message* error = line.at == expected.at && is_request ? error_clause(line) : nullptr;
    if (error != nullptr && *error->find("result") == MessageArgument{"result", expected.value}) return &line;
  }
  return nullptr;
}

std::vector<Message> rejection_reasons(const Result& result, const StoryLine& request) {
  if (const MessageArgument* meaning = error_clause(request)->find("meaning")) return meaning->messages;
  if (request.type() != ClauseType::finalize_request) return {};
  for (const StoryLine& line : result.story)
    if (line.at >= request.at && line.type() == ClauseType::finalize_rejected &&
        line.events.front().message.find("required")->names == request.events.front().message.find("version")->names)
      return {line.message(), line.reason()};
  return {};
}

bool timed_out_without_controller(const Result& result, const ExpectationResult& expected) {
  if (!expected.of_call || expected.value != "REQUEST_TIMED_OUT") return false;
  const Finding* outage = select(result, {SymptomKind::controller}).finding;
  return outage != nullptr && std::ranges::any_of(result.story, [&](const StoryLine& line) {
           return line.at >= outage->from && line.at < outage->to && line.reasons.size() > 1 &&
                  line.reasons[0].type == ClauseType::error && line.reasons[1].type == ClauseType::no_controller;
         });
}

}  // namespace kafkasim::sim
