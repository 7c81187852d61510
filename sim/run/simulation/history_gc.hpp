// Memory: what every replica has stored and every reader has passed is judged and forgotten.
#pragma once

namespace kafkasim::sim {

struct World;

/// Lets the judge read the part of each partition's log that is the same on all replicas, cannot be cut off again, and
/// lies behind everybody who reads; then the replicas forget it. Nothing that happens in a run depends on it: whatever
/// else is asked of a log is answered as before.
void retire_verified(World& world);

}  // namespace kafkasim::sim
