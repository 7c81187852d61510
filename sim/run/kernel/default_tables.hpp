// Precomputed quantile tables of the default distributions. Computing them would take longer than many runs do.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>

#include "sim/run/kernel/quantile_table.hpp"

namespace kafkasim::sim {

struct StoredTable {
  std::array<std::int64_t, 4> parameters;  // the arguments of QuantileTable::lognormal
  std::span<const std::int64_t> steps;     // the argument of QuantileTable::from_steps
};

std::span<const StoredTable> stored_tables();
/// The precomputed result of QuantileTable::normal_points().
std::span<const std::int64_t> stored_normal_points();

/// Returns nullopt if no table with these parameters is stored.
std::optional<QuantileTable> stored_lognormal(const std::array<std::int64_t, 4>& parameters);

}  // namespace kafkasim::sim
