// The goals of a review: the default ones, and those of the key `review.goals`.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "sim/advice/judge/fault_run.hpp"
#include "sim/advice/review/design/goal_conditions.hpp"
#include "sim/advice/review/design/record_harms.hpp"
#include "sim/advice/review/design/review_faults.hpp"

namespace kafkasim::sim {

/// The bound of the default goal `recovery`.
inline constexpr Duration kRecoveryGoal = 60s;

struct ReviewGoal {
  enum class Kind : std::uint8_t {
    // The default goals, which are judged by the figures of a run:
    missing,
    duplicates,
    order,
    recovery,
    // The goals that the user has written:
    conditions,        // an entry of `review.goals`; with the name of a default goal, it replaces that goal
    own_expectations,  // the scenario's `expect`, and the checks inside timelines
  };
  struct Item {
    GoalCondition condition;
    /// The name of the only fault under which the condition is checked. It is empty if the user has named no fault.
    std::string fault;
  };

  Kind kind = Kind::conditions;
  std::string name;           // the key under `review.goals`
  std::string label;          // the text in the table
  std::vector<Item> items{};  // only for Kind::conditions

  /// All items in one line, each with the fault that it is limited to.
  std::string conditions_text() const;
  /// The conditions that are checked under this fault, as items of `expect`.
  std::vector<Node> conditions_under(const ReviewFault& fault) const;
  bool applies_to(const ReviewFault& fault) const;
  /// Whether this is one of the default goals that rule out a harm to records. A goal that replaces one of them is not.
  bool is_default_about_records() const {
    return kind == Kind::missing || kind == Kind::duplicates || kind == Kind::order;
  }
  /// Whether this is the default goal `recovery`, or the goal that replaces it.
  bool is_about_recovery() const { return name == "recovery"; }
  /// The harm that the default goal with this name rules out. A goal that replaces a default goal has the same harm.
  std::optional<HarmKind> harm() const;
};

/// The default goals, with the changes and additions of `own`, which is the value of `review.goals` or null. The last
/// goal is always that of Kind::own_expectations.
std::vector<ReviewGoal> review_goals(const Node* own, std::span<const ReviewFault> faults, const Scenario& scenario,
                                     Diagnostics& diagnostics);

/// The worst value of the figure that the goal is about: a harm to records, or the recovery time after one step of a
/// fault. Returns null if the run has no such value, and for a goal with conditions unless it replaces `recovery`.
const FigureValue* judged_figure(const ReviewGoal& goal, std::span<const FigureValue> figures,
                                 std::span<const ReviewedHarm> harms);

}  // namespace kafkasim::sim
