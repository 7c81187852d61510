// Adds a mirror, its faults and a failover to a chaos scenario for `--features`.
#pragma once

#include <cstdint>
#include <string>

namespace kafkasim::chaos {

/// Uses a random stream of its own. A scenario with a failover loses its expectations, which hold for one cluster.
std::string with_mirror(std::string scenario, std::uint64_t seed, bool plain_clients);

}  // namespace kafkasim::chaos
