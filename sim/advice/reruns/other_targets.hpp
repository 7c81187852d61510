// A change that only moves the work away from the target of a fault fails when the fault strikes elsewhere. A change
// that helps is therefore repeated with each other target.
#pragma once

#include <vector>

#include "sim/advice/reruns/remedy.hpp"
#include "sim/advice/reruns/reruns.hpp"

namespace kafkasim::sim {

/// The reruns with the change in which the faults strike other targets. Each has another Rerun::target_shift, which is
/// the number of places by which the targets move: a shift of 1 turns "broker 1" into "broker 2".
std::vector<Rerun> reruns_with_other_targets(const Reruns& reruns, const Proposal& proposal);

/// Runs as many of these reruns as the budget allows. The outcome becomes DependsOnTarget if the change fails in one of
/// them, or helps there only in part.
void try_other_targets(Reruns& reruns, Remedy& remedy);

}  // namespace kafkasim::sim
