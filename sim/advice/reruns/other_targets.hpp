// A change that only moves the work away from the target of a fault fails when the fault strikes elsewhere. A change
// that helps is therefore repeated with each other target.
#pragma once

#include <vector>

#include "sim/advice/reruns/remedy.hpp"
#include "sim/advice/reruns/reruns.hpp"

namespace kafkasim::sim {

std::vector<Rerun> reruns_with_other_targets(const Reruns& reruns, const Proposal& proposal);

/// Runs as many of them as the budget allows. The outcome becomes DependsOnTarget if the change fails in one.
void try_other_targets(Reruns& reruns, Remedy& remedy);

}  // namespace kafkasim::sim
