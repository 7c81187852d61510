#include "sim/run/history/single_copies.hpp"

#include <algorithm>
#include <limits>

namespace kafkasim::sim {

void SingleCopies::acknowledged(TopicPartition tp, BrokerId leader, Offset first, std::int64_t records,
                                HostIndex producer) {
  if (!batches_[tp][leader].emplace(first, {producer, records}).second) return;
  Count& count = counts_[producer];
  count.now += records;
  count.peak = std::max(count.peak, count.now);
}

void SingleCopies::copied(TopicPartition tp, BrokerId leader, Offset end) { forget(tp, leader, Offset{0}, end); }

void SingleCopies::removed(TopicPartition tp, BrokerId broker, Offset from) {
  forget(tp, broker, from, Offset{std::numeric_limits<std::int64_t>::max()});
}

std::int64_t SingleCopies::peak(HostIndex producer) const {
  return counts_.contains(producer) ? counts_.at(producer).peak : 0;
}

void SingleCopies::forget(TopicPartition tp, BrokerId broker, Offset from, Offset to) {
  if (!has_any(tp)) return;
  IdMap<Offset, Uncopied>& batches = batches_.at(tp)[broker];
  for (auto batch = batches.lower_bound(from); batch != batches.end() && batch->first < to;) {
    counts_.at(batch->second.producer).now -= batch->second.records;
    batch = batches.erase(batch);
  }
}

}  // namespace kafkasim::sim
