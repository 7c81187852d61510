// Finds the threads, disks, links and producers that are saturated.
#pragma once

#include "sim/run/world/world.hpp"

namespace kafkasim::sim {

/// Ends the measuring interval, if it is long enough, and adds what was saturated in it to World::load.
void sample_load(World& world);

/// A server has read a request. Intervals end only after many requests, so the cost for each request is small.
inline void count_request(World& world) {
  if (--world.load.requests_left < 0) [[unlikely]]
    sample_load(world);
}

}  // namespace kafkasim::sim
