// Lists every Instant that the processes, their timers and the consumer applications hold, by means of FIELDS.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/time.hpp"

namespace kafkasim::core {
class Deadlines;
}

namespace kafkasim::sim {

struct Host;
struct World;

/// The instants that a skip treats in a special way.
enum class InstantUse : std::uint8_t {
  other,
  group_timer,         // a group coordinator's copy of the deadline of its timer
  group_deadline,      // in StateInstants::group_deadlines
  offsets_sweep,       // the next search for expired offsets in the partition `key` of __consumer_offsets
  offsets_retained,    // offsets.retention.minutes counts from it
  transaction_update,  // transactional.id.expiration.ms counts from it
};

struct HeldInstant {
  std::uint64_t path = 0;  // a hash of the way to the member; it is the same in a later listing
  Instant value{};
  Instant* place = nullptr;    // null if it cannot be changed in place: it is a key, or copies of the run share it
  InstantUse use = InstantUse::other;
  const Host* host = nullptr;  // null for the ZooKeeper ensemble and for applications
  std::int32_t key = 0;        // in the innermost map with integer keys, or the index of a TimerSlot
  bool queued = false;         // in a queue, where the same path can lead to another element later
  bool timer = false;          // the deadline of a TimerSlot
};

/// The pointers are valid until the next event. Logs and messages are left out, because their timestamps never move.
struct StateInstants {
  std::vector<HeldInstant> held;
  /// The deadlines of group coordinators. `held` has their values, but only Deadlines::set() can change them.
  std::vector<core::Deadlines*> group_deadlines;
  /// The metadata refreshes and the closes of idle connections. No member holds them, because clients compute them.
  std::vector<Instant> computed_deadlines;
  bool open_transaction = false;
  bool has_librdkafka = false;  // the instants of these clients are not listed
};

StateInstants instants_of(World& world);

/// Adds `gap` to each deadline.
void postpone(core::Deadlines& deadlines, Duration gap);

}  // namespace kafkasim::sim
