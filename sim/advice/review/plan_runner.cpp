#include "sim/advice/review/plan_runner.hpp"

#include <algorithm>
#include <cstddef>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "sim/advice/review/goal_failures.hpp"
#include "sim/advice/review/scale/model_results.hpp"
#include "sim/advice/review/usual_harms.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/run/expect/condition.hpp"
#include "sim/run/simulation/warm_start.hpp"
#include "sim/scenario/change/shell_text.hpp"
#include "sim/scenario/literals/hints.hpp"

namespace kafkasim::sim {
namespace {

// Describes the first error, at its own line or else at the line of the fault.
std::string plan_error_text(const RowRequest& request, const std::vector<Diagnostic>& diagnostics) {
  const auto error = std::ranges::find(diagnostics, Diagnostic::Severity::error, &Diagnostic::severity);
  INVARIANT(error != diagnostics.end(), "a variant that is not loaded has an error");
  const ReviewFault& fault = request.requested_fault();
  const int line = error->place.line > 0 ? error->place.line : fault.place.line;
  const std::string line_suffix = line > 0 ? ":" + std::to_string(line) : "";
  return request.source.file + line_suffix + ": in the row " + in_quotes(fault.label) + ": " + error->message;
}

void note_entries_without_effect(const Scenario& scenario, ReviewedRun& run) {
  for (const std::size_t index : run.outcome.idle_entries)
    run.note_untested("its entry " + std::string{scenario.timeline[index].verb().name} + " had no effect");
}

// Whether the figure counts records that a group has not processed, or sends of a producer that have no result. The
// sends of a group's members do not count.
bool counts_unfinished_records(const Scenario& scenario, const FigureValue& value) {
  if (value.figure == Figure::waiting_records) return true;
  return value.figure == Figure::indeterminate && value.role == ClientRole::producer &&
         !is_output_of_members(scenario, value);
}

// Records that still wait at the end are neither missing nor safe, so the run proves nothing about them.
void note_unfinished_records(const Scenario& scenario, ReviewedRun& run) {
  for (const FigureValue& value : run.outcome.figures) {
    if (value.amount > 0 && counts_unfinished_records(scenario, value)) {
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

Scenario load_plan(const RowRequest& request, const FaultPlan& plan) {
  const ReviewSource& source = request.source;
  const std::string& variant = request.design.scenario->variant;
  LoadOptions options{.overrides = source.overrides, .variants = {variant}};
  options.overrides.fault = InjectedFault{.name = request.requested_fault().name, .changes = {{variant, plan.changes}}};
  Loaded loaded = load_scenario(source.file, source.text, options);
  for (Scenario& scenario : loaded.scenarios) {
    if (scenario.variant != variant) continue;
    check_conditions(scenario, loaded.diagnostics);
    if (!has_errors(loaded.diagnostics)) return scaled(std::move(scenario), request.scale);
  }
  throw OutputError{plan_error_text(request, loaded.diagnostics)};
}

void PlanRunner::ignore_records_skipped_in(ReviewedRun cold_start) {
  // judge() ignores all harms and failures that this run has, so only the skipped records stay in it.
  std::erase_if(cold_start.harms,
                [](const ReviewedHarm& harm) { return harm.value.figure != Figure::missing_before_start; });
  cold_start.outcome.failures.clear();
  cold_start_ = std::move(cold_start);
}

ReviewedRun PlanRunner::run(FaultPlan plan, EventObserver* observer) const {
  // A plan that is not run counts as finished too, so that its row is not pending.
  ReviewedRun reviewed{
      .outcome = {.is_finished = true, .seed = request_.seed}, .plan = std::move(plan), .scale = request_.scale};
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
  const bool is_model = !request_.scale.is_full_size();
  if (is_model) estimate_full_size(request_.scale, reviewed.outcome);
  judge(scenario, reviewed);
  if (is_model) reviewed.doubts = doubts_about(request_.design, request_.requested_fault(), scenario, reviewed);
  return reviewed;
}

void PlanRunner::judge(const Scenario& scenario, ReviewedRun& reviewed) const {
  reviewed.harms = harms_to_records(scenario, reviewed.outcome);
  if (baseline_ != nullptr) {
    remove_usual_harms(baseline_->run, acked_record_ratio(reviewed, baseline_->run), reviewed);
    remove_usual_alerts(baseline_->run, reviewed);
  }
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
