// The status that the lag monitor Burrow would give a consumer group (M-4..M-8; linkedin/Burrow with its defaults).
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "sim/run/history/history.hpp"

namespace kafkasim::sim {

/// Ordered from good to bad, as in Burrow. `error` is the status of a group with a partition in one of the later
/// states.
enum class BurrowStatus : std::uint8_t { ok, warning, error, stopped, stalled, rewound };
/// Burrow's names, in the order of BurrowStatus.
inline constexpr std::string_view kBurrowStatusNames[] = {"OK", "WARN", "ERR", "STOP", "STALL", "REWIND"};
std::string_view name(BurrowStatus status);

/// Applies Burrow's rules to one partition. `ends` has the samples of the log end offset, oldest first.
BurrowStatus evaluate_commits(const CommitWindow& commits, const std::vector<std::int64_t>& ends, Instant now);

/// The status of one partition. It is `ok` if the group has never committed there.
BurrowStatus burrow_status(const History& history, const GroupHistory& group, TopicPartition tp, Instant now);
/// The status of the group, which follows from its worst partition. Returns nullopt if the group has never committed.
std::optional<BurrowStatus> burrow_status(const History& history, const GroupHistory& group, Instant now);

}  // namespace kafkasim::sim
