// Adds a topic with schemas and a custom partitioner to a chaos scenario for `--features`.
#pragma once

#include <cstdint>
#include <string>

namespace kafkasim::chaos {

/// Returns the scenario with a topic, a producer and a group of their own, and with upgrades and a fault of the
/// registry. Two of three seeds get no additions.
std::string with_schemas(std::string scenario, std::uint64_t seed);

}  // namespace kafkasim::chaos
