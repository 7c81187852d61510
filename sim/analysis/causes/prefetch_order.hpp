// Explains why librdkafka returns no records of one partition while it returns those of others (L-27).
#pragma once

#include "sim/analysis/causes/analyzer.hpp"

namespace kafkasim::sim {

/// `root` is the wait for a partition whose records were readable at `at`, while `member` was processing. Adds a reason
/// if the member uses librdkafka and returned only records of other partitions for several seconds.
void cite_shared_prefetch_queue(const FactIndex& index, const Wait& root, HostIndex member, Instant at,
                                Explanation& explanation);

}  // namespace kafkasim::sim
