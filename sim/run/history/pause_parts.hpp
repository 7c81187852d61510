// Anatomy of a pause: what a partition without a reader waited for, until its next one had caught up.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "sim/run/history/history.hpp"

namespace kafkasim::sim {

/// In the order of the way back, by what the member that gets the partition does meanwhile.
enum class PausePart : std::uint8_t {
  notice,       // it does not join yet: the group has not noticed, or this member works on and has not polled
  commit,       // the answer to its commit before it gives up what it has
  listeners,    // applications in onPartitionsRevoked and onPartitionsAssigned: its own, or that of the reader before
  join,         // all others
  sync,         // the leader's assignment
  first_fetch,  // where to begin, and the first records
  catch_up,     // to the end that a broker has last told it
};
inline constexpr std::size_t kPauseParts = 7;
std::string_view name(PausePart part);
std::optional<PausePart> pause_part_named(std::string_view name);

/// Durations by part.
using PauseParts = std::array<Duration, kPauseParts>;

struct PauseSplit {
  TopicPartition partition;
  std::optional<HostIndex> member{};  // that got it; none: nobody has yet
  Generation generation{};
  Instant begin{};     // nobody read it from then on
  Instant assigned{};  // to that member
  Instant end{};       // caught up, lost again, or now
  bool level = false;  // caught up
  PauseParts parts{};  // add up to end - begin
};

/// In the order in which the partitions found a reader, then those without one. Who is assigned a partition that nobody
/// had before takes nothing over. With `from` and `to` as much of each as lies between them.
std::vector<PauseSplit> pause_splits(const GroupHistory& group, Instant now, Instant from = kStart,
                                     Instant to = kNever);

}  // namespace kafkasim::sim
