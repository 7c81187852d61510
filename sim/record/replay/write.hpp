// Pieces of the page's data as JSON: times in seconds, curves as [t, v, t, v, ...].
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/time.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/record/replay/curve.hpp"

namespace kafkasim::sim::page {

/// How closely curves follow the truth: to one part in so many of their greatest value.
struct Detail {
  std::int64_t parts = 4000;
  Instant end{};
  /// Of a value that reaches `most`; small numbers are told exactly.
  std::int64_t tolerance(std::int64_t most) const;
};

/// Seconds with five digits at most, none in vain: "12.5".
std::string seconds(std::int64_t nanoseconds);
inline std::string seconds(Instant at) { return seconds(nanoseconds(at)); }
inline std::string seconds(Duration span) { return seconds(span.count()); }

void write_time(JsonWriter& json, Instant at);  // kNever: null
void write_time(JsonWriter& json, std::string_view key, Instant at);
void write_text(JsonWriter& json, std::string_view key, std::string_view text);
void write_count(JsonWriter& json, std::string_view key, std::int64_t value);
void write_curve(JsonWriter& json, const Curve& curve, std::int64_t tolerance, Instant end);

/// A table of series/*.csv as an object of columns, those for which wanted(name) holds; "" and NaN are null.
template <class Wanted>
void write_columns(JsonWriter& json, std::string_view csv, const Wanted& wanted);

/// Columns of a CSV text: names and fields; numbers as short as they may be.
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
