#include "sim/present/advice/answer_json.hpp"

#include <algorithm>

#include "sim/advice/symptoms/subject.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/present/advice/remedy_text.hpp"
#include "sim/present/files/message_json.hpp"
#include "sim/present/files/problem_json.hpp"
#include "sim/record/result/reasons.hpp"

namespace kafkasim::sim {
namespace {

// By OutcomeGroup.
constexpr const char* kOutcomes[] = {"saves",     "sometimes",  "no_help", "other_harm", "no_test",
                                     "postponed", "unfinished", "refused", "in_force"};

void write_amount(JsonWriter& json, const char* key, SymptomKind kind, std::int64_t amount) {
  if (amount == kNotRecovered)
    json.field(key, kNotRecoveredText);
  else if (is_time(kind))
    json.key(key).raw(seconds_text(Duration{amount}));
  else
    json.field(key, amount);
}

void write_cost(JsonWriter& json, const char* key, const ProducerPerformance& cost) {
  json.key(key).record({{"produce_p99_s", JsonText{seconds_text(cost.latency)}},
                        {"longest_silence_s", JsonText{seconds_text(cost.longest_outage)}}});
}

// The producer's latency and outage, if a fix changes them noticeably in either direction.
std::vector<Message> changed_producer_figures(const Remedy& remedy) {
  constexpr Duration kNoticeable = 20ms;
  std::vector<Message> figures;
  if (!remedy.removes_symptom()) return figures;
  const auto add = [&](std::string_view id, Duration before, Duration after) {
    if (std::max(before, after) > std::max(kNoticeable, std::min(before, after) * 5 / 4))
      figures.push_back({id, {{"before", before}, {"after", after}}});
  };
  if (remedy.effect.after.acked > 0)
    add(remedy.effect.before.acked > 0 ? "fix.latency" : "fix.first-latency", remedy.effect.before.latency,
        remedy.effect.after.latency);
  add("fix.outage", remedy.effect.before.longest_outage, remedy.effect.after.longest_outage);
  return figures;
}

void write_remedy(JsonWriter& json, const Remedy& remedy, SymptomKind kind) {
  json.begin_object();
  json.field("set", remedy.proposal.change.text());
  if (remedy.proposal.prerequisite) json.field("with", remedy.proposal.prerequisite->text());
  json.field("outcome", kOutcomes[static_cast<std::size_t>(remedy.group())]);
  if (remedy.confirmation.lacks_whole_run ||
      (remedy.is<outcomes::PreventsSometimes>() && remedy.confirmation.needed_run > Duration{}))
    json.field("unconfirmed", true);
  if (remedy.group() < OutcomeGroup::rejected) write_amount(json, "left", kind, remedy.effect.remaining);
  if (remedy.confirmation.longer_run > Duration{})
    json.key("duration_s").raw(seconds_text(remedy.confirmation.longer_run));
  write_message(json, "message", outcome_message(remedy, kind, changed_producer_figures(remedy)));
  json.key("costs").list(remedy.effect.costs, [&](const Message& cost) {
    json.begin_object(true);
    json.field("text", cost.text());
    write_message(json, "message", cost);
    json.end_object();
  });
  json.key("risks").list(remedy.proposal.risks,
                         [&](std::string_view risk) { json.record({{"id", risk}, {"text", say(risk)}}); });
  if (!remedy.effect.expectation_value.empty()) json.field("found", remedy.effect.expectation_value);
  if (const auto* other = std::get_if<outcomes::CausesOtherSymptom>(&remedy.outcome)) {
    json.field("instead", name(other->kind));
    write_amount(json, "more", other->kind, other->amount);
  }
  if (remedy.removes_symptom()) {
    json.fields({{"further_seeds", static_cast<std::int64_t>(remedy.confirmation.seeds.tested)},
                 {"saved", static_cast<std::int64_t>(remedy.confirmation.seeds.prevented)},
                 {"other_targets", remedy.confirmation.targets}});
    if (remedy.proposal.restores_default) json.field("kafkas_default", true);
    if (remedy.proposal.weakens_guarantee()) json.field("gives_up", say(remedy.proposal.weakened_guarantee));
    write_cost(json, "before", remedy.effect.before);
    write_cost(json, "after", remedy.effect.after);
  }
  json.end_object();
}

}  // namespace

void write_figure(JsonWriter& json, const std::optional<FigureValue>& figure) {
  if (!figure) return void(json.key("figure").null());
  const FigureRow& row = row_of(figure->figure);
  const std::string number = row.is_time() ? seconds_text(Duration{figure->amount}) : std::to_string(figure->amount);
  json.key("figure").record(
      {{"metric", figure_call(row.figure, figure->client)},
       {"label", row.label},
       {"value", figure->amount == kNotRecovered ? JsonScalar{kNotRecoveredText} : JsonScalar{JsonText{number}}}});
}

static void write_late_wait(JsonWriter& json, const Answer& answer) {
  if (answer.late_wait.empty()) return;
  json.key("late_wait").list(answer.late_wait, [&](const Message& statement) {
    json.begin_object(true);
    json.field("text", statement.sentence());
    write_message(json, "message", statement);
    json.end_object();
  });
}

std::string answer_json(const Answer& answer) {
  JsonWriter json;
  json.begin_object();
  json.fields({{"scenario", answer.scenario}, {"variant", answer.variant}});
  json.key("seed").raw(std::to_string(answer.seed));
  if (!answer.caveat.empty()) json.field("caveat", answer.caveat);
  json.fields({{"harm", symptom_name(answer.symptom)}, {"of", answer.symptom.client}});
  write_amount(json, "amount", answer.symptom.kind, answer.amount);
  write_figure(json, answer.figure);
  json.field("metric", answer.symptom.metric.expression());
  write_amount(json, "baseline", answer.symptom.kind, answer.symptom.original_amount);
  json.field("cause", id_of(answer.finding.explanation.cause));
  write_message(json, "headline", answer.headline);
  json.key("says").list(answer.causes(true), [&](const std::string& line) { json.string(line); });
  if (answer.problem)
    write_problem(json.key("problem"), *answer.problem);
  else
    json.key("problem").null();
  json.field("confirmed", answer.finding.explanation.cause != Cause::unknown);
  json.key("needs").list(answer.blame.needed, [&](const std::string& entry) { json.string(entry); }, true);
  json.key("reruns").list(answer.blame.statements, [&](const Message& statement) {
    json.begin_object(true);
    json.field("text", statement.text());
    write_message(json, "message", statement);
    json.end_object();
  });
  write_message(json, "absent", answer.absent_problem);
  if (answer.throughput) write_message(json, "throughput", answer.throughput);
  write_late_wait(json, answer);
  json.field("explains", answer.share);
  json.key("story").begin_array();
  for (const StoryLine& line : answer.story) {
    json.begin_object(true);
    json.fields({{"at_s", JsonText{seconds_text(line.at - kStart)}},
                 {"text", line.text()},
                 {"why", reason_text(line.reason())}});
    write_message(json, "message", line.message());
    write_message(json, "reason", line.reason());
    json.key("event").raw(std::to_string(line.event));
    json.end_object();
  }
  json.end_array();
  json.field("record", answer.record);
  json.key("journey").begin_array();
  for (const RecordEvent& step : answer.record_events) {
    json.begin_object(true);
    json.fields({{"at_s", JsonText{seconds_text(step.at - kStart)}}, {"text", step.message.text()}});
    write_message(json, "message", step.message);
    json.key("event").raw(std::to_string(step.event));
    json.end_object();
  }
  json.end_array();
  json.key("changes").begin_array();
  for (const Remedy* remedy : in_order_of_use(answer.remedies)) write_remedy(json, *remedy, answer.symptom.kind);
  json.end_array();
  if (answer.left_out > Duration{}) json.field("reruns_left_out_s", JsonText{seconds_text(answer.left_out)});
  if (answer.fault_window) {
    json.key("danger").record({{"fault", answer.fault_window->fault},
                               {"struck_s", JsonText{seconds_text(answer.fault_window->original_time - kStart)}},
                               {"from_s", JsonText{seconds_text(answer.fault_window->from - kStart)}},
                               {"to_s", JsonText{seconds_text(answer.fault_window->to - kStart)}}},
                              false);
  }
  json.key("spared_variants").begin_array(true);
  for (const std::string& variant : answer.unaffected_variants) json.string(variant);
  json.end_array();
  json.key("besides").begin_array();
  for (const OtherProblem& other : answer.other_problems) {
    json.begin_object(true);
    json.fields({{"harm", subject_of_kind(other.problem)}, {"says", other.problem.statement.text()}});
    json.field("cause", id_of(other.cause));
    write_message(json, "message", other.note);
    json.end_object();
  }
  json.end_array();
  json.end_object();
  return json.take();
}

}  // namespace kafkasim::sim
