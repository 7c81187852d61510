#include "sim/record/recorder/serving.hpp"

#include <algorithm>

#include "core/replication/partition.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {
namespace {

bool is_client(const Host& host) { return host.role == Role::producer || host.role == Role::consumer; }

// Its process runs, and some client can talk to it (a scenario may have none).
bool answers(const View& view, BrokerId id) {
  const Host* broker = view.broker_host(id);
  if (broker == nullptr || !broker->up() || broker->frozen || !broker->powered) return false;
  // While the controller refuses it, as it does until the session of the process before has ended, it takes no
  // requests.
  if (broker->broker() == nullptr || !broker->broker()->accepts_clients()) return false;
  const auto& hosts = view.hosts();
  const Topology& net = view.topology();
  return std::none_of(hosts.begin(), hosts.end(), is_client) ||
         std::any_of(hosts.begin(), hosts.end(), [&](const Host& host) {
           return is_client(host) && net.reachable(host.index, broker->index) &&
                  net.reachable(broker->index, host.index);
         });
}

}  // namespace

int serving_state(const View& view, TopicPartition tp) {
  const PartitionRegistration* of = view.metadata().partition(tp);
  const core::Partition* leader = view.leader_replica(tp);
  // A broker that is back before it was fenced leads nothing until the controller knows it again.
  if (of == nullptr || leader == nullptr || !leader->is_leader() || !answers(view, of->leader)) return 0;
  const auto in_sync = std::count_if(of->isr.begin(), of->isr.end(), [&](BrokerId id) { return answers(view, id); });
  if (in_sync < view.metadata().effective_min_isr(tp.topic)) return 1;
  return in_sync < std::ssize(of->replicas) ? 2 : 3;
}

}  // namespace kafkasim::sim
