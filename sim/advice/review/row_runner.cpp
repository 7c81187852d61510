#include "sim/advice/review/row_runner.hpp"

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "sim/advice/review/commit_exceptions.hpp"
#include "sim/advice/review/fault_plan.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/run/expect/condition.hpp"
#include "sim/run/simulation/warm_start.hpp"
#include "sim/scenario/change/shell_text.hpp"
#include "sim/scenario/literals/hints.hpp"

namespace kafkasim::sim {
namespace {

// With this time added, a baseline is longer than the run of any standard fault that the clients recover from.
constexpr Duration kLongerBaseline = 3min;

// Records that still wait at the end are neither missing nor safe.
std::string unfinished_records(const Scenario& scenario, const FaultRun& run) {
  for (const FigureValue& value : run.figures) {
    const bool is_unanswered = value.figure == Figure::indeterminate && value.role == ClientRole::producer &&
                               !is_output_of_members(scenario, value);
    if (value.amount > 0 && (is_unanswered || value.figure == Figure::waiting_records))
      return "records of " + value.client + " still waited when the run ended";
  }
  return "";
}

// The ratio of the two runs' records.
double traffic_factor(const ReviewedRun& run, const ReviewedRun& usual) {
  return static_cast<double>(amount_of(run.outcome.figures, Figure::acked)) /
         static_cast<double>(std::max<std::int64_t>(1, amount_of(usual.outcome.figures, Figure::acked)));
}

// `kept` gets the harms and the failed goals that only `other` has.
void add_findings(const ReviewedRun& other, ReviewedRun& kept) {
  kept.harms.append_range(other.harms);
  kept.note_untested(other.plan.untested);
  for (FailedCondition failure : other.outcome.failures) {
    if (kept.fails(failure.goal)) continue;
    failure.measured += " That run has the timeline " + other.plan.timeline + ".";
    kept.outcome.failures.push_back(std::move(failure));
  }
}

bool has_worse_harm(const ReviewedRun& candidate, const ReviewedRun& kept) {
  const auto rank = [](const ReviewedRun& ranked) {
    const ReviewedHarm* harm = worst_harm(ranked.harms);
    return std::tuple{ranked.first_failed_goal(), harm == nullptr, harm == nullptr ? HarmKind{} : harm->kind};
  };
  return rank(candidate) < rank(kept);
}

class RowRunner {
 public:
  RowRunner(const RowRequest& request, const JudgeHost& host)
      : request_{request}, design_{request.design}, fault_{design_.faults[request.fault]}, host_{host} {}

  Baseline baseline() const {
    Baseline baseline = baseline_until(design_.end);
    while (const std::optional<Instant> end = end_for_rare_records(design_, baseline)) baseline = baseline_until(*end);
    if (baseline.end >= design_.end + kLongerBaseline || !may_miss_longest_wait(baseline)) return baseline;
    // The faults keep the moments of the short run, so that they begin early.
    Baseline longer = baseline_until(design_.end + kLongerBaseline);
    baseline.work.overloaded = std::move(longer.work.overloaded);
    longer.work = std::move(baseline.work);
    return longer;
  }

  ReviewedRun with_fault(std::span<const Baseline> cycle) {
    const Baseline& baseline = cycle.back();
    usual_ = &baseline.run;
    if (fault_.kind == ReviewFault::Kind::own_timeline) return own_run(baseline);
    const FaultTargets chosen = choose_fault_targets(design_, fault_, cycle);
    CommitExceptions exceptions{design_};
    ReviewedRun run = run_plan(plan_fault(design_, fault_, baseline, chosen), exceptions.observer());
    for (std::size_t i = 0; fault_.tries_each_step && run.was_run && i < chosen.targets.size(); ++i) {
      try_each_step(baseline, chosen, i, run);
      FaultTargets changed = chosen;
      for (const FaultTarget& other : chosen.other_members) {
        if (other.work->owner != chosen.targets[i].work->owner) continue;
        changed.targets[i] = other;
        try_each_step(baseline, changed, i, run);
      }
    }
    if (run.outcome.failures.empty() && !request_.is_trial) try_uncaught(exceptions, run);
    return run;
  }

 private:
  // Returns what `work` returns. An error gets the command that shows it.
  auto with_context(const auto& work) const {
    const ReviewSource& source = request_.source;
    const std::string variant = variant_options({design_.scenario->variant});
    try {
      return work();
    } catch (const InvariantViolation& broken) {
      throw InvariantViolation{std::string{broken.what()} +
                               "\n  replay: " + replay_command(source.file, request_.seed, source.overrides) + variant +
                               " --fault " + shell_word(fault_.name)};
    } catch (const WarmStartFailed& failure) {
      throw OutputError{fmt::format(
          "{}: a review needs a system that works without a fault, but {}; this command shows the cause:\n  {}{} --set "
          "start=cold",
          source.file, failure.obstacle(), replay_command(source.file, request_.seed, source.overrides), variant)};
    }
  }

  ReviewedRun run_plan(FaultPlan plan, EventObserver* observer = nullptr) const {
    ReviewedRun run{{true, false, request_.seed}, std::move(plan)};
    if (run.plan.changes.empty()) return run;
    Scenario scenario;
    try {
      scenario = load_plan(request_, run.plan);
      const JudgedGoals goals{run.plan.goal_of_line, design_.goal_of_expectations()};
      run.outcome = with_context([&] { return run_fault(scenario, request_.seed, goals, false, host_, observer); });
    } catch (const OutputError& error) {
      if (!request_.is_trial) throw;
      run.plan.untested = error.what();
      return run;
    }
    run.was_run = true;
    judge(scenario, run);
    return run;
  }

  void judge(const Scenario& scenario, ReviewedRun& run) const {
    run.harms = harms_to_records(scenario, run.outcome);
    if (usual_ != nullptr) remove_usual_harms(*usual_, traffic_factor(run, *usual_), run);
    if (own_start_) remove_usual_harms(*own_start_, 1, run);
    judge_figures(design_.goals, fault_, run.harms, run.outcome);
    for (const std::size_t index : run.outcome.idle_entries)
      run.note_untested("its entry " + std::string{scenario.timeline[index].verb().name} + " had no effect");
    run.note_untested(unfinished_records(scenario, run.outcome));
    // A warning about a goal is the same in all rows, so it is kept apart.
    std::erase_if(run.outcome.warnings, [&](const RunWarning& warning) {
      for (std::size_t line = 0; line < scenario.expect.size(); ++line) {
        const std::size_t goal = run.plan.goal_of_line[line];
        if (scenario.expect[line].place != warning.place || goal == design_.goal_of_expectations()) continue;
        run.goal_warnings.push_back({goal, warning});
        return true;
      }
      return false;
    });
  }

  Baseline baseline_until(Instant end) const {
    WorkObserver observer{design_.begin, end};
    ReviewedRun run = run_plan(plan_baseline(design_, end), &observer);
    return {observer.take(), std::move(run), end};
  }

  // The run is repeated with more traffic if it meets its expectations before the clients have recovered.
  ReviewedRun own_run(const Baseline& baseline) {
    const bool can_extend = design_.traffic.changes.empty(), extends = can_extend && design_.scenario->expect.empty();
    ReviewedRun run = run_plan(plan_own_timeline(design_, fault_, baseline, extends));
    if (amount_of(run.outcome.figures, Figure::missing_before_start) > 0 && !design_.scenario->starts_warm) {
      note_own_start();
      run = run_plan(plan_own_timeline(design_, fault_, baseline, extends));
    }
    const FigureValue* recovery = highest_value(run.outcome.figures, Figure::recovery);
    const bool is_short = !design_.scenario->timeline.empty() && !run.fails(design_.goal_of_expectations()) &&
                          recovery != nullptr && recovery->amount == kNotRecovered;
    return is_short && can_extend && !extends ? run_plan(plan_own_timeline(design_, fault_, baseline, true)) : run;
  }

  // The records that a new group skips in a cold start are no harm of the timeline.
  void note_own_start() {
    ReviewedRun start = run_plan(plan_own_start(design_));
    std::erase_if(start.harms,
                  [](const ReviewedHarm& harm) { return harm.value.figure != Figure::missing_before_start; });
    start.outcome.failures.clear();
    own_start_ = std::move(start);
  }

  std::optional<std::vector<HarmfulStep>> steps_of(const FaultTarget& target) const {
    const auto load = [&](const std::optional<HeldRecord>& held) {
      Scenario scenario = load_plan(request_, plan_step_search(design_, fault_, target, held));
      scenario.seed = request_.seed;
      return std::make_shared<const Scenario>(std::move(scenario));
    };
    const ScenarioPtr scenario = load(std::nullopt);
    RoundChoice choice{target.work->owner, target.work->name, std::max(design_.begin, target.begin - 1s)};
    for (const ProducerSpec& producer : scenario->producers)
      if (producer.member == choice.member && !producer.pipeline.empty()) choice.worker = producer.pipeline;
    return with_context([&] { return harmful_steps(*scenario, choice, load); });
  }

  // One client with repeated work is enough for the table, unless a goal has conditions.
  bool is_shown(const FigureValue& harm, const ReviewedRun& run) const {
    const bool has_conditions = std::ranges::any_of(design_.goals, [&](const ReviewGoal& goal) {
      return goal.kind == ReviewGoal::Kind::conditions && goal.applies_to(fault_);
    });
    const std::string client = row_of(harm.figure).harm == Harm::repeated_work && !has_conditions ? "" : harm.client;
    return amount_of(run.outcome.figures, harm.figure, client) > 0 &&
           amount_of(usual_->outcome.figures, harm.figure, client) == 0;
  }

  // A step with a harm that the row lacks gets a whole run. The row keeps the worst run, with the findings of all.
  void try_each_step(const Baseline& baseline, const FaultTargets& chosen, std::size_t target, ReviewedRun& run) const {
    const std::optional<std::vector<HarmfulStep>> steps = steps_of(chosen.targets[target]);
    if (!steps) return run.note_untested(chosen.targets[target].work->name + " finished no round of its work");
    for (const HarmfulStep& step : *steps) {
      if (std::ranges::all_of(step.harms, [&](const auto& harm) { return is_shown(harm, run); })) continue;
      ReviewedRun other = run_plan(plan_step(design_, fault_, baseline, chosen, target, step));
      if (!other.was_run || !other.outcome.is_finished) continue;
      if (has_worse_harm(other, run)) std::swap(run, other);
      add_findings(other, run);
    }
  }

  // The row has passed, but perhaps only because the application catches the exceptions of commitSync().
  void try_uncaught(const CommitExceptions& exceptions, ReviewedRun& run) const {
    FaultPlan plan = run.plan;
    std::vector<std::string> keys;
    for (const KeyPath& key : exceptions.keys()) {
      plan.changes.emplace_back(key, "crash");
      keys.push_back(key.text());
    }
    if (keys.empty()) return;
    const std::size_t goal = run_plan(std::move(plan)).first_failed_goal();
    if (goal < design_.goals.size())
      run.note_assumption("The row passes only if the application catches the exceptions of commitSync(). With " +
                          joined(keys) + " set to crash, it fails the goal \"" + design_.goals[goal].label + "\".");
  }

  const RowRequest& request_;
  const Design& design_;
  const ReviewFault& fault_;
  const JudgeHost& host_;
  const ReviewedRun* usual_ = nullptr;  // the run without a fault
  std::optional<ReviewedRun> own_start_;
};

}  // namespace

Scenario load_plan(const RowRequest& request, const FaultPlan& plan) {
  const ReviewSource& source = request.source;
  const ReviewFault& fault = request.design.faults[request.fault];
  const std::string& variant = request.design.scenario->variant;
  LoadOptions options{source.overrides, std::nullopt, {variant}};
  options.overrides.fault = InjectedFault{fault.name, {{variant, plan.changes}}};
  Loaded loaded = load_scenario(source.file, source.text, options);
  for (Scenario& scenario : loaded.scenarios) {
    if (scenario.variant != variant) continue;
    check_conditions(scenario, loaded.diagnostics);
    if (!has_errors(loaded.diagnostics)) return std::move(scenario);
  }
  const auto error = std::ranges::find_if(
      loaded.diagnostics, [](const Diagnostic& finding) { return finding.severity == Diagnostic::Severity::error; });
  INVARIANT(error != loaded.diagnostics.end(), "a variant that is not loaded has an error");
  const Place& place = error->place.line > 0 ? error->place : fault.place;
  throw OutputError{source.file + (place.line > 0 ? ":" + std::to_string(place.line) : "") + ": in the row " +
                    in_quotes(fault.label) + ": " + error->message};
}

Baseline run_baseline(const RowRequest& request, const JudgeHost& host) { return RowRunner{request, host}.baseline(); }

ReviewedRun run_with_fault(const RowRequest& request, std::span<const Baseline> cycle, const JudgeHost& host) {
  return RowRunner{request, host}.with_fault(cycle);
}

bool needs_trials(const ReviewFault& fault) {
  return fault.tries_each_step || fault.kind == ReviewFault::Kind::own_timeline;
}

FaultPlan plan_without_trials(const RowRequest& request, std::span<const Baseline> cycle) {
  const ReviewFault& fault = request.design.faults[request.fault];
  INVARIANT(!needs_trials(fault), "the plan of this fault follows from the baselines");
  if (fault.kind == ReviewFault::Kind::none) return cycle.back().run.plan;
  return plan_fault(request.design, fault, cycle.back(), choose_fault_targets(request.design, fault, cycle));
}

}  // namespace kafkasim::sim
