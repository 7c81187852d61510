// Numbers and units from text: exact, no floating point. The error of a reader is the message for the user.
#pragma once

#include <cstdint>
#include <expected>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "sim/scenario/model/values.hpp"

namespace kafkasim::sim {

/// digits / 10^scale, scale at most 18.
struct Decimal {
  std::int64_t digits = 0;  // signed
  int scale = 0;
};

struct Unit {
  std::string_view name;
  std::int64_t factor;
};

/// The units of durations, in nanoseconds, and of sizes, in bytes. Keys and expressions both use them.
std::span<const Unit> duration_units();
std::span<const Unit> size_units();

/// `[+-]digits[.digits]`, no leading zeros, nothing behind it.
std::expected<Decimal, std::string> read_decimal(std::string_view text);

/// `NUMBER UNIT`, exact: an error when the result is no integer or does not fit. `what` names the kind ("a duration"),
/// `example` shows it.
std::expected<std::int64_t, std::string> read_with_unit(std::string_view text, std::span<const Unit> units,
                                                        std::string_view what, std::string_view example);

/// A whole number without leading zeros.
std::expected<std::int64_t, std::string> read_integer(std::string_view text);

/// Whether read_integer() rejects the text because of a leading zero.
bool has_leading_zero(std::string_view text);

/// `250us 10ms 2.5s 3min 1h 7d`; `signed_too`: with + or -. `0` needs no unit.
std::expected<Duration, std::string> read_duration(std::string_view text, bool signed_too = false);

/// A duration or `LOW..HIGH`.
std::expected<DurationRange, std::string> read_draw(std::string_view text);

/// `512B 16KiB 1MB`, bytes.
std::expected<std::int64_t, std::string> read_size(std::string_view text);

/// `1Gbit/s`, `50MB/s`: bits per second.
std::expected<std::int64_t, std::string> read_bandwidth(std::string_view text);

/// `500MB/s`, `100MiB/s`, `1Gbit/s`: bytes per second.
std::expected<std::int64_t, std::string> read_throughput(std::string_view text);

/// `2000/s 10/min 5/h`: an exact number of records per second.
std::expected<Ratio, std::string> read_rate_value(std::string_view text);

/// `5%`, `0.1%`, `1/3`, `0.25`: between 0 and 1.
std::expected<Ratio, std::string> read_share(std::string_view text);

/// A decimal as an exact ratio, in lowest terms.
Ratio to_ratio(const Decimal& value);

std::expected<bool, std::string> read_boolean(std::string_view text);

}  // namespace kafkasim::sim
