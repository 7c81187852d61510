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

/// The steps in their usual order. Each is defined by what the new owner does or waits for.
enum class PausePart : std::uint8_t {
  notice,       // it is not joining yet: the group has not noticed, or the member is busy and has not polled
  commit,       // it waits for the offset commit before it revokes its partitions
  listeners,    // it or the previous owner runs onPartitionsRevoked or onPartitionsAssigned
  join,         // it waits for the other members to join
  sync,         // it waits for the group leader's assignment
  first_fetch,  // it waits for the start offset and the first records
  catch_up,     // it consumes up to the log end that a broker last reported to it
};
inline constexpr std::size_t kPauseParts = 7;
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
  PauseParts parts{};  // they add up to end - begin
};

/// The group's pauses in the order in which the partitions got a new owner, then the partitions without an owner. The
/// first assignment of a partition is not a pause. Each pause is clipped to [from, to].
std::vector<PauseSplit> pause_splits(const GroupHistory& group, Instant now, Instant from = kStart,
                                     Instant to = kNever);

}  // namespace kafkasim::sim
