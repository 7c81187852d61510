// Calls the apply() and revert() functions of the timeline's verbs (see sim/scenario/model/verb_definition.hpp).
// `index` is the position of an entry in the timeline. EntryState::hosts holds the hosts that its targets resolve to.
#pragma once

#include <cstddef>
#include <vector>

#include "sim/run/world/world.hpp"

namespace kafkasim::sim {

/// Returns false if the action is still in progress, such as a wait, a send or a shutdown.
bool apply_action(World& world, std::size_t index);

/// Ends the faults in `ended`. It does nothing if the verb is not undoable.
void revert_action(World& world, std::size_t index, const std::vector<FaultOn>& ended);

/// Calls `visit(Host&)` for each host that the entry applies to.
template <class Visitor>
void for_each_target(World& world, std::size_t index, Visitor&& visit) {
  const std::vector<HostIndex> hosts = world.timeline.entries[index].hosts;  // copied: `visit` may end entries
  for (const HostIndex host : hosts) visit(world.hosts[host]);
}

}  // namespace kafkasim::sim
