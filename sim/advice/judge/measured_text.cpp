#include "sim/advice/judge/measured_text.hpp"

#include <utility>

#include "sim/common/text/number_format.hpp"
#include "sim/record/result/table/measurements.hpp"

namespace kafkasim::sim {
namespace {

// The names of metrics that are no figure of the summary, or that describe one point in time.
constexpr std::pair<std::string_view, std::string_view> kMetricLabels[] = {
    {"lag", "lag"},
    {"committed_lag", "committed lag"},
    {"committed_time_lag", "age of the oldest uncommitted record"},
    {"lost_unacked", "never acknowledged, and not in the log"},
    {"errors", "request errors"},
    {"isr_shrinks", "ISR shrinks"},
    {"members", "members"},
    {"owners", "partition owners"},
    {"partition_of", "partition of the key"},
    {"rebalances", "rebalances"},
};

// It is empty for a difference or a product, and for any other metric.
std::string unlisted_metric_label(const Expression& expression) {
  if (expression.kind == Expression::Kind::function && (expression.text == "max" || expression.text == "count")) {
    const std::string label = unlisted_metric_label(expression.children.front());
    return label.empty() || expression.text == "count" ? label
                                                       : label + (label.starts_with("age") ? ", max" : ", peak");
  }
  for (const auto& [metric, label] : kMetricLabels)
    if (expression.kind == Expression::Kind::name && expression.text == metric) return std::string{label};
  return "";
}

bool is_measured_by(const FigureValue& value, const Expression& metric) {
  const FigureRow& row = row_of(value.figure);
  if (row.source.name != metric.text) return figure_of_metric(metric.text, value.role) == &row;
  const bool has_word = metric.arguments.size() > 1 && !metric.arguments[1].words.empty();
  return row.source.word == (has_word ? std::string_view{metric.arguments[1].words.front()} : "");
}

std::string check_value_text(const ExpectationResult& check, const Comparison& comparison) {
  const bool has_two_values = comparison.op != Operator::truth && comparison.right.kind != Expression::Kind::literal;
  if (has_two_values) {
    const std::string other = unlisted_metric_label(comparison.right);
    return other.empty() ? check.value : check.value + " " + other;
  }
  if (check.measured.kind == Value::Kind::duration) return short_duration(Duration{check.measured.number});
  const bool is_count = check.dimension == Dimension::count && check.measured.kind == Value::Kind::integer;
  return is_count && check.measured.divisor == 1 ? grouped(check.measured.number) : check.value;
}

}  // namespace

const Expression& first_metric(const Expression& expression) {
  const bool is_leaf = expression.kind == Expression::Kind::name || expression.children.empty();
  return is_leaf ? expression : first_metric(expression.children.front());
}

std::string metric_subject(const Expression& metric) {
  return metric.arguments.empty() || metric.arguments.front().words.empty() ? ""
                                                                            : metric.arguments.front().words.front();
}

std::string measured_text(const Result& result, const ExpectationResult& check) {
  if (check.miss) return Message{"warning.missed", {{"text", check.text}, {"reason", check.miss->text()}}}.sentence();
  const std::shared_ptr<const Line>& line = check.condition;
  if (!line) return "The measured value is " + check.value + ".";
  const Expression& left = line->comparison.left;
  const std::string subject = metric_subject(first_metric(left)), value = check_value_text(check, line->comparison);
  std::string label = unlisted_metric_label(left);
  Message client;
  for (const FigureValue& figure : figure_values(result)) {
    if (figure.client != subject || figure.role == ClientRole::group_producers) continue;
    client = client_message(figure.role, subject);
    const bool has_value = check.measured.is_number() && figure.amount == check.measured.number;
    if (label.empty() && has_value && left.kind == Expression::Kind::name && is_measured_by(figure, left))
      label = row_of(figure.figure).label;
  }
  if (label.empty()) return "The measured value is " + value + ".";
  return Message{"problem.figure", {{"label", label}, {"client", client}, {"amount", value}}}.sentence();
}

}  // namespace kafkasim::sim
