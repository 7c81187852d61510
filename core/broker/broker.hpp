// One broker process: the rooms of core/broker/ behind one door.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/base/boxed.hpp"
#include "core/base/fields.hpp"
#include "core/base/rules.hpp"
#include "core/base/special_members.hpp"
#include "core/broker/coordinator_host.hpp"
#include "core/broker/fetcher/fetcher_manager.hpp"
#include "core/broker/forwarder.hpp"
#include "core/broker/life_cycle.hpp"
#include "core/broker/metadata_observer.hpp"
#include "core/broker/replica/replica_manager.hpp"
#include "core/broker/transaction/producer_id_manager.hpp"
#include "core/broker/transaction/transaction_verifier.hpp"
#include "core/broker/zookeeper/status.hpp"
#include "core/log/log_dir.hpp"
#include "core/protocol/catalogue.hpp"
#include "core/protocol/config.hpp"
#include "core/protocol/effects.hpp"
#include "core/protocol/partition_costs.hpp"

namespace kafkasim::core {

class Controller;     // core/controller/controller.hpp
class ShareHost;      // share/share_host.hpp
class ZooKeeperMode;  // zookeeper/zookeeper_mode.hpp

/// A copyable value, driven by its host. It begins to serve when the controller has unfenced it, and ends with
/// Terminate; after that it ignores everything and only take_disk() is of use.
class Broker {
 public:
  SPECIAL_MEMBERS(Broker);

  /// `disk`: what an earlier process left, its metadata image included. `incarnation`: different for each process.
  /// `formed`: part of the cluster at time 0: registered and unfenced in the image, its partitions running; the phases
  /// of its periodic work are drawn in on_start.
  Broker(BrokerId id, const BrokerConfig& config, CataloguePtr catalogue, NodeId controller, LogDir disk,
         std::uint64_t incarnation, std::string rack, bool formed, const Rules& rules = {});

  /// Formed brokers: time from on_start to the first heartbeat, instead of a drawn one (the controller's idea of the
  /// last contact must match).
  void set_heartbeat_phase(Duration until_first) { heartbeat_phase_ = until_first; }

  /// Formed brokers: the first id of the block of producer ids that they hold.
  void set_producer_ids(std::int64_t first) { producer_ids_.form(first); }
  /// How long the scan of the logs takes that an unclean stop left (R1.36).
  void set_recovery_time(Duration time) { recovery_time_ = time; }
  void set_partition_costs(const PartitionCosts& costs) { costs_ = costs; }
  /// The loading of many logs or the metadata change that the broker is busy with, if any.
  const std::optional<PartitionWork>& partition_work() const { return work_; }
  /// Its metadata cache has a change that some of its replicas do not have yet.
  bool changes_replicas() const { return changes_.has_value(); }
  /// The time that its partitions add to a clean shutdown.
  Duration closing_time() const;

  /// The settings of a share group. Call it before on_start(), and only if the catalogue has `__share_group_state`.
  void set_share_group_config(GroupId group, const ShareGroupConfig& config);

  /// The cluster has these controllers, and the broker has to find the active one. `known` is the quorum_state() of
  /// the previous process, and its leader is the constructor's controller. Call it before on_start().
  void join_quorum(std::vector<NodeId> voters, LeaderAndEpoch known);
  /// Makes this process a combined node, which also runs this KRaft controller. Call it before on_start().
  void host_controller(Controller&& controller);

  /// Runs this process in ZooKeeper mode, with these servers. Call it before on_start().
  void use_zookeeper(std::vector<NodeId> servers);

  void on_start(Turn& turn);
  void on_request(RequestToken from, Request&& request, Turn& turn);
  /// A request on the controller's listener of a combined node.
  void on_controller_request(RequestToken from, Request&& request, Turn& turn);
  void on_connection_closed(std::uint32_t connection, Turn& turn);
  void on_connected(ChannelId channel, Turn& turn);
  void on_disconnected(ChannelId channel, bool refused, Turn& turn);
  void on_response(ChannelId channel, Correlation correlation, Response&& response, Turn& turn);
  void on_timer(TimerKey key, Turn& turn);
  void on_shutdown(Turn& turn);

  /// What the disk of that log directory (from 0) does to every access from now on; the process notices by itself.
  void set_broken(std::int32_t dir, bool broken) { replicas_.set_broken(dir, broken); }

  /// Its one listener is open: from unfencing to the end of a controlled shutdown. Connections are refused otherwise.
  bool accepts_clients() const { return !terminated_ && life_cycle_.serving(); }
  /// Fetches of other brokers come to the same listener. In ZooKeeper mode, it opens for them at the registration.
  bool accepts_brokers() const;

  /// The controller of a combined node, or null. It has its own listener, which is open from the start of the process.
  const Controller* controller() const { return controller_.get(); }
  /// In KRaft mode: the leader of the quorum as far as this broker knows. It can be out of date.
  LeaderAndEpoch known_controller() const;
  /// The content of Kafka's file quorum-state. It keeps the next process from following the leader of an older epoch,
  /// whose log may be shorter than this broker's.
  LeaderAndEpoch quorum_state() const { return observer_.leader(); }

  /// See Log::add_earlier_producer(). It does nothing without a replica of the partition.
  void add_earlier_producer(TopicPartition tp, ProducerId producer) { replicas_.add_earlier_producer(tp, producer); }

  // --- for the judge ---------------------------------------------------------------------------------------------

  BrokerId id() const { return id_; }
  /// Null: no replica here (or metadata not published yet).
  const Partition* partition(TopicPartition tp) const { return replicas_.partition(tp); }
  const PartitionTable& partitions() const { return replicas_.partitions(); }
  /// The cluster as this broker knows it.
  const MetadataImage& image() const { return replicas_.image(); }
  /// It believes itself fenced, or does not know itself.
  bool fenced() const;
  BrokerLifecycle::State state() const { return life_cycle_.state(); }
  /// Unknown until registered.
  BrokerEpoch epoch() const { return life_cycle_.epoch(); }
  const BrokerLifecycle& life_cycle() const { return life_cycle_; }
  const GroupCoordinator& coordinator() const { return coordinators_.groups(); }
  const TransactionCoordinator& transactions() const { return coordinators_.transactions(); }
  /// Grows whenever something may have changed at its coordinators.
  std::uint64_t coordinated() const { return coordinator().version() + transactions().version(); }
  /// Null unless the scenario has share groups. share/share_views.hpp has the views.
  const ShareHost* shares() const { return shares_.get(); }
  const FetcherManager& fetchers() const { return fetchers_; }
  const ReplicaManager& replicas() const { return replicas_; }
  /// Empty in KRaft mode.
  std::optional<ZooKeeperStatus> zookeeper_status() const;
  /// Null in KRaft mode.
  const ZooKeeperMode* zookeeper_mode() const { return zookeeper_.get(); }
  /// The log directory: replicas not loaded yet, checkpoints.
  const LogDir& disk() const { return replicas_.disk(); }
  /// See Log::retire_below. Not for partitions of the offsets topic: a coordinator loads the whole log.
  void retire_below(TopicPartition tp, Offset offset) { replicas_.retire_below(tp, offset); }

  /// The log directory as this process leaves it, however it ended.
  LogDir take_disk() && { return std::move(replicas_).take_disk(); }

  friend bool operator==(const Broker&, const Broker&) = default;
  FIELDS(id_, file_, zookeeper_, known_incarnations_, life_cycle_, observer_, replicas_, fetchers_, producer_ids_,
         forwarder_, coordinators_, verifier_, transaction_version_, verifies_, heartbeat_phase_, recovery_time_,
         costs_, work_, held_metadata_, changes_, changed_topics_, formed_, caught_up_, load_time_over_, published_,
         terminated_, shares_, controller_, records_at_)
  NOT_STATE(catalogue_, shared_metadata_)

 private:
  friend class ZooKeeperMode;

  /// Producer ids for the transaction coordinator, from the block that the whole broker shares.
  struct ProducerIds final : ProducerIdSource {
    explicit ProducerIds(Broker& of) : broker{of} {}
    InitProducerIdResponse claim(Turn& turn) override {
      return broker.producer_ids_.claim(broker.life_cycle_.epoch(), turn);
    }
    Broker& broker;
  };
  FetcherTurn with_fetchers(Turn& turn) { return {turn, replicas_, zookeeper_ ? BrokerEpoch{} : life_cycle_.epoch()}; }
  void on_metadata(MetadataFetchResponse&& response, Turn& turn);
  void finish_metadata(bool settings_may_differ, Turn& turn);
  void publish_first(Turn& turn);
  void publish(const std::vector<TopicPartition>& changed, bool long_ago, Turn& turn);
  void follow_replicas(const std::vector<ReplicaManager::Transition>& transitions, bool long_ago, Duration spent,
                       Turn& turn);
  MetadataResponse metadata(const MetadataRequest& request) const;
  // quorum/broker_quorum.cpp
  void on_observer_response(ChannelId channel, Correlation correlation, Response&& response, Turn& turn);
  /// Call it after each step of the observer and of the controller in this process.
  void follow_quorum(Turn& turn);
  /// Tells all channels to the controller which node is active now (unknown: none). A channel that has a controller
  /// keeps it until a request fails.
  void set_active_controller(NodeId active, Turn& turn);
  std::array<ControllerChannel*, 4> request_channels();
  bool redirect(ChannelId channel, Correlation correlation, const Response& response, Turn& turn);
  // broker.cpp
  void on_controller_channel_timer(ControllerLink link, Turn& turn);
  bool takes(const IncrementalAlterConfigsRequest& request) const;
  void follow_settings(Turn& turn);
  // broker_costs.cpp
  static constexpr TimerKey kApplyTimer{TimerKind::startup, 9};
  void begin_loading(Turn& turn);
  /// Returns false if the broker halts because of a damaged log.
  bool finish_loading(Turn& turn);
  /// A broker that stops in this state writes no clean shutdown marker (R1.33).
  bool has_unrecovered_logs() const;
  PartitionWork work_for(const std::vector<MetadataRecord>& records) const;
  void receive_metadata(MetadataFetchResponse&& response, Turn& turn);
  void on_apply_timer(Turn& turn);
  // broker_replica_changes.cpp
  bool changes_in_turn() const { return !zookeeper_ && !file_.rules.simplified.atomic_metadata; }
  /// These two return true while replicas remain to be changed. kApplyTimer then runs.
  bool begin_replica_changes(const std::vector<TopicPartition>& changed, Turn& turn);
  bool change_replicas(Turn& turn);
  // broker_topics.cpp
  /// Deletes the replicas and the committed offsets of deleted topics. Call it after each change of the image.
  void follow_deletions(Turn& turn);
  void create_missing_topics(const MetadataRequest& request, Turn& turn);
  // broker_transactions.cpp
  void verify(TransactionVerifier::HeldRequest&& held, Turn& turn);
  void go_on(TransactionVerifier::HeldRequest&& held, Turn& turn);
  void settle_coordinators(Turn& turn);
  void settle(Turn& turn);
  void settle_dirs(Turn& turn);
  void settle_shares(Turn& turn);

  BrokerId id_;
  CataloguePtr catalogue_;
  BrokerConfig file_;               // what it was started with, whatever has been set since
  Boxed<ZooKeeperMode> zookeeper_;  // empty in KRaft mode
  BrokerLifecycle life_cycle_;
  MetadataObserver observer_;
  ReplicaManager replicas_;
  FetcherManager fetchers_;
  ProducerIdManager producer_ids_;
  Forwarder forwarder_;
  CoordinatorHost coordinators_;
  TransactionVerifier verifier_;
  Boxed<ShareHost> shares_;
  Boxed<Controller> controller_;
  TopicIncarnations known_incarnations_;  // as of the last follow_deletions()
  std::int32_t transaction_version_ = 0;
  bool verifies_ = true;  // transaction.partition.verification.enable
  std::optional<Duration> heartbeat_phase_;
  Duration recovery_time_{};
  PartitionCosts costs_;
  std::optional<PartitionWork> work_;
  std::optional<MetadataFetchResponse> held_metadata_;  // takes effect when `work_` ends
  /// A metadata change that the cache has, and some replicas do not.
  struct ReplicaChanges {
    Instant begin{}, end{};
    std::vector<TopicPartition> leaders{};                  // their fetchers stop at `begin`
    std::vector<TopicPartition> removed{};                  // leaders that a reassignment deletes at `begin`
    std::vector<std::pair<Instant, TopicPartition>> due{};  // in the order of time
    std::size_t done = 0;
    std::vector<ReplicaManager::Transition> transitions{};  // of the replicas that are done
    friend bool operator==(const ReplicaChanges&, const ReplicaChanges&) = default;
    FIELDS(begin, end, leaders, removed, due, done, transitions)
  };
  std::optional<ReplicaChanges> changes_;
  Instant records_at_ = Instant::min();  // when a producer or a leader last sent records
  std::vector<TopicId> changed_topics_;  // their settings take effect after the replicas have changed
  bool formed_ = false;
  bool caught_up_ = false;       // the observer has reached the committed end once
  bool load_time_over_ = false;  // logs and publishers are ready
  bool published_ = false;       // replicas follow the image from now on
  bool terminated_ = false;
  /// The last MetadataResponse::shared_partitions, for these topics and this end offset of the metadata.
  struct SharedMetadata {
    std::int64_t end = -1;
    std::vector<TopicId> topics;
    SharedValue<std::vector<MetadataResponse::Partition>> partitions;
    friend bool operator==(const SharedMetadata&, const SharedMetadata&) { return true; }
  };
  mutable SharedMetadata shared_metadata_;
};

}  // namespace kafkasim::core
