// Observers attach at time 0, so they miss the notes that the clients of a warm start have written before.
#pragma once

#include "sim/run/world/observer.hpp"

namespace kafkasim::sim {

/// Passes notes to the observer that describe the running clients: their known leaders, producer ids, assignments,
/// positions and committed offsets. Call it before the first event. A cold run has no such notes.
void note_initial_state(const World& world, EventObserver& observer);

}  // namespace kafkasim::sim
