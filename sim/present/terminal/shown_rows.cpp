#include "sim/present/terminal/shown_rows.hpp"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "sim/common/text/number_format.hpp"
#include "sim/scenario/expression/expression.hpp"

namespace kafkasim::sim {
namespace {

// A fraction of 100 or more is rounded to a whole number.
std::string shown_cell(const ShownValue& shown) {
  const Value& value = shown.measured;
  const char* const unit = value.is_number() ? unit_suffix(shown.dimension) : "";
  if (value.kind == Value::Kind::integer && value.divisor > 1 && std::abs(value.number / value.divisor) >= 100)
    return grouped((value.number + value.divisor / 2) / value.divisor) + unit;
  return (is_count(shown.value) ? grouped(std::stoll(shown.value)) : shown.value) + unit;
}

bool is_metric_of(const ShownValue& shown, const std::vector<std::string_view>& metrics, const std::string& client) {
  ParseError error;
  const std::optional<Line> line = parse_line(shown.expression, error);
  if (!line || line->scope.kind != TimeScope::Kind::plain) return false;
  const Expression& left = line->comparison.left;
  const Expression& call = left.kind == Expression::Kind::function && left.text == "max" ? left.children.front() : left;
  return call.kind == Expression::Kind::name && std::find(metrics.begin(), metrics.end(), call.text) != metrics.end() &&
         (call.arguments.empty() || call.arguments.front().words == std::vector{client});
}

// A mirror adds lines that depend on the variant. Those match by their label, and all other lines by their position.
const ShownValue* counterpart(const Result& result, const ShownValue& line, std::size_t position) {
  if (!line.expression.starts_with("failover_time(") && !line.expression.starts_with("max(mirror_lag("))
    return position < result.shown.size() ? &result.shown[position] : nullptr;
  const auto found = std::find_if(result.shown.begin(), result.shown.end(),
                                  [&](const ShownValue& other) { return other.label == line.label; });
  return found == result.shown.end() ? nullptr : &*found;
}

}  // namespace

std::vector<MetricRow> shown_rows(const std::vector<Result>& variants) {
  std::vector<MetricRow> rows;
  for (std::size_t i = 0; i < variants.front().shown.size(); ++i) {
    MetricRow row{{}, {"summary.row.shown", {{"label", variants.front().shown[i].label}}}, {}, 100};
    for (const Result& result : variants) {
      const ShownValue* shown = counterpart(result, variants.front().shown[i], i);
      row.cells.push_back(shown != nullptr ? shown_cell(*shown) : "-");
    }
    rows.push_back(std::move(row));
  }
  return rows;
}

std::optional<std::size_t> shown_as(const std::vector<Result>& variants, const std::vector<std::string_view>& metrics,
                                    const std::string& client, const std::vector<std::int64_t>& values) {
  for (std::size_t i = 0; i < variants.front().shown.size(); ++i) {
    const auto has_value = [i](const Result& result, std::int64_t value) {
      return i < result.shown.size() && result.shown[i].measured.is_number() &&
             result.shown[i].measured.number == value;
    };
    if (std::equal(variants.begin(), variants.end(), values.begin(), has_value) &&
        is_metric_of(variants.front().shown[i], metrics, client))
      return i;
  }
  return std::nullopt;
}

}  // namespace kafkasim::sim
