#include "sim/advice/review/design/review_goals.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "sim/common/util/strings.hpp"
#include "sim/run/expect/condition.hpp"
#include "sim/scenario/edit/scenario_tree.hpp"
#include "sim/scenario/literals/hints.hpp"

namespace kafkasim::sim {
namespace {

// Whether a condition that names no fault is checked under this fault.
bool is_judged_under(const ReviewGoal& goal, const GoalCondition& condition, const ReviewFault& fault) {
  // A row with two faults judges only the harm to records.
  if (fault.is_double) return goal.harm().has_value() || are_about_records(condition.metrics);
  // A run without a fault has no recovery time.
  if (fault.kind == ReviewFault::Kind::none) return !include_recovery_time(condition.metrics);
  return true;
}

std::vector<ReviewGoal> default_review_goals() {
  using enum ReviewGoal::Kind;
  const std::string recovery_label = "Recovery within " + std::to_string(kRecoveryGoal / 1s) + " s";
  return {{.kind = missing, .name = "missing", .label = "No record is missing"},
          {.kind = duplicates, .name = "duplicates", .label = "No record is duplicated"},
          {.kind = order, .name = "order", .label = "No record is out of order"},
          {.kind = recovery, .name = "recovery", .label = recovery_label}};
}

// Reads the entries of `review.goals`. The value of an entry is a condition, a list of conditions, or a map from the
// name of a fault to such conditions. The value `null` removes a default goal.
class GoalReader {
 public:
  GoalReader(std::span<const ReviewFault> faults, const Scenario& scenario, Diagnostics& diagnostics)
      : scenario_{scenario}, diagnostics_{diagnostics} {
    for (const ReviewFault& fault : faults) fault_names_.push_back(fault.name);
  }

  void read_entry(const Field& entry, std::vector<ReviewGoal>& goals) {
    if (entry.value.kind == Node::Kind::nothing)
      remove_goal(entry, goals);
    else
      add_or_replace_goal(entry, goals);
  }

 private:
  void remove_goal(const Field& entry, std::vector<ReviewGoal>& goals) {
    const auto removed = std::ranges::find(goals, entry.key, &ReviewGoal::name);
    if (removed != goals.end())
      goals.erase(removed);
    else
      diagnostics_.error(entry.place, in_quotes(entry.key) + " has no conditions, and is no default goal" +
                                          hint(entry.key, {"missing", "duplicates", "order", "recovery"}));
  }

  void add_or_replace_goal(const Field& entry, std::vector<ReviewGoal>& goals) {
    ReviewGoal goal{.kind = ReviewGoal::Kind::conditions, .name = entry.key, .label = entry.key};
    read_conditions(entry.value, /*fault=*/"", goal);
    const auto replaced = std::ranges::find(goals, entry.key, &ReviewGoal::name);
    if (replaced == goals.end()) {
      goals.push_back(std::move(goal));
    } else {
      goal.label = goal.conditions_text();
      *replaced = std::move(goal);
    }
  }

  // `fault` is the name under which `node` stands. It is empty outside of a map of faults.
  void read_conditions(const Node& node, const std::string& fault, ReviewGoal& goal) {
    const bool is_condition = node.is_text() || node.find("any") != nullptr;
    const bool is_map_of_faults = !node.fields.empty() && fault.empty();
    if (is_condition) {
      goal.items.push_back({.condition = read_goal_condition(node), .fault = fault});
      report_errors_in(goal.items.back().condition);
    } else if (!node.items.empty()) {
      for (const Node& item : node.items) read_conditions(item, fault, goal);
    } else if (is_map_of_faults) {
      for (const Field& field : node.fields) read_conditions_of_fault(field, goal);
    } else {
      diagnostics_.error(node.place, "write a condition, such as recovery(billing) < 30s, or a list of conditions");
    }
  }

  void read_conditions_of_fault(const Field& field, ReviewGoal& goal) {
    const std::string name = name_of_label(field.key);
    // A comma inside { } ends a condition, and YAML reads the rest as a key without a value.
    const bool is_rest_of_condition = field.value.kind == Node::Kind::nothing && field.key.contains(')');
    if (std::ranges::contains(fault_names_, name))
      read_conditions(field.value, name, goal);
    else if (is_rest_of_condition)
      diagnostics_.error(field.place, "a comma inside { } ends the condition; put the condition in quotes");
    else
      diagnostics_.error(field.place, "there is no fault " + in_quotes(field.key) + hint(name, fault_names_));
  }

  // Checks a single line against the scenario. A time scope may name a timeline entry of a fault, which the scenario
  // lacks. Such a line is checked later, when the run of that fault is loaded.
  void report_errors_in(const GoalCondition& condition) {
    const Node& node = condition.item;
    if (!node.is_text() || condition.has_time_scope) return;
    Scenario judged = scenario_;
    judged.expect = {{node.text, node.place, {}}};
    std::vector<Diagnostic> findings;
    check_conditions(judged, findings);
    for (const Diagnostic& finding : findings)
      if (finding.severity == Diagnostic::Severity::error) diagnostics_.error(finding.place, finding.message);
  }

  const Scenario& scenario_;
  Diagnostics& diagnostics_;
  std::vector<std::string> fault_names_;
};

}  // namespace

std::string ReviewGoal::conditions_text() const {
  std::vector<std::string> conditions;
  for (const auto& [condition, fault] : items) {
    const std::string text =
        condition.item.is_text() ? condition.item.text : yaml_text(condition.item, YamlStyle::one_line);
    conditions.push_back(fault.empty() ? text : text + " (only " + fault + ")");
  }
  return joined(conditions, ", ");
}

std::vector<Node> ReviewGoal::conditions_under(const ReviewFault& fault) const {
  std::vector<Node> conditions;
  for (const Item& item : items) {
    const bool names_fault = !item.fault.empty();
    const bool is_checked = names_fault ? item.fault == fault.name : is_judged_under(*this, item.condition, fault);
    if (!is_checked) continue;
    // A fault can have several steps, such as the restarts of a rolling restart. A bound on the recovery applies to
    // each step, as the default goal does. Only a condition that names the rolling restart bounds all its steps
    // together.
    const bool bounds_all_steps = names_fault && fault.has_steps();
    conditions.push_back(bounds_all_steps ? item.condition.item : item.condition.item_for_each_step);
  }
  return conditions;
}

std::optional<HarmKind> ReviewGoal::harm() const {
  if (name == "missing") return HarmKind::missing;
  if (name == "duplicates") return HarmKind::duplicates;
  if (name == "order") return HarmKind::order;
  return std::nullopt;
}

bool ReviewGoal::applies_to(const ReviewFault& fault) const {
  if (kind == Kind::own_expectations) return fault.kind == ReviewFault::Kind::own_timeline;
  if (kind == Kind::conditions) return !conditions_under(fault).empty();
  if (kind == Kind::recovery) return !fault.is_double;  // a row with two faults has no time limit
  return true;
}

std::vector<ReviewGoal> review_goals(const Node* own, std::span<const ReviewFault> faults, const Scenario& scenario,
                                     Diagnostics& diagnostics) {
  std::vector<ReviewGoal> goals = default_review_goals();
  if (own != nullptr) {
    if (!own->is_map())
      diagnostics.error(own->place,
                        "'goals' is a map from a label to conditions, such as { recovery: recovery(billing) < 30s }");
    GoalReader reader{faults, scenario, diagnostics};
    for (const Field& entry : own->fields) reader.read_entry(entry, goals);
  }
  goals.push_back(
      {.kind = ReviewGoal::Kind::own_expectations, .name = "expect", .label = "The scenario's expectations hold"});
  return goals;
}

const FigureValue* judged_figure(const ReviewGoal& goal, std::span<const FigureValue> figures,
                                 std::span<const ReviewedHarm> harms) {
  if (goal.is_default_about_records()) {
    const ReviewedHarm* worst = worst_harm(harms, goal.harm());
    return worst == nullptr ? nullptr : &worst->value;
  }
  return goal.is_about_recovery() ? highest_value(figures, Figure::step_recovery) : nullptr;
}

}  // namespace kafkasim::sim
