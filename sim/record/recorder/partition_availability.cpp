#include "sim/record/recorder/partition_availability.hpp"

#include <algorithm>

#include "core/base/dense_map.hpp"
#include "core/protocol/metadata_records.hpp"
#include "core/replication/partition.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {
namespace {

template <class Available>
int level_with(const View& view, TopicPartition tp, Available available) {
  const PartitionRegistration* registration = view.served_partition(tp);
  const core::Partition* leader = view.leader_replica(tp);
  // A broker that restarts before it was fenced leads nothing until it has registered again.
  if (registration == nullptr || leader == nullptr || !leader->is_leader() || !available(registration->leader))
    return 0;
  const HostIndex leads = view.broker_host(registration->leader)->index;
  const auto in_sync = std::ranges::count_if(registration->isr, [&](BrokerId id) {
    if (!available(id)) return false;
    const HostIndex follows = view.broker_host(id)->index;
    return follows == leads || (view.topology().reachable(follows, leads) && view.topology().reachable(leads, follows));
  });
  if (in_sync < view.metadata().effective_min_isr(tp.topic)) return 1;
  return in_sync < registration->replication_factor() ? 2 : 3;
}

}  // namespace

std::vector<int> availability_levels(const View& view, const std::vector<TopicPartition>& partitions) {
  DenseMap<BrokerId, bool> brokers;
  const auto available = [&](BrokerId id) {
    const auto known = brokers.find(id);
    return known != brokers.end() ? known->second : (brokers[id] = view.serves_clients(id));
  };
  std::vector<int> levels;
  levels.reserve(partitions.size());
  for (const TopicPartition tp : partitions) levels.push_back(level_with(view, tp, available));
  return levels;
}

}  // namespace kafkasim::sim
