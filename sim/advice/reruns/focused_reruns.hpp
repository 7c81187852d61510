// The search for fixes in a long scenario has two steps, because a rerun with the full load is slow:
// 1. Search with a reduced load. In a focused run, the producers pause while the cluster is healthy, as they do with
//    `run --focus`. focused_reruns() prepares such reruns.
// 2. Confirm with the full load. A run with the full load is called a whole run. confirm_with_whole_runs() gives one to
//    the changes that have helped in step 1.
//
// In each function, `whole` is the Reruns object for the original run.
#pragma once

#include <chrono>
#include <memory>
#include <vector>

#include "sim/advice/reruns/remedy.hpp"
#include "sim/advice/reruns/reruns.hpp"

namespace kafkasim::sim {

/// Focused reruns are used only if the original run has simulated at least this time.
inline constexpr Duration kLongRunTime = std::chrono::minutes{3};

/// Prefetches the whole run that step 2 is most likely to need. It tests the first proposed change that is not already
/// set and that weakens no guarantee.
void prefetch_first_change(Reruns& whole);

/// Step 1. Makes a focused run without a change, called the reference run, and returns a Reruns object that compares
/// its reruns with that run. These reruns pause the load only where the reference run did. The function also chooses
/// the symptom's metric, for the returned object and for `whole`.
///
/// Returns null if the search must use whole runs: the original run is short, the scenario cannot be focused, or the
/// reference run saves too few events or does not show the symptom.
std::unique_ptr<Reruns> focused_reruns(Reruns& whole);

/// Step 2. Repeats the remedies that have removed the symptom with the full load, and corrects their outcomes. The
/// number of whole runs is limited, and it is 0 if the original run was itself focused. A helpful remedy that gets no
/// whole run is marked with `lacks_whole_run`.
void confirm_with_whole_runs(Reruns& whole, std::vector<Remedy>& remedies);

}  // namespace kafkasim::sim
