#include "sim/advice/review/goal_conditions.hpp"

#include <algorithm>
#include <memory>
#include <string>

#include "core/base/stable_order.hpp"
#include "sim/advice/symptoms/metric_problems.hpp"
#include "sim/run/figures/figure.hpp"
#include "sim/run/metrics/metric_table.hpp"

namespace kafkasim::sim {
namespace {

bool counts_records(const Expression& metric) {
  using enum SymptomKind;
  constexpr SymptomKind kFates[] = {lost,      failed,     removed, passed, skipped, reordered,
                                    uncertain, duplicated, aborted, split,  diverged};
  const std::vector<const Name*> rows = find_names(metric.text);
  if (metric.kind != Expression::Kind::name || rows.empty() || rows.front()->dimension == Dimension::duration)
    return false;
  if (const FigureRow* figure = figure_of_metric(metric.text)) return figure->section <= TableSection::order;
  const MetricProblems* problems = problems_of_metric(metric.text);
  return problems != nullptr && !problems->too_high.empty() &&
         std::ranges::contains(kFates, problems->too_high.front());
}

bool measures(const Expression& metric, Figure figure) {
  return metric.kind == Expression::Kind::name && metric.text == id_of(figure);
}

// Writes the line again with `step_recovery`. It goes from right to left, so that the columns stay valid.
std::string line_for_each_step(std::string text, std::vector<Expression> metrics) {
  stable_order(metrics, [](const auto& a, const auto& b) { return a.column > b.column; });
  for (const Expression& metric : metrics)
    if (measures(metric, Figure::recovery))
      text.replace(metric.column, metric.text.size(), id_of(Figure::step_recovery));
  return text;
}

// `node` is a part of the condition's `item_for_each_step`.
void read_lines(Node& node, GoalCondition& condition) {
  for (Field& field : node.fields) read_lines(field.value, condition);
  for (Node& item : node.items) read_lines(item, condition);
  if (!node.is_text()) return;
  const std::shared_ptr<const Line> line = shared_line(node.text);
  const std::vector<Expression> metrics = metrics_of(line.get());
  condition.metrics.append_range(metrics);
  condition.has_time_scope = line && line->scope.kind != TimeScope::Kind::plain;
  node.text = line_for_each_step(node.text, metrics);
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

bool need_recovery_time(const std::vector<Expression>& metrics) {
  return std::ranges::any_of(metrics, [](const Expression& metric) {
    return measures(metric, Figure::recovery) || measures(metric, Figure::step_recovery);
  });
}

GoalCondition read_goal_condition(const Node& item) {
  GoalCondition condition{item, item};
  read_lines(condition.item_for_each_step, condition);
  return condition;
}

}  // namespace kafkasim::sim
