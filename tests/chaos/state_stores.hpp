// Gives the pipeline of a chaos scenario a state store for `--features`.
#pragma once

#include <cstdint>
#include <string>

namespace kafkasim::chaos {

/// Uses a random stream of its own. It changes nothing without a pipeline, or if partitions are added or deleted.
std::string with_state_store(std::string scenario, std::uint64_t seed);

}  // namespace kafkasim::chaos
