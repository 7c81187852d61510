// Adds TLS, seek times and the thought experiments on why Kafka is fast to a chaos scenario for `--features`.
#pragma once

#include <cstdint>
#include <string>

namespace kafkasim::chaos {

/// Uses a random stream of its own, so the rest of the scenario stays the same. No guarantee of Kafka depends on it.
std::string with_transport_costs(std::string scenario, std::uint64_t seed);

}  // namespace kafkasim::chaos
