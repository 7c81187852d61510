// How many records a log has between two offsets.
#pragma once

#include <cstdint>

#include "core/base/ids.hpp"
#include "sim/run/history/interval_set.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::core {
class Log;
}

namespace kafkasim::sim {

class History;
struct GroupHistory;

/// The number of data records at the offsets [from, to), where from <= to. With `read_committed`, aborted records do
/// not count. Each deleted offset counts as one record, so take such offsets from GroupHistory::expected_offsets().
std::int64_t records_in(const core::Log& log, std::int64_t from, std::int64_t to, bool read_committed);
/// The number of data records at those offsets of [from, to) that are in `offsets`.
std::int64_t records_at(const core::Log& log, const IntervalSet& offsets, std::int64_t from, std::int64_t to,
                        bool read_committed);

/// The offsets in [from, to) that the group had read or started above, and at which the log now has another record
/// that the group has not received.
IntervalSet replaced_offsets(const History& history, const GroupHistory& group, TopicPartition tp, const core::Log& log,
                             std::int64_t from, std::int64_t to);

}  // namespace kafkasim::sim
