// The rule that says when the start-up of a group ends. docs/reference/measurements.md describes it for users.
#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include "sim/run/history/deliveries/record_latency.hpp"
#include "sim/run/progress/latency_window.hpp"

namespace kafkasim::sim {

struct World;

/// A group has formed when its first members have joined, no rebalance is in progress, and its partitions have owners
/// with positions. Its start-up is complete when it has also caught up. A timeline entry, a failure of a member or a
/// further rebalance before that time leaves it incomplete, because later delays then have several causes.
class StartUpMeter {
 public:
  struct Group {
    bool is_open = true;             // the meter still checks it; a group that starts warm is never open
    bool starts_by_default = false;  // its first members have no start time of their own
    Instant formed = kNever;  // for a group that was disturbed earlier, the time of that or of its first position
    Instant completed = kNever;
    Duration longest_latency{}, longest_gap{};  // until the later of these times
    LatencyWindow latencies{};                  // of first deliveries; all windows were last advanced at `completed`
    LatencyWindow all_deliveries{}, time_to_processed{}, time_from_first_send{};
    std::array<LatencyWindow, kGroupLatencies> from_due{};  // by GroupLatency
    std::int64_t records = 0;                   // in its partitions when it had formed
    std::size_t rebalances = 0;                 // until it had formed, including the first one
    std::vector<std::size_t> first_members{};   // in World::consumers
  };

  explicit StartUpMeter(const World& world);

  /// Call it before the first event of each instant.
  void advance(const World& world, Instant now) {
    if (now >= next_check_) check(world, now);
  }
  bool is_finished() const { return next_check_ == kNever; }
  /// `number` is an index into Scenario::consumers.
  const Group& group(std::size_t number) const { return groups_[number]; }

 private:
  void check(const World& world, Instant now);

  std::vector<Group> groups_;
  Instant next_check_ = kStart;
};

}  // namespace kafkasim::sim
