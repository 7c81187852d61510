#include "sim/run/check/divergence.hpp"

#include <algorithm>

#include "core/replication/partition.hpp"
#include "sim/run/world/compacted_logs.hpp"

namespace kafkasim::sim {
namespace {

bool has_same_records(const Batch& a, const Batch& b) {
  if (a.payload.client < 0) return same_origin(a, b);
  return a.payload == b.payload && a.base_offset == b.base_offset;
}

}  // namespace

std::optional<Divergence> compare_replicas(const View& view, TopicPartition tp, BrokerId leader, BrokerId follower,
                                           Offset from, Offset to) {
  const core::Log* leader_log = view.log(tp, leader);
  const core::Log* follower_log = view.log(tp, follower);
  if (leader_log == nullptr || follower_log == nullptr) return std::nullopt;
  from = std::max({from, leader_log->log_start(), follower_log->log_start()});
  const core::HeldBatches& leader_batches = leader_log->batches();
  const core::HeldBatches& follower_batches = follower_log->batches();
  std::optional<Divergence> found;
  std::size_t leader_index = leader_batches.first_above(from), follower_index = follower_batches.first_above(from);
  while (leader_index < leader_batches.size() && follower_index < follower_batches.size()) {
    const Batch& of_leader = leader_batches[leader_index];
    const Batch& of_follower = follower_batches[follower_index];
    const Offset begin = std::max({from, of_leader.base_offset, of_follower.base_offset});
    const Offset end = std::min({to, of_leader.next_offset(), of_follower.next_offset()});
    if (begin >= to) break;
    if (begin < end && !has_same_records(of_leader, of_follower)) {
      if (!found)
        found = Divergence{leader,
                           follower,
                           {},
                           of_leader.leader_epoch,
                           of_follower.leader_epoch,
                           of_leader.payload,
                           of_follower.payload};
      found->offsets.insert(begin.value(), end.value());
    }
    ++(of_leader.next_offset() <= of_follower.next_offset() ? leader_index : follower_index);
  }
  return found;
}

std::vector<Divergence> divergences(const View& view, TopicPartition tp) {
  std::vector<Divergence> found;
  const PartitionRegistration* partition = view.served_partition(tp);
  const core::Partition* leader = partition == nullptr ? nullptr : view.leader_replica(tp);
  if (leader == nullptr) return found;
  for (const BrokerId id : partition->replicas) {
    const core::Partition* follower = view.replica(tp, id);
    const bool stopped =
        follower != nullptr && follower->failed() && follower->leader_epoch() == leader->leader_epoch();
    const bool in_sync = std::ranges::contains(partition->isr, id);
    if (id == leader->self() || !(in_sync || stopped)) continue;
    if (auto divergence = compare_replicas(view, tp, leader->self(), id, Offset{0}, leader->high_watermark()))
      found.push_back(std::move(*divergence));
  }
  return found;
}

std::int64_t diverged_offsets(const std::vector<Divergence>& followers) {
  IntervalSet offsets;
  for (const Divergence& follower : followers)
    for (const auto& [first, end] : follower.offsets.intervals()) offsets.insert(first, end);
  return offsets.size();
}

}  // namespace kafkasim::sim
