#include "sim/run/kernel/default_tables.hpp"

namespace kafkasim::sim {
namespace {

// The test "stored tables are what would be computed" generates this file.
#include "sim/run/kernel/default_tables.inc"

}  // namespace

std::span<const StoredTable> stored_tables() { return kStored; }
std::span<const std::int64_t> stored_normal_points() { return kNormalPoints; }

std::optional<QuantileTable> stored_lognormal(const std::array<std::int64_t, 4>& parameters) {
  for (const StoredTable& stored : kStored)
    if (stored.parameters == parameters) return QuantileTable::from_steps(stored.steps);
  return std::nullopt;
}

}  // namespace kafkasim::sim
