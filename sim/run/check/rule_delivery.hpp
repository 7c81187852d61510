// The offsets that a consumer group has skipped.
#pragma once

#include "sim/run/history/interval_set.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {

/// The offsets below the group's position whose records in `log` were meant for it, and that poll() has not returned.
/// Some of them can have no record, as records_in() tells.
IntervalSet skipped_offsets(const View& view, const GroupSpec& spec, TopicPartition tp, const core::Log& log);

}  // namespace kafkasim::sim
