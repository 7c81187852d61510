// Stops a run that exceeds the limits of the command line or that makes no progress in simulated time.
#pragma once

#include <cstdint>
#include <string>

#include "core/base/time.hpp"
#include "sim/common/util/run_limits.hpp"

namespace kafkasim::sim {

struct Event;
struct World;

/// Where a run is when Ctrl-C or --timeout stops it, in words.
std::string stop_position(const World& world, StopReason reason);

/// Not part of a run's state: it never changes what a run does before it stops it.
class Watchdog {
 public:
  /// Call it before each event is executed. Throws RunStopped if the run must stop.
  void watch(const World& world, const Event& event) {
    if (--countdown_ == 0) check(world, event);
  }
  /// From now on, Ctrl-C and --timeout do not make it throw.
  void ignore_requests() { obeys_requests_ = false; }

 private:
  void check(const World& world, const Event& event);

  std::uint64_t countdown_ = 1;    // events until the next check
  std::uint64_t idle_checks_ = 0;  // the checks since `progress_at_`
  Instant progress_at_ = kEarliest;  // when a check last found that the simulated time had advanced
  std::uint16_t suspect_ = 0;      // the host that most of these checks have found busy
  bool obeys_requests_ = true;
  std::uint64_t votes_ = 0;        // the lead of `suspect_` in a majority vote
};

}  // namespace kafkasim::sim
