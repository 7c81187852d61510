// Helpers that write values to page.json. Times are in seconds, and a curve is [t, v, t, v, ...].
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/time.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/record/replay/curve.hpp"

namespace kafkasim::sim::page {

/// The precision of the written curves, and the time at which they end.
struct Resolution {
  std::int64_t divisor = 4000;  // a curve may deviate by its maximum value divided by this
  Instant end{};
  /// The allowed deviation of a curve whose maximum is `max_value`. Curves of small numbers are exact.
  std::int64_t tolerance(std::int64_t max_value) const;
};

/// Formats seconds with at most five decimals and no trailing zeros: "12.5".
std::string seconds(std::int64_t nanoseconds);
inline std::string seconds(Instant at) { return seconds(nanoseconds(at)); }
inline std::string seconds(Duration span) { return seconds(span.count()); }

void write_time(JsonWriter& json, Instant at);  // writes null for kNever
void write_time(JsonWriter& json, std::string_view key, Instant at);
void write_text(JsonWriter& json, std::string_view key, std::string_view text);
void write_count(JsonWriter& json, std::string_view key, std::int64_t value);
void write_curve(JsonWriter& json, const Curve& curve, std::int64_t tolerance, Instant end);

/// Writes a table of series/*.csv as an object with an array for each column for which wanted(name) is true.
template <class Wanted>
void write_columns(JsonWriter& json, std::string_view csv, const Wanted& wanted);

/// Returns the name and the fields of each column. The fields are JSON: shortened numbers, or null for "" and NaN.
std::vector<std::pair<std::string, std::vector<std::string>>> columns_of(std::string_view csv);

template <class Wanted>
void write_columns(JsonWriter& json, std::string_view csv, const Wanted& wanted) {
  json.begin_object();
  for (const auto& [name, fields] : columns_of(csv)) {
    if (!wanted(name)) continue;
    json.key(name).begin_array();
    for (const std::string& field : fields) json.raw(field);
    json.end_array();
  }
  json.end_object();
}

}  // namespace kafkasim::sim::page
