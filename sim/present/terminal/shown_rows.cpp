#include "sim/present/terminal/shown_rows.hpp"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "sim/common/text/number_format.hpp"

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

// A mirror adds lines that depend on the variant. Those match by their label, and all other lines by their position.
const ShownValue* counterpart(const Result& result, const ShownValue& line, std::size_t position) {
  if (!line.expression.starts_with("failover_time(") && !line.expression.starts_with("max(mirror_lag("))
    return position < result.shown.size() ? &result.shown[position] : nullptr;
  const auto found = std::find_if(result.shown.begin(), result.shown.end(),
                                  [&](const ShownValue& other) { return other.label == line.label; });
  return found == result.shown.end() ? nullptr : &*found;
}

}  // namespace

void add_shown_value(const ShownValue& shown, MetricRow& row) {
  row.values.push_back(shown.measured);
  row.cells.push_back(printable_line(shown_cell(shown)));
}

SummaryTable shown_table(const std::vector<Result>& runs) {
  SummaryTable table;
  for (std::size_t i = 0; i < runs.front().shown.size(); ++i) {
    MetricRow row{{"summary.row.shown", {{"label", runs.front().shown[i].label}}}, RowKind::shown};
    for (const Result& result : runs) {
      const ShownValue* shown = counterpart(result, runs.front().shown[i], i);
      add_shown_value(shown != nullptr ? *shown : ShownValue{"", "-"}, row);
    }
    table.rows.push_back(std::move(row));
  }
  return table;
}

}  // namespace kafkasim::sim
