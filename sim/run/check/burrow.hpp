// How Burrow judges a group by its commits (M-4..M-8; linkedin/Burrow with its defaults).
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "sim/run/history/history.hpp"

namespace kafkasim::sim {

/// From good to bad, as Burrow numbers them. error: of a group with a partition in one of the later states.
enum class BurrowStatus : std::uint8_t { ok, warning, error, stopped, stalled, rewound };
/// Burrow's word: OK, WARN, ERR, STOP, STALL, REWIND.
std::string_view name(BurrowStatus status);

/// `ends`: looks at the log end, oldest first.
BurrowStatus judge_commits(const CommitTrail& commits, const std::vector<std::int64_t>& ends, Instant now);

/// A partition in which the group has not committed is in order.
BurrowStatus burrow_status(const History& history, const GroupHistory& group, TopicPartition tp, Instant now);
/// Of the worst of these partitions; none: the group has committed nothing at all.
std::optional<BurrowStatus> burrow_status(const History& history, const GroupHistory& group, Instant now);

}  // namespace kafkasim::sim
