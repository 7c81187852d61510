#include "sim/record/recorder/partition_availability.hpp"

#include <algorithm>

#include "core/base/dense_map.hpp"
#include "core/replication/partition.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {
namespace {

bool is_producer_or_consumer(const Host& host) { return host.role == Role::producer || host.role == Role::consumer; }

// Whether the broker's process runs and some client can reach it. A scenario may have no clients.
bool is_available(const View& view, BrokerId id) {
  const Host* broker = view.broker_host(id);
  if (broker == nullptr || !broker->up() || broker->frozen || !broker->powered) return false;
  // A broker takes no requests while the controller rejects its registration, which lasts until the session of its
  // previous process has expired.
  if (broker->broker() == nullptr || !broker->broker()->accepts_clients()) return false;
  const auto& hosts = view.hosts();
  const Topology& topology = view.topology();
  return std::none_of(hosts.begin(), hosts.end(), is_producer_or_consumer) ||
         std::any_of(hosts.begin(), hosts.end(), [&](const Host& host) {
           return is_producer_or_consumer(host) && topology.reachable(host.index, broker->index) &&
                  topology.reachable(broker->index, host.index);
         });
}

template <class Available>
int level_with(const View& view, TopicPartition tp, Available available) {
  const PartitionRegistration* registration = view.metadata().partition(tp);
  const core::Partition* leader = view.leader_replica(tp);
  // A broker that restarts before it was fenced leads nothing until it has registered again.
  if (registration == nullptr || leader == nullptr || !leader->is_leader() || !available(registration->leader))
    return 0;
  const auto in_sync = std::count_if(registration->isr.begin(), registration->isr.end(), available);
  if (in_sync < view.metadata().effective_min_isr(tp.topic)) return 1;
  return in_sync < std::ssize(registration->replicas) ? 2 : 3;
}

}  // namespace

int availability_level(const View& view, TopicPartition tp) {
  return level_with(view, tp, [&](BrokerId id) { return is_available(view, id); });
}

std::vector<int> availability_levels(const View& view, const std::vector<TopicPartition>& partitions) {
  DenseMap<BrokerId, bool> brokers;
  const auto available = [&](BrokerId id) {
    const auto known = brokers.find(id);
    return known != brokers.end() ? known->second : (brokers[id] = is_available(view, id));
  };
  std::vector<int> levels;
  levels.reserve(partitions.size());
  for (const TopicPartition tp : partitions) levels.push_back(level_with(view, tp, available));
  return levels;
}

}  // namespace kafkasim::sim
