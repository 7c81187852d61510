// Replaces the random and repeated parts of a timeline with the values that they had in one run. Afterwards each fault
// is an entry of its own, and removing one entry does not change the time or the broker of another.
#pragma once

#include <memory>

#include "sim/scenario/model/scenario.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {

/// Runs `scenario`, which was read from `root`, and returns the tree with fixed values in place of `every`, `after`,
/// random targets and the ranges of `at`, `for` and `wait`. Roles such as `leader of` stay. The new tree can give
/// another run, so the caller must check it. Throws RunStopped.
Node pin_timeline(Node root, const std::shared_ptr<const Scenario>& scenario);

}  // namespace kafkasim::sim
