// The state of the second cluster and of the groups' offsets there.
#pragma once

#include <vector>

#include "sim/state/beliefs.hpp"

namespace kafkasim::sim {

/// Adds one section for each replicated partition. It adds nothing without a mirror.
void add_mirror_beliefs(const View& view, std::vector<PartitionBeliefs>& beliefs);

}  // namespace kafkasim::sim
