#include "sim/advice/review/goal_conditions.hpp"

#include <algorithm>
#include <iterator>
#include <optional>
#include <string>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/advice/symptoms/metric_problems.hpp"
#include "sim/run/metrics/metric_table.hpp"

namespace kafkasim::sim {
namespace {

void add_metrics(const Comparison& comparison, std::vector<Expression>& metrics);

// time(), elapsed() and their like are listed too, because they measure a time whatever their condition is.
void add_metrics(const Expression& expression, std::vector<Expression>& metrics) {
  const bool is_timer = expression.kind == Expression::Kind::function && expression.children.empty();
  if (expression.kind == Expression::Kind::name || is_timer) metrics.push_back(expression);
  for (const Expression& child : expression.children) add_metrics(child, metrics);
  for (const Comparison& inner : expression.condition) add_metrics(inner, metrics);
}

void add_metrics(const Comparison& comparison, std::vector<Expression>& metrics) {
  for (const Expression* side : {&comparison.left, &comparison.right, &comparison.upper}) add_metrics(*side, metrics);
}

void add_metrics(const Node& condition, std::vector<Expression>& metrics) {
  for (const Field& field : condition.fields) add_metrics(field.value, metrics);
  for (const Node& item : condition.items) add_metrics(item, metrics);
  ParseError error;
  if (const std::optional<Line> line = condition.is_text() ? parse_line(condition.text, error) : std::nullopt)
    add_metrics(line->comparison, metrics);
}

bool counts_records(const Expression& metric) {
  using enum SymptomKind;
  constexpr SymptomKind kFates[] = {lost,      failed,     removed, passed, skipped, reordered,
                                    uncertain, duplicated, aborted, split,  diverged};
  const std::vector<const Name*> rows = find_names(metric.text);
  if (metric.kind != Expression::Kind::name || rows.empty() || rows.front()->dimension == Dimension::duration)
    return false;
  if (const FigureRow* figure = figure_of_call(metric)) return figure->section <= TableSection::order;
  const MetricProblems* problems = problems_of_metric(metric.text);
  return problems != nullptr && !problems->too_high.empty() &&
         std::ranges::count(kFates, problems->too_high.front()) > 0;
}

bool measures(const Expression& metric, Figure figure) {
  return metric.kind == Expression::Kind::name && metric.text == id_of(figure);
}

}  // namespace

std::vector<Expression> metrics_of_condition(const Node& condition) {
  std::vector<Expression> metrics;
  add_metrics(condition, metrics);
  // A word such as `none` or `Stable` is parsed as a name too.
  std::erase_if(metrics, [](const Expression& metric) {
    return metric.kind == Expression::Kind::name && find_names(metric.text).empty();
  });
  return metrics;
}

const FigureRow* figure_of_call(const Expression& metric) { return figure_of_metric(metric.text); }

bool is_about_records(const Node& condition) {
  const std::vector<Expression> metrics = metrics_of_condition(condition);
  return !metrics.empty() && std::ranges::all_of(metrics, counts_records);
}

bool needs_recovery_time(const Node& condition) {
  const std::vector<Expression> metrics = metrics_of_condition(condition);
  return std::ranges::any_of(metrics, [](const Expression& metric) {
    return measures(metric, Figure::recovery) || measures(metric, Figure::step_recovery);
  });
}

Node for_each_step(Node condition) {
  for (Field& field : condition.fields) field.value = for_each_step(std::move(field.value));
  for (Node& item : condition.items) item = for_each_step(std::move(item));
  if (!condition.is_text()) return condition;
  std::vector<Expression> metrics = metrics_of_condition(condition);
  stable_order(metrics, [](const auto& a, const auto& b) { return a.column > b.column; });
  for (const Expression& metric : metrics)
    if (measures(metric, Figure::recovery))
      condition.text.replace(metric.column, metric.text.size(), id_of(Figure::step_recovery));
  return condition;
}

}  // namespace kafkasim::sim
