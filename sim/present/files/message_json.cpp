#include "sim/present/files/message_json.hpp"

#include <utility>

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/record/result/finding.hpp"
#include "sim/record/result/incident.hpp"
#include "sim/record/result/problem.hpp"
#include "sim/record/result/reasons.hpp"

namespace kafkasim::sim {
namespace {

void write_message_value(JsonWriter& json, const Message& message);

void write_argument(JsonWriter& json, const MessageArgument& argument) {
  using enum MessageArgument::Type;
  if (argument.type == duration || argument.type == time)
    return void(json.raw(seconds_text(Duration{argument.number})));
  if (argument.type == rate) return void(json.raw(millis_text(Duration{argument.number * 1000})));
  if (argument.type == count || argument.type == bytes) return void(json.integer(argument.number));
  const bool several = argument.names.size() + argument.messages.size() > 1;
  if (several) json.begin_array(true);
  for (const std::string& text : argument.names) json.string(text);
  for (const Message& part : argument.messages) write_message_value(json, part);
  if (several) json.end_array();
}

void write_message_value(JsonWriter& json, const Message& message) {
  json.begin_object(true);
  json.field("id", message.id());
  json.key("args").begin_object(true);
  for (const MessageArgument& argument : message.arguments()) write_argument(json.key(argument.name), argument);
  json.end_object();
  json.end_object();
}

// The clauses of a wait that has several phases are grouped: a state, its faults and facts, and its length.
Message reason_by_steps(const Explanation& explanation) {
  std::vector<std::pair<const FindingStep*, std::vector<Message>>> steps;
  std::vector<Message> faults;  // they join the next group
  std::size_t states = 0;
  for (const FindingStep& step : explanation.steps) {
    const FindingStep* state = step.is_observed() ? &step : nullptr;
    states += step.is_observed() ? 1U : 0U;
    if (step.is_fault()) {
      faults.push_back(step.clause);
      continue;
    }
    if (steps.empty() || state != nullptr) steps.emplace_back(state, std::vector<Message>{});
    steps.back().second.push_back(clauses({step.clause, clauses(std::exchange(faults, {}))}));
  }
  if (states < 2) return explanation.reason();
  steps.back().second.push_back(clauses(faults));
  std::vector<Message> parts;
  Instant previous_end = kNever;
  for (const auto& [state, members] : steps) {
    parts.push_back(clauses(members));
    if (state == nullptr || !state->continuous) continue;
    const Span span = state->times.front();
    parts.back() = {"share.time",
                    {{"then", previous_end <= span.begin ? "then" : ""},
                     {"time", span.end - span.begin},
                     {"reason", parts.back()}}};
    previous_end = span.end;
  }
  return clauses(parts);
}

void write_step(JsonWriter& json, const FindingStep& step) {
  json.begin_object(true);
  json.fields({{"kind", name(step.kind)},
               {"at_s", JsonText{step.stamp.known() ? seconds_text(step.stamp.at - kStart) : "null"}},
               {"event", JsonText{step.stamp.event != 0 ? std::to_string(step.stamp.event) : "null"}},
               {"hosts", step.host_names},
               {"text", step.clause.text()}});
  json.end_object();
}

}  // namespace

Message without_intervals(const Message& reason) {
  if (const MessageArgument* state = reason.find("state"); state != nullptr && reason.id().starts_with("observed."))
    return state->messages.front();
  std::vector<Message> parts = reason.parts();
  if (parts.size() > 1)
    for (Message& part : parts) part = without_intervals(part);
  return clauses(parts);
}

void write_message(JsonWriter& json, std::string_view key, const Message& message) {
  json.key(key);
  if (message)
    write_message_value(json, message);
  else
    json.null();
}

void write_problem(JsonWriter& json, const Result& result, const Problem& problem) {
  const auto amount = [&](std::int64_t value) {
    return JsonText{is_time(problem.kind) ? seconds_text(Duration{value}) : std::to_string(value)};
  };
  const auto time = [](Instant at) { return JsonText{at == kNever ? "null" : seconds_text(at - kStart)}; };
  json.begin_object();
  json.fields({{"metric", JsonScalar::or_null(id_of(problem.figure))},
               {"kind", name(problem.kind)},
               {"client", JsonScalar::or_null(problem.client)},
               {"text", problem.statement.sentence()},
               {"total", amount(problem.total)},
               {"is_sum", problem.is_sum},
               {"unexplained", amount(problem.unexplained)}});
  json.key("parts").list(problem.parts, [&](const ProblemPart& part) {
    json.record(
        {{"amount", amount(part.amount)},
         {"from", time(part.span.begin)},
         {"to", time(part.span.end)},
         {"cause", JsonScalar::or_null(id_of(
                       part.findings.empty() ? Cause::unknown
                                             : findings_of(result, problem)[part.findings.front()].explanation.cause))},
         {"text", reason_sentences(part.reasons)}});
  });
  json.end_object();
}

void write_incident(JsonWriter& json, const Incident& incident) {
  const auto time = [](Instant at) { return JsonText{seconds_text(at - kStart)}; };
  json.begin_object();
  json.fields(
      {{"from_s", time(incident.span.begin)}, {"to_s", time(incident.span.end)}, {"start_up", incident.of_start_up}});
  json.key("events").list(incident.events, [&](const IncidentEvent& event) {
    json.record({{"at_s", time(event.at)}, {"text", event.message.text()}});
  });
  json.key("figures").list(incident.figures, [&](const IncidentFigure& figure) {
    json.begin_object(true);
    json.fields({{"metric", id_of(figure_of(figure.measure))},
                 {"client", figure.client},
                 {"longest_s", JsonText{seconds_text(figure.time)}},
                 {"from_s", time(figure.longest.begin)},
                 {"to_s", time(figure.longest.end)},
                 {"open", figure.is_open},
                 {"episodes", figure.episodes},
                 {"all_partitions", figure.all_partitions}});
    json.key("partitions").list(figure.partitions, [&](const PartitionWait& wait) {
      json.record({{"partition", wait.partition}, {"from_s", time(wait.span.begin)}, {"to_s", time(wait.span.end)}});
    });
    json.end_object();
  });
  json.key("waits").list(incident.waits, [&](const ExplainedWait& wait) {
    json.record({{"metric", id_of(figure_of(wait.measure))},
                 {"of", wait.finding.client},
                 {"from_s", time(wait.span.begin)},
                 {"to_s", time(wait.span.end)},
                 {"cause", JsonScalar::or_null(id_of(wait.finding.explanation.cause))},
                 {"text", reason_sentences(wait.sentences)}});
  });
  json.end_object();
}

void write_finding(JsonWriter& json, const Finding& finding) {
  json.begin_object(true);
  json.fields({{"harm", name(finding.kind)}, {"cause", id_of(finding.explanation.cause)}, {"of", finding.client}});
  json.field("type", name(finding.type()));
  json.key("partitions").begin_array(true);
  for (const std::string& partition : finding.partition_names) json.string(partition);
  json.end_array();
  json.fields(
      {{"from", JsonText{seconds_text(finding.from - kStart)}}, {"to", JsonText{seconds_text(finding.to - kStart)}}});
  json.key("amount").raw(is_time(finding.kind) ? seconds_text(Duration{finding.amount})
                                               : std::to_string(finding.amount));
  json.fields({{"text", finding.symptom.text()},
               {"why", reason_sentences(timed_reasons(finding.explanation.steps, &finding))}});
  write_message(json, "message", finding.symptom);
  write_message(json, "reason", reason_by_steps(finding.explanation));
  json.key("observations").begin_array(true);
  for (const FindingStep& state : finding.explanation.steps)
    for (const Span& span : state.times) {
      json.begin_object(true);
      json.fields({{"from_s", JsonText{seconds_text(span.begin - kStart)}},
                   {"to_s", JsonText{seconds_text(span.end - kStart)}},
                   {"throughout", state.continuous}});
      write_message(json, "state", state.clause);
      json.end_object();
    }
  json.end_array();
  json.key("steps").list(finding.explanation.steps, [&](const FindingStep& step) { write_step(json, step); }, true);
  json.key("evidence").begin_array(true);
  for (const std::uint64_t event : finding.explanation.evidence) json.raw(std::to_string(event));
  json.end_array();
  json.end_object();
}

}  // namespace kafkasim::sim
