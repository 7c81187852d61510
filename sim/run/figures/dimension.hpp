// The type of a metric's values.
#pragma once

#include <cstdint>
#include <string_view>

namespace kafkasim::sim {

/// The dimension decides what a value can be compared with. `broker` is a node id.
enum class Dimension : std::uint8_t { any, count, duration, size, share, rate, broker, flag, word, list };

/// Marks the dimension of a metric that has one value for each partition of a topic.
constexpr Dimension each_partition(Dimension element) {
  return static_cast<Dimension>(static_cast<std::uint8_t>(element) | 0x80);
}
constexpr bool is_per_partition(Dimension dimension) { return (static_cast<std::uint8_t>(dimension) & 0x80) != 0; }
/// Removes the mark that each_partition() has set.
constexpr Dimension element_dimension(Dimension dimension) {
  return static_cast<Dimension>(static_cast<std::uint8_t>(dimension) & 0x7f);
}

/// The text that follows a number of this dimension. Durations and shares carry their own unit.
constexpr const char* unit_suffix(Dimension dimension) { return dimension == Dimension::rate ? " records/s" : ""; }

/// "a duration", "a count", and so on.
std::string_view text_of(Dimension dimension);

}  // namespace kafkasim::sim
