// One run of a design under one fault, and the verdict on each goal over several seeds.
//
// A design is a scenario under review, or the solution of an exercise. A goal is a requirement on the design, which
// one or more expectations check. The caller numbers the goals.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/record/result/warnings/run_warning.hpp"
#include "sim/run/figures/figure.hpp"
#include "sim/scenario/expression/expression.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

class EventObserver;

/// The functions with which the calling program schedules the runs and stops them.
struct JudgeHost {
  /// Calls work(0) to work(count - 1), on any threads. It throws if the work was stopped.
  std::function<void(std::size_t count, const std::function<void(std::size_t)>& work)> for_each;
  /// Called during each run. False stops the run, and for_each() must then throw.
  std::function<bool(Instant now)> go_on;
};

/// An expectation that has failed in a run.
struct FailedCondition {
  std::size_t goal = 0;
  std::string condition{};               // the text of the expectation
  std::string measured{};                // a sentence with the measured value
  std::string cause{};                   // empty if the run is not explained, or proves no cause
  std::int64_t bounded_value = 0;        // for an upper bound such as `lost <= 10`, the measured integer; otherwise 0
  std::shared_ptr<const Line> parsed{};  // the parsed `condition`; null for a default goal and for alternatives
};

/// An expectation of a run with its value, whether it holds or not.
struct MeasuredCheck {
  std::size_t goal = 0;
  std::shared_ptr<const Line> condition{};  // null for alternatives
  Value measured{};                         // of the condition's left side
};

/// One period in which the condition of an alert was true, before the traffic ended.
struct RaisedAlert {
  std::string name;
  /// From the begin of the first fault, or else of the run, until the alert fired. There is none for an alert that had
  /// been pending for a minute or more when the traffic ended.
  std::optional<Duration> delay{};
};

struct FaultRun {
  bool is_finished = false;   // false if JudgeHost::go_on has stopped the run
  bool is_explained = false;  // the run has looked for the causes of its failures
  std::uint64_t seed = 0;

  // These are empty unless the run has finished.
  std::vector<FailedCondition> failures{};
  std::vector<FigureValue> figures{};
  std::vector<RunWarning> warnings{};
  std::set<std::size_t> idle_entries{};  // the entries of the timeline that should disturb the run, and do not
  /// For each transactional producer, the failed records that an abort removed before they were sent.
  std::map<std::string, std::int64_t> aborted_unsent{};
  std::vector<MeasuredCheck> checks{};
  std::vector<RaisedAlert> alerts{};  // in the order in which they fired; none has fired before the first fault
};

/// Says to which goal each expectation of a scenario belongs.
struct JudgedGoals {
  std::vector<std::size_t> of_lines;  // the goal of each line of Scenario::expect
  std::size_t of_timeline = 0;        // the goal of the checks inside the timeline
};

/// Runs `variant`, which is the design with the fault in its timeline and the goals as its expectations. With
/// `explains`, each failure gets its cause. `observer` may be null.
FaultRun run_fault(const Scenario& variant, std::uint64_t seed, const JudgedGoals& goals, bool explains,
                   const JudgeHost& host, EventObserver* observer = nullptr);

/// The verdict on one goal under one fault. It is a cell in a table with a row for each goal.
struct GoalCell {
  bool is_checked = false;  // the goal was judged under this fault
  std::size_t failed_seeds = 0;

  // These describe the first seed that fails.
  std::uint64_t seed = 0;
  std::string measured{};  // such as "Acknowledged, then lost (producer checkout): 280."
  std::string cause{};     // empty if the run proves none

  /// Counts the run if it fails this goal.
  void add(const FaultRun& run, std::size_t goal);
};

struct GoalRow {
  std::string label;
  std::vector<GoalCell> cells;  // one for each fault

  /// Whether no seed fails the goal under any fault.
  bool holds() const;
};

}  // namespace kafkasim::sim
