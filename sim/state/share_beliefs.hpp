// The state of a share group at one time: its members, and the records in flight in each of its partitions.
#pragma once

#include <vector>

#include "sim/state/beliefs.hpp"

namespace kafkasim::sim {

/// Appends one element for the members of the group, and one named "GROUP in PARTITION" for each partition.
void add_share_beliefs(const View& view, const GroupSpec& group, std::vector<PartitionBeliefs>& beliefs);

}  // namespace kafkasim::sim
