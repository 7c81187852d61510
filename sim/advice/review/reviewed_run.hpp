// One run of a review: the plan that injects its fault, and its result. A design is the reviewed variant of a scenario.
#pragma once

#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "sim/advice/judge/fault_run.hpp"
#include "sim/advice/review/design/record_harms.hpp"
#include "sim/advice/review/scale/scale_model.hpp"
#include "sim/scenario/change/change.hpp"

namespace kafkasim::sim {

/// How one run injects its fault, and what the run can show.
struct FaultPlan {
  // The scenario of the run:
  std::vector<Change> changes{};            // applied to the design; empty if there is nothing to run
  std::string timeline{};                   // the entries of the fault, as YAML in one line
  std::vector<std::size_t> goal_of_line{};  // for each line of the run's `expect`, the index of its goal

  // Notes for the report, each of which may be empty:
  std::string not_applicable{};  // the reason why the design cannot have this fault
  std::string untested{};        // the reason why the run does not test all that it should
  std::string assumption{};      // sentences about what the result depends on although the design does not specify it

  // The topics that the fault reaches:
  std::set<std::string> topics_to_affect{};  // the runs of the row must together affect these
  std::set<std::string> affected_topics{};   // this run affects these
};

/// A warning about a condition of a goal.
struct GoalWarning {
  std::size_t goal = 0;  // in Design::goals
  RunWarning warning;
};

/// A reason why the verdict of a scale model on a goal may be wrong.
struct ModelDoubt {
  enum class Kind : std::uint8_t {
    near_bound,  // a value is close to the bound of the goal
    rare_harm,   // the run meets the goal, but the design allows a harm that the few model records can escape
  };
  Kind kind = Kind::near_bound;
  std::size_t goal = 0;  // in Design::goals
};

struct ReviewedRun {
  FaultRun outcome;
  FaultPlan plan{};                   // with what the run has added to `untested` and `assumption`
  bool was_run = false;               // false if the plan has no changes, or if its scenario cannot run
  std::vector<ReviewedHarm> harms{};  // the harms to records that the fault adds to the run without a fault
  std::vector<GoalWarning> goal_warnings{};
  ScaleModel scale{};                // the figures of a model are estimates of the full size
  std::vector<ModelDoubt> doubts{};  // only a model has any

  /// The index of the first goal that fails, or SIZE_MAX.
  std::size_t first_failed_goal() const;
  bool fails(std::size_t goal) const;
  bool fails_any_goal() const { return !outcome.failures.empty(); }
  /// The first alert that has fired, or null.
  const RaisedAlert* first_alert() const;
  /// Whether no alert fires, although the run has harm to records, a failed goal or a long wait.
  bool lacks_alert() const;
  /// Sets `plan.untested`, unless it has a reason already.
  void note_untested(const std::string& reason);
  /// Appends the sentence to `plan.assumption`.
  void note_assumption(const std::string& sentence);
};

/// Whether `run` is worse than `other`. The first failed goal decides, then the harm to records, then the recovery
/// time, and then all other figures.
bool is_worse_run(const ReviewedRun& run, const ReviewedRun& other);

}  // namespace kafkasim::sim
