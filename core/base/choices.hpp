// Nothing is chosen in secret: whatever is open at an instant is asked of one chooser.
#pragma once

#include <cstdint>
#include <string_view>

#include "core/base/time.hpp"

namespace kafkasim {

/// What a choice is about. A scripted or enumerating chooser decides by it; a seeded one has a stream for each.
enum class Choice : std::uint8_t {
  backoff_jitter,     // P-25: uniform factor in [0.8, 1.2)
  sticky_partition,   // where keyless records go next (P-55, P-56)
  least_loaded_node,  // tie between equally loaded nodes
  network_delay,
  network_loss,  // whether a segment is lost on a degraded link
  service_time,
  fault_target,
  timeline_instant,
  timer_phase,
  start_time,
  metadata_delay,
  expired_session,  // which of several ended sessions is fenced first (R3.15)
  placement,        // where in racks and brokers new replicas begin (R3.32)
  group_leader,     // random member ids; in a classic group, only the leader that they lead to (R5.10)
  retention_phase,  // when the retention task of a broker that has run for long comes next
  disk_stall,
  network_thread,  // of a server, for a new connection: in Kafka the next in turn after all that came before
  count
};

/// Answers open questions. Given to the system as an argument of each step; implemented by the world
/// (seeded for runs, scripted for tests, enumerating for exhaustive search).
class Choices {
 public:
  virtual ~Choices() = default;
  /// A number in [0, bound). bound > 0.
  virtual std::uint64_t below(Choice what, std::uint64_t bound) = 0;
  /// The widest question there is: what a distribution turns into a value.
  virtual std::uint64_t word(Choice what) { return below(what, ~std::uint64_t{0}); }
  /// Answers questions that concern `subject` alone (a topic, a group, a peer): how often it is asked about others does
  /// not move its answers. Valid for the questions of one step.
  virtual Choices& about(std::string_view /*subject*/) { return *this; }
};

/// The value of draw_skewed() for a random number below 100.
constexpr Duration skewed(Duration low, Duration high, std::uint64_t step) {
  return low + (high - low) * static_cast<std::int64_t>(step * step * step) / 1'000'000;
}

/// A time that is usually near `low` and sometimes near `high`, as the recorded times of a busy process are. The median
/// is an eighth of the way up.
inline Duration draw_skewed(Choices& choices, Choice what, Duration low, Duration high) {
  return skewed(low, high, choices.below(what, 100));
}

}  // namespace kafkasim
