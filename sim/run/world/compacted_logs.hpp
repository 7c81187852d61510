// Logs of one partition that cleaners have been at, each by itself: what several replicas still hold must be the same.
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

/// One batch as its writer made it, whatever a cleaner has taken out of either since.
bool same_origin(const Batch& a, const Batch& b);

/// The first two batches from `from` on that share an offset and are not the same; null when there are none.
std::pair<const Batch*, const Batch*> first_conflict(const core::Log& a, const core::Log& b, Offset from);

}  // namespace kafkasim::sim
