// Decides when a process starts again if several entries have stopped it.
#pragma once

#include <cstddef>
#include <optional>

#include "sim/run/world/world.hpp"

namespace kafkasim::sim {

/// The entry whose stop keeps the host down when the stop `ended` of entry `index` is over.
std::optional<std::size_t> remaining_stop(const World& world, std::size_t index, const FaultOn& ended);
/// The entry that has stopped the host during the restart `index`, and keeps it down beyond the restart's `down`.
std::optional<std::size_t> stop_during_restart(const World& world, std::size_t index, HostIndex host);
/// The restart that has stopped the host, and will start it.
std::optional<std::size_t> pending_restart(const World& world, HostIndex host);
bool has_power_loss(const World& world, HostIndex host);

}  // namespace kafkasim::sim
