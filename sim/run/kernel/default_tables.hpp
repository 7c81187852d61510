// Tables that every run draws from, stored: computing them would take longer than many a run.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>

#include "sim/run/kernel/quantile_table.hpp"

namespace kafkasim::sim {

struct StoredTable {
  std::array<std::int64_t, 4> parameters;  // of QuantileTable::lognormal
  std::span<const std::int64_t> steps;
};

std::span<const StoredTable> stored_tables();
/// QuantileTable::normal_points().
std::span<const std::int64_t> stored_normal_points();

/// nullopt when it is not stored.
std::optional<QuantileTable> stored_lognormal(const std::array<std::int64_t, 4>& parameters);

}  // namespace kafkasim::sim
