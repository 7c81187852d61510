// Formats the answer of `kafkasim why` for the terminal.
#include <algorithm>

#include "core/base/stable_order.hpp"
#include "sim/commands/why/answer.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/record/result/reasons.hpp"
#include "sim/scenario/reader/short_keys.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kClockWidth = 10;

std::string paragraph(const std::string& text, std::size_t indent, std::size_t columns) {
  std::string out;
  for (const std::string& line : wrap(text, columns - indent)) out += std::string(indent, ' ') + line + "\n";
  return out;
}

// A paragraph with the time in its left margin.
std::string timed_line(Instant at, const std::string& text, std::size_t columns) {
  std::string out;
  const std::string clock = pad_left(clock_text(at), kClockWidth);
  for (const std::string& line : wrap(text, columns - kClockWidth - 4))
    out += "  " + (out.empty() ? clock : std::string(kClockWidth, ' ')) + "  " + line + "\n";
  return out;
}

bool eases(const Remedy& remedy) { return remedy.outcome == Remedy::Outcome::no_help && remedy.partly_reduced; }

bool is_useful(const Remedy& remedy) {
  return remedy.outcome <= Remedy::Outcome::sometimes || eases(remedy) ||
         (remedy.outcome == Remedy::Outcome::no_help && (remedy.raises_throughput || remedy.rebalance_gain));
}

bool has_no_effect(const Remedy& remedy) {
  return remedy.outcome == Remedy::Outcome::already_set ||
         (remedy.outcome == Remedy::Outcome::no_help && !is_useful(remedy) && !remedy.is_worse);
}

Message wait_message(std::string_view id, const GroupWait& wait) {
  return {id, {{"group", wait.group}, {"waited", wait.before}, {"waits", wait.after}}};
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
  switch (remedy.outcome) {
    case Remedy::Outcome::prevents:
      return remedy.seeds_tested == remedy.seeds_wanted
                 ? effect
                 : Message{"fix.few-seeds", {{"effect", effect}, {"seeds", remedy.seeds_tested}}};
    case Remedy::Outcome::sometimes:
      return {remedy.seeds_prevented > 0 ? "fix.some-seeds"
              : remedy.seeds_tested > 0  ? "fix.no-other-seed"
              : remedy.seeds_wanted == 0 ? "fix.one-seed"
                                         : "fix.only-seed",
              {{"effect", effect}, {"saved", remedy.seeds_prevented}, {"seeds", remedy.seeds_tested}}};
    case Remedy::Outcome::no_help:
      if (remedy.raises_throughput)
        return {"fix.throughput", {{"before", remedy.before.acked}, {"after", remedy.after.acked}}};
      if (remedy.is_worse) return {"fix.worse", {from, value}};
      return {!eases(remedy) ? "fix.no-help" : remedy.should_rise ? "fix.improves" : "fix.eases", {from, value}};
    case Remedy::Outcome::other_symptom:
      return {remedy.other_is_new ? "fix.other-harm" : "fix.harm-remains",
              {{"effect", effect},
               {"harm", name(remedy.other_kind)},
               {"amount", amount_message(remedy.other_kind, remedy.other_amount)}}};
    case Remedy::Outcome::postponed:
      if (kind == SymptomKind::skipped && remedy.remaining == 0) return {"fix.still-unread"};
      return {remedy.extended_duration > Duration{} ? "fix.postponed" : "fix.still-pending",
              {{"window", remedy.extended_duration}, {"left", left}}};
    case Remedy::Outcome::unfinished:
      return {"fix.unfinished"};
    case Remedy::Outcome::inconclusive:
      return {"fix.no-test"};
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
  costs.insert(costs.end(), figures.begin(), figures.end());
  if (!is_useful(remedy) && remedy.outcome != Remedy::Outcome::other_symptom) return costs;
  if (remedy.extended_duration > Duration{}) costs.push_back({"fix.window", {{"window", remedy.extended_duration}}});
  if (remedy.remaining_wait) costs.push_back(wait_message("fix.still-waits", *remedy.remaining_wait));
  if (!remedy.change.tradeoff.empty()) costs.emplace_back(remedy.change.tradeoff);
  return costs;
}

std::string remedy_text(const Remedy& remedy, const Answer& answer, std::size_t columns) {
  std::string text = "    " + shortest_set(answer.tree, remedy.change.set) + "\n";
  if (!remedy.change.prerequisite.empty())
    text += "    " + say("why.together-with", {{"set", shortest_set(answer.tree, remedy.change.prerequisite)}}) + "\n";
  text += paragraph(outcome_message(remedy, answer.symptom.kind).text(), 6, columns);
  for (const std::string& warning : remedy_warnings(remedy)) text += paragraph(warning, 6, columns);
  return text;
}

std::string remedies_text(const Answer& answer, std::size_t columns, bool all_changes) {
  std::vector<const Remedy*> shown = in_order_of_use(answer.remedies);
  std::erase_if(shown, [](const Remedy* remedy) { return remedy->outcome == Remedy::Outcome::rejected; });
  if (shown.empty()) return "";
  // The other outcomes remove the problem at a price, or leave the question open.
  const bool none_helps = std::all_of(shown.begin(), shown.end(), [](const Remedy* remedy) {
    return remedy->outcome == Remedy::Outcome::no_help || remedy->outcome == Remedy::Outcome::already_set;
  });
  const auto is_hidden = [&](const Remedy* remedy) { return !all_changes && has_no_effect(*remedy); };
  const std::size_t hidden = std::erase_if(shown, is_hidden);
  const std::string& metric = answer.symptom.expectation ? answer.symptom.expected : answer.symptom.metric;
  std::string text = "\n" + paragraph(say(none_helps ? "why.no-fix" : "why.fixes", {{"metric", metric}}), 2, columns);
  std::string weaker;
  for (const Remedy* remedy : shown)
    (remedy->change.tradeoff.empty() ? text : weaker) += remedy_text(*remedy, answer, columns);
  if (hidden > 0) text += paragraph(say("why.without-effect", {{"count", hidden}}), 4, columns);
  if (weaker.empty()) return text;
  if (!shown.front()->change.tradeoff.empty()) text += paragraph(say("why.only-weaker"), 4, columns);
  return text + paragraph(say("why.weaker"), 2, columns) + weaker;
}

std::string cause_text(const Answer& answer, std::size_t columns) {
  std::string text;
  const auto add = [&](const std::string& sentences) {
    text += sentences.empty() ? "" : paragraph(sentences, 2, columns);
  };
  const Finding& finding = answer.finding;
  const auto [reasons, rule] = answer.cause_is_open
                                   ? std::array{reason_sentences(finding_reasons(finding)), std::string{}}
                                   : answer.cause_paragraphs();
  add((finding.symptom && !(finding.symptom == answer.headline) ? finding.symptom.sentence() + " " : "") + reasons);
  if (answer.throughput) add(answer.throughput.text());
  add(rule);
  if (answer.start_up) add(answer.start_up.text());
  if (finding.kind == SymptomKind::failed && answer.total_affected > answer.amount)
    add(say("why.stored-anyway", {{"count", answer.total_affected - answer.amount}}));
  if (const Finding& stored = answer.stored_anyway; stored.symptom)
    add(stored.symptom.sentence() + " " + reason_sentences(finding_reasons(stored)));
  if (answer.share > finding.amount) add(say("why.largest", {{"share", answer.share}}));
  if (answer.share > 0 && answer.share < answer.total_affected)
    add(say("why.share", {{"share", answer.share}, {"all", answer.total_affected}}));
  return text.empty() ? text : "\n" + text;
}

// The setting that the reruns have found to be the cause, or the statement that the cause is unknown.
std::string late_cause_text(const Answer& answer, std::size_t columns) {
  const Explanation& explanation = answer.finding.explanation;
  const auto [reasons, conclusion] = answer.cause_paragraphs();
  std::string text = "\n";
  if (explanation.cause != Cause::unknown)
    text += paragraph(reason_sentences({explanation.steps.back().clause}), 2, columns);
  if (explanation.steps.empty()) text += paragraph(reasons, 2, columns);
  return conclusion.empty() ? text : text + paragraph(conclusion, 2, columns);
}

}  // namespace

Message outcome_message(const Remedy& remedy, SymptomKind kind, const std::vector<Message>& figures) {
  Message outcome = outcome_of(remedy, kind);
  if (Message gain = remedy.rebalance_gain; gain && remedy.outcome == Remedy::Outcome::no_help) {
    gain.set({"outcome", outcome});
    outcome = std::move(gain);
  }
  if (remedy.is_unconfirmed) outcome = {"fix.unconfirmed", {{"outcome", outcome}}};
  const std::vector<Message> costs = costs_of(remedy, figures);
  return !outcome || costs.empty() ? outcome : Message{"fix.with-costs", {{"outcome", outcome}, {"costs", costs}}};
}

std::vector<std::string> remedy_warnings(const Remedy& remedy) {
  std::vector<std::string> warnings;
  if (!is_useful(remedy) && remedy.outcome != Remedy::Outcome::other_symptom) return warnings;
  if (!remedy.costs.empty()) warnings.push_back(Message{"fix.costs", {{"costs", remedy.costs}}}.sentence());
  for (const std::string_view risk : remedy.change.risks)
    warnings.push_back(Message{"why.rule", {{"rule", Message{risk}}}}.sentence());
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

Message fault_window_message(const FaultWindow& fault_window) {
  return {fault_window.always ? "why.danger" : "why.danger-sometimes",
          {{"fault", fault_window.fault},
           {"from", fault_window.from},
           {"to", fault_window.to},
           {"at", fault_window.original_time},
           {"limit", (fault_window.open_start && fault_window.from > kStart) || fault_window.open_end
                         ? Message{"why.danger-limit"}
                         : Message{}}}};
}

std::string answer_text(const Answer& answer, std::size_t columns, bool all_changes) {
  return explanation_text(answer, columns) + reruns_text(answer, columns, all_changes);
}

std::string explanation_text(const Answer& answer, std::size_t columns) {
  std::string text = answer.absent_problem ? paragraph(answer.absent_problem.text(), 0, columns) : "";
  if (answer.states_figure && answer.figure) {
    text += paragraph(figure_message(*answer.figure).text(), 0, columns);
    if (const Figure figure = answer.figure->figure;
        amount_text(figure, answer.amount) != amount_text(figure, answer.figure->amount))
      text += paragraph(say("why.closest"), 2, columns);
  }
  text += paragraph(
      say("why.title",
          {{"headline", answer.headline}, {"variant", answer.variant}, {"seed", std::to_string(answer.seed)}}),
      0, columns);
  text += cause_text(answer, columns);
  if (!answer.story.empty())
    text += "\n  " + say(answer.finding.explanation.cause == Cause::unknown ? "why.main-events" : "why.events") + "\n";
  for (const StoryLine& line : answer.story)
    text += timed_line(line.at, line.text() + (line.reason() ? "  (" + reason_text(line.reason()) + ")" : ""), columns);
  if (!answer.record_events.empty())
    text += "\n  " + say("why.record", {{"record", answer.record}, {"place", answer.place}}) + "\n";
  for (const RecordEvent& step : answer.record_events) text += timed_line(step.at, step.message.text(), columns);
  return text;
}

std::string reruns_text(const Answer& answer, std::size_t columns, bool all_changes) {
  std::string text = answer.blame.statements.empty() ? "" : "\n";
  if (answer.cause_is_open) text = late_cause_text(answer, columns);
  for (const Message& statement : answer.blame.statements) text += paragraph(statement.text(), 2, columns);
  text += remedies_text(answer, columns, all_changes);
  std::vector<Message> notes;
  if (answer.from_journal) notes.push_back({"why.journal.not-tried"});
  if (answer.fault_window) notes.push_back(fault_window_message(*answer.fault_window));
  if (answer.left_out > Duration{}) notes.push_back({"why.focused", {{"time", answer.left_out}}});
  if (answer.shortened_to > 0) notes.push_back({"why.shortened", {{"seeds", answer.shortened_to + 1}}});
  for (const OtherProblem& other : answer.other_problems) notes.push_back(other.note);
  if (!answer.unaffected_variants.empty())
    notes.push_back({"why.other-variants", {{"variants", answer.unaffected_variants}}});
  notes.insert(notes.end(), answer.milder_variants.begin(), answer.milder_variants.end());
  if (!notes.empty()) text += "\n";
  for (const Message& note : notes) text += paragraph(note.text(), 2, columns);
  return text;
}

}  // namespace kafkasim::sim
