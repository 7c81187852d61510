// How many bytes a record takes in its batch (P-10): lengths are told in as few bytes as they need, and so are its
// differences in time and offset to the batch.
#pragma once

#include <bit>
#include <cstdint>

#include "core/base/time.hpp"

namespace kafkasim {

/// Of a zig-zag varint: one for -64..63, two for -8192..8191, ...
constexpr std::int32_t varint_bytes(std::int64_t value) {
  if (value >= -8192 && value < 8192) return value >= -64 && value < 64 ? 1 : 2;
  const auto bits = static_cast<std::uint32_t>(std::bit_width(static_cast<std::uint64_t>(value < 0 ? ~value : value)));
  return static_cast<std::int32_t>(1 + bits * 37 / 256);  // a seventh of up to 64 bits, without a division
}

/// The least value above this one, which is not below zero, that takes more bytes.
constexpr std::int64_t next_longer(std::int64_t value) { return std::int64_t{1} << (7 * varint_bytes(value) - 1); }

/// Kafka's clocks and records tell whole milliseconds, rounded down.
constexpr std::int64_t milliseconds(Instant at) {
  const std::int64_t ns = nanoseconds(at);
  return ns >= 0 ? ns / 1'000'000 : -((-ns + 999'999) / 1'000'000);
}

/// A record that takes `as_first` bytes at the beginning of a batch, `offsets` and `ms` behind that beginning.
constexpr std::int32_t record_bytes_at(std::int32_t as_first, std::int64_t offsets, std::int64_t ms) {
  if (offsets < 64 && ms >= -64 && ms < 64) return as_first;
  const std::int32_t longer = varint_bytes(offsets) - 1 + varint_bytes(ms) - 1;
  // What stands behind the length, with both differences in one byte.
  std::int32_t body = as_first - varint_bytes(as_first);
  if (varint_bytes(body + 1) + body + 1 <= as_first) ++body;
  body += longer;
  return varint_bytes(body) + body;
}

}  // namespace kafkasim
