// Memory: what every replica has stored and every reader has passed is judged and forgotten.
#pragma once

namespace kafkasim::sim {

struct Plan;
struct World;

/// Lets the judge read the part of each partition's log that is the same on all replicas, cannot be cut off again, and
/// lies behind everybody who reads; then the replicas forget it. Nothing that happens in a run depends on it: whatever
/// else is asked of a log is answered as before.
void retire_verified(World& world);

/// The two differ in settings alone, and a run by `other` may ask for something that a run by `plan` forgets.
bool needs_more(const Plan& other, const Plan& plan);

}  // namespace kafkasim::sim
