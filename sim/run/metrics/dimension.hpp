// The type of a metric's values.
#pragma once

#include <cstdint>
#include <string_view>

namespace kafkasim::sim {

/// What the values of a name are: what they can be compared with. broker: a machine's number.
enum class Dimension : std::uint8_t { any, count, duration, size, share, rate, broker, flag, word, list };

/// Of a name that has one value for each partition of a topic.
constexpr Dimension each(Dimension one) { return static_cast<Dimension>(static_cast<std::uint8_t>(one) | 0x80); }
constexpr bool is_each(Dimension dimension) { return (static_cast<std::uint8_t>(dimension) & 0x80) != 0; }
constexpr Dimension one_of(Dimension dimension) {
  return static_cast<Dimension>(static_cast<std::uint8_t>(dimension) & 0x7f);
}

/// What follows a number of this dimension in a text. Durations and shares carry their own unit.
constexpr const char* unit_suffix(Dimension dimension) { return dimension == Dimension::rate ? " records/s" : ""; }

/// "a duration", "a count", and so on.
std::string_view text_of(Dimension dimension);

}  // namespace kafkasim::sim
