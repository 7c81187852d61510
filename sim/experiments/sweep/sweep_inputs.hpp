// The folder scenario/ of a sweep: copies of the scenario and of the files that its cells read, without passwords.
#pragma once

#include <string>
#include <vector>

#include "sim/experiments/sweep/sweep_request.hpp"

namespace kafkasim::sim {

/// Returns the copies, with the scenario first. It also fills in `file`, `sets` and `hash` of `sweep`, which has its
/// axes. The hash leaves out comments and `sweep:`, so that a sweep can be resumed with more values.
std::vector<SweepInput> collect_inputs(const SweepRequest& request, const std::string& text, SweepDefinition& sweep);

}  // namespace kafkasim::sim
