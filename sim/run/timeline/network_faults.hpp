// Faults between machines: cuts, worse links, messages kept back.
#pragma once

#include "sim/run/world/world.hpp"

namespace kafkasim::sim {

/// See Hooks.
bool caught(World& world, std::uint32_t envelope);

/// As a distribution: a plain value of jitter is uniform between 0 and it.
Distribution jitter_of(const DistributionSpec& spec);

}  // namespace kafkasim::sim
