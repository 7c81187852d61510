// Explains the records that an application misses or repeats because its group id is shared, or new.
#pragma once

#include "sim/analysis/causes/analyzer.hpp"

namespace kafkasim::sim {

struct GroupHistory;

/// Adds a finding for each application of the group that has missed records.
void find_missed_records(Analyzer& analyzer, const GroupSpec& group, const GroupHistory& history);

/// Cites the member's last start before `at`, with which it took a new group id, and the stop before that start.
void cite_new_group_id(const Analyzer& analyzer, HostIndex member, Instant at, Explanation& explanation);

}  // namespace kafkasim::sim
