#include "sim/record/replay/json_helpers.hpp"

#include <algorithm>

#include "sim/common/text/csv.hpp"

namespace kafkasim::sim::page {
namespace {

// Keeps three decimals, or one if there are more than two characters before the point. That is enough for a curve.
std::string short_number(const std::string& field) {
  if (field.empty() || field == "NaN") return "null";
  const std::size_t point = field.find('.');
  if (point == std::string::npos) return field;
  const std::size_t digits = point > 2 ? 1 : 3;
  std::string text = field.substr(0, point + 1 + digits);
  while (text.back() == '0') text.pop_back();
  if (text.back() == '.') text.pop_back();
  return text;
}

}  // namespace

std::int64_t Resolution::tolerance(std::int64_t max_value) const {
  return std::max<std::int64_t>(0, std::min(max_value / divisor, max_value / 50 - 1));
}

std::string seconds(std::int64_t nanoseconds) {
  const bool negative = nanoseconds < 0;
  const std::int64_t ticks = ((negative ? -nanoseconds : nanoseconds) + 5'000) / 10'000;  // units of 10 us
  std::string text = (negative ? "-" : "") + std::to_string(ticks / 100'000);
  if (const std::int64_t fraction = ticks % 100'000; fraction != 0) {
    const std::string digits = std::to_string(fraction);
    text += "." + std::string(5 - digits.size(), '0') + digits;
    while (text.back() == '0') text.pop_back();
  }
  return text;
}

void write_time(JsonWriter& json, Instant at) { json.raw(at == kNever ? "null" : seconds(at)); }
void write_time(JsonWriter& json, std::string_view key, Instant at) { write_time(json.key(key), at); }
void write_text(JsonWriter& json, std::string_view key, std::string_view text) { json.key(key).string(text); }
void write_count(JsonWriter& json, std::string_view key, std::int64_t value) { json.key(key).integer(value); }

void write_curve(JsonWriter& json, const Curve& curve, std::int64_t tolerance, Instant end) {
  json.begin_array();
  for (const Curve::Point& point : curve.compressed(tolerance, end)) {
    json.raw(seconds(point.at));
    json.integer(point.value);
  }
  json.end_array();
}

std::vector<std::pair<std::string, std::vector<std::string>>> columns_of(std::string_view csv) {
  std::vector<std::pair<std::string, std::vector<std::string>>> columns;
  const Csv table = parse_csv(csv);
  for (std::size_t column = 0; column < table.names.size(); ++column) {
    auto& fields = columns.emplace_back(table.names[column], std::vector<std::string>{}).second;
    for (const std::vector<std::string>& row : table.rows)
      if (column < row.size()) fields.push_back(short_number(row[column]));
  }
  return columns;
}

}  // namespace kafkasim::sim::page
