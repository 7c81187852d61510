#include "sim/commands/review/review_goals.hpp"

#include <algorithm>
#include <optional>
#include <tuple>
#include <utility>

#include "sim/commands/judge/measured_text.hpp"
#include "sim/commands/review/record_harms.hpp"
#include "sim/commands/runner/scenario_tree.hpp"
#include "sim/run/expect/condition.hpp"
#include "sim/scenario/literals/hints.hpp"

namespace kafkasim::sim {
namespace {

// The figure that the first metric of a condition measures, or null.
const FigureRow* figure_of_condition(const Node& condition) {
  for (const Field& field : condition.fields) return figure_of_condition(field.value);
  if (!condition.items.empty()) return figure_of_condition(condition.items.front());
  ParseError error;
  const std::optional<Line> line = parse_line(condition.text, error);
  if (!line) return nullptr;
  const std::string& metric = first_metric(line->comparison.left).text;
  const FigureRow* named = find_figure(metric);
  return named != nullptr ? named : figure_of_metric(metric);
}

bool is_recovery_time(const FigureRow* figure) {
  return figure != nullptr && (figure->figure == Figure::recovery || figure->figure == Figure::step_recovery);
}

// A condition without a fault's name applies wherever its figure is judged.
bool is_judged_under(const Node& condition, const ReviewFault& fault) {
  const FigureRow* figure = figure_of_condition(condition);
  if (fault.is_double) return figure != nullptr && figure->section <= TableSection::order;
  return fault.kind != ReviewFault::Kind::none || !is_recovery_time(figure);
}

// A rolling restart lasts as long as its steps, so a bound on the recovery applies to each step, as the default does.
Node for_each_step(Node condition) {
  constexpr std::string_view kWhole = "recovery(";
  if (condition.is_text() && condition.text.starts_with(kWhole)) condition.text.insert(0, "step_");
  return condition;
}

class GoalReader {
 public:
  GoalReader(std::span<const ReviewFault> faults, const Scenario& scenario, Diagnostics& diagnostics)
      : scenario_{scenario}, diagnostics_{diagnostics} {
    for (const ReviewFault& fault : faults) fault_names_.push_back(fault.name);
  }

  void read(const Node& node, const std::string& fault, ReviewGoal& goal) {
    if (node.is_text() || node.find("any") != nullptr) {
      check(node);
      goal.items.push_back({node, fault});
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
    if (std::count(fault_names_.begin(), fault_names_.end(), name) > 0) return read(field.value, name, goal);
    // A comma inside { } ends a condition, and YAML reads the rest as another key.
    diagnostics_.error(field.place, field.value.kind == Node::Kind::nothing && field.key.find(')') != std::string::npos
                                        ? "a comma inside { } ends the condition; put the condition in quotes"
                                        : "there is no fault " + in_quotes(field.key) + hint(name, fault_names_));
  }

  // A condition for one fault may name the entries of that fault, so only its own run can check it.
  void check(const Node& node) {
    if (!node.is_text()) return;
    Scenario judged = scenario_;
    judged.expect = {{node.text, node.place, {}}};
    std::vector<Diagnostic> findings;
    check_conditions(judged, findings);
    ParseError error;
    const std::optional<Line> line = parse_line(node.text, error);
    if (line && line->scope.kind != TimeScope::Kind::plain) return;
    for (const Diagnostic& finding : findings)
      if (finding.severity == Diagnostic::Severity::error) diagnostics_.error(finding.place, finding.message);
  }

  const Scenario& scenario_;
  Diagnostics& diagnostics_;
  std::vector<std::string> fault_names_;
};

}  // namespace

std::string ReviewGoal::conditions_text() const {
  std::string text;
  for (const Item& item : items)
    text += (text.empty() ? "" : ", ") +
            (item.condition.is_text() ? item.condition.text : yaml_text(item.condition, YamlStyle::one_line)) +
            (item.fault.empty() ? "" : " (only " + item.fault + ")");
  return text;
}

std::vector<Node> ReviewGoal::conditions_under(const ReviewFault& fault) const {
  std::vector<Node> conditions;
  for (const Item& item : items)
    if (item.fault.empty() ? is_judged_under(item.condition, fault) : item.fault == fault.name)
      conditions.push_back(item.fault.empty() && fault.has_steps() ? for_each_step(item.condition) : item.condition);
  return conditions;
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
                                {order, "order", "No duplicate, no wrong order"},
                                {recovery, "recovery", "Recovery within " + std::to_string(kRecoveryGoal / 1s) + " s"}};
  if (own != nullptr && !own->is_map())
    diagnostics.error(own->place,
                      "'goals' is a map from a label to conditions, such as { recovery: recovery(billing) < 30s }");
  GoalReader reader{faults, scenario, diagnostics};
  for (const Field& field : own == nullptr ? std::vector<Field>{} : own->fields) {
    const auto known =
        std::find_if(goals.begin(), goals.end(), [&](const auto& other) { return other.name == field.key; });
    if (field.value.kind == Node::Kind::nothing && known != goals.end()) {
      goals.erase(known);
    } else if (field.value.kind == Node::Kind::nothing) {
      diagnostics.error(field.place, in_quotes(field.key) + " has no conditions, and is no default goal" +
                                         hint(field.key, {"missing", "order", "recovery"}));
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
                                 std::span<const FigureValue> harms) {
  if (goal.kind == ReviewGoal::Kind::missing) return worst_harm(harms, Harm::records_missing);
  if (goal.kind == ReviewGoal::Kind::order) return worst_harm(harms, Harm::wrong_data);
  if (goal.kind == ReviewGoal::Kind::recovery) return highest_value(figures, Figure::step_recovery);
  return goal.is_about_recovery() ? highest_value(figures, Figure::recovery) : nullptr;
}

void judge_figures(std::span<const ReviewGoal> goals, const ReviewFault& fault, std::span<const FigureValue> harms,
                   FaultRun& run) {
  // A run whose timeline disturbed nothing has no recovery time to judge.
  if (highest_value(run.figures, Figure::recovery) == nullptr)
    std::erase_if(run.failures, [&](const FailedCondition& failure) {
      const FigureRow* figure = figure_of_condition(scalar_node(failure.condition));
      return goals[failure.goal].kind == ReviewGoal::Kind::conditions && is_recovery_time(figure);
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
}

}  // namespace kafkasim::sim
