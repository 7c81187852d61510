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

void write_price(JsonWriter& json, const char* key, const Price& price) {
  json.key(key).begin_object(true);
  json.key("produce_p99_s").raw(seconds_text(price.latency));
  json.key("longest_silence_s").raw(seconds_text(price.silence));
  json.end_object();
}

void write(JsonWriter& json, const Trial& trial, SymptomKind kind) {
  json.begin_object();
  json.key("set").string(trial.change.set);
  json.key("outcome").string(kOutcomes[static_cast<std::size_t>(trial.outcome)]);
  if (trial.outcome < Trial::Outcome::refused) write_amount(json, "left", kind, trial.left);
  write_message(json, "message", outcome_message(trial, kind));
  if (!trial.found.empty()) json.key("found").string(trial.found);
  if (trial.outcome == Trial::Outcome::other_harm) {
    json.key("instead").string(name(trial.instead));
    write_amount(json, "more", trial.instead, trial.more);
  }
  if (trial.outcome <= Trial::Outcome::sometimes) {
    json.key("further_seeds").integer(static_cast<std::int64_t>(trial.seeds));
    json.key("saved").integer(static_cast<std::int64_t>(trial.saved));
    if (trial.change.usual) json.key("kafkas_default").boolean(true);
    if (!trial.change.gives_up.empty()) json.key("gives_up").string(say(trial.change.gives_up));
    write_price(json, "before", trial.before);
    write_price(json, "after", trial.after);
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
  json.key("harm").string(name(answer.complaint.kind));
  json.key("of").string(answer.complaint.of);
  write_amount(json, "amount", answer.complaint.kind, answer.amount);
  json.key("cause").string(id_of(answer.finding.explanation.cause));
  json.key("says").begin_array();
  for (const std::string& one : answer.says()) json.string(one);
  json.end_array();
  write_message(json, "headline", answer.headline);
  write_message(json, "rule", rule_of(answer.finding.explanation.cause));
  json.key("finding");
  if (answer.finding.symptom)
    write_finding(json, answer.finding);
  else
    json.null();
  json.key("confirmed").boolean(answer.finding.explanation.cause != Cause::unknown);
  json.key("needs").begin_array(true);
  for (const std::string& one : answer.needed) json.string(one);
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
  for (const Leg& step : answer.journey) {
    json.begin_object(true);
    json.key("at_s").raw(seconds_text(step.at - kStart));
    json.key("text").string(step.message.text());
    write_message(json, "message", step.message);
    json.key("event").raw(std::to_string(step.event));
    json.end_object();
  }
  json.end_array();
  json.key("changes").begin_array();
  for (const Trial& trial : answer.trials) write(json, trial, answer.complaint.kind);
  json.end_array();
  if (answer.danger) {
    json.key("danger").begin_object();
    json.key("fault").string(answer.danger->fault);
    json.key("struck_s").raw(seconds_text(answer.danger->struck - kStart));
    json.key("from_s").raw(seconds_text(answer.danger->from - kStart));
    json.key("to_s").raw(seconds_text(answer.danger->to - kStart));
    json.end_object();
  }
  json.key("spared_variants").begin_array(true);
  for (const std::string& one : answer.others) json.string(one);
  json.end_array();
  json.key("besides").begin_array();
  for (const auto& [kind, text] : answer.besides) {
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
