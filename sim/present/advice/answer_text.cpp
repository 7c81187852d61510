#include "sim/present/advice/answer_text.hpp"

#include <algorithm>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/advice/symptoms/measured_costs.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/record/result/reasons.hpp"
#include "sim/scenario/reader/short_keys.hpp"

namespace kafkasim::sim {
namespace {

bool eases(const Remedy& remedy) { return remedy.outcome == Remedy::Outcome::no_help && remedy.partly_reduced; }

bool is_useful(const Remedy& remedy) {
  return remedy.outcome <= Remedy::Outcome::sometimes || eases(remedy) ||
         (remedy.outcome == Remedy::Outcome::no_help && (remedy.raises_throughput || remedy.other_gain));
}

bool has_no_effect(const Remedy& remedy) {
  return remedy.outcome == Remedy::Outcome::already_set || remedy.outcome == Remedy::Outcome::inconclusive ||
         (remedy.outcome == Remedy::Outcome::no_help && !is_useful(remedy) && !remedy.is_worse);
}

Message wait_message(std::string_view id, const GroupWait& wait) {
  return {
      id,
      {{"figure", change_message(wait.figure)}, {"group", wait.group}, {"waited", wait.before}, {"waits", wait.after}}};
}

Message outcome_of(const Remedy& remedy, SymptomKind kind) {
  const bool checked = !remedy.expectation_value.empty();
  const Message left = amount_message(kind, remedy.remaining);
  const Message before = amount_message(kind, remedy.baseline);
  const MessageArgument from =
      checked ? MessageArgument{"before", remedy.expectation_baseline} : MessageArgument{"before", before};
  const MessageArgument value =
      checked ? MessageArgument{"value", remedy.expectation_value} : MessageArgument{"value", left};
  const bool gone = remedy.remaining == 0 && !remedy.helps_by_chance();
  Message effect{checked ? "fix.passes" : gone ? "fix.prevents" : "fix.reduces", {from, value, {"left", left}}};
  if (!checked && remedy.baseline == 0) effect = {"fix.passes"};
  if (remedy.longer_wait) return wait_message("fix.longer-wait", *remedy.longer_wait).set(from).set(value);
  if (remedy.only_fetches) return {"fix.only-fetches"};
  switch (remedy.outcome) {
    case Remedy::Outcome::prevents:
      return remedy.seeds_tested == remedy.seeds_wanted
                 ? effect.set({"seeds", remedy.seeds_tested})
                 : Message{"fix.few-seeds", {{"effect", effect}, {"seeds", remedy.seeds_tested}}};
    case Remedy::Outcome::sometimes:
      if (!checked && remedy.seeds_tested > 0 && remedy.seeds_lower == remedy.seeds_tested && remedy.most_left > 0)
        return {"fix.reduced-seeds",
                {{"effect", effect}, {"seeds", remedy.seeds_tested}, {"left", amount_message(kind, remedy.most_left)}}};
      return {remedy.seeds_prevented > 0 ? "fix.some-seeds"
              : remedy.seeds_tested > 0  ? "fix.no-other-seed"
              : remedy.seeds_wanted == 0 ? "fix.one-seed"
                                         : "fix.only-seed",
              {{"effect", effect}, {"saved", remedy.seeds_prevented}, {"seeds", remedy.seeds_tested}}};
    case Remedy::Outcome::no_help:
      if (remedy.raises_throughput)
        return {"fix.throughput", {{"before", remedy.before.acked}, {"after", remedy.after.acked}}};
      if (remedy.is_worse) return {"fix.worse", {from, value, {"figure", remedy.worse_figure}}};
      if (remedy.failed_target) return Message{remedy.failed_target}.set(from).set(value);
      // A value that grows by 5 % is an effect too.
      if (const bool grows = !checked && remedy.remaining - remedy.baseline > remedy.baseline / 20;
          remedy.has_no_gain && !remedy.other_gain && !grows)
        return {"fix.no-effect", {from, value}};
      return {!eases(remedy) ? "fix.no-help" : remedy.should_rise ? "fix.improves" : "fix.eases", {from, value}};
    case Remedy::Outcome::other_symptom:
      return {"fix.other-harm",
              {{"effect", effect},
               {"figure", remedy.worse_figure},
               {"harm", name(remedy.other_kind)},
               {"amount", amount_message(remedy.other_kind, remedy.other_amount)}}};
    case Remedy::Outcome::postponed:
      if (kind == SymptomKind::skipped && remedy.remaining == 0) return {"fix.still-unread"};
      return {remedy.extended_duration > Duration{} ? "fix.postponed" : "fix.still-pending",
              {{"window", remedy.extended_duration}, {"left", left}}};
    case Remedy::Outcome::unfinished:
      return {"fix.unfinished"};
    case Remedy::Outcome::inconclusive:
      return {remedy.avoids_fault ? "fix.avoids-fault" : "fix.no-test"};
    case Remedy::Outcome::already_set:
      return {"fix.in-force"};
    case Remedy::Outcome::rejected:
      break;
  }
  return {};
}

// The remarks that follow the outcome in brackets.
std::vector<Message> costs_of(const Remedy& remedy, const std::vector<Message>& figures) {
  std::vector<Message> costs;
  if (remedy.change.restores_default) costs.emplace_back("fix.default");
  costs.append_range(figures);
  if (!is_useful(remedy) && remedy.outcome != Remedy::Outcome::other_symptom) return costs;
  if (remedy.extended_duration > Duration{}) costs.push_back({"fix.window", {{"window", remedy.extended_duration}}});
  if (remedy.targets_tested > 0) costs.push_back({"fix.targets", {{"count", remedy.targets_tested}}});
  if (remedy.remaining_wait) costs.push_back(wait_message("fix.still-waits", *remedy.remaining_wait));
  if (!remedy.change.tradeoff.empty()) costs.emplace_back(remedy.change.tradeoff);
  return costs;
}

// The lines of the answer's events that its causes do not replace: a few faults and reactions, without their reasons.
std::vector<const StoryLine*> short_events(const Answer& answer) {
  constexpr std::size_t kMostEvents = 4;
  const bool has_history = has_record_history(answer.symptom.kind);
  if (!answer.record_events.empty() || (answer.has_cause() && !has_history)) return {};
  std::vector<const StoryLine*> lines;
  bool has_reaction = false;
  for (const StoryLine& line : answer.story) {
    // A line with a finding states a part of the harm.
    if (!line.findings.empty() || line.minor || lines.size() == kMostEvents) continue;
    lines.push_back(&line);
    has_reaction = has_reaction || line.kind != StoryKind::fault;
  }
  if (!has_reaction) lines.clear();
  return lines;
}

}  // namespace

Message outcome_message(const Remedy& remedy, SymptomKind kind, const std::vector<Message>& figures) {
  Message outcome = outcome_of(remedy, kind);
  if (Message gain = remedy.other_gain; gain && remedy.outcome == Remedy::Outcome::no_help) {
    gain.set({"outcome", outcome});
    outcome = std::move(gain);
  }
  if (remedy.outcome == Remedy::Outcome::sometimes && remedy.needed_duration > Duration{})
    outcome = {"fix.too-short", {{"outcome", outcome}, {"window", remedy.needed_duration}}};
  if (remedy.is_unconfirmed) outcome = {"fix.unconfirmed", {{"outcome", outcome}}};
  const std::vector<Message> costs = costs_of(remedy, figures);
  return !outcome || costs.empty() ? outcome : Message{"fix.with-costs", {{"outcome", outcome}, {"costs", costs}}};
}

std::vector<std::string> remedy_warnings(const Remedy& remedy) {
  std::vector<std::string> warnings;
  if (!is_useful(remedy) || remedy.is_worse) return warnings;
  if (!remedy.costs.empty()) warnings.push_back(Message{"fix.costs", {{"costs", remedy.costs}}}.sentence());
  for (const std::string_view risk : remedy.change.risks)
    warnings.push_back(Message{"fix.risk", {{"risk", Message{risk}}}}.sentence());
  return warnings;
}

std::vector<const Remedy*> in_order_of_use(const std::vector<Remedy>& remedies) {
  std::vector<const Remedy*> ordered;
  for (const Remedy& remedy : remedies) ordered.push_back(&remedy);
  const auto rank = [](const Remedy& remedy) {
    const bool in_part = remedy.outcome > Remedy::Outcome::sometimes && !remedy.raises_throughput;
    return std::array<int, 8>{!remedy.change.tradeoff.empty(),
                              has_no_effect(remedy),
                              in_part && remedy.is_worse,
                              !is_useful(remedy),
                              in_part || remedy.helps_by_chance(),
                              remedy.remaining_wait.has_value(),
                              static_cast<int>(remedy.change.priority),
                              static_cast<int>(remedy.outcome)};
  };
  stable_order(ordered, [&](const Remedy* a, const Remedy* b) { return rank(*a) < rank(*b); });
  return ordered;
}

std::string AnswerText::paragraph(const std::string& text, std::size_t indent) const {
  std::string out;
  for (const std::string& line : wrap(printable(text), columns_ - indent))
    out += std::string(indent, ' ') + line + "\n";
  return out;
}

// A paragraph with the time in its left margin.
std::string AnswerText::timed_line(Instant at, const std::string& text) const {
  constexpr std::size_t kClockWidth = 10;
  std::string out;
  const std::string clock = pad_left(clock_text(at), kClockWidth);
  for (const std::string& line : wrap(printable(text), columns_ - kClockWidth - 2))
    out += (out.empty() ? clock : std::string(kClockWidth, ' ')) + "  " + line + "\n";
  return out;
}

std::string AnswerText::harm() const {
  std::string text = answer_.absent_problem ? paragraph(answer_.absent_problem.text(), 0) : "";
  std::string late_wait;
  for (const Message& line : answer_.late_wait) late_wait += paragraph(line.sentence(), 2);
  if (answer_.states_figure && answer_.figure) {
    text += paragraph(figure_message(*answer_.figure).text(), 0) + std::exchange(late_wait, "");
    if (const Figure figure = answer_.figure->figure;
        amount_text(figure, answer_.amount) != amount_text(figure, answer_.figure->amount))
      text += paragraph(say("why.closest"), 2);
  }
  text += paragraph(say("why.title", {{"headline", answer_.headline.sentence()},
                                      {"variant", answer_.variant},
                                      {"seed", std::to_string(answer_.seed)}}),
                    0);
  text += late_wait;
  if (answer_.harm) text += paragraph(answer_.harm.sentence(), 2);
  const std::vector<std::string> causes = answer_.causes(all_);
  for (const std::string& cause : causes) text += paragraph(cause, 2);
  if (causes.empty() && answer_.record_events.empty())
    text += paragraph(Message{answer_.symptom.expects_more ? "why.less-than-expected" : "why.unknown"}.sentence(), 2);
  if (answer_.stored_total) text += paragraph(answer_.stored_total.sentence(), 2);
  if (answer_.throughput) text += paragraph(answer_.throughput.text(), 2);
  if (answer_.start_up) text += paragraph(answer_.start_up.text(), 2);
  return text;
}

std::string AnswerText::evidence() const {
  std::string reruns = answer_.measure ? answer_.measure.text() + " " : "";
  for (const Message& statement : answer_.blame.statements) reruns += statement.text() + " ";
  return paragraph(reruns, 2) + events() + record();
}

std::string AnswerText::events() const {
  std::string text;
  if (all_)
    for (const StoryLine& line : answer_.story)
      text += timed_line(line.at, line.text() + (line.reason() ? "  (" + reason_text(line.reason()) + ")" : ""));
  else
    for (const StoryLine* line : short_events(answer_)) text += timed_line(line->at, line->text());
  if (text.empty()) return text;
  return "\n" + say(answer_.finding.explanation.cause == Cause::unknown ? "why.main-events" : "why.events") + "\n" +
         text;
}

// A record that the user has named gets its whole history.
std::string AnswerText::record() const {
  if (answer_.record_events.empty()) return "";
  std::string text = "\n" + say("why.record", {{"record", answer_.record}, {"place", answer_.place}}) + "\n";
  for (const RecordEvent& step : answer_.record_events)
    if (all_ || answer_.names_record || !step.is_minor) text += timed_line(step.at, step.message.text());
  return text;
}

std::string AnswerText::heading() { return std::exchange(has_heading_, true) ? "" : "\n" + say("why.fixes") + "\n"; }

// After a fix, a change that helps only in part or weakens a guarantee is only counted. So is a fourth fix, unless it
// corrects the design.
std::string AnswerText::change(const Remedy& remedy) {
  const bool is_weaker = !remedy.change.tradeoff.empty();
  if (!all_ && (has_no_effect(remedy) || (is_weaker && !is_useful(remedy)))) {
    hidden_ += remedy.outcome == Remedy::Outcome::already_set ? 0 : 1;
    return "";
  }
  constexpr std::size_t kMostGains = 3;
  const bool is_gain = is_useful(remedy) && !remedy.is_worse;
  const bool is_fix = remedy.outcome <= Remedy::Outcome::sometimes && !is_weaker;
  if (!all_ && is_gain &&
      (is_fix ? fixes_ >= kMostGains && remedy.change.priority != ChangePriority::first
              : fixes_ > 0 || gains_ >= kMostGains)) {
    ++further_gains_;
    return "";
  }
  ++shown_;
  gains_ += is_gain ? 1 : 0;
  fixes_ += is_fix && std::max(remedy.seeds_prevented, remedy.seeds_reduced) == remedy.seeds_tested ? 1 : 0;
  std::string text = heading() + "  " + printable_line(shortest_set(answer_.tree, remedy.change.set));
  if (!remedy.change.prerequisite.empty()) {
    const std::string second = printable_line(shortest_set(answer_.tree, remedy.change.prerequisite));
    const bool is_plain = !(remedy.change.set + second).contains(' ');
    text += is_plain ? " " + second : "\n  " + say("why.together-with", {{"set", second}});
  }
  Remedy effect = remedy;
  effect.change.tradeoff = {};
  text += "\n" + paragraph(outcome_message(effect, answer_.symptom.kind).text(), 4);
  if (is_weaker && is_useful(remedy))
    text += paragraph(say("why.weaker", {{"guarantee", Message{remedy.change.tradeoff}}}), 4);
  if (is_weaker && !all_) effect.change.risks.clear();
  for (const std::string& warning : remedy_warnings(effect)) text += paragraph(warning, 4);
  return text;
}

std::string AnswerText::changes(const std::vector<Remedy>& remedies) {
  std::string text;
  for (const Remedy* remedy : in_order_of_use(remedies))
    if (remedy->outcome != Remedy::Outcome::rejected) text += change(*remedy);
  return text;
}

std::string AnswerText::end() {
  std::string text;
  if (further_gains_ > 0) {
    Message more{"why.further-gains", {{"count", further_gains_}}};
    if (hidden_ > 0) more.set({"others", hidden_});
    text = paragraph(more.text(), 2);
  } else if (hidden_ > 0) {
    text = heading();
    text += paragraph(say(shown_ > 0 ? "why.other-without-effect" : "why.without-effect", {{"count", hidden_}}), 2);
  }
  return text + notes();
}

std::string AnswerText::notes() const {
  std::string text;
  const Explanation& explanation = answer_.finding.explanation;
  if (explanation.cause == Cause::setting_of_its_own)
    text += paragraph(reason_sentences({explanation.steps.back().clause}), 0);
  if (answer_.from_journal) text += paragraph(say("why.journal.not-tried"), 0);
  if (answer_.is_unmeasured) text += paragraph(say("why.unmeasured"), 0);
  if (answer_.left_out > Duration{}) text += paragraph(say("why.focused", {{"time", answer_.left_out}}), 0);
  if (answer_.is_shortened) text += paragraph(say("why.shortened"), 0);
  if (!answer_.unaffected_variants.empty())
    text += paragraph(say("why.other-variants", {{"variants", answer_.unaffected_variants}}), 0);
  // Without a cause of its own, a failed expectation often follows from another problem.
  const bool has_notes = all_ || (answer_.symptom.expectation && !answer_.finding.symptom);
  std::vector<std::string> subjects;
  for (const OtherProblem& other : answer_.other_problems)
    if (has_notes)
      text += paragraph(other.note.text(), 0);
    else if (!other.subject.empty())
      subjects.push_back("'" + other.subject + "'");
  if (!subjects.empty()) text += paragraph(say("why.other-problems", {{"subjects", subjects}}), 0);
  return text.empty() ? text : "\n" + text;
}

}  // namespace kafkasim::sim
