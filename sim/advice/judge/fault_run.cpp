#include "sim/advice/judge/fault_run.hpp"

#include <algorithm>
#include <memory>
#include <optional>

#include "core/protocol/config.hpp"
#include "sim/advice/judge/failure_cause.hpp"
#include "sim/advice/judge/measured_text.hpp"
#include "sim/api/run.hpp"
#include "sim/record/result/table/measurements.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

// A harmless entry, such as `thaw`, may have nothing to do if another entry disturbs the run.
std::set<std::size_t> idle_entries(const Scenario& variant, const Result& result) {
  std::set<std::size_t> idle, harmless;
  bool has_effect = false;
  for (std::size_t i = 0; i < result.timeline.size(); ++i) {
    const EntryResult& entry = result.timeline[i];
    const Verb& verb = variant.timeline[i].verb();
    if (verb.only_observes) continue;
    // The settle phase ends a fault at once if it begins when the traffic ends.
    const bool is_late =
        entry.outcome == EntryOutcome::shortened && variant.duration && entry.at == kStart + *variant.duration;
    if (entry.outcome == EntryOutcome::never_ran || is_late)
      idle.insert(i);
    else if (entry.outcome == EntryOutcome::no_target || entry.outcome == EntryOutcome::no_effect)
      (verb.harmless ? harmless : idle).insert(i);
    else
      has_effect = true;
  }
  return idle.empty() && !has_effect ? harmless : idle;
}

std::map<std::string, std::int64_t> aborted_unsent(const Scenario& variant, const Result& result) {
  std::map<std::string, ClientKind> kinds;
  for (const ProducerSpec& producer : variant.producers)
    if (!producer.transactional_id.empty()) kinds[producer.name] = producer.config.client.kind;
  std::map<std::string, std::int64_t> records;
  for (const auto& [name, figures] : result.records) {
    if (!kinds.contains(name)) continue;
    const std::string exception{reported_name(kinds.at(name), ErrorCode::TRANSACTION_ABORTED)};
    if (figures.exceptions.contains(exception)) records[without_instance(name)] += figures.exceptions.at(exception);
  }
  return records;
}

std::int64_t value_above_bound(const ExpectationResult& check) {
  const std::shared_ptr<const Line>& line = check.condition;
  const bool is_bound = line && (line->comparison.op == Operator::less || line->comparison.op == Operator::less_equal);
  return is_bound && check.measured.is_number() ? check.measured.number / check.measured.divisor : 0;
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
  if (!result) return {false, explains, seed};
  FaultRun run{true, explains, seed, {}, figure_values(*result), result->warnings, idle_entries(variant, *result)};
  run.aborted_unsent = aborted_unsent(variant, *result);
  // A run without an explanation does not measure the parts of the latency.
  std::erase_if(run.figures, [&](const FigureValue& value) {
    return !explains && row_of(value.figure).section == TableSection::latency &&
           row_of(value.figure).kind == RowKind::part;
  });
  for (std::size_t i = 0; i < result->expectations.size(); ++i) {
    const ExpectationResult& check = result->expectations[i];
    if (check.holds) continue;
    const std::string measured = measured_text(*result, check);
    const std::size_t earlier = run.failures.size();
    for (std::size_t line = 0; line < variant.expect.size(); ++line)
      if (variant.expect[line].place.line == check.line && variant.expect[line].text == check.text)
        run.failures.push_back({goals.of_lines[line], check.text, measured,
                                explains ? failure_cause(variant, *result, i) : "", value_above_bound(check),
                                check.condition});
    if (run.failures.size() > earlier) continue;
    const std::string place = check.line > 0 ? "in line " + std::to_string(check.line) : check.text;
    run.failures.push_back(
        {goals.of_timeline, check.text, "The check " + place + " fails. " + measured, "", 0, check.condition});
  }
  return run;
}

void GoalCell::add(const FaultRun& run, std::size_t goal) {
  const auto failure =
      std::ranges::find_if(run.failures, [&](const FailedCondition& failed) { return failed.goal == goal; });
  if (failure != run.failures.end() && failed_seeds++ == 0)
    *this = {true, 1, run.seed, failure->measured, failure->cause};
}

bool GoalRow::holds() const {
  return std::ranges::all_of(cells, [](const GoalCell& cell) { return cell.failed_seeds == 0; });
}

}  // namespace kafkasim::sim
