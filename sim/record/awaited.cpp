#include "sim/record/awaited.hpp"

#include <algorithm>

#include "core/coordinator/pending_write.hpp"
#include "core/protocol/metadata_records.hpp"
#include "core/replication/partition.hpp"
#include "sim/host/host.hpp"
#include "sim/net/topology.hpp"
#include "sim/view.hpp"

namespace kafkasim::sim {
namespace {

constexpr Duration kLate = 500ms;  // whoever has everything fetches again that soon

template <class Has>
Awaited followers_without(const core::Partition& leader, Has&& has) {
  Awaited result{leader.topic_partition(), leader.self(), {}, true};
  const auto ask = [&](const std::vector<BrokerId>& replicas) {
    for (const BrokerId id : replicas) {
      if (id == leader.self()) continue;
      const auto follower = leader.followers().find(id);
      if (follower != leader.followers().end() && has(follower->second))
        result.all = false;
      else
        result.behind.push_back(id);
    }
  };
  ask(leader.maximal_isr());
  // Below min.insync.replicas it waits for others to be in sync again.
  if (result.behind.empty() && leader.under_min_isr()) ask(leader.replicas());
  std::sort(result.behind.begin(), result.behind.end());
  return result;
}

}  // namespace

Awaited awaited_for(const View& view, TopicPartition tp, BrokerId leader, PayloadId batch) {
  const core::Partition* replica = view.replica(tp, leader);
  if (replica != nullptr && replica->is_leader()) {
    const core::HeldBatches& held = replica->log().batches();
    for (std::size_t i = held.size(); i-- > 0 && held[i].next_offset() > replica->high_watermark();)
      if (held[i].payload == batch)
        return followers_without(*replica, [end = held[i].next_offset()](const core::FollowerState& follower) {
          return follower.log_end >= end;
        });
  }
  return {.partition = tp, .leader = leader};
}

Awaited awaited_for(const View& view, TopicPartition tp) {
  const PartitionRegistration* known = view.metadata().partition(tp);
  const core::Partition* replica = view.leader_replica(tp);
  if (replica == nullptr || !replica->is_leader())
    return {.partition = tp, .leader = known == nullptr ? BrokerId{} : known->leader};
  return followers_without(*replica, [&](const core::FollowerState& follower) {
    return follower.caught_up(replica->log().log_end(), view.now(), kLate);
  });
}

Distant farthest_follower(const View& view, const std::vector<const PartitionRegistration*>& partitions) {
  Distant farthest;
  for (const PartitionRegistration* one : partitions) {
    const Host* leader = view.broker_host(one->leader);
    for (const BrokerId id : one->isr) {
      const Host* follower = view.broker_host(id);
      if (id == one->leader || leader == nullptr || follower == nullptr) continue;
      const Duration latency = view.topology().latency(leader->index, follower->index);
      if (!farthest.follower.known() || latency > farthest.latency) farthest = {id, latency};
    }
  }
  return farthest;
}

namespace {

TopicPartition kept_in(const View& view, TopicId internal, const std::string& name) {
  const std::int32_t count = internal.known() ? view.metadata().partition_count(internal) : 0;
  return count == 0 ? TopicPartition{} : TopicPartition{internal, core::coordinator_partition(name, count)};
}

}  // namespace

TopicPartition offsets_partition(const View& view, const std::string& group) {
  return kept_in(view, view.names().offsets_topic, group);
}

TopicPartition transactions_partition(const View& view, const std::string& transactional_id) {
  return kept_in(view, view.names().transactions_topic, transactional_id);
}

}  // namespace kafkasim::sim
