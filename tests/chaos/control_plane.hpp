// The control plane of a chaos scenario: its release, its controllers, and the faults and operations that concern them.
#pragma once

#include <string>
#include <vector>

#include "tests/chaos/faults.hpp"
#include "tests/chaos/scenario.hpp"

namespace kafkasim::chaos {

struct ControlPlane {
  std::string top_keys;  // whole lines
  std::string keys;      // of `cluster`; each begins with a comma
  std::string config;    // of `cluster.config`; each begins with a comma
};

/// Adds the release, and the controllers or the ZooKeeper servers to `cast`. With the default options, it draws
/// nothing.
ControlPlane generate_control_plane(const Options& options, Cast& cast, Draws& draws);

/// The faults of several controllers, or of ZooKeeper.
const std::vector<FaultKind>& control_fault_kinds();
/// Reassignments, with and without a throttle, and the deletion of a topic.
const std::vector<FaultKind>& operation_kinds();

}  // namespace kafkasim::chaos
