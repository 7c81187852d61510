// The answer on the terminal.
#include <algorithm>

#include "core/base/stable_order.hpp"
#include "sim/commands/why/answer.hpp"
#include "sim/common/text/number_format.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kClock = 10;

std::string paragraph(const std::string& text, std::size_t indent, std::size_t columns) {
  std::string out;
  for (const std::string& line : wrap(text, columns - indent)) out += std::string(indent, ' ') + line + "\n";
  return out;
}

// A time, and what happened then.
std::string moment(Instant at, const std::string& text, std::size_t columns) {
  std::string out;
  const std::string clock = pad_left(clock_text(at), kClock);
  for (const std::string& line : wrap(text, columns - kClock - 4))
    out += "  " + (out.empty() ? clock : std::string(kClock, ' ')) + "  " + line + "\n";
  return out;
}

Message outcome_of(const Trial& trial, SymptomKind kind) {
  const Message left = amount_message(kind, trial.left);
  const bool gone = trial.left == 0 || !trial.found.empty();
  const Message effect{gone ? (trial.found.empty() ? "fix.prevents" : "fix.passes") : "fix.reduces", {{"left", left}}};
  const MessageArgument value =
      trial.found.empty() ? MessageArgument{"value", left} : MessageArgument{"value", trial.found};
  switch (trial.outcome) {
    case Trial::Outcome::saved:
      return trial.seeds == trial.wanted ? effect
                                         : Message{"fix.few-seeds", {{"effect", effect}, {"seeds", trial.seeds}}};
    case Trial::Outcome::sometimes:
      return {trial.seeds > 0     ? "fix.some-seeds"
              : trial.wanted == 0 ? "fix.one-seed"
                                  : "fix.only-seed",
              {{"effect", effect}, {"saved", trial.saved}, {"seeds", trial.seeds}}};
    case Trial::Outcome::no_help:
      return {trial.eases ? "fix.eases" : "fix.no-help", {value}};
    case Trial::Outcome::other_harm:
      return {"fix.other-harm", {{"harm", name(trial.instead)}, {"amount", amount_message(trial.instead, trial.more)}}};
    case Trial::Outcome::postponed:
      return {trial.window > Duration{} ? "fix.postponed" : "fix.still-pending",
              {{"window", trial.window}, {"left", left}}};
    case Trial::Outcome::unfinished:
      return {"fix.unfinished"};
    case Trial::Outcome::no_test:
      return {"fix.no-test"};
    case Trial::Outcome::in_force:
      return {"fix.in-force"};
    case Trial::Outcome::refused:
      break;
  }
  return {};
}

// What a change costs, if that is more than a little.
std::vector<Message> costs_of(const Trial& trial) {
  std::vector<Message> costs;
  if (trial.change.usual) costs.emplace_back("fix.default");
  if (trial.outcome > Trial::Outcome::sometimes) return costs;
  const auto add = [&](std::string_view id, Duration before, Duration after) {
    if (std::max(before, after) > 20ms && std::max(before, after) > std::min(before, after) * 5 / 4)
      costs.push_back({id, {{"before", before}, {"after", after}}});
  };
  add("fix.latency", trial.before.latency, trial.after.latency);
  add("fix.outage", trial.before.silence, trial.after.silence);
  if (trial.window > Duration{}) costs.push_back({"fix.window", {{"window", trial.window}}});
  if (!trial.change.gives_up.empty()) costs.emplace_back(trial.change.gives_up);
  return costs;
}

std::string trials_text(const Answer& answer, std::size_t columns) {
  std::vector<const Trial*> shown;
  for (const Trial& trial : answer.trials)
    if (trial.outcome != Trial::Outcome::refused) shown.push_back(&trial);
  if (shown.empty()) return "";
  stable_order(shown, [](const Trial* a, const Trial* b) { return a->outcome < b->outcome; });
  std::string text =
      "\n  " + say(shown.front()->outcome <= Trial::Outcome::sometimes ? "why.fixes" : "why.no-fix") + "\n";
  for (const Trial* trial : shown)
    text += "    " + trial->change.set + "\n" +
            paragraph(outcome_message(*trial, answer.complaint.kind).text(), 6, columns);
  return text;
}

std::string cause_text(const Answer& answer, std::size_t columns) {
  std::string text;
  const auto add = [&](const std::string& sentences) {
    text += sentences.empty() ? "" : paragraph(sentences, 2, columns);
  };
  const Finding& finding = answer.finding;
  const auto [reasons, rule] = answer.says();
  add((finding.symptom && !(finding.symptom == answer.headline) ? finding.symptom.sentence() + " " : "") + reasons);
  add(rule);
  if (finding.kind == SymptomKind::failed && answer.of_all > answer.amount)
    add(say("why.stored-anyway", {{"count", answer.of_all - answer.amount}}));
  if (answer.share > finding.amount) add(say("why.largest", {{"share", answer.share}}));
  if (answer.share > 0 && answer.share < answer.of_all)
    add(say("why.share", {{"share", answer.share}, {"all", answer.of_all}}));
  std::vector<std::string> needed = answer.needed;
  std::sort(needed.begin(), needed.end());
  needed.erase(std::unique(needed.begin(), needed.end()), needed.end());
  if (!needed.empty()) add(say(answer.needed.size() == 1 ? "why.needs" : "why.needs-each", {{"entries", needed}}));
  return text.empty() ? text : "\n" + text;
}

}  // namespace

Message outcome_message(const Trial& trial, SymptomKind kind) {
  const Message outcome = outcome_of(trial, kind);
  const std::vector<Message> costs = costs_of(trial);
  return !outcome || costs.empty() ? outcome : Message{"fix.with-costs", {{"outcome", outcome}, {"costs", costs}}};
}

Message danger_message(const Danger& danger) {
  return {
      danger.always ? "why.danger" : "why.danger-sometimes",
      {{"fault", danger.fault},
       {"from", danger.from},
       {"to", danger.to},
       {"at", danger.struck},
       {"limit", (danger.earlier && danger.from > kStart) || danger.later ? Message{"why.danger-limit"} : Message{}}}};
}

std::string answer_text(const Answer& answer, std::size_t columns) {
  std::string text = paragraph(
      say("why.title",
          {{"headline", answer.headline}, {"variant", answer.variant}, {"seed", std::to_string(answer.seed)}}),
      0, columns);
  text += cause_text(answer, columns);
  if (!answer.story.empty())
    text += "\n  " + say(answer.finding.explanation.cause == Cause::unknown ? "why.main-events" : "why.events") + "\n";
  for (const StoryLine& line : answer.story)
    text += moment(line.at, line.text() + (line.reason ? "  (" + line.reason.text() + ")" : ""), columns);
  if (!answer.journey.empty())
    text += "\n  " + say("why.record", {{"record", answer.record}, {"place", answer.place}}) + "\n";
  for (const Leg& step : answer.journey) text += moment(step.at, step.message.text(), columns);
  text += trials_text(answer, columns);
  std::vector<Message> notes;
  if (answer.danger) notes.push_back(danger_message(*answer.danger));
  if (answer.shortened_to > 0) notes.push_back({"why.shortened", {{"seeds", answer.shortened_to + 1}}});
  for (const auto& [kind, headline] : answer.besides)
    notes.push_back({"why.besides", {{"headline", headline}, {"harm", name(kind)}}});
  if (!answer.others.empty()) notes.push_back({"why.other-variants", {{"variants", answer.others}}});
  if (!notes.empty()) text += "\n";
  for (const Message& note : notes) text += paragraph(note.text(), 2, columns);
  return text;
}

}  // namespace kafkasim::sim
