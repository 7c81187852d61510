#include "sim/advice/review/design/goal_conditions.hpp"

#include <algorithm>
#include <memory>
#include <string>

#include "core/base/stable_order.hpp"
#include "sim/advice/symptoms/metric_problems.hpp"
#include "sim/run/figures/figure.hpp"
#include "sim/run/metrics/metric_table.hpp"

namespace kafkasim::sim {
namespace {

// Whether the symptom is something that happens to records, as opposed to a wait or an error of a client.
bool is_record_symptom(SymptomKind kind) {
  using enum SymptomKind;
  constexpr SymptomKind kRecordSymptoms[] = {lost,      failed,     removed, passed, skipped, reordered,
                                             uncertain, duplicated, aborted, split,  diverged};
  return std::ranges::contains(kRecordSymptoms, kind);
}

bool is_section_about_records(TableSection section) {
  return section == TableSection::scenario || section == TableSection::durability || section == TableSection::order;
}

// A figure is a row in the summary of a run. A metric that measures a figure is classified by the section of that row.
// Any other metric is classified by the first symptom that a high value indicates.
bool counts_records(const Expression& metric) {
  if (metric.kind != Expression::Kind::name) return false;
  const std::vector<const Name*> definitions = find_names(metric.text);
  if (definitions.empty() || definitions.front()->dimension == Dimension::duration) return false;
  if (const FigureRow* figure = figure_of_metric(metric.text)) return is_section_about_records(figure->section);
  const MetricProblems* problems = problems_of_metric(metric.text);
  return problems != nullptr && !problems->too_high.empty() && is_record_symptom(problems->too_high.front());
}

bool measures(const Expression& metric, Figure figure) {
  return metric.kind == Expression::Kind::name && metric.text == id_of(figure);
}

// Replaces each `recovery` in the line with `step_recovery`, from right to left, so that the columns stay valid.
std::string line_for_each_step(std::string text, std::vector<Expression> metrics) {
  stable_order(metrics, [](const auto& a, const auto& b) { return a.column > b.column; });
  for (const Expression& metric : metrics)
    if (measures(metric, Figure::recovery))
      text.replace(metric.column, metric.text.size(), id_of(Figure::step_recovery));
  return text;
}

// The text nodes in `node`, at any depth. Each of them is one line.
std::vector<Node*> condition_lines_in(Node& node) {
  std::vector<Node*> lines;
  for (Field& field : node.fields) lines.append_range(condition_lines_in(field.value));
  for (Node& item : node.items) lines.append_range(condition_lines_in(item));
  if (node.is_text()) lines.push_back(&node);
  return lines;
}

}  // namespace

std::vector<Expression> metrics_of(const Line* line) {
  std::vector<Expression> metrics;
  if (line == nullptr) return metrics;
  for (const Expression* expression : expressions_in(*line)) {
    // A word such as `none` or `Stable` is parsed as a name too.
    const bool is_metric = expression->kind == Expression::Kind::name && !find_names(expression->text).empty();
    const bool is_timer = expression->kind == Expression::Kind::function && expression->children.empty();
    if (is_metric || is_timer) metrics.push_back(*expression);
  }
  return metrics;
}

bool are_about_records(const std::vector<Expression>& metrics) {
  return !metrics.empty() && std::ranges::all_of(metrics, counts_records);
}

bool include_recovery_time(const std::vector<Expression>& metrics) {
  return std::ranges::any_of(metrics, [](const Expression& metric) {
    return measures(metric, Figure::recovery) || measures(metric, Figure::step_recovery);
  });
}

GoalCondition read_goal_condition(const Node& item) {
  GoalCondition condition{.item = item, .item_for_each_step = item};
  for (Node* node : condition_lines_in(condition.item_for_each_step)) {
    const std::shared_ptr<const Line> line = shared_line(node->text);
    const std::vector<Expression> metrics = metrics_of(line.get());
    condition.lines.push_back(line);
    condition.metrics.append_range(metrics);
    condition.has_time_scope = line && line->scope.kind != TimeScope::Kind::plain;
    node->text = line_for_each_step(node->text, metrics);
  }
  return condition;
}

}  // namespace kafkasim::sim
