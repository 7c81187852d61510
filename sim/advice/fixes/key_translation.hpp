// The table of fixes names the keys of a plain Java client. These functions find the key that has the same effect in a
// scenario. Each returns nothing if the scenario has no such key.
#pragma once

#include <optional>

#include "sim/scenario/change/change.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

/// Gives a setting the name that it has in the library of its client.
std::optional<Change> for_client_library(const Change& change, const Scenario& scenario);

/// If the timeline changes the setting, moves the change into the last entry that does so. That entry needs an id.
std::optional<Change> for_timeline(const Change& change, const Scenario& scenario);

/// Moves a change of a pipeline's producer or group to the pipeline's own key.
std::optional<Change> for_pipeline(const Change& change, const Scenario& scenario);

}  // namespace kafkasim::sim
