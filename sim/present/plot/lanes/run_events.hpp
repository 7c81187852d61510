// Reads the events of each lane from a stored result.
#pragma once

#include <set>

#include "sim/present/plot/lanes.hpp"

namespace kafkasim::sim {

/// Returns the name of a single partition, and otherwise their number.
std::string partitions_text(const std::set<std::string>& partitions);
/// Returns the ISR changes, or the leader changes. One event covers the partitions that change at the same time.
std::vector<LaneEvent> change_events(const RunData& run, bool isr);
/// Returns the changes of the active controller.
std::vector<LaneEvent> controller_events(const RunData& run);
std::vector<LaneEvent> alert_events(const RunData& run);
std::vector<LaneEvent> rebalance_events(const RunData& run);
/// Returns the outages of producers, or those of consumer groups, with the lengths that the summary prints.
std::vector<LaneEvent> outage_events(const RunData& run, bool writes);

}  // namespace kafkasim::sim
