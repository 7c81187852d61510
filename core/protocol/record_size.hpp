// The size of a record in a batch (P-10). Its lengths, its timestamp delta and its offset delta are varints.
#pragma once

#include <bit>
#include <cstdint>

#include "core/base/time.hpp"

namespace kafkasim {

/// The size of a zig-zag varint: one byte for -64..63, two for -8192..8191, and so on.
constexpr std::int32_t varint_bytes(std::int64_t value) {
  if (value >= -8192 && value < 8192) return value >= -64 && value < 64 ? 1 : 2;
  const auto bits = static_cast<std::uint32_t>(std::bit_width(static_cast<std::uint64_t>(value < 0 ? ~value : value)));
  return static_cast<std::int32_t>(1 + bits * 37 / 256);  // divides up to 64 bits by 7 without a division
}

/// The smallest value above `value` that needs a longer varint. `value` must not be negative.
constexpr std::int64_t next_longer(std::int64_t value) { return std::int64_t{1} << (7 * varint_bytes(value) - 1); }

/// Kafka's clocks and timestamps have whole milliseconds, rounded down.
constexpr std::int64_t milliseconds(Instant at) {
  const std::int64_t ns = nanoseconds(at);
  return ns >= 0 ? ns / 1'000'000 : -((-ns + 999'999) / 1'000'000);
}

/// The size in bytes of a record with the offset delta `offsets` and the timestamp delta `ms`, in milliseconds.
/// `as_first` is its size as the first record of a batch, where both deltas are 0.
constexpr std::int32_t record_bytes_at(std::int32_t as_first, std::int64_t offsets, std::int64_t ms) {
  if (offsets < 64 && ms >= -64 && ms < 64) return as_first;
  const std::int32_t longer = varint_bytes(offsets) - 1 + varint_bytes(ms) - 1;
  // The bytes after the length field, when each delta takes one byte.
  std::int32_t body = as_first - varint_bytes(as_first);
  if (varint_bytes(body + 1) + body + 1 <= as_first) ++body;
  body += longer;
  return varint_bytes(body) + body;
}

}  // namespace kafkasim
