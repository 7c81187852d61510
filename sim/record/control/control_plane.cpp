#include "sim/record/control/control_plane.hpp"

#include "core/zookeeper/channels.hpp"
#include "core/zookeeper/ensemble.hpp"
#include "sim/run/history/controller_history.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/host/settings.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/world.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

bool executes(const Host& host) { return host.up() && !host.frozen; }

std::optional<core::ZooKeeperStatus> zookeeper_status_of(const Host& host) {
  return host.broker() == nullptr ? std::nullopt : host.broker()->zookeeper_status();
}

}  // namespace

bool has_single_controller(const ClusterSpec& cluster) { return cluster.dedicated_controllers() == 1; }

bool delays_elections(const ClusterSpec& cluster, Duration added_flush_time) {
  return cluster.zookeeper == 0 && added_flush_time * 4 >= cluster.config.quorum_election_timeout;
}

ControlPlane::ControlPlane(const View& view)
    : view_{view},
      single_{has_single_controller(view.scenario().cluster)},
      zookeeper_{view.scenario().cluster.zookeeper > 0},
      servers_{zookeeper_ ? view.zookeeper_servers() : view.voters()} {
  std::erase(servers_, nullptr);  // a scenario that has only queues has no controller
}

const ControllerTerm* ControlPlane::last_term() const {
  const std::vector<ControllerTerm>& terms = view_.controllers().terms();
  return terms.empty() ? nullptr : &terms.back();
}

const Host& ControlPlane::controller() const {
  if (const ControllerTerm* term = last_term()) return view_.host(term->host);
  return servers_.empty() ? view_.host(0) : *servers_.front();
}

const Host* ControlPlane::active() const {
  return view_.active_controller().known() && (!zookeeper_ || is_registered(controller())) ? &controller() : nullptr;
}

bool ControlPlane::linked(const Host& first, const Host& second) const {
  const Topology& topology = view_.topology();
  return &first == &second ||
         (topology.reachable(first.index, second.index) && topology.reachable(second.index, first.index));
}

std::vector<HostIndex> ControlPlane::missing_for(const Host& center) const {
  std::vector<HostIndex> missing;
  for (const Host* server : servers_)
    if (!executes(*server) || !linked(center, *server)) missing.push_back(server->index);
  return missing;
}

std::optional<ControlBlock> ControlPlane::missing_majority(WaitKind kind) const {
  std::vector<HostIndex> fewest;
  for (const Host* server : servers_) fewest.push_back(server->index);
  for (const Host* server : servers_)
    if (std::vector<HostIndex> missing = missing_for(*server); executes(*server) && missing.size() < fewest.size())
      fewest = std::move(missing);
  if (is_majority(fewest)) return std::nullopt;
  const Wait wait{.kind = kind, .limit = std::ssize(servers_), .observed = std::ssize(servers_) - std::ssize(fewest)};
  return ControlBlock{wait, std::move(fewest)};
}

std::optional<ControlBlock> ControlPlane::block() const {
  if (servers_.empty()) return std::nullopt;
  if (!single_) return zookeeper_ ? zookeeper_block() : quorum_block();
  const Host& host = *servers_.front();
  if (executes(host) && !host.stop_begun) return std::nullopt;
  return ControlBlock{{.kind = WaitKind::controller, .host = host.index}, {host.index}};
}

std::optional<ControlBlock> ControlPlane::quorum_block() const {
  const Host& host = controller();
  const bool reachable = executes(host) && is_majority(missing_for(host));
  if (reachable && view_.active_controller().known()) return std::nullopt;
  if (std::optional<ControlBlock> block = missing_majority(WaitKind::no_majority)) return block;
  ControlBlock block{{.kind = WaitKind::controller_election, .host = host.index}};
  if (!reachable || host.stop_begun) block.missing = {host.index};
  return block;
}

std::optional<ControlBlock> ControlPlane::missing_sessions() const {
  ControlBlock block{{.kind = WaitKind::no_session, .host = controller().index, .observed = 1}};
  for (const Host& broker : view_.hosts()) {
    if (broker.role != Role::broker || !broker.in_cluster) continue;
    if (executes(broker) && has_session(broker)) return std::nullopt;
    if (!executes(broker) || !reaches_zookeeper(broker)) block.missing.push_back(broker.index);
  }
  return block;
}

std::optional<ControlBlock> ControlPlane::zookeeper_block() const {
  if (std::optional<ControlBlock> block = missing_majority(WaitKind::zookeeper_down)) return block;
  const Host& host = controller();
  const std::optional<core::ZooKeeperStatus> status = zookeeper_status_of(host);
  const bool holds_role =
      view_.active_controller().known() && status && status->role != core::ZooKeeperStatus::Role::broker;
  const bool healthy = holds_role && executes(host) && reaches_zookeeper(host);
  if (healthy && has_session(host) && status->role == core::ZooKeeperStatus::Role::controller) return std::nullopt;
  if (std::optional<ControlBlock> block = missing_sessions()) return block;
  for (const Host& other : view_.hosts())
    if (const auto own = zookeeper_status_of(other);
        own && own->role == core::ZooKeeperStatus::Role::loading && executes(other) && has_session(other))
      return ControlBlock{{.kind = WaitKind::controller_loading, .host = other.index}};
  // A new process of the last controller has its own session, which blocks no election.
  if (!is_registered(host) || (!healthy && executes(host) && has_session(host)))
    return ControlBlock{{.kind = WaitKind::controller_loading, .host = host.index}, {host.index}};
  if (healthy) return ControlBlock{{.kind = WaitKind::no_session, .host = host.index}, missing_for(host)};
  return ControlBlock{{.kind = WaitKind::controller_session, .host = host.index}, {host.index}};
}

bool ControlPlane::reaches_zookeeper(const Host& host) const { return missing_for(host).size() < servers_.size(); }

bool ControlPlane::is_registered(const Host& broker) const {
  const auto* registration = view_.metadata().broker(broker.node);
  return registration != nullptr && !registration->fenced;
}

bool ControlPlane::has_session(const Host& broker) const {
  const std::optional<core::ZooKeeperStatus> status = zookeeper_status_of(broker);
  return status && status->session == core::ZooKeeperStatus::Session::connected && reaches_zookeeper(broker) &&
         is_registered(broker);
}

const Host* ControlPlane::believed_controller(const Host& broker) const {
  if (broker.broker() == nullptr) return nullptr;
  const std::optional<core::ZooKeeperStatus> status = zookeeper_status_of(broker);
  const NodeId node = status ? status->controller : broker.broker()->life_cycle().controller_channel().controller();
  return node.known() ? view_.node_host(node) : nullptr;
}

std::optional<std::int32_t> ControlPlane::claimed_epoch(const Host& host) {
  if (const std::optional<core::ZooKeeperStatus> status = zookeeper_status_of(host))
    return status->role == core::ZooKeeperStatus::Role::broker ? std::nullopt : std::optional{status->own_epoch};
  const core::Controller* voter = host.controller();
  return voter != nullptr && voter->role() == QuorumRole::leader ? std::optional{voter->election().epoch}
                                                                 : std::nullopt;
}

Duration zookeeper_session_timeout(const World& world, const Host& broker) {
  const std::optional<Duration> timeout = world.zookeeper->session_timeout(broker.node);
  return timeout ? *timeout : core::negotiated_timeout(broker_settings(world, broker).zookeeper_session_timeout);
}

std::optional<ControlBlock> control_block(const World& world) {
  std::optional<ControlBlock> block = ControlPlane{View{world}}.block();
  if (block && block->wait.kind == WaitKind::controller_session)
    block->wait.limit = zookeeper_session_timeout(world, world.hosts[block->wait.host]).count();
  return block;
}

}  // namespace kafkasim::sim
