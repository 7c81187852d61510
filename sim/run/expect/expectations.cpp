// Evaluates a scenario's expectations: the `expect` list, and the checks and waits of the timeline.
#include "core/base/error_code.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/run/expect/compiled.hpp"
#include "sim/run/expect/evaluate.hpp"
#include "sim/run/history/outside_history.hpp"
#include "sim/run/world/timeline.hpp"
#include "sim/run/world/view.hpp"
#include "sim/scenario/model/control_verbs.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

Outcome evaluate_item(const ExpectLine& item, const View& view, const Verdict& verdict) {
  std::vector<Diagnostic> unused;
  const auto evaluate = [&](const ExpectLine& line) {
    const Condition condition = compile_condition(line.text, line.place, view.scenario(), unused, false);
    return condition.line() ? evaluate_line(*condition.line(), view, &verdict)
                            : Outcome{line.text, false, "", line.place};
  };
  if (item.any.empty()) return evaluate(item);
  Outcome result{item.text, false, "", item.place};
  for (const auto& alternative : item.any) {
    bool all_hold = true;
    std::vector<std::string> texts;
    for (const ExpectLine& line : alternative) {
      const Outcome outcome = evaluate(line);
      all_hold = all_hold && outcome.holds;
      texts.push_back(outcome.value);
    }
    std::erase(texts, "");
    const std::string values = joined(texts, ", ");
    if (all_hold && !result.holds) {
      result.holds = true;
      result.value = values;
    }
    if (!result.holds) result.value += (result.value.empty() ? "" : " | ") + values;
  }
  return result;
}

/// An error code and its Java exception count as the same result.
bool same_result(const std::string& got, const std::string& wanted) {
  if (got == wanted) return true;
  if (const auto code = parse_error_code(wanted); code && exception_name(*code) == got) return true;
  const auto code = parse_error_code(got);
  return code && (exception_name(*code) == wanted || name(*code) == wanted);
}

// A test of a real application proves nothing if the application fails, or if it ends before a fault is applied.
void add_serve_outcomes(const View& view, std::vector<Outcome>& outcomes) {
  for (const auto& [id, group] : view.outside()->groups)
    for (Outcome& outcome : outcomes)
      if (!outcome.holds && outcome.value == "none" && (group.shared_fetches || group.shared_witness) &&
          outcome.text.contains("(" + view.names().group(id) + ")"))
        outcome.value = group.shared_witness ? "unknown: a witness line fits no single group"
                                             : "unknown: give each group its own client.id";
  for (std::size_t i = 0; i < view.scenario().timeline.size(); ++i) {
    const Entry& entry = view.scenario().timeline[i];
    if (!entry.verb().only_observes && view.timeline().entries[i].status == EntryStatus::waiting)
      outcomes.push_back({.text = "the entry '" + std::string{entry.verb().name} + "' is applied",
                          .value = "the traffic ended before it",
                          .place = entry.place,
                          .kind = Outcome::Kind::entry_applied});
  }
  if (const std::optional<std::string>& command = view.outside()->command)
    outcomes.push_back({.text = "the command succeeds",
                        .holds = command->empty(),
                        .value = command->empty() ? "status 0" : *command,
                        .place = {},
                        .kind = Outcome::Kind::command_succeeds});
}

}  // namespace

std::vector<Outcome> evaluate_expectations(const View& view, const Verdict& verdict) {
  std::vector<Outcome> outcomes;
  const Timeline& timeline = view.timeline();
  for (const TimelineCheck& check : timeline.checks)
    outcomes.push_back({check.text, check.holds, check.value, view.scenario().timeline[check.entry].place});
  for (std::size_t i = 0; i < timeline.entries.size(); ++i) {
    const Entry& entry = view.scenario().timeline[i];
    const EntryState& state = timeline.entries[i];
    const auto* wait = entry.get_if<verbs::Wait>();
    if (state.status == EntryStatus::failed && wait != nullptr)
      outcomes.push_back(
          {"wait: " + wait->condition.text, false, "not true within " + duration_text(wait->within), entry.place});
    if (state.status == EntryStatus::started && wait != nullptr && !wait->duration)
      outcomes.push_back({"wait: " + wait->condition.text, false, "not true before the run ended", entry.place});
    if (state.status == EntryStatus::failed && entry.verb().reports_failure)
      outcomes.push_back({std::string{entry.verb().name}, false, state.got, entry.place});
    if (entry.is<verbs::Expect>() && state.status == EntryStatus::waiting)
      for (const ExpectLine& line : entry.get<verbs::Expect>().lines)
        outcomes.push_back({line.text, false, "never evaluated", line.place});
    if (entry.gets.empty()) continue;
    if (const bool same = same_result(state.got, entry.gets); !same || state.unanswered > 0)
      outcomes.push_back({.text = "gets: " + entry.gets,
                          .value = state.applied_at == kNever ? "never evaluated"
                                   : same                     ? "some calls did not return"
                                   : state.got.empty()        ? "no result"
                                                              : state.got,
                          .place = entry.place,
                          .gets = i});
  }
  for (const ExpectLine& item : view.scenario().expect) outcomes.push_back(evaluate_item(item, view, verdict));
  if (view.outside() != nullptr) add_serve_outcomes(view, outcomes);
  return outcomes;
}

std::vector<Outcome> evaluate_answer(const AnswerSpec& answer, const View& view, const Verdict& verdict) {
  std::vector<Outcome> outcomes;
  for (const ExpectLine& item : answer.lines) outcomes.push_back(evaluate_item(item, view, verdict));
  return outcomes;
}

}  // namespace kafkasim::sim
