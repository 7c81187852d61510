// A change that raises a limit may only delay a symptom past the end of the run: a buffer of 4 times the size can just
// fill up later. Such a change therefore also gets a longer run, whose duration grows by the same factor as the limit.
#pragma once

#include <optional>

#include "sim/advice/reruns/remedy.hpp"
#include "sim/advice/reruns/reruns.hpp"

namespace kafkasim::sim {

/// Describes the longer run. Returns nothing unless the remedy prevents the symptom by raising a limit.
std::optional<Rerun> longer_rerun(const Reruns& reruns, const Remedy& remedy);

/// Runs the longer run, if the remedy needs one. The outcome becomes Postpones if the symptom returns. If the run does
/// not finish or is too short to confirm the remedy, `confirmation.needed_run` gets the duration that it would take.
void try_longer_run(Reruns& reruns, Remedy& remedy);

}  // namespace kafkasim::sim
