// The actual state of the control plane, next to what each controller and broker believes.
#pragma once

#include <optional>

#include "sim/state/beliefs.hpp"

namespace kafkasim::sim {

/// Empty for one dedicated KRaft controller.
std::optional<PartitionBeliefs> control_beliefs(const View& view);

}  // namespace kafkasim::sim
