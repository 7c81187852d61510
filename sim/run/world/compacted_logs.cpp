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
    return std::ranges::upper_bound(log.batches(), from, {}, &Batch::next_offset);
  };
  auto in_a = first_of(a), in_b = first_of(b);
  while (in_a != a.batches().end() && in_b != b.batches().end()) {
    if (in_a->next_offset() <= in_b->base_offset) {
      ++in_a;
    } else if (in_b->next_offset() <= in_a->base_offset) {
      ++in_b;
    } else if (!same_origin(*in_a, *in_b)) {
      return {&*in_a, &*in_b};
    } else {
      ++in_a;
      ++in_b;
    }
  }
  return {nullptr, nullptr};
}

}  // namespace kafkasim::sim
