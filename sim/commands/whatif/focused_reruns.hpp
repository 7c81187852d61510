// The reruns of a long scenario leave out the load of its healthy times, as `run --focus` does.
#pragma once

#include <optional>
#include <vector>

#include "sim/commands/whatif/remedy.hpp"
#include "sim/commands/whatif/what_if_run.hpp"

namespace kafkasim::sim {

/// What the reruns start from and are compared with, instead of the whole run.
struct FocusedBaseline {
  Scenario scenario;  // its runs pause only where this one has
  Symptom symptom;    // with its metric
  Result result;
  Duration paused{};
};

/// Returns nothing if the whole run is short, if little can be left out, or if the rest does not show the symptom.
std::optional<FocusedBaseline> focused_baseline(const Scenario& scenario, const Result& whole, const Symptom& symptom);

/// Repeats the changes that have helped in focused reruns with the whole load, and corrects their outcomes. Those for
/// which the budget does not suffice become unconfirmed, and so do all if `before` is a focused run itself.
void confirm_with_whole_runs(WhatIfPlan plan, const Result& before, const Symptom& symptom,
                             std::vector<Remedy>& remedies);

}  // namespace kafkasim::sim
