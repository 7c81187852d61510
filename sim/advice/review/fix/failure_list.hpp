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

struct GoalFailure {
  std::size_t goal = 0;
  RunId id;

  /// The most serious one is the least. A failure without a fault can be in all other rows too, so it comes first.
  friend bool operator<(const GoalFailure& a, const GoalFailure& b) {
    return std::tuple{a.id.has_fault(), a.goal, a.id} < std::tuple{b.id.has_fault(), b.goal, b.id};
  }
};

/// The runs of these failures, each one once.
std::vector<RunId> runs_of(const std::set<GoalFailure>& failures);

/// The search makes at most two attempts for each goal of a row.
class FailureList {
 public:
  explicit FailureList(const Design& design) : design_{design} {}

  std::set<GoalFailure> open;  // those that await a repair
  const std::set<GoalFailure>& seen() const { return seen_; }
  void add(const GoalFailure& failure);
  /// All failures so far await a repair again.
  void open_all() { open = seen_; }

  /// No change meets the goal in this attempt.
  void give_up(const GoalFailure& failure);
  bool is_given_up(std::size_t fault, std::size_t goal) const;
  /// A later change can be the one that a candidate has lacked. This begins the second attempt for one goal, and
  /// returns false if none is left.
  bool begin_second_attempt();
  bool is_in_second_attempt(const GoalFailure& failure) const {
    return state_of(failure.id.fault, failure.goal) == Attempt::second;
  }

  /// The changes meet a goal that was given up, but only with the earlier seeds. They are kept for that.
  void note_met_in_part(const GoalFailure& failure) {
    attempts_[{failure.id.fault, failure.goal}] = Attempt::met_in_part;
  }
  /// Whether a change that meets this goal in a run is needed.
  bool is_worth_a_change(std::size_t fault, std::size_t goal) const;

 private:
  enum class Attempt : std::uint8_t { first, first_failed, second, second_failed, met_in_part };
  Attempt state_of(std::size_t fault, std::size_t goal) const;

  const Design& design_;
  std::set<GoalFailure> seen_;
  std::map<std::pair<std::size_t, std::size_t>, Attempt> attempts_;  // by fault and goal
};

}  // namespace kafkasim::sim
