#include "sim/advice/review/review_goals.hpp"

#include <algorithm>
#include <optional>
#include <tuple>
#include <utility>

#include "sim/common/util/strings.hpp"
#include "sim/run/expect/condition.hpp"
#include "sim/scenario/edit/scenario_tree.hpp"
#include "sim/scenario/literals/hints.hpp"

namespace kafkasim::sim {
namespace {

// A condition without a fault's name applies wherever its metrics are judged.
bool is_judged_under(const ReviewGoal& goal, const GoalCondition& condition, const ReviewFault& fault) {
  if (fault.is_double) return goal.harm() || are_about_records(condition.metrics);
  return fault.kind != ReviewFault::Kind::none || !need_recovery_time(condition.metrics);
}

class GoalReader {
 public:
  GoalReader(std::span<const ReviewFault> faults, const Scenario& scenario, Diagnostics& diagnostics)
      : scenario_{scenario}, diagnostics_{diagnostics} {
    for (const ReviewFault& fault : faults) fault_names_.push_back(fault.name);
  }

  void read(const Node& node, const std::string& fault, ReviewGoal& goal) {
    if (node.is_text() || node.find("any") != nullptr) {
      goal.items.push_back({read_goal_condition(node), fault});
      check(goal.items.back().condition);
    } else if (!node.items.empty()) {
      for (const Node& item : node.items) read(item, fault, goal);
    } else if (node.fields.empty() || !fault.empty()) {
      diagnostics_.error(node.place, "write a condition, such as recovery(billing) < 30s, or a list of conditions");
    } else {
      for (const Field& field : node.fields) read_for_fault(field, goal);
    }
  }

 private:
  void read_for_fault(const Field& field, ReviewGoal& goal) {
    const std::string name = name_of_label(field.key);
    if (std::ranges::contains(fault_names_, name)) return read(field.value, name, goal);
    // A comma inside { } ends a condition, and YAML reads the rest as another key.
    diagnostics_.error(field.place, field.value.kind == Node::Kind::nothing && field.key.contains(')')
                                        ? "a comma inside { } ends the condition; put the condition in quotes"
                                        : "there is no fault " + in_quotes(field.key) + hint(name, fault_names_));
  }

  // A condition for one fault may name the entries of that fault, so only its own run can check it.
  void check(const GoalCondition& condition) {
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
    if (item.fault.empty() ? !is_judged_under(*this, item.condition, fault) : item.fault != fault.name) continue;
    // A fault lasts as long as its steps, so a bound on the recovery applies to each step, as the default does. A goal
    // that names a rolling restart is about the whole of it.
    const bool is_about_whole = !item.fault.empty() && fault.has_steps();
    conditions.push_back(is_about_whole ? item.condition.item : item.condition.item_for_each_step);
  }
  return conditions;
}

std::optional<HarmKind> ReviewGoal::harm() const {
  if (name == "missing") return HarmKind::missing;
  if (name == "duplicates") return HarmKind::duplicates;
  return name == "order" ? std::optional{HarmKind::order} : std::nullopt;
}

bool ReviewGoal::applies_to(const ReviewFault& fault) const {
  if (kind == Kind::own_expectations) return fault.kind == ReviewFault::Kind::own_timeline;
  if (kind == Kind::conditions) return !conditions_under(fault).empty();
  return kind != Kind::recovery || !fault.is_double;
}

std::vector<ReviewGoal> review_goals(const Node* own, std::span<const ReviewFault> faults, const Scenario& scenario,
                                     Diagnostics& diagnostics) {
  using enum ReviewGoal::Kind;
  std::vector<ReviewGoal> goals{{missing, "missing", "No record is missing"},
                                {duplicates, "duplicates", "No record is duplicated"},
                                {order, "order", "No record is out of order"},
                                {recovery, "recovery", "Recovery within " + std::to_string(kRecoveryGoal / 1s) + " s"}};
  if (own != nullptr && !own->is_map())
    diagnostics.error(own->place,
                      "'goals' is a map from a label to conditions, such as { recovery: recovery(billing) < 30s }");
  GoalReader reader{faults, scenario, diagnostics};
  for (const Field& field : own == nullptr ? std::vector<Field>{} : own->fields) {
    const auto known = std::ranges::find_if(goals, [&](const auto& other) { return other.name == field.key; });
    if (field.value.kind == Node::Kind::nothing && known != goals.end()) {
      goals.erase(known);
    } else if (field.value.kind == Node::Kind::nothing) {
      diagnostics.error(field.place, in_quotes(field.key) + " has no conditions, and is no default goal" +
                                         hint(field.key, {"missing", "duplicates", "order", "recovery"}));
    } else {
      ReviewGoal goal{conditions, field.key, field.key};
      reader.read(field.value, "", goal);
      if (known != goals.end()) goal.label = goal.conditions_text();  // it replaces a default goal
      (known != goals.end() ? *known : goals.emplace_back()) = std::move(goal);
    }
  }
  goals.push_back({own_expectations, "expect", "The scenario's expectations hold"});
  return goals;
}

const FigureValue* judged_figure(const ReviewGoal& goal, std::span<const FigureValue> figures,
                                 std::span<const ReviewedHarm> harms) {
  if (goal.kind < ReviewGoal::Kind::recovery) {
    const ReviewedHarm* worst = worst_harm(harms, goal.harm());
    return worst == nullptr ? nullptr : &worst->value;
  }
  return goal.is_about_recovery() ? highest_value(figures, Figure::step_recovery) : nullptr;
}

void judge_figures(std::span<const ReviewGoal> goals, const ReviewFault& fault, std::span<ReviewedHarm> harms,
                   FaultRun& run) {
  // A run whose timeline disturbed nothing has no recovery time to judge.
  if (highest_value(run.figures, Figure::recovery) == nullptr)
    std::erase_if(run.failures, [&](const FailedCondition& failure) {
      return goals[failure.goal].kind == ReviewGoal::Kind::conditions &&
             need_recovery_time(metrics_of(failure.parsed.get()));
    });
  for (std::size_t i = 0; i < goals.size(); ++i) {
    const FigureValue* excess = judged_figure(goals[i], run.figures, harms);
    if (excess != nullptr && goals[i].kind == ReviewGoal::Kind::recovery && Duration{excess->amount} <= kRecoveryGoal)
      continue;
    // A failure states the figure of the table.
    if (excess != nullptr && excess->figure == Figure::step_recovery)
      excess = highest_value(run.figures, Figure::recovery);
    if (excess == nullptr || goals[i].kind == ReviewGoal::Kind::conditions) continue;
    // A double fault has no time limit, but its records must not wait forever.
    if (goals[i].applies_to(fault) || (goals[i].kind == ReviewGoal::Kind::recovery && excess->amount == kNotRecovered))
      run.failures.push_back({i, figure_call(excess->figure, excess->client), figure_message(*excess).sentence(), ""});
  }
  for (ReviewedHarm& harm : harms)
    harm.is_accepted =
        harm.kind != HarmKind::repeated_work && std::ranges::none_of(run.failures, [&](const FailedCondition& failure) {
          return goals[failure.goal].harm() == harm.kind;
        });
}

}  // namespace kafkasim::sim
