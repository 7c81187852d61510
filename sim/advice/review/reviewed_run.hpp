// One run of a review with its verdict.
#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <vector>

#include "sim/advice/judge/fault_run.hpp"
#include "sim/advice/review/record_harms.hpp"
#include "sim/scenario/change/change.hpp"

namespace kafkasim::sim {

struct FaultPlan {
  std::vector<Change> changes{};            // of the design; empty if there is nothing to run
  std::string timeline{};                   // as YAML in one line
  std::vector<std::size_t> goal_of_line{};  // for the run's `expect`
  std::string not_applicable{};             // the reason, if the design cannot have this fault
  std::string untested{};                   // the reason, if the fault cannot reach all that it should
  std::string assumption{};                 // sentences about what the design leaves open
  std::set<std::string> topics{};           // those that the runs of the row must affect
  std::set<std::string> affected_topics{};  // those that this run affects
};

struct GoalWarning {
  std::size_t goal = 0;
  RunWarning warning;
};

struct ReviewedRun {
  FaultRun outcome;
  FaultPlan plan{};  // with what the run has added to `untested` and `assumption`
  bool was_run = false;
  std::vector<ReviewedHarm> harms{};  // those of harms_to_records() that the fault adds
  std::vector<GoalWarning> goal_warnings{};

  /// The index of the first goal that fails, or SIZE_MAX.
  std::size_t first_failed_goal() const;
  bool fails(std::size_t goal) const;
  /// Keeps the first reason.
  void note_untested(const std::string& reason);
  void note_assumption(const std::string& sentence);
};

/// The failed goals decide, then the harm to records, then the recovery, and then all other figures.
bool is_worse_run(const ReviewedRun& run, const ReviewedRun& other);

}  // namespace kafkasim::sim
