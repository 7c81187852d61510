// Runs all variants of a challenge, and finds what the playground could not show or would judge wrongly.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "core/base/time.hpp"
#include "sim/api/load.hpp"

namespace kafkasim::sim {

/// `variants` are those of a valid challenge, and `text` is its file. Each finding names its variant. `go_on` receives
/// the simulated time, and false ends the check.
std::vector<Diagnostic> check_challenge(const std::vector<ScenarioPtr>& variants, const std::string& text,
                                        const std::function<bool(Instant)>& go_on);

}  // namespace kafkasim::sim
