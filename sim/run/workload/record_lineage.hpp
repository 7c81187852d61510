// Follows a record from the first producer of a chain through pipelines and dead letter topics.
#pragma once

#include <cstdint>
#include <optional>

#include "sim/run/history/processing_state.hpp"

namespace kafkasim::sim {

class View;

/// The lineage that a record of `sender` in `topic` has for its readers, except for a group that reads its own retry
/// topic. Returns nullopt if the record forwards no other one. The history must still know its batch.
std::optional<RecordLineage> forwarded_lineage(const View& view, HostIndex sender, std::int64_t number, TopicId topic);

}  // namespace kafkasim::sim
