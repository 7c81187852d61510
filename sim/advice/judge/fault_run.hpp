// One run of a design under one fault, and the verdict on each goal over several seeds.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "sim/record/result/warnings/run_warning.hpp"
#include "sim/run/figures/figure.hpp"
#include "sim/scenario/expression/expression.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

class EventObserver;

struct JudgeHost {
  /// Calls work(0) to work(count - 1), on any threads. It throws if the work was stopped.
  std::function<void(std::size_t count, const std::function<void(std::size_t)>& work)> for_each;
  /// Called during each run. False stops it, and for_each() must then throw.
  std::function<bool(Instant now)> go_on;
};

struct FailedCondition {
  std::size_t goal = 0;
  std::string condition, measured, cause;
  std::int64_t excess = 0;               // the measured value, if the condition is an upper bound of it
  std::shared_ptr<const Line> parsed{};  // `condition`; null for a default goal and for alternatives
};

struct FaultRun {
  bool is_finished = false;
  bool is_explained = false;
  std::uint64_t seed = 0;
  std::vector<FailedCondition> failures{};
  std::vector<FigureValue> figures{};
  std::vector<RunWarning> warnings{};
  std::set<std::size_t> idle_entries{};  // the entries of the timeline that should disturb the run, and do not
  /// For each producer, the failed records that an abort removed before they were sent.
  std::map<std::string, std::int64_t> aborted_unsent{};
};

struct JudgedGoals {
  std::vector<std::size_t> of_lines;  // the goal of each line of Scenario::expect
  std::size_t of_timeline = 0;        // the goal of the checks inside the timeline
};

/// With `explains`, each failure gets its cause. `observer` may be null.
FaultRun run_fault(const Scenario& variant, std::uint64_t seed, const JudgedGoals& goals, bool explains,
                   const JudgeHost& host, EventObserver* observer = nullptr);

/// One goal under one fault.
struct GoalCell {
  bool is_checked = false;
  std::size_t failed_seeds = 0;
  // Of the first seed that fails:
  std::uint64_t seed = 0;
  std::string measured{};  // such as "Acknowledged, then lost (producer checkout): 280."
  std::string cause{};     // empty if the run proves none

  /// Counts the run if it fails this goal.
  void add(const FaultRun& run, std::size_t goal);
};

struct GoalRow {
  std::string label;
  std::vector<GoalCell> cells;  // one for each fault
  bool holds() const;
};

}  // namespace kafkasim::sim
