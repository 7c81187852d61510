// The statistics that a metric can be asked for: mean, mode, min, max and percentiles.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string_view>

#include "sim/scenario/expression/value.hpp"

namespace kafkasim::sim {

class LatencyHistogram;

/// The statistics that error messages suggest.
inline constexpr std::string_view kUsualStatistics[] = {"mean", "mode", "min", "p50", "p95", "p99", "p99.9", "max"};

/// A percentile in millionths: 950,000 for "p95", 999,000 for "p99.9" and for its short form "p999". Returns nullopt if
/// the word is not a percentile.
std::optional<std::int64_t> percentile_named(std::string_view word);
bool is_statistic(std::string_view word);

/// `counts` says how often each value occurred. Both functions return none if there are no values. `statistic` must
/// satisfy is_statistic().
Value statistic_of(const std::map<std::int64_t, std::int64_t>& counts, std::string_view statistic);
Value histogram_statistic(const LatencyHistogram& histogram, std::string_view statistic);

}  // namespace kafkasim::sim
