#include "sim/course/exercise/exercise_judge.hpp"

#include <algorithm>
#include <set>
#include <span>
#include <utility>

#include <fmt/format.h>

#include "sim/common/util/output_error.hpp"
#include "sim/course/exercise/attempt.hpp"
#include "sim/record/result/warnings/entry_report.hpp"

namespace kafkasim::sim {
namespace {

FaultRun run_fault(const Exercise& exercise, const Scenario& variant, std::uint64_t seed, bool explains,
                   const JudgeHost& host) {
  JudgedGoals goals{{}, exercise.goals.size()};
  for (const ExpectLine& line : variant.expect) goals.of_lines.push_back(exercise.goal_of(line));
  return sim::run_fault(variant, seed, goals, explains, host);
}

// The number of seeds with which an entry of a fault has no effect.
std::size_t idle_seeds(std::span<const FaultRun> runs, std::size_t entry) {
  std::size_t count = 0;
  for (const FaultRun& run : runs) count += run.idle_entries.count(entry);
  return count;
}

// The number of seeds with which the entry has no effect under other settings. It is all of them for invalid settings.
std::size_t idle_seeds_with(const Exercise& exercise, const Attempt& attempt, std::size_t fault, std::size_t entry,
                            const JudgeHost& host) {
  const std::vector<ScenarioPtr> variants = scenarios_of(exercise, attempt).variants;
  if (variants.empty()) return kExerciseSeeds;
  std::vector<FaultRun> runs(kExerciseSeeds);
  host.for_each(runs.size(),
                [&](std::size_t i) { runs[i] = run_fault(exercise, *variants[fault], i + 1, false, host); });
  return idle_seeds(runs, entry);
}

// Whether the entry has an effect with the start or with the solution, after at most one change.
bool can_have_effect(const Exercise& exercise, std::size_t fault, std::size_t entry, const JudgeHost& host) {
  std::set<Attempt> tried;
  const auto has_effect = [&](const Attempt& attempt) {
    return tried.insert(attempt).second && idle_seeds_with(exercise, attempt, fault, entry, host) < kExerciseSeeds;
  };
  for (const Attempt* base : {&exercise.start, &exercise.solution}) {
    if (has_effect(*base)) return true;
    for (std::size_t i = 0; i < base->size(); ++i)
      for (const std::string& value : sample_values(exercise.settings[i])) {
        Attempt changed = *base;
        changed[i] = value;
        if (has_effect(changed)) return true;
      }
  }
  return false;
}

// A condition starts a script, whose first steps may only prepare its last fault.
std::size_t deciding_entry(const std::vector<Entry>& timeline, std::size_t entry) {
  if (timeline[entry].when.kind != When::Kind::condition) return entry;
  for (std::size_t i = entry + 1; i < timeline.size() && timeline[i].when.kind == When::Kind::previous; ++i)
    if (timeline[i].verb().fault) entry = i;
  return entry;
}

// Fails if an entry of the fault has no effect with any seed, because the goals were then not tested. A repair may
// prevent an entry, such as a crash at a high lag. That counts only if the exercise's solution prevents it too, and if
// other settings let it happen.
GoalCell effect_cell(const Exercise& exercise, const Scenario& variant, std::size_t fault,
                     std::span<const FaultRun> runs, const JudgeHost& host) {
  for (const std::size_t entry : runs.front().idle_entries) {
    if (idle_seeds(runs, entry) < kExerciseSeeds) continue;
    const bool is_avoided = idle_seeds_with(exercise, exercise.solution, fault, entry, host) < kExerciseSeeds;
    if (!is_avoided && can_have_effect(exercise, fault, deciding_entry(variant.timeline, entry), host)) continue;
    return {true, kExerciseSeeds, 1, "The entry " + entry_label(variant.timeline[entry]).text() + " has no effect.",
            is_avoided ? "These settings avoid the fault. A solution must meet the goals while the fault happens."
                       : "It has no effect with the other offered values either. Correct the file of the exercise."};
  }
  return {true};
}

GoalRow effect_row(const Exercise& exercise, const std::vector<ScenarioPtr>& variants, std::span<const FaultRun> runs,
                   const JudgeHost& host) {
  GoalRow row{"The fault has an effect", {}};
  for (std::size_t i = 0; i < variants.size(); ++i)
    row.cells.push_back(effect_cell(exercise, *variants[i], i, runs.subspan(i * kExerciseSeeds, kExerciseSeeds), host));
  return row;
}

std::vector<ShownWarning> warnings_of(const std::vector<ScenarioPtr>& variants, std::span<const FaultRun> runs) {
  std::vector<ShownWarning> warnings;
  for (std::size_t fault = 0; fault < variants.size(); ++fault) {
    std::vector<Result> seeds(kExerciseSeeds);
    for (std::size_t i = 0; i < seeds.size(); ++i) {
      seeds[i].variant = variants[fault]->variant;
      seeds[i].seed = i + 1;
      seeds[i].warnings = runs[fault * kExerciseSeeds + i].warnings;
    }
    for (ShownWarning& warning : shown_warnings(seeds)) warnings.push_back(std::move(warning));
  }
  return warnings;
}

// For a fault whose effect_cell() holds. An entry that no seed lets happen is then prevented on purpose.
void remove_warnings_of_prevented_entries(const Scenario& variant, std::span<FaultRun> seeds) {
  for (const std::size_t entry : seeds.front().idle_entries) {
    if (idle_seeds(seeds, entry) < kExerciseSeeds) continue;
    for (FaultRun& run : seeds)
      std::erase_if(run.warnings,
                    [&](const RunWarning& known) { return known.place == variant.timeline[entry].place; });
  }
}

// Stops after the first seed with which a fault fails.
bool meets_goals(const Exercise& exercise, const Attempt& attempt, const JudgeHost& host) {
  const std::vector<ScenarioPtr> variants = scenarios_of(exercise, attempt).variants;
  if (variants.empty() || cost_of(exercise, attempt) > exercise.budget.value_or(0)) return false;
  std::vector<FaultRun> runs(variants.size() * kExerciseSeeds);
  for (std::size_t seed = 1; seed <= kExerciseSeeds; ++seed) {
    host.for_each(variants.size(), [&](std::size_t i) {
      runs[i * kExerciseSeeds + seed - 1] = run_fault(exercise, *variants[i], seed, false, host);
    });
    for (const FaultRun& run : runs)
      if (!run.failures.empty()) return false;
  }
  return effect_row(exercise, variants, runs, host).holds();
}

std::vector<std::string> needless_changes(const Exercise& exercise, const Attempt& attempt, const JudgeHost& host) {
  std::vector<std::string> names;
  for (std::size_t i = 0; i < attempt.size(); ++i) {
    if (attempt[i] == exercise.start[i] || exercise.solution[i] != exercise.start[i]) continue;
    Attempt without = attempt;
    without[i] = exercise.start[i];
    if (meets_goals(exercise, without, host)) names.push_back(exercise.settings[i].name);
  }
  return names;
}

// A run is analysed only if it is the first of its fault, or the first in which a goal fails under that fault.
std::vector<FaultRun> run_faults(const Exercise& exercise, const std::vector<ScenarioPtr>& variants,
                                 const JudgeHost& host) {
  std::vector<FaultRun> runs(variants.size() * kExerciseSeeds);
  const auto run = [&](std::size_t i, bool explains) {
    runs[i] = run_fault(exercise, *variants[i / kExerciseSeeds], i % kExerciseSeeds + 1, explains, host);
  };
  host.for_each(runs.size(), [&](std::size_t i) { run(i, i % kExerciseSeeds == 0); });
  std::vector<std::size_t> repeated, failed_goals;
  for (std::size_t i = 0; i < runs.size(); ++i) {
    if (i % kExerciseSeeds == 0) failed_goals.clear();
    const std::size_t known = failed_goals.size();
    for (const FailedCondition& failure : runs[i].failures)
      if (!std::ranges::contains(failed_goals, failure.goal)) failed_goals.push_back(failure.goal);
    if (failed_goals.size() > known && !runs[i].is_explained) repeated.push_back(i);
  }
  host.for_each(repeated.size(), [&](std::size_t i) { run(repeated[i], true); });
  return runs;
}

}  // namespace

bool ExerciseVerdict::is_solved() const {
  return is_within_budget && std::ranges::all_of(goals, [](const GoalRow& goal) { return goal.holds(); });
}

ExerciseVerdict judge_attempt(const Exercise& exercise, const Attempt& attempt, const JudgeHost& host) {
  const auto [variants, rejection, findings] = scenarios_of(exercise, attempt);
  if (variants.empty()) throw OutputError{"these settings are invalid together: " + rejection};
  ExerciseVerdict verdict{{}, cost_of(exercise, attempt)};
  verdict.is_within_budget = verdict.cost <= exercise.budget.value_or(0);
  for (const Exercise::Goal& goal : exercise.goals) {
    GoalRow& row = verdict.goals.emplace_back(GoalRow{goal.label, {}});
    for (const Exercise::Fault& fault : exercise.faults)
      row.cells.push_back({std::ranges::contains(goal.faults, fault.name)});
  }
  verdict.goals.push_back({"The checks inside the fault's timeline hold", std::vector<GoalCell>(variants.size())});
  const std::vector<FaultRun> runs = run_faults(exercise, variants, host);
  for (std::size_t i = 0; i < runs.size(); ++i)
    for (std::size_t goal = 0; goal < verdict.goals.size(); ++goal)
      verdict.goals[goal].cells[i / kExerciseSeeds].add(runs[i], goal);
  if (verdict.goals.back().holds()) verdict.goals.pop_back();
  if (verdict.is_solved())
    if (GoalRow row = effect_row(exercise, variants, runs, host); !row.holds()) verdict.goals.push_back(std::move(row));
  if (verdict.is_solved()) verdict.needless = needless_changes(exercise, attempt, host);
  for (const Diagnostic& finding : findings) verdict.warnings.push_back(finding.message);
  for (const ShownWarning& warning : warnings_of(variants, runs)) verdict.warnings.push_back(warning.text);
  return verdict;
}

std::vector<ShownWarning> try_exercise(const Exercise& exercise, const JudgeHost& host) {
  std::vector<ShownWarning> warnings;
  for (const Attempt* attempt : {&exercise.start, &exercise.solution}) {
    const bool is_solution = attempt == &exercise.solution;
    const std::vector<ScenarioPtr> variants = scenarios_of(exercise, *attempt).variants;
    std::vector<FaultRun> runs(variants.size() * kExerciseSeeds);
    host.for_each(runs.size(), [&](std::size_t i) {
      runs[i] = run_fault(exercise, *variants[i / kExerciseSeeds], i % kExerciseSeeds + 1, false, host);
    });
    const GoalRow effects = effect_row(exercise, variants, runs, host);
    std::vector<std::string> problems(variants.size());
    for (std::size_t fault = 0; fault < variants.size(); ++fault) {
      const std::span<FaultRun> seeds = std::span{runs}.subspan(fault * kExerciseSeeds, kExerciseSeeds);
      problems[fault] = effects.cells[fault].measured;
      if (problems[fault].empty()) remove_warnings_of_prevented_entries(*variants[fault], seeds);
      for (const FaultRun& run : seeds)
        if (problems[fault].empty() && !run.failures.empty())
          problems[fault] = fmt::format("With seed {}, {} is false. {}", &run - seeds.data() + 1,
                                        run.failures.front().condition, run.failures.front().measured);
    }
    for (const ShownWarning& warning : warnings_of(variants, runs))
      if (std::ranges::none_of(warnings, [&](const auto& known) { return known.text == warning.text; }))
        warnings.push_back({warning.place, (is_solution ? "with the solution, " : "") + warning.text});
    for (std::size_t fault = 0; is_solution && fault < variants.size(); ++fault)
      if (!problems[fault].empty())
        warnings.push_back({{exercise.file},
                            "the solution fails under the fault " + variants[fault]->variant + ". " + problems[fault]});
  }
  return warnings;
}

}  // namespace kafkasim::sim
