#include "sim/advice/review/plan_runner.hpp"

#include <cstddef>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "sim/advice/review/goal_failures.hpp"
#include "sim/advice/review/usual_harms.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/run/simulation/warm_start.hpp"
#include "sim/scenario/change/shell_text.hpp"

namespace kafkasim::sim {
namespace {

void note_entries_without_effect(const Scenario& scenario, ReviewedRun& run) {
  for (const std::size_t index : run.outcome.idle_entries)
    run.note_untested("its entry " + std::string{scenario.timeline[index].verb().name} + " had no effect");
}

// Records that still wait at the end are neither missing nor safe, so the run proves nothing about them.
void note_unfinished_records(const Scenario& scenario, ReviewedRun& run) {
  for (const FigureValue& value : run.outcome.figures) {
    const bool counts_unanswered_sends = value.figure == Figure::indeterminate && value.role == ClientRole::producer &&
                                         !is_output_of_members(scenario, value);
    if (value.amount > 0 && (counts_unanswered_sends || value.figure == Figure::waiting_records)) {
      run.note_untested("records of " + value.client + " still waited when the run ended");
      return;
    }
  }
}

// The goal under `review.goals` whose condition the warning is about, if there is one.
std::optional<std::size_t> goal_of_warning(const Design& design, const Scenario& scenario, const FaultPlan& plan,
                                           const RunWarning& warning) {
  for (std::size_t line = 0; line < scenario.expect.size(); ++line) {
    const std::size_t goal = plan.goal_of_line[line];
    if (scenario.expect[line].place == warning.place && goal != design.goal_of_expectations()) return goal;
  }
  return std::nullopt;
}

// A warning about a goal is the same in all rows, so it moves from the run's warnings to ReviewedRun::goal_warnings.
void separate_goal_warnings(const Design& design, const Scenario& scenario, ReviewedRun& run) {
  std::vector<RunWarning> other_warnings;
  for (RunWarning& warning : run.outcome.warnings) {
    if (const std::optional<std::size_t> goal = goal_of_warning(design, scenario, run.plan, warning))
      run.goal_warnings.push_back({.goal = *goal, .warning = std::move(warning)});
    else
      other_warnings.push_back(std::move(warning));
  }
  run.outcome.warnings = std::move(other_warnings);
}

}  // namespace

void PlanRunner::ignore_records_skipped_in(ReviewedRun cold_start) {
  std::erase_if(cold_start.harms,
                [](const ReviewedHarm& harm) { return harm.value.figure != Figure::missing_before_start; });
  cold_start.outcome.failures.clear();
  cold_start_ = std::move(cold_start);
}

ReviewedRun PlanRunner::run(FaultPlan plan, EventObserver* observer) const {
  // A plan that is not run counts as finished too, so that its row is not pending.
  ReviewedRun reviewed{.outcome = {.is_finished = true, .seed = request_.seed}, .plan = std::move(plan)};
  if (reviewed.plan.changes.empty()) return reviewed;
  Scenario scenario;
  try {
    scenario = load_plan(request_, reviewed.plan);
    const JudgedGoals goals{.of_lines = reviewed.plan.goal_of_line,
                            .of_timeline = request_.design.goal_of_expectations()};
    with_replay_command(request_, [&] {
      reviewed.outcome = run_fault(scenario, request_.seed, goals, /*explains=*/false, host_, observer);
    });
  } catch (const OutputError& error) {
    if (!request_.is_trial) throw;
    reviewed.plan.untested = error.what();
    return reviewed;
  }
  reviewed.was_run = true;
  judge(scenario, reviewed);
  return reviewed;
}

void PlanRunner::judge(const Scenario& scenario, ReviewedRun& reviewed) const {
  reviewed.harms = harms_to_records(scenario, reviewed.outcome);
  if (baseline_ != nullptr) remove_usual_harms(baseline_->run, acked_record_ratio(reviewed, baseline_->run), reviewed);
  // The records that a group skips at its start do not depend on the length of the run.
  if (cold_start_) remove_usual_harms(*cold_start_, /*record_ratio=*/1, reviewed);
  judge_figures(request_.design.goals, request_.requested_fault(), reviewed.harms, reviewed.outcome);
  note_entries_without_effect(scenario, reviewed);
  note_unfinished_records(scenario, reviewed);
  separate_goal_warnings(request_.design, scenario, reviewed);
}

void with_replay_command(const RowRequest& request, const std::function<void()>& simulate) {
  const ReviewSource& source = request.source;
  const auto command = [&] {
    return replay_command(source.file, request.seed, source.overrides) +
           variant_options({request.design.scenario->variant});
  };
  try {
    simulate();
  } catch (const InvariantViolation& broken) {
    throw InvariantViolation{std::string{broken.what()} + "\n  replay: " + command() + " --fault " +
                             shell_word(request.requested_fault().name)};
  } catch (const WarmStartFailed& failure) {
    throw OutputError{fmt::format(
        "{}: a review needs a system that works without a fault, but {}; this command shows the cause:\n  {} --set "
        "start=cold",
        source.file, failure.obstacle(), command())};
  }
}

}  // namespace kafkasim::sim
