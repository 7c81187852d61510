// Splits the pause of a partition into steps, from the loss of its consumer until the new owner has caught up.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "sim/run/history/history.hpp"

namespace kafkasim::sim {

/// Each step is defined by what the new owner does or waits for. `join` and `sync` occur only if the new owner uses the
/// classic protocol, and `target` and `heartbeat` only if it uses the consumer protocol. In that protocol, `notice`
/// lasts until the coordinator removes the previous owner, or until a static member returns.
enum class PausePart : std::uint8_t {
  notice,       // it is not joining yet: the group has not noticed, or the member is busy and has not polled
  commit,       // it waits for the offset commit before it revokes its partitions
  listeners,    // it or the previous owner runs onPartitionsRevoked or onPartitionsAssigned
  join,         // it waits for the other members to join
  sync,         // it waits for the group leader's assignment
  first_fetch,  // it waits for the start offset and the first records
  catch_up,     // it consumes up to the log end that a broker last reported to it
  target,       // the coordinator computes the target assignment at the next heartbeat of any member
  heartbeat,    // it receives the partition with its next heartbeat, and takes it over in its next poll()
};
inline constexpr std::size_t kPauseParts = 9;
/// The steps of the classic protocol are the first ones. Files list the others only for the consumer protocol.
inline constexpr std::size_t kClassicPauseParts = 7;
/// The steps in their usual order in time.
inline constexpr PausePart kPauseOrder[kPauseParts] = {
    PausePart::notice, PausePart::commit,    PausePart::listeners,   PausePart::join,    PausePart::sync,
    PausePart::target, PausePart::heartbeat, PausePart::first_fetch, PausePart::catch_up};
constexpr std::size_t pause_part_count(bool consumer_protocol) {
  return consumer_protocol ? kPauseParts : kClassicPauseParts;
}
std::string_view name(PausePart part);
std::optional<PausePart> pause_part_named(std::string_view name);

/// Durations by part.
using PauseParts = std::array<Duration, kPauseParts>;

/// One pause of one partition, split into steps.
struct PauseSplit {
  TopicPartition partition;
  std::optional<HostIndex> member{};  // the new owner; nullopt if there is none yet
  Generation generation{};
  Instant begin{};     // when consumption stopped
  Instant assigned{};  // when the partition was assigned to `member`
  Instant end{};       // when the member caught up or lost the partition; otherwise now
  bool caught_up = false;
  PauseParts parts{};              // they add up to end - begin
  bool consumer_protocol = false;  // of the new owner; without one, of the group
};

/// The group's pauses in the order in which the partitions got a new owner, then the partitions without an owner. The
/// first assignment of a partition is not a pause. Each pause is clipped to [from, to].
std::vector<PauseSplit> pause_splits(const GroupHistory& group, Instant now, Instant from = kStart,
                                     Instant to = kNever);

}  // namespace kafkasim::sim
