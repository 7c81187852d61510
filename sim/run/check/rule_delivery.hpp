// The offsets that a consumer group has skipped.
#pragma once

#include <cstdint>

#include "sim/run/history/interval_set.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {

/// The offsets below the group's position whose records in `log` were meant for it, and that poll() has not returned.
/// They include deleted records, and no transaction markers. records_in() tells if the log has a gap at one of them.
IntervalSet skipped_offsets(const View& view, const GroupSpec& spec, TopicPartition tp, const core::Log& log);

/// The records that were written below the offset at which the group started, and that its isolation level does not
/// hide. With `only_deleted`, they are those that retention or an admin client has deleted.
std::int64_t records_before_start(const View& view, const GroupSpec& spec, TopicPartition tp, std::int64_t start,
                                  bool only_deleted);

}  // namespace kafkasim::sim
