// The table of fixes names the keys of a plain Java client. These functions find the key that has the same effect in a
// scenario. Each returns nothing if the scenario has no such key.
#pragma once

#include <optional>

#include "sim/scenario/change/change.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

/// Gives a setting the name that it has in the library of its client. For librdkafka, delivery.timeout.ms becomes
/// message.timeout.ms. A setting that only librdkafka has gives nothing for a Java client.
std::optional<Change> for_client_library(const Change& change, const Scenario& scenario);

/// A timeline entry that changes the same setting would overwrite the change, so the change moves into the last such
/// entry. Returns nothing if that entry has no id.
std::optional<Change> for_timeline(const Change& change, const Scenario& scenario);

/// A pipeline consumes, processes and produces. The model has a group and a producer for it, but a scenario file has
/// only the pipeline's keys. This function moves a change of that group or producer to the key of the pipeline.
std::optional<Change> for_pipeline(const Change& change, const Scenario& scenario);

}  // namespace kafkasim::sim
