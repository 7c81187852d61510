#include "sim/run/host/zookeeper_server.hpp"

#include "core/base/id_map.hpp"
#include "core/zookeeper/channels.hpp"
#include "core/zookeeper/ensemble.hpp"
#include "sim/run/host/runtime.hpp"
#include "sim/run/host/settings.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {

void ZooKeeperServer::on_start(Turn& turn) {
  world_.zookeeper->forget(host_.node);
  on_timer(core::kZooKeeperServerTimer, turn);
}

void ZooKeeperServer::on_request(RequestToken from, Request&& request, Turn& turn) {
  world_.zookeeper->set_majority(View{world_}.zookeeper_majority(), turn);
  world_.zookeeper->on_request(host_.node, from, request, turn);
  notify_other_servers();
}

void ZooKeeperServer::on_connection_closed(std::uint32_t connection, Turn&) {
  world_.zookeeper->on_connection_closed(connection);
}

void ZooKeeperServer::on_timer(TimerKey, Turn& turn) {
  world_.zookeeper->set_majority(View{world_}.zookeeper_majority(), turn);
  world_.zookeeper->on_timer(host_.node, turn);
  notify_other_servers();
}

void ZooKeeperServer::on_shutdown(Turn& turn) { turn.out.add(Terminate{}); }

void ZooKeeperServer::notify_other_servers() {
  for (const Host* server : View{world_}.zookeeper_servers()) {
    if (server == &host_ || !server->up() || server->frozen) continue;
    if (!world_.zookeeper->has_due_pings(server->node, world_.now())) continue;
    Outbox outbox;
    Turn turn{world_.now(), server->wall(world_.now()), world_.rng.choices(server->rng_stream), outbox};
    world_.zookeeper->answer_pings(server->node, turn);
    perform(world_, world_.hosts[server->index], outbox);
  }
}

void follow_zookeeper_event(World& world, Host& host, const ZooKeeperEvent& event) {
  using enum ZooKeeperEvent::Kind;
  if (event.kind == controller_resigned) world.controllers.deactivated(host.index, world.now());
  if (world.phase == Phase::settling && (event.kind == node_exists || event.kind == connection_timed_out))
    host.start_waits = true;
}

std::vector<NodeId> zookeeper_ids(const ClusterSpec& cluster) {
  std::vector<NodeId> servers;
  servers.reserve(static_cast<std::size_t>(cluster.zookeeper));
  for (int i = 0; i < cluster.zookeeper; ++i) servers.push_back(NodeId{kFirstZooKeeperId + i});
  return servers;
}

void form_zookeeper(World& world, const MetadataImage& image) {
  const ClusterSpec& cluster = world.scenario().cluster;
  if (cluster.zookeeper == 0) return;
  const View view{world};
  IdMap<BrokerId, Duration> timeouts;
  for (const auto& [broker, registration] : image.brokers) {
    Host& host = world.hosts[view.broker_host(broker)->index];
    timeouts[broker] = broker_settings(world, host).zookeeper_session_timeout;
    if (!cluster.config.rules.producer_ids_from_controller)
      host.broker()->set_producer_ids(std::int64_t{host.index} * kProducerIdBlock);
  }
  world.zookeeper.emplace(image, std::int64_t{cluster.brokers} * kProducerIdBlock, timeouts, zookeeper_ids(cluster),
                          world.now());
  const Host& controller = *view.broker_host(core::kFirstZooKeeperController);
  world.controllers.activated({controller.node, controller.index, core::kFirstControllerEpoch, world.now()});
  for (const Host* server : view.zookeeper_servers()) world.hosts[server->index].state = ProcessState::running;
  for (const Host* server : view.zookeeper_servers())
    call_process(world, world.hosts[server->index],
                 [](auto& program, Turn& turn) { program.on_timer(core::kZooKeeperServerTimer, turn); });
}

}  // namespace kafkasim::sim
