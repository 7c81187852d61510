// The reruns of a long scenario leave out the load of its healthy times, as `run --focus` does.
#pragma once

#include <chrono>
#include <memory>
#include <vector>

#include "sim/advice/reruns/remedy.hpp"
#include "sim/advice/reruns/reruns.hpp"

namespace kafkasim::sim {

/// The reruns of a shorter run are never focused.
inline constexpr Duration kLongRunTime = std::chrono::minutes{3};

/// Begins the rerun with the change that is most likely to need a confirmation.
void expect_first_change(Reruns& whole);

/// The reruns that are compared with a focused run instead of the whole one. They have their metric, and pause only
/// where that run has. It is null if the whole run is short, if little can be left out, or if the rest does not show
/// the symptom.
std::unique_ptr<Reruns> focused_reruns(Reruns& whole);

/// Repeats the changes that have helped in focused reruns with the whole load, and corrects their outcomes. Those for
/// which the budget does not suffice become unconfirmed, and so do all if `whole` is about a focused run itself.
void confirm_with_whole_runs(Reruns& whole, std::vector<Remedy>& remedies);

}  // namespace kafkasim::sim
