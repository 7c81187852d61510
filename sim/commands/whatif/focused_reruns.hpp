// The reruns of a long scenario leave out the load of its healthy times, as `run --focus` does.
#pragma once

#include <optional>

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

}  // namespace kafkasim::sim
