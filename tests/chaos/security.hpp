// Adds ACLs, a revoked credential and an expired certificate to a chaos scenario for `--features`.
#pragma once

#include <cstdint>
#include <string>

namespace kafkasim::chaos {

/// Changes about half of the scenarios. Each added fault ends within the shortest duration of a scenario.
std::string with_security(std::string scenario, std::uint64_t seed);

}  // namespace kafkasim::chaos
