#include "sim/advice/review/step_crashes.hpp"

#include <algorithm>
#include <compare>
#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/advice/review/fault_plan.hpp"

namespace kafkasim::sim {
namespace {

// Returns nothing if the target finishes no round of work, which is one poll() with its commit, or one transaction.
std::optional<std::vector<HarmfulStep>> harmful_steps_of_target(const RowRequest& request, const FaultTarget& target) {
  // The search may ask for the scenario with a held record, which takes so long that an automatic commit overlaps it.
  const auto load = [&](const std::optional<HeldRecord>& held) {
    Scenario loaded = load_plan(request, plan_step_search(request.design, request.requested_fault(), target, held));
    loaded.seed = request.seed;
    return std::make_shared<const Scenario>(std::move(loaded));
  };
  const ScenarioPtr scenario = load(std::nullopt);

  constexpr Duration kLeadTime = 1s;  // the round may begin this long before the planned crash
  RoundChoice round{.worker = target.work->owner,
                    .member = target.work->name,
                    .from = std::max(request.design.begin, target.begin - kLeadTime)};
  // The worker is the member's pipeline if it runs one, and otherwise its group.
  for (const ProducerSpec& producer : scenario->producers)
    if (producer.member == round.member && !producer.pipeline.empty()) round.worker = producer.pipeline;

  std::optional<std::vector<HarmfulStep>> steps;
  with_replay_command(request, [&] { steps = harmful_steps(*scenario, round, load); });
  return steps;
}

bool has_goal_with_conditions(const RowRequest& request) {
  return std::ranges::any_of(request.design.goals, [&](const ReviewGoal& goal) {
    return goal.kind == ReviewGoal::Kind::conditions && goal.applies_to(request.requested_fault());
  });
}

// Whether `run` has this harm, and the baseline does not.
bool is_harm_shown(const RowRequest& request, const FigureValue& harm, const Baseline& baseline,
                   const ReviewedRun& run) {
  // One client with repeated work is enough for the review's table, unless a goal's condition may name a client.
  const bool any_client_counts = row_of(harm.figure).harm == Harm::repeated_work && !has_goal_with_conditions(request);
  const auto amount_in = [&](const ReviewedRun& measured) {
    const std::vector<FigureValue>& figures = measured.outcome.figures;
    return any_client_counts ? amount_of(figures, harm.figure) : amount_of(figures, harm.figure, harm.client);
  };
  return amount_in(run) > 0 && amount_in(baseline.run) == 0;
}

// The members are compared in order, and the lower rank is the more serious result. The amounts of harm do not count.
struct StepResultRank {
  std::size_t first_failed_goal = 0;
  bool is_harmless = false;
  HarmKind harm_kind{};  // HarmKind lists the most serious kind first

  friend auto operator<=>(const StepResultRank&, const StepResultRank&) = default;
};

StepResultRank rank_of_step_result(const ReviewedRun& run) {
  const ReviewedHarm* harm = worst_harm(run.harms);
  if (harm == nullptr) return {.first_failed_goal = run.first_failed_goal(), .is_harmless = true};
  return {.first_failed_goal = run.first_failed_goal(), .harm_kind = harm->kind};
}

// Returns the run with the more serious result, or `kept` if the ranks are equal. The returned run also gets the harms
// of the other run, and the failed goals that only the other run has.
ReviewedRun merge_into_worse_run(ReviewedRun kept, ReviewedRun other) {
  if (rank_of_step_result(other) < rank_of_step_result(kept)) std::swap(kept, other);
  kept.harms.append_range(other.harms);
  kept.doubts.append_range(other.doubts);
  kept.note_untested(other.plan.untested);
  for (FailedCondition& failure : other.outcome.failures) {
    if (kept.fails(failure.goal)) continue;
    failure.measured += " That run has the timeline " + other.plan.timeline + ".";
    if (kept.plan.assumption.empty()) kept.plan.assumption = other.plan.assumption;
    kept.outcome.failures.push_back(std::move(failure));
  }
  return kept;
}

// Tries the harmful steps of chosen.targets[index].
void crash_target_at_steps(const PlanRunner& runner, const Baseline& baseline, const FaultTargets& chosen,
                           std::size_t index, ReviewedRun& run) {
  const RowRequest& request = runner.request();
  const FaultTarget& target = chosen.targets[index];
  const std::optional<std::vector<HarmfulStep>> steps = harmful_steps_of_target(request, target);
  if (!steps) {
    run.note_untested(target.work->name + " finished no round of its work");
    return;
  }
  const auto is_shown = [&](const FigureValue& harm) { return is_harm_shown(request, harm, baseline, run); };
  for (const HarmfulStep& step : *steps) {
    if (std::ranges::all_of(step.harms, is_shown)) continue;
    ReviewedRun step_run =
        runner.run(plan_step(request.design, request.requested_fault(), baseline, chosen, index, step));
    if (step_run.was_run && step_run.outcome.is_finished)
      run = merge_into_worse_run(std::move(run), std::move(step_run));
  }
}

}  // namespace

void crash_at_harmful_steps(const PlanRunner& runner, const Baseline& baseline, const FaultTargets& chosen,
                            ReviewedRun& run) {
  for (std::size_t index = 0; index < chosen.targets.size(); ++index) {
    crash_target_at_steps(runner, baseline, chosen, index, run);
    // A group can have members with other applications, whose steps differ. Each of them replaces the target once.
    for (const FaultTarget& member : chosen.other_members) {
      if (member.work->owner != chosen.targets[index].work->owner) continue;
      FaultTargets with_member = chosen;
      with_member.targets[index] = member;
      crash_target_at_steps(runner, baseline, with_member, index, run);
    }
  }
}

}  // namespace kafkasim::sim
