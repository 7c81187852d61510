// Stops a run that exceeds the limits of the command line or that makes no progress in simulated time.
#pragma once

#include <cstdint>

#include "core/base/time.hpp"

namespace kafkasim::sim {

struct Event;
struct World;

/// Not part of a run's state: it never changes what a run does before it stops it.
class Watchdog {
 public:
  /// Call it before each event is executed. Throws RunStopped if the run must stop.
  void watch(const World& world, const Event& event) {
    if (--countdown_ == 0) check(world, event);
  }

 private:
  void check(const World& world, const Event& event);

  std::uint64_t countdown_ = 1;    // events until the next check
  std::uint64_t idle_checks_ = 0;  // the checks since `progress_at_`
  Instant progress_at_ = kStart;   // when a check last found that the simulated time had advanced
  std::uint16_t suspect_ = 0;      // the host that most of these checks have found busy
  std::uint64_t votes_ = 0;        // the lead of `suspect_` in a majority vote
};

}  // namespace kafkasim::sim
