#include "sim/present/plot/chart/bounds.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <optional>
#include <string>

#include "sim/common/util/strings.hpp"
#include "sim/present/plot/key_metrics.hpp"
#include "sim/scenario/expression/expression.hpp"

namespace kafkasim::sim {
namespace chart_bounds {
namespace {

// Returns a metric without blanks, such as "latency(p,p99)" or "count(isr(t-0))".
std::string call_text(const Expression& metric) {
  std::string text = metric.text + "(";
  for (const Expression& child : metric.children) text += call_text(child);
  std::vector<std::string> arguments;
  for (const Argument& argument : metric.arguments) arguments.push_back(joined(argument.words, ""));
  return text + joined(arguments, ",") + ")";
}

// In seconds for a duration. Returns NaN unless the expression is a number.
double literal_value(const Expression& literal) {
  const Value& value = literal.value;
  if (literal.kind != Expression::Kind::literal || !value.is_number()) return std::nan("");
  return static_cast<double>(value.number) / static_cast<double>(value.divisor) /
         (value.kind == Value::Kind::duration ? 1e9 : 1);
}

// Returns the words that tell which statistic of the line a metric is, or nothing if it is not about the line. A
// condition on a level is a bound only if it holds over time.
std::optional<std::string> statistic_of(const std::string& call, bool is_over_time, const DataLine& line, Shape shape) {
  const std::string client = "(" + line.client;
  for (std::string metric : line.metrics) {
    std::erase(metric, ' ');
    const bool is_level = shape == Shape::level || shape == Shape::waiting;
    if (shape == Shape::metric ? is_over_time && call == metric
                               : (is_over_time || !is_level) && call == metric + client + ")")
      return "";
    if (is_level && call == "peak_" + metric + client + ")") return "";
    for (const std::string word : {"max", "median", "p50", "p90", "p95", "p99", "p99.9", "p999"}) {
      if (call != metric + client + "," + word + ")" && call != word + "_" + metric + client + ")") continue;
      // The peak of the age is the highest latency.
      if (shape == Shape::age) return word == "max" ? std::optional<std::string>{""} : std::nullopt;
      return word + (shape == Shape::percentile || word == "max" ? " " : " of the whole run ");
    }
  }
  return std::nullopt;
}

}  // namespace
}  // namespace chart_bounds

std::vector<ChartBound> bounds_of(const RunData& run, const DataLine& line, Shape shape) {
  using namespace chart_bounds;
  if (line.metrics.empty()) return {};
  std::vector<ChartBound> bounds;
  std::vector<std::string> conditions = run.presentation["goals"].strings();
  for (const std::string& expression : expressions_of(run)) conditions.push_back(expression);
  const auto add = [&](double value, const std::string& label) {
    const auto is_known = [&](const ChartBound& other) { return other.value == value; };
    if (value > 0 && std::ranges::none_of(bounds, is_known)) bounds.push_back({value, label});
  };
  const char* const unit = line.is_time ? "s" : "";
  for (const std::string& condition : conditions) {
    ParseError error;
    const std::optional<Line> parsed = parse_line(condition, error);
    if (!parsed || (parsed->scope.kind != TimeScope::Kind::plain && parsed->scope.kind != TimeScope::Kind::always))
      continue;
    // A function such as total() measures the time beyond a threshold.
    const bool is_threshold = !parsed->comparison.left.condition.empty();
    const Comparison& test = is_threshold ? parsed->comparison.left.condition.front() : parsed->comparison;
    const bool is_extreme =
        test.left.kind == Expression::Kind::function && std::ranges::contains(std::array{"max", "min"}, test.left.text);
    const std::optional<std::string> statistic =
        statistic_of(call_text(is_extreme ? test.left.children.front() : test.left),
                     is_threshold || is_extreme || parsed->scope.kind == TimeScope::Kind::always, line, shape);
    if (!statistic || test.negated || test.op < Operator::less || test.op > Operator::between) continue;
    const double value = literal_value(test.right);
    const std::string amount = value_text(value, unit);
    if (is_threshold) {
      add(value, "threshold: " + amount);
    } else if (test.op == Operator::between) {
      const double upper = literal_value(test.upper);
      add(upper, "expected: " + *statistic + amount + " to " + value_text(upper, unit));
      add(value, "");
    } else {
      constexpr const char* kWords[] = {"below ", "at most ", "above ", "at least "};
      const auto word = static_cast<std::size_t>(test.op) - static_cast<std::size_t>(Operator::less);
      add(value, (test.op < Operator::greater ? "goal: " : "expected: ") + *statistic + kWords[word] + amount);
    }
  }
  return bounds;
}

}  // namespace kafkasim::sim
