// The failed goals that `review --fix` has found, and how far it has got with each.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

#include "sim/advice/review/review_table.hpp"

namespace kafkasim::sim {

/// One goal in one row. A row is one fault of the review, with a run for each seed.
struct GoalOfRow {
  std::size_t fault = 0;  // in Design::faults
  std::size_t goal = 0;   // in Design::goals

  friend auto operator<=>(const GoalOfRow&, const GoalOfRow&) = default;
};

/// A goal that one run has failed.
struct GoalFailure {
  std::size_t goal = 0;  // in Design::goals, which has the more serious goals first
  RunId id;

  GoalOfRow goal_of_row() const { return {.fault = id.fault, .goal = goal}; }

  /// Sorts the most serious failure first. A failure without a fault can be in all other rows too, so it precedes the
  /// failures with a fault.
  friend bool operator<(const GoalFailure& a, const GoalFailure& b) {
    return std::tuple{a.id.has_fault(), a.goal, a.id} < std::tuple{b.id.has_fault(), b.goal, b.id};
  }
};

/// The runs of these failures, without duplicates.
std::vector<RunId> runs_of(const std::set<GoalFailure>& failures);

/// The search makes at most two attempts to meet each goal of a row. An attempt ends when no candidate helps: the goal
/// is then given up. The second attempt follows the repair of the other failures, because a candidate may help only
/// together with their changes.
class FailureList {
 public:
  explicit FailureList(const Design& design) : design_{design} {}

  std::set<GoalFailure> open;  // the failures that await a repair
  /// All failures so far, including the repaired ones.
  const std::set<GoalFailure>& seen() const { return seen_; }
  void add(const GoalFailure& failure);
  /// Makes all failures so far await a repair again.
  void open_all() { open = seen_; }

  /// Ends the current attempt for the failure's row and goal. That goal must not be given up already.
  void give_up(const GoalFailure& failure) { attempts_[failure.goal_of_row()].has_failed = true; }
  /// A goal that is given up in the row without a fault is given up in all rows, except for the default goals about
  /// records.
  bool is_given_up(std::size_t fault, std::size_t goal) const;

  /// Begins the second attempt for one goal whose first attempt has failed, and opens the failures of all goals again.
  /// The search then closes the failures that are still repaired or given up. Returns false, and opens nothing, if no
  /// goal awaits its second attempt.
  bool begin_second_attempt();
  bool is_in_second_attempt(const GoalFailure& failure) const;

  /// Records that the changes for the failure's goal are worth keeping although the goal is given up, because they meet
  /// the goal with other seeds.
  void keep_changes_for(const GoalFailure& failure) { goals_keeping_changes_.insert(failure.goal_of_row()); }
  /// Whether the search keeps a change that only this goal of this row needs.
  bool is_worth_a_change(std::size_t fault, std::size_t goal) const;

 private:
  struct Attempt {
    bool is_second = false;
    bool has_failed = false;
  };
  Attempt latest_attempt(GoalOfRow goal) const;

  const Design& design_;
  std::set<GoalFailure> seen_;
  std::map<GoalOfRow, Attempt> attempts_;  // a goal without an entry is in its first attempt
  std::set<GoalOfRow> goals_keeping_changes_;
};

}  // namespace kafkasim::sim
