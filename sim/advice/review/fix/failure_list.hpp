// The failed goals that `review --fix` has found, and how far it has got with each.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

#include "sim/advice/review/review_table.hpp"

namespace kafkasim::sim {

/// A goal that one run has failed. A row is one fault of the review, with a run for each seed.
struct GoalFailure {
  std::size_t goal = 0;  // in Design::goals, which has the more serious goals first
  RunId id;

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

  /// Ends the current attempt for the failure's row and goal.
  void give_up(const GoalFailure& failure);
  bool is_given_up(std::size_t fault, std::size_t goal) const;
  /// Begins the second attempt for one goal whose first attempt has failed. Returns false if there is no such goal.
  bool begin_second_attempt();
  bool is_in_second_attempt(const GoalFailure& failure) const {
    return state_of(failure.id.fault, failure.goal) == Attempt::second;
  }

  /// The goal stays given up, but the changes that meet it with other seeds are still worth keeping.
  void keep_changes_for(const GoalFailure& failure) {
    attempts_[{failure.id.fault, failure.goal}] = Attempt::second_failed_keeping_changes;
  }
  /// Whether the search keeps a change that only this goal of this row needs.
  bool is_worth_a_change(std::size_t fault, std::size_t goal) const;

 private:
  enum class Attempt : std::uint8_t { first, first_failed, second, second_failed, second_failed_keeping_changes };
  Attempt state_of(std::size_t fault, std::size_t goal) const;

  const Design& design_;
  std::set<GoalFailure> seen_;
  std::map<std::pair<std::size_t, std::size_t>, Attempt> attempts_;  // by fault and goal
};

}  // namespace kafkasim::sim
