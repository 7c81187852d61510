// The process of a ZooKeeper server. All servers share one state, which is World::zookeeper.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/run/world/world.hpp"

namespace kafkasim::sim {

/// Stands for the program of a host with Role::zookeeper during one step.
class ZooKeeperServer {
 public:
  ZooKeeperServer(World& world, Host& host) : world_{world}, host_{host} {}

  void on_start(Turn& turn);
  void on_request(RequestToken from, Request&& request, Turn& turn);
  void on_connection_closed(std::uint32_t connection, Turn& turn);
  void on_timer(TimerKey key, Turn& turn);
  void on_shutdown(Turn& turn);

  // A server opens no connections.
  void on_connected(ChannelId, Turn&) {}
  void on_disconnected(ChannelId, bool, Turn&) {}
  void on_response(ChannelId, Correlation, Response&&, Turn&) {}

 private:
  void notify_other_servers();

  World& world_;
  Host& host_;
};

/// The node ids of the ZooKeeper servers. It is empty in KRaft mode.
std::vector<NodeId> zookeeper_ids(const ClusterSpec& cluster);

/// Creates the ensemble of time 0 with this metadata, and starts its servers. It does nothing in KRaft mode.
void form_zookeeper(World& world, const MetadataImage& image);

/// Records the resignation of a controller. In the settle phase, a broker whose start has failed will start again.
void follow_zookeeper_event(World& world, Host& host, const ZooKeeperEvent& event);

}  // namespace kafkasim::sim
