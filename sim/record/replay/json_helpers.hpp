// Helpers that write values to page.json. Times are in seconds, and a curve is [t, v, t, v, ...].
#pragma once

#include <string>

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

/// It is null for kNever.
JsonText time_json(Instant at);
void write_curve(JsonWriter& json, const Curve& curve, std::int64_t tolerance, Instant end);

}  // namespace kafkasim::sim::page
