#include "sim/advice/judge/measured_text.hpp"

#include <string_view>
#include <vector>

#include "sim/common/text/number_format.hpp"
#include "sim/record/result/table/measurements.hpp"

namespace kafkasim::sim {
namespace {

struct FixedMetricLabel {
  std::string_view metric;
  std::string_view label;
  std::string_view max_suffix = ", peak";  // follows the label for `max(METRIC)`
};

// The labels of the metrics that are no figure of the summary, or that describe one point in time. Any other metric
// takes its label from the summary.
constexpr FixedMetricLabel kFixedMetricLabels[] = {
    {"lag", "lag"},
    {"committed_lag", "committed lag"},
    {"committed_time_lag", "age of the oldest uncommitted record", ", max"},
    {"lost_unacked", "never acknowledged, and not in the log"},
    {"errors", "request errors"},
    {"isr_shrinks", "ISR shrinks"},
    {"members", "members"},
    {"owners", "partition owners"},
    {"partition_of", "partition of the key"},
    {"rebalances", "rebalances"},
};

// The label of a metric in kFixedMetricLabels, which may be inside max() or count(). For example, `max(lag(billing))`
// gives "lag, peak". The label is empty for any other expression.
std::string fixed_metric_label(const Expression& expression) {
  const Expression* metric = &expression;
  int max_calls = 0;
  while (metric->kind == Expression::Kind::function && (metric->text == "max" || metric->text == "count")) {
    if (metric->text == "max") ++max_calls;
    metric = &metric->children.front();
  }
  if (metric->kind != Expression::Kind::name) return "";
  for (const FixedMetricLabel& row : kFixedMetricLabels) {
    if (row.metric != metric->text) continue;
    std::string label{row.label};
    for (int i = 0; i < max_calls; ++i) label += row.max_suffix;
    return label;
  }
  return "";
}

// The figures of the summary that belong to this client. Those of the producers inside a group are left out.
std::vector<FigureValue> own_figures_of(const Result& result, const std::string& client) {
  std::vector<FigureValue> figures = figure_values(result);
  std::erase_if(figures, [&](const FigureValue& figure) {
    return figure.client != client || figure.role == ClientRole::group_producers;
  });
  return figures;
}

// Whether the metric measures this figure.
bool is_measured_by(const FigureValue& value, const Expression& metric) {
  const FigureRow& row = row_of(value.figure);
  // A metric can measure the harm of a figure that does not come from it, as `gap` measures the write outage.
  const bool comes_from_metric = row.source.name == metric.text;
  if (!comes_from_metric) return figure_of_metric(metric.text, value.role) == &row;
  // Several figures can come from one metric. Its second argument then selects one, as `max` does in blocked(P, max).
  const bool has_selector = metric.arguments.size() > 1 && !metric.arguments[1].words.empty();
  return has_selector ? row.source.word == metric.arguments[1].words.front() : row.source.word.empty();
}

// The label of the first figure that `metric` measures and that has the measured value. It is empty if there is none.
std::string matching_figure_label(const std::vector<FigureValue>& figures, const Expression& metric,
                                  const Value& measured) {
  if (metric.kind != Expression::Kind::name || !measured.is_number()) return "";
  for (const FigureValue& figure : figures)
    if (figure.amount == measured.number && is_measured_by(figure, metric))
      return std::string{row_of(figure.figure).label};
  return "";
}

// The measured value as the sentence prints it.
std::string check_value_text(const ExpectationResult& check, const Comparison& comparison) {
  // If the right side is measured too, `check.value` has both values, and the label of the right side follows them.
  const bool has_two_values = comparison.op != Operator::truth && comparison.right.kind != Expression::Kind::literal;
  if (has_two_values) {
    const std::string right_label = fixed_metric_label(comparison.right);
    return right_label.empty() ? check.value : check.value + " " + right_label;
  }
  const Value& measured = check.measured;
  if (measured.kind == Value::Kind::duration) return short_duration(Duration{measured.number});
  const bool is_whole_number = measured.kind == Value::Kind::integer && measured.divisor == 1;
  return check.dimension == Dimension::count && is_whole_number ? grouped(measured.number) : check.value;
}

}  // namespace

const Expression& leftmost_operand(const Expression& expression) {
  const bool is_leaf = expression.kind == Expression::Kind::name || expression.children.empty();
  return is_leaf ? expression : leftmost_operand(expression.children.front());
}

std::string metric_subject(const Expression& metric) {
  if (metric.arguments.empty() || metric.arguments.front().words.empty()) return "";
  return metric.arguments.front().words.front();
}

std::string measured_text(const Result& result, const ExpectationResult& check) {
  // A check "misses" if its condition is true, but does not measure the harm that has occurred.
  if (check.miss) return Message{"warning.missed", {{"text", check.text}, {"reason", check.miss->text()}}}.sentence();
  const std::shared_ptr<const Line>& line = check.condition;
  if (!line) return "The measured value is " + check.value + ".";

  const Expression& left = line->comparison.left;
  const std::string subject = metric_subject(leftmost_operand(left));
  const std::vector<FigureValue> figures = own_figures_of(result, subject);
  const std::string value = check_value_text(check, line->comparison);
  std::string label = fixed_metric_label(left);
  if (label.empty()) label = matching_figure_label(figures, left, check.measured);
  if (label.empty()) return "The measured value is " + value + ".";

  // A subject without figures, such as a partition, is no client, and the sentence does not name it.
  const Message client = figures.empty() ? Message{} : client_message(figures.back().role, subject);
  return Message{"problem.figure", {{"label", label}, {"client", client}, {"amount", value}}}.sentence();
}

}  // namespace kafkasim::sim
