// Compares the replicas of a compacted partition. Each replica is cleaned separately, so only the batches that both
// still have must match.
#pragma once

#include <utility>

#include "core/base/ids.hpp"

namespace kafkasim {
struct Batch;
namespace core {
class Log;
}  // namespace core
}  // namespace kafkasim

namespace kafkasim::sim {

/// Whether both are the same batch as it was written, regardless of the records that compaction has removed since.
bool same_origin(const Batch& a, const Batch& b);

/// The first two batches at or above `from` that share an offset and differ. Both are null if there is no conflict.
std::pair<const Batch*, const Batch*> first_conflict(const core::Log& a, const core::Log& b, Offset from);

}  // namespace kafkasim::sim
