#include "sim/advice/judge/fault_run.hpp"

#include <algorithm>
#include <memory>
#include <optional>

#include "core/protocol/config.hpp"
#include "sim/advice/judge/failure_cause.hpp"
#include "sim/advice/judge/measured_text.hpp"
#include "sim/api/run.hpp"
#include "sim/record/result/alert_figures.hpp"
#include "sim/record/result/table/measurements.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

// The settle phase, which follows the traffic, ends all faults. A fault that begins when the traffic ends is therefore
// ended at once.
bool begins_at_end_of_traffic(const Scenario& variant, const EntryResult& entry) {
  return entry.outcome == EntryOutcome::shortened && variant.duration && entry.at == kStart + *variant.duration;
}

// An idle entry is a timeline entry that should disturb the run, and does not. For a harmless entry, such as `thaw`, it
// is normal to change nothing. A harmless entry that changes nothing therefore counts as idle only if the timeline has
// nothing else, apart from entries that only observe.
std::set<std::size_t> idle_entries(const Scenario& variant, const Result& result) {
  std::set<std::size_t> idle, idle_but_harmless;
  bool any_entry_has_effect = false;
  for (std::size_t i = 0; i < result.timeline.size(); ++i) {
    const EntryResult& entry = result.timeline[i];
    const Verb& verb = variant.timeline[i].verb();
    if (verb.only_observes) continue;
    const bool comes_too_late = entry.outcome == EntryOutcome::never_ran || begins_at_end_of_traffic(variant, entry);
    const bool changes_nothing = entry.outcome == EntryOutcome::no_target || entry.outcome == EntryOutcome::no_effect;
    if (changes_nothing && verb.harmless)
      idle_but_harmless.insert(i);
    else if (changes_nothing || comes_too_late)
      idle.insert(i);
    else
      any_entry_has_effect = true;
  }
  return idle.empty() && !any_entry_has_effect ? idle_but_harmless : idle;
}

// Counts the records that fail with TRANSACTION_ABORTED. Each client library has its own name for that error.
std::map<std::string, std::int64_t> aborted_unsent(const Scenario& variant, const Result& result) {
  std::map<std::string, ClientKind> library_of_producer;
  for (const ProducerSpec& producer : variant.producers)
    if (!producer.transactional_id.empty()) library_of_producer[producer.name] = producer.config.client.kind;
  std::map<std::string, std::int64_t> records;
  for (const auto& [name, figures] : result.records) {
    if (!library_of_producer.contains(name)) continue;
    const std::string exception{reported_name(library_of_producer.at(name), ErrorCode::TRANSACTION_ABORTED)};
    if (figures.exceptions.contains(exception)) records[without_instance(name)] += figures.exceptions.at(exception);
  }
  return records;
}

// The first entry that disturbs the run, such as a crash or a higher rate. A pause only prepares a fault.
Instant begin_of_first_fault(const Scenario& variant, const Result& result) {
  Instant begin = kNever;
  for (std::size_t i = 0; i < result.timeline.size(); ++i) {
    const Verb& verb = variant.timeline[i].verb();
    if (!verb.only_observes && !verb.no_aftermath) begin = std::min(begin, result.timeline[i].at.value_or(kNever));
  }
  return begin == kNever ? kStart : begin;
}

std::vector<RaisedAlert> raised_alerts(const Scenario& variant, const Result& result) {
  std::vector<RaisedAlert> alerts;
  if (!result.monitoring) return alerts;
  const Instant begin = begin_of_first_fault(variant, result), end = kStart + result.traffic;
  for (const AlertFigures& alert : result.monitoring->alerts) {
    if (alert.firing >= begin && alert.firing <= end) alerts.push_back({alert.name, alert.firing - begin});
    if (alert.firing > end && alert.pending + 1min <= end && alert.end >= end) alerts.push_back({alert.name});
  }
  return alerts;
}

bool is_latency_breakdown(const FigureValue& value) {
  const FigureRow& row = row_of(value.figure);
  return row.section == TableSection::latency && row.kind == RowKind::part;
}

// The measured value if the check is an upper bound, such as `lost <= 10`. Otherwise it is 0.
std::int64_t value_of_upper_bound_check(const ExpectationResult& check) {
  const std::shared_ptr<const Line>& line = check.condition;
  const bool is_bound = line && (line->comparison.op == Operator::less || line->comparison.op == Operator::less_equal);
  return is_bound && check.measured.is_number() ? check.measured.number / check.measured.divisor : 0;
}

// The goals whose lines of Scenario::expect have given this result. There are none for a check inside the timeline.
std::vector<std::size_t> goals_of_check(const Scenario& variant, const JudgedGoals& goals,
                                        const ExpectationResult& check) {
  std::vector<std::size_t> found;
  for (std::size_t line = 0; line < variant.expect.size(); ++line)
    if (variant.expect[line].place.line == check.line && variant.expect[line].text == check.text)
      found.push_back(goals.of_lines[line]);
  return found;
}

FailedCondition failed_timeline_check(const ExpectationResult& check, std::size_t goal, const std::string& measured) {
  const std::string place = check.line > 0 ? "in line " + std::to_string(check.line) : check.text;
  return {.goal = goal,
          .condition = check.text,
          .measured = "The check " + place + " fails. " + measured,
          .parsed = check.condition};
}

std::vector<FailedCondition> failed_goal_conditions(const Scenario& variant, const Result& result,
                                                    const JudgedGoals& goals, bool explains) {
  std::vector<FailedCondition> failures;
  for (std::size_t i = 0; i < result.expectations.size(); ++i) {
    const ExpectationResult& check = result.expectations[i];
    if (check.holds) continue;
    const std::string measured = measured_text(result, check);
    const std::vector<std::size_t> failed_goals = goals_of_check(variant, goals, check);
    if (failed_goals.empty()) failures.push_back(failed_timeline_check(check, goals.of_timeline, measured));
    for (const std::size_t goal : failed_goals)
      failures.push_back({.goal = goal,
                          .condition = check.text,
                          .measured = measured,
                          .cause = explains ? failure_cause(variant, result, i) : "",
                          .bounded_value = value_of_upper_bound_check(check),
                          .parsed = check.condition});
  }
  return failures;
}

}  // namespace

FaultRun run_fault(const Scenario& variant, std::uint64_t seed, const JudgedGoals& goals, bool explains,
                   const JudgeHost& host, EventObserver* observer) {
  INVARIANT(goals.of_lines.size() == variant.expect.size(), "each expectation belongs to a goal");
  auto scenario = std::make_shared<Scenario>(variant);
  scenario->seed = seed;
  RunWatch watch;
  watch.story = explains;
  watch.observer = observer;
  watch.go_on = [&](std::uint64_t, Instant now) { return host.go_on(now); };
  const std::optional<Result> result = run_scenario(scenario, watch);
  if (!result) return {.is_finished = false, .is_explained = explains, .seed = seed};

  FaultRun run{.is_finished = true,
               .is_explained = explains,
               .seed = seed,
               .failures = failed_goal_conditions(variant, *result, goals, explains),
               .figures = figure_values(*result),
               .warnings = result->warnings,
               .idle_entries = idle_entries(variant, *result),
               .aborted_unsent = aborted_unsent(variant, *result),
               .alerts = raised_alerts(variant, *result)};
  for (const ExpectationResult& check : result->expectations)
    for (const std::size_t goal : goals_of_check(variant, goals, check))
      run.checks.push_back({.goal = goal, .condition = check.condition, .measured = check.measured});
  // A run without an explanation does not measure the parts of the latency.
  if (!explains) std::erase_if(run.figures, is_latency_breakdown);
  return run;
}

void GoalCell::add(const FaultRun& run, std::size_t goal) {
  const auto failure = std::ranges::find(run.failures, goal, &FailedCondition::goal);
  if (failure == run.failures.end()) return;
  ++failed_seeds;
  if (failed_seeds > 1) return;  // the cell describes only the first seed that fails
  is_checked = true;
  seed = run.seed;
  measured = failure->measured;
  cause = failure->cause;
}

bool GoalRow::holds() const {
  return std::ranges::all_of(cells, [](const GoalCell& cell) { return cell.failed_seeds == 0; });
}

}  // namespace kafkasim::sim
