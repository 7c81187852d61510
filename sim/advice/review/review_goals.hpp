// The goals of a review: the default ones, and those of the key `review.goals`.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "sim/advice/judge/fault_run.hpp"
#include "sim/advice/review/goal_conditions.hpp"
#include "sim/advice/review/record_harms.hpp"
#include "sim/advice/review/review_faults.hpp"

namespace kafkasim::sim {

/// The bound of the default goal `recovery`.
inline constexpr Duration kRecoveryGoal = 60s;

struct ReviewGoal {
  /// The first four are the default goals, which are judged by the figures of a run.
  enum class Kind : std::uint8_t { missing, duplicates, order, recovery, conditions, own_expectations };
  struct Item {
    GoalCondition condition;
    std::string fault;  // empty if the goal does not name one
  };

  Kind kind = Kind::conditions;
  std::string name, label;
  std::vector<Item> items{};

  /// All items in one line, each with the fault that it is limited to.
  std::string conditions_text() const;
  /// The items that are checked under this fault.
  std::vector<Node> conditions_under(const ReviewFault& fault) const;
  bool applies_to(const ReviewFault& fault) const;
  bool is_about_recovery() const { return name == "recovery"; }
  /// The harm that this default goal rules out, or the one that it replaces.
  std::optional<HarmKind> harm() const;
};

/// `own` is the value of `review.goals`, or null. The last goal has the scenario's `expect` and the checks inside
/// timelines.
std::vector<ReviewGoal> review_goals(const Node* own, std::span<const ReviewFault> faults, const Scenario& scenario,
                                     Diagnostics& diagnostics);

/// The worst value of a run that the goal is about. It is null if there is none, or if only conditions say what it is.
const FigureValue* judged_figure(const ReviewGoal& goal, std::span<const FigureValue> figures,
                                 std::span<const ReviewedHarm> harms);

/// Completes the failures of the run with those of the default goals, and marks the harms that the goals accept.
void judge_figures(std::span<const ReviewGoal> goals, const ReviewFault& fault, std::span<ReviewedHarm> harms,
                   FaultRun& run);

}  // namespace kafkasim::sim
