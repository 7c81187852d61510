// A reference for the figures of consumers. It lists each send, append, delivery and finished record, and computes the
// figures from these lists. It reads nothing from the History.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

namespace kafkasim::chaos {

struct DeliveryCheck {
  std::vector<std::string> violations;
  std::set<std::string> above_zero;  // the properties whose figures are not 0 in this scenario
};

/// Runs the scenario twice: as `kafkasim run` does, and for the lists with an event for each record. The scenario may
/// not remove records by retention, compaction or deletion, and may have no transactions, preload, added partitions
/// or mirror.
DeliveryCheck check_deliveries(const std::string& text);

/// A random scenario for check_deliveries(), with faults of brokers and consumers.
std::string delivery_scenario(std::uint64_t seed);

}  // namespace kafkasim::chaos
