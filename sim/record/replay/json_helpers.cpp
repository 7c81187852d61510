#include "sim/record/replay/json_helpers.hpp"

#include <algorithm>

namespace kafkasim::sim::page {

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

JsonText time_json(Instant at) { return {at == kNever ? "null" : seconds(at)}; }

void write_curve(JsonWriter& json, const Curve& curve, std::int64_t tolerance, Instant end) {
  json.begin_array();
  for (const Curve::Point& point : curve.compressed(tolerance, end)) {
    json.raw(seconds(point.at));
    json.integer(point.value);
  }
  json.end_array();
}

}  // namespace kafkasim::sim::page
