// Records that somebody was handed and whose transaction was aborted.
#pragma once

#include <cstdint>

#include "core/base/ids.hpp"

namespace kafkasim::sim {

class IntervalSet;
class View;
struct GroupHistory;

/// How many of these offsets hold records of aborted transactions.
std::int64_t aborted_among(const View& view, TopicPartition tp, const IntervalSet& offsets);
/// Of all that a group was handed.
std::int64_t aborted_reads(const View& view, const GroupHistory& history);

}  // namespace kafkasim::sim
