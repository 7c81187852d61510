// What a broker does in ZooKeeper mode, in place of the KRaft heartbeats and the fetches of the metadata log.
#pragma once

#include <boost/container/deque.hpp>
#include <cstdint>
#include <optional>
#include <set>
#include <vector>

#include "core/broker/zookeeper/controlled_shutdown.hpp"
#include "core/broker/zookeeper/status.hpp"
#include "core/zookeeper/channels.hpp"
#include "core/zookeeper/controller.hpp"
#include "core/zookeeper/session.hpp"

namespace kafkasim::core {

class Broker;

/// It is a part of the broker that each call names. zookeeper_mode.cpp has the dispatch, the start, the election and
/// the stop. zookeeper_metadata.cpp has the controller's requests, the settings and the ISR changes before 2.7.
class ZooKeeperMode {
 public:
  ZooKeeperMode(BrokerId id, const BrokerConfig& config, std::vector<NodeId> servers);

  static bool owns(ChannelId channel) {
    return channel >= kZooKeeperPingChannel && channel < kZooKeeperModeChannelsEnd;
  }

  /// The broker of time 0 is registered, and knows the controller.
  void start_formed(Broker& broker, Turn& turn);
  /// The broker connects, loads its logs for `load_time`, and registers (ZK-3).
  void start(Broker& broker, Duration load_time, Turn& turn);
  void on_shutdown(Broker& broker, Turn& turn);

  /// Returns false, and leaves the request as it is, if the broker handles it as in KRaft mode.
  bool on_request(Broker& broker, RequestToken from, Request& request, Turn& turn);
  void on_connection_closed(std::uint32_t connection);
  void on_connected(ChannelId channel, Turn& turn);
  void on_disconnected(Broker& broker, ChannelId channel, bool refused, Turn& turn);
  void on_response(Broker& broker, ChannelId channel, Correlation correlation, Response&& response, Turn& turn);
  void on_timer(Broker& broker, TimerKey key, Turn& turn);
  /// Call it at the end of each step of the broker.
  void settle(Broker& broker, Turn& turn);

  /// The controller may connect, although the broker may have no metadata for clients yet.
  bool listens() const { return stage_ >= Stage::registered && stage_ != Stage::stopped; }
  BrokerId known_controller() const { return known_controller_; }
  ZooKeeperStatus status() const;
  /// Null unless this broker considers itself the controller.
  const ZooKeeperController* elected() const { return controller_ ? &*controller_ : nullptr; }

  friend bool operator==(const ZooKeeperMode&, const ZooKeeperMode&) = default;
  FIELDS(id_, stage_, load_time_, session_, controller_, electing_, tried_version_, known_controller_, known_epoch_,
         offline_replicas_, shutdown_, commands_, config_changes_, isr_changes_, refused_isr_changes_, isr_notified_at_)

 private:
  enum class Stage : std::uint8_t {
    connecting,
    loading,
    registering,
    registered,
    draining,  // the controlled shutdown is over, and the other components stop
    closing,   // it closes its session
    stopped,
  };
  struct HeldRequest {
    std::optional<RequestToken> from;  // empty: the connection is closed
    Request request;
    friend bool operator==(const HeldRequest&, const HeldRequest&) = default;
    FIELDS(from, request)
  };
  using Owner = ZooKeeperSession::Owner;
  using OperationKind = ZooKeeperOperationRequest::Kind;

  // zookeeper_mode.cpp
  ControllerTurn controller_turn(const Broker& broker, Turn& turn);
  void on_ping_response(Broker& broker, ZooKeeperPingResponse&& response, Turn& turn);
  void on_operation_response(Broker& broker, ZooKeeperOperationResponse&& response, Turn& turn);
  void on_stage_timer(Broker& broker, Turn& turn);
  ZooKeeperOperationRequest registration(const Broker& broker);
  void on_registered(Broker& broker, const ZooKeeperOperationResponse& response, Turn& turn);
  void on_election(Broker& broker, const ZooKeeperOperationResponse& response, Turn& turn);
  void resign(const Broker& broker, Turn& turn);
  void drain(Turn& turn);
  void stop(Broker& broker, Turn& turn);

  // zookeeper_metadata.cpp
  void apply_commands(Broker& broker, bool first_has_waited, Turn& turn);
  Response apply_command(Broker& broker, const Request& request, Turn& turn);
  ErrorCode check(const Broker& broker, const ControllerCommand& command, Turn& turn);
  void update_metadata(Broker& broker, const UpdateMetadataRequest& request, Turn& turn);
  void update_replicas(Broker& broker, const MetadataImage& update, Turn& turn);
  static void stop_replicas(Broker& broker, const StopReplicaRequest& request, Turn& turn);
  void follow_settings(Broker& broker, Turn& turn) const;
  void change_config(RequestToken from, const IncrementalAlterConfigsRequest& request, Turn& turn);
  void continue_config_change(OperationKind completed, const MetadataImage& stored, Turn& turn);
  void write_isr_changes(Broker& broker, Turn& turn);
  void on_isr_written(Broker& broker, const ZooKeeperOperationResponse& response, bool repeated, Turn& turn);

  BrokerId id_;
  Stage stage_ = Stage::connecting;
  Duration load_time_{};
  ZooKeeperSession session_;
  std::optional<ZooKeeperController> controller_;
  bool electing_ = false;            // it tries to create /controller
  std::int64_t tried_version_ = -1;  // of the watched znodes at its last attempt
  BrokerId known_controller_;        // the sender of the last accepted request of a controller
  std::int32_t known_epoch_ = 0;
  std::vector<TopicPartition> offline_replicas_;  // as in the last registration
  std::optional<ControlledShutdown> shutdown_;
  boost::container::deque<HeldRequest> commands_;               // of controllers; the first one is in progress
  boost::container::deque<HeldRequest> config_changes_;         // the first one is in progress
  std::vector<AlterPartitionResponse::Partition> isr_changes_;  // being written, with the results of a success
  std::set<TopicPartition> refused_isr_changes_;                // in their current leader epoch
  Instant isr_notified_at_{};
};

}  // namespace kafkasim::core
