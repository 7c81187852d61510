#include "sim/run/world/compacted_logs.hpp"

#include <algorithm>

#include "core/log/log.hpp"

namespace kafkasim::sim {

bool same_origin(const Batch& a, const Batch& b) {
  return a.base_offset == b.base_offset && a.last_offset_delta == b.last_offset_delta &&
         a.leader_epoch == b.leader_epoch && a.payload == b.payload && a.kind == b.kind &&
         a.producer_id == b.producer_id && a.producer_epoch == b.producer_epoch && a.base_sequence == b.base_sequence;
}

std::pair<const Batch*, const Batch*> first_conflict(const core::Log& a, const core::Log& b, Offset from) {
  const auto first_of = [from](const core::Log& log) {
    return std::lower_bound(log.batches().begin(), log.batches().end(), from,
                            [](const Batch& batch, Offset offset) { return batch.next_offset() <= offset; });
  };
  auto one = first_of(a), other = first_of(b);
  while (one != a.batches().end() && other != b.batches().end()) {
    if (one->next_offset() <= other->base_offset) {
      ++one;
    } else if (other->next_offset() <= one->base_offset) {
      ++other;
    } else if (!same_origin(*one, *other)) {
      return {&*one, &*other};
    } else {
      ++one;
      ++other;
    }
  }
  return {nullptr, nullptr};
}

}  // namespace kafkasim::sim
