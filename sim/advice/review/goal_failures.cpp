#include "sim/advice/review/goal_failures.hpp"

#include <algorithm>
#include <cstddef>
#include <vector>

namespace kafkasim::sim {
namespace {

void remove_failures_about_recovery_time(std::span<const ReviewGoal> goals, FaultRun& run) {
  std::erase_if(run.failures, [&](const FailedCondition& failure) {
    return goals[failure.goal].kind == ReviewGoal::Kind::conditions &&
           include_recovery_time(metrics_of(failure.parsed.get()));
  });
}

// The value that fails the default goal `recovery`, or null. The time limit applies to each step of the fault, such
// as one restart of a rolling restart. A failure states the recovery from the whole fault, because the review's table
// shows that figure.
const FigureValue* value_failing_recovery_goal(const ReviewGoal& goal, const ReviewFault& fault,
                                               std::span<const FigureValue> figures) {
  const FigureValue* slowest_step = highest_value(figures, Figure::step_recovery);
  if (slowest_step == nullptr || Duration{slowest_step->amount} <= kRecoveryGoal) return nullptr;
  const FigureValue* recovery = highest_value(figures, Figure::recovery);
  if (recovery == nullptr) return nullptr;
  // The time limit does not apply to a row with two faults, but its records must not wait forever.
  const bool has_time_limit = goal.applies_to(fault);
  const bool never_recovers = recovery->amount == kNotRecovered;
  return has_time_limit || never_recovers ? recovery : nullptr;
}

// Returns null if the goal holds, or if it is no default goal.
const FigureValue* value_failing_default_goal(const ReviewGoal& goal, const ReviewFault& fault,
                                              std::span<const FigureValue> figures,
                                              std::span<const ReviewedHarm> harms) {
  using enum ReviewGoal::Kind;
  if (goal.kind == conditions || goal.kind == own_expectations) return nullptr;
  if (goal.kind == recovery) return value_failing_recovery_goal(goal, fault, figures);
  return judged_figure(goal, figures, harms);  // any harm of the goal's kind fails it
}

// A harm is accepted if the goal about its kind does not fail. Repeated work has no goal, so it is never accepted.
bool is_harm_accepted(const ReviewedHarm& harm, std::span<const ReviewGoal> goals, const FaultRun& run) {
  if (harm.kind == HarmKind::repeated_work) return false;
  return std::ranges::none_of(run.failures,
                              [&](const FailedCondition& failure) { return goals[failure.goal].harm() == harm.kind; });
}

}  // namespace

void judge_figures(std::span<const ReviewGoal> goals, const ReviewFault& fault, std::span<ReviewedHarm> harms,
                   FaultRun& run) {
  // A run whose timeline disturbed nothing has no recovery time to judge.
  if (highest_value(run.figures, Figure::recovery) == nullptr) remove_failures_about_recovery_time(goals, run);
  for (std::size_t goal = 0; goal < goals.size(); ++goal) {
    const FigureValue* value = value_failing_default_goal(goals[goal], fault, run.figures, harms);
    if (value == nullptr) continue;
    run.failures.push_back({.goal = goal,
                            .condition = figure_call(value->figure, value->client),
                            .measured = figure_message(*value).set({"amount", reviewed_amount_text(*value)}).sentence(),
                            .cause = ""});
  }
  for (ReviewedHarm& harm : harms) harm.is_accepted = is_harm_accepted(harm, goals, run);
}

}  // namespace kafkasim::sim
