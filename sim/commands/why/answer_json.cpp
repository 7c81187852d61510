#include "sim/commands/why/answer.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/present/files/message_json.hpp"

namespace kafkasim::sim {
namespace {

constexpr const char* kOutcomes[] = {"saves",     "sometimes",  "no_help", "other_harm", "no_test",
                                     "postponed", "unfinished", "refused", "in_force"};

void write_amount(JsonWriter& json, const char* key, SymptomKind kind, std::int64_t amount) {
  if (is_time(kind))
    json.key(key).raw(seconds_text(Duration{amount}));
  else
    json.key(key).integer(amount);
}

void write_cost(JsonWriter& json, const char* key, const ProducerCost& cost) {
  json.key(key).begin_object(true);
  json.key("produce_p99_s").raw(seconds_text(cost.latency));
  json.key("longest_silence_s").raw(seconds_text(cost.longest_outage));
  json.end_object();
}

void write_remedy(JsonWriter& json, const Remedy& remedy, SymptomKind kind) {
  json.begin_object();
  json.key("set").string(remedy.change.set);
  if (!remedy.change.prerequisite.empty()) json.key("with").string(remedy.change.prerequisite);
  json.key("outcome").string(kOutcomes[static_cast<std::size_t>(remedy.outcome)]);
  if (remedy.outcome < Remedy::Outcome::rejected) write_amount(json, "left", kind, remedy.remaining);
  write_message(json, "message", outcome_message(remedy, kind));
  if (!remedy.expectation_value.empty()) json.key("found").string(remedy.expectation_value);
  if (remedy.outcome == Remedy::Outcome::other_symptom) {
    json.key("instead").string(name(remedy.other_kind));
    write_amount(json, "more", remedy.other_kind, remedy.other_amount);
  }
  if (remedy.outcome <= Remedy::Outcome::sometimes) {
    json.key("further_seeds").integer(static_cast<std::int64_t>(remedy.seeds_tested));
    json.key("saved").integer(static_cast<std::int64_t>(remedy.seeds_prevented));
    if (remedy.change.restores_default) json.key("kafkas_default").boolean(true);
    if (!remedy.change.tradeoff.empty()) json.key("gives_up").string(say(remedy.change.tradeoff));
    write_cost(json, "before", remedy.before);
    write_cost(json, "after", remedy.after);
  }
  json.end_object();
}

}  // namespace

std::string answer_json(const Answer& answer) {
  JsonWriter json;
  json.begin_object();
  json.key("scenario").string(answer.scenario);
  json.key("variant").string(answer.variant);
  json.key("seed").raw(std::to_string(answer.seed));
  json.key("harm").string(subject_name(answer.symptom));
  json.key("of").string(answer.symptom.client);
  write_amount(json, "amount", answer.symptom.kind, answer.amount);
  json.key("cause").string(id_of(answer.finding.explanation.cause));
  json.key("says").begin_array();
  for (const std::string& paragraph : answer.cause_paragraphs()) json.string(paragraph);
  json.end_array();
  write_message(json, "headline", answer.headline);
  write_message(json, "rule", rule_of(answer.finding.explanation.cause, answer.finding.variant));
  json.key("finding");
  if (answer.finding.symptom)
    write_finding(json, answer.finding);
  else
    json.null();
  json.key("confirmed").boolean(answer.finding.explanation.cause != Cause::unknown);
  json.key("needs").begin_array(true);
  for (const std::string& entry : answer.needed) json.string(entry);
  json.end_array();
  json.key("explains").integer(answer.share);
  json.key("story").begin_array();
  for (const StoryLine& line : answer.story) {
    json.begin_object(true);
    json.key("at_s").raw(seconds_text(line.at - kStart));
    json.key("text").string(line.text());
    json.key("why").string(line.reason.text());
    write_message(json, "message", line.message);
    write_message(json, "reason", line.reason);
    json.key("event").raw(std::to_string(line.event));
    json.end_object();
  }
  json.end_array();
  json.key("record").string(answer.record);
  json.key("journey").begin_array();
  for (const RecordEvent& step : answer.record_events) {
    json.begin_object(true);
    json.key("at_s").raw(seconds_text(step.at - kStart));
    json.key("text").string(step.message.text());
    write_message(json, "message", step.message);
    json.key("event").raw(std::to_string(step.event));
    json.end_object();
  }
  json.end_array();
  json.key("changes").begin_array();
  for (const Remedy& remedy : answer.remedies) write_remedy(json, remedy, answer.symptom.kind);
  json.end_array();
  if (answer.fault_window) {
    json.key("danger").begin_object();
    json.key("fault").string(answer.fault_window->fault);
    json.key("struck_s").raw(seconds_text(answer.fault_window->original_time - kStart));
    json.key("from_s").raw(seconds_text(answer.fault_window->from - kStart));
    json.key("to_s").raw(seconds_text(answer.fault_window->to - kStart));
    json.end_object();
  }
  json.key("spared_variants").begin_array(true);
  for (const std::string& variant : answer.unaffected_variants) json.string(variant);
  json.end_array();
  json.key("besides").begin_array();
  for (const auto& [kind, text] : answer.other_symptoms) {
    json.begin_object(true);
    json.key("harm").string(name(kind));
    json.key("says").string(text.text());
    json.end_object();
  }
  json.end_array();
  json.end_object();
  return json.take();
}

}  // namespace kafkasim::sim
