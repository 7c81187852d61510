#include "sim/present/advice/answer_text.hpp"

#include <algorithm>
#include <utility>

#include "sim/common/text/number_format.hpp"
#include "sim/present/advice/remedy_text.hpp"
#include "sim/record/result/reasons.hpp"
#include "sim/scenario/reader/short_keys.hpp"

namespace kafkasim::sim {
namespace {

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

std::string AnswerText::harm(const Answer& answer) const {
  std::string text = answer.absent_problem ? paragraph(answer.absent_problem.text(), 0) : "";
  std::string late_wait;
  for (const Message& line : answer.late_wait) late_wait += paragraph(line.sentence(), 2);
  if (answer.states_figure && answer.figure) {
    text += paragraph(figure_message(*answer.figure).text(), 0) + std::exchange(late_wait, "");
    if (const Figure figure = answer.figure->figure;
        amount_text(figure, answer.amount) != amount_text(figure, answer.figure->amount))
      text += paragraph(say("why.closest"), 2);
  }
  text += paragraph(say("why.title", {{"headline", answer.headline.sentence()},
                                      {"variant", answer.variant},
                                      {"seed", std::to_string(answer.seed)}}),
                    0);
  text += late_wait;
  if (answer.harm) text += paragraph(answer.harm.sentence(), 2);
  const std::vector<std::string> causes = answer.causes(all_);
  for (const std::string& cause : causes) text += paragraph(cause, 2);
  if (causes.empty() && answer.record_events.empty())
    text += paragraph(Message{answer.symptom.expects_more ? "why.less-than-expected" : "why.unknown"}.sentence(), 2);
  if (answer.stored_total) text += paragraph(answer.stored_total.sentence(), 2);
  if (answer.throughput) text += paragraph(answer.throughput.text(), 2);
  if (answer.start_up) text += paragraph(answer.start_up.text(), 2);
  return text;
}

std::string AnswerText::evidence(const Answer& answer) const {
  std::string reruns = answer.measure ? answer.measure.text() + " " : "";
  for (const Message& statement : answer.blame.statements) reruns += statement.text() + " ";
  return paragraph(reruns, 2) + events(answer) + record(answer);
}

std::string AnswerText::events(const Answer& answer) const {
  std::string text;
  if (all_)
    for (const StoryLine& line : answer.story)
      text += timed_line(line.at, line.text() + (line.reason() ? "  (" + reason_text(line.reason()) + ")" : ""));
  else
    for (const StoryLine* line : short_events(answer)) text += timed_line(line->at, line->text());
  if (text.empty()) return text;
  return "\n" + say(answer.finding.explanation.cause == Cause::unknown ? "why.main-events" : "why.events") + "\n" +
         text;
}

// A record that the user has named gets its whole history.
std::string AnswerText::record(const Answer& answer) const {
  if (answer.record_events.empty()) return "";
  std::string text = "\n" + say("why.record", {{"record", answer.record}, {"place", answer.place}}) + "\n";
  for (const RecordEvent& step : answer.record_events)
    if (all_ || answer.names_record || !step.is_minor) text += timed_line(step.at, step.message.text());
  return text;
}

std::string AnswerText::heading() { return std::exchange(has_heading_, true) ? "" : "\n" + say("why.fixes") + "\n"; }

// After a fix, a change that helps only in part or weakens a guarantee is only counted. So is a fourth fix, unless it
// corrects the design.
std::string AnswerText::change(const Answer& answer, const Remedy& remedy) {
  const bool is_weaker = remedy.proposal.weakens_guarantee();
  if (!all_ && (has_no_effect(remedy) || (is_weaker && !is_useful(remedy)))) {
    hidden_ += remedy.is<outcomes::AlreadySet>() ? 0 : 1;
    return "";
  }
  constexpr std::size_t kMostGains = 3;
  const bool is_gain = is_useful(remedy) && !remedy.is_worse();
  const bool is_fix = remedy.removes_symptom() && !is_weaker;
  if (!all_ && is_gain &&
      (is_fix ? fixes_ >= kMostGains && remedy.proposal.priority != ChangePriority::first
              : fixes_ > 0 || gains_ >= kMostGains)) {
    ++further_gains_;
    return "";
  }
  ++shown_;
  gains_ += is_gain ? 1 : 0;
  fixes_ += is_fix && std::max(remedy.confirmation.seeds.prevented, remedy.confirmation.seeds.reduced) ==
                          remedy.confirmation.seeds.tested
                ? 1
                : 0;
  std::string text = heading() + "  " + printable_line(with_shortest_key(answer.tree, remedy.proposal.change).text());
  if (remedy.proposal.prerequisite) {
    const std::string second = printable_line(with_shortest_key(answer.tree, *remedy.proposal.prerequisite).text());
    const bool is_plain = !(remedy.proposal.change.text() + second).contains(' ');
    text += is_plain ? " " + second : "\n  " + say("why.together-with", {{"set", second}});
  }
  Remedy effect = remedy;
  effect.proposal.weakened_guarantee = {};
  text += "\n" + paragraph(outcome_message(effect, answer.symptom.kind).text(), 4);
  if (is_weaker && is_useful(remedy))
    text += paragraph(say("why.weaker", {{"guarantee", Message{remedy.proposal.weakened_guarantee}}}), 4);
  if (is_weaker && !all_) effect.proposal.risks.clear();
  for (const std::string& warning : remedy_warnings(effect)) text += paragraph(warning, 4);
  return text;
}

std::string AnswerText::changes(const Answer& answer, const std::vector<Remedy>& remedies) {
  std::string text;
  for (const Remedy* remedy : in_order_of_use(remedies))
    if (!remedy->is<outcomes::Rejected>()) text += change(answer, *remedy);
  return text;
}

std::string AnswerText::end(const Answer& answer) {
  std::string text;
  if (further_gains_ > 0) {
    Message more{"why.further-gains", {{"count", further_gains_}}};
    if (hidden_ > 0) more.set({"others", hidden_});
    text = paragraph(more.text(), 2);
  } else if (hidden_ > 0) {
    text = heading();
    text += paragraph(say(shown_ > 0 ? "why.other-without-effect" : "why.without-effect", {{"count", hidden_}}), 2);
  }
  return text + notes(answer);
}

std::string AnswerText::notes(const Answer& answer) const {
  std::string text;
  const Explanation& explanation = answer.finding.explanation;
  if (explanation.cause == Cause::setting_of_its_own)
    text += paragraph(reason_sentences({explanation.steps.back().clause}), 0);
  if (answer.from_journal) text += paragraph(say("why.journal.not-tried"), 0);
  if (answer.is_unmeasured) text += paragraph(say("why.unmeasured"), 0);
  if (answer.left_out > Duration{}) text += paragraph(say("why.focused", {{"time", answer.left_out}}), 0);
  if (answer.is_cut_by_budget) text += paragraph(say("why.shortened"), 0);
  if (!answer.unaffected_variants.empty())
    text += paragraph(say("why.other-variants", {{"variants", answer.unaffected_variants}}), 0);
  // Without a cause of its own, a failed expectation often follows from another problem.
  const bool has_notes = all_ || (answer.symptom.expectation && !answer.finding.symptom);
  std::vector<std::string> subjects;
  for (const OtherProblem& other : answer.other_problems)
    if (has_notes)
      text += paragraph(other.note.text(), 0);
    else if (!other.subject.empty())
      subjects.push_back("'" + other.subject + "'");
  if (!subjects.empty()) text += paragraph(say("why.other-problems", {{"subjects", subjects}}), 0);
  return text.empty() ? text : "\n" + text;
}

}  // namespace kafkasim::sim
