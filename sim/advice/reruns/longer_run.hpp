// A higher limit may only delay a symptom past the end of the run. Such a change also gets a run whose duration grows
// by the same factor as the limit.
#pragma once

#include <optional>

#include "sim/advice/reruns/remedy.hpp"
#include "sim/advice/reruns/reruns.hpp"

namespace kafkasim::sim {

/// Returns nothing unless the remedy prevents the symptom by raising a limit.
std::optional<Rerun> longer_rerun(const Reruns& reruns, const Remedy& remedy);

/// Runs that rerun, if there is one. The outcome becomes Postpones if the symptom returns.
void try_longer_run(Reruns& reruns, Remedy& remedy);

}  // namespace kafkasim::sim
