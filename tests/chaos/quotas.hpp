// Adds client quotas and the steps of an upgrade to a chaos scenario for `--features`.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "tests/chaos/faults.hpp"

namespace kafkasim::chaos {

/// Timeline entries with their times in milliseconds. `release` is major * 100 + minor, and `duration` is in seconds.
std::vector<std::pair<int, std::string>> quota_and_upgrade_entries(std::uint64_t seed, const Cast& cast, int release,
                                                                   int duration);

}  // namespace kafkasim::chaos
