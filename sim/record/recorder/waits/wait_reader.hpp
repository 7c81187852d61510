// Reads the vertices and edges of the wait-for graph from the state of a run. WaitSampler is its only user.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include "core/base/id_map.hpp"
#include "core/base/small_vector.hpp"
#include "core/group/group_description.hpp"
#include "sim/record/control/control_plane.hpp"
#include "sim/record/facts/waits.hpp"
#include "sim/record/recorder/impairment_tracker.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim {

/// Every edge follows from the state of a component. The chain ends where that state shows no further reason.
/// Each expand_*() function adds the states that one kind of wait, or one case of it, waits for.
class WaitReader {
 public:
  struct Root {
    Wait wait;
    Instant since{};
    std::int64_t records = 0;
    bool has_record = true;
  };

  WaitReader(const World& world, const ImpairmentTracker& impairments, const ControlFacts& control);

  /// Notes supply the few things that components do not keep, such as the last error of a batch.
  static bool watches(std::size_t note_kind);
  void noted(const World& world, HostIndex origin, const Note& note);

  /// Begins a sample and returns its roots. `now` lies between the previous event and the next one.
  const std::vector<Root>& read(const World& world, Instant now);
  /// Appends the states that `wait` waits for in this sample.
  void expand(const Wait& wait, std::vector<Wait>& targets);
  /// Adds this sample's point to the progress of each group in each partition.
  void add_progress(std::vector<ReadProgress>& progress);
  /// The cost of this sample so far, in vertices or their equivalent.
  std::int64_t work() const { return work_; }

 private:
  /// The unacknowledged records of one producer in one partition.
  struct Pending {
    TopicPartition partition;
    HostIndex host = 0;
    const core::ProducerBatch* oldest = nullptr;
    NodeId node{};               // the broker to which `oldest` is in flight; unknown if it is queued
    Instant unwritten = kNever;  // send() of the oldest record that no leader has appended
  };
  /// The state of a group in one partition.
  struct Consumption {
    const ConsumerDriver* owner = nullptr;  // a running member that has it assigned
    std::optional<HostIndex> last_owner{};
    bool working = false;                   // the owner has a position and is not revoking the partition
    Instant unowned_since = kNever;
    Offset position{}, log_end{};
    Offset first{};                       // of the first record in the log that poll() will return
    const Pending* pending = nullptr;     // without such a record: the producer of the next one
    bool on_former_leader = false;        // without either: the owner's former leader has the next one
    std::optional<std::size_t> progress;  // in WaitFacts::progress
  };
  /// A group of the consumer protocol at its coordinator, with the indices of its members by partition.
  struct ConsumerGroup {
    core::GroupDescription description;
    IdMap<TopicPartition, std::size_t> holders{};  // assigned, or pending revocation
    IdMap<TopicPartition, std::size_t> targets{};
  };
  struct Group {
    GroupId id;
    std::vector<std::size_t> members;  // in World::consumers
    TopicPartition offsets_partition;
    PartitionMap<Consumption> partitions;
    Instant rebalancing_since = kNever;
    bool consumer_protocol = false;               // a running coordinator has it as a consumer group in this sample
    std::optional<ConsumerGroup> consumer_group;  // read at most once in a sample
  };
  struct Parked {
    SmallVector<const core::ParkedProduce*, 1> produces;
    const core::ParkedFetch* fetch = nullptr;
  };
  struct Client {
    std::size_t driver = 0;             // in World::producers or World::consumers
    ErrorCode error = ErrorCode::NONE;  // the latest from a coordinator, unless a success followed
    Instant error_at{};
    IdMap<TopicPartition, std::pair<std::uint32_t, ErrorCode>> retried;     // the serial of the first queued batch
    DistributionSpec process, process_poll;                                 // of a consumer, and their means
    Duration mean_process{}, mean_process_poll{};
  };

  // wait_reader.cpp
  void read_metadata();
  const Host& host_at(HostIndex index) const { return world_->hosts[index]; }
  const Host& broker_of(NodeId node) const;
  void add(const Wait& wait) { targets_->push_back(wait); }
  /// These three add an edge to their argument or its impairment, if there is one, and return whether there was.
  bool add(const std::optional<Wait>& wait);
  bool blame(ImpairmentId id);
  Wait impaired_by(std::size_t fault) const;
  bool blame_process(const Host& host);
  /// Whether the process runs, is not frozen, and is not a server that has closed its listener to shut down.
  static bool runs(const Host& host);
  ImpairmentId network_partition_between(HostIndex first, HostIndex second) const;
  /// The latest end of the host's process, even if a new process runs.
  ImpairmentId last_stop(HostIndex host, Instant since) const;

  // wait_producers.cpp
  void read_producers();
  void read_batches(HostIndex host, const core::Producer& producer);
  void read_call(const ProducerDriver& driver, const core::Producer& producer);
  std::optional<Wait> call_of(const ProducerDriver& driver) const;
  void add_pending(HostIndex host);
  void expand_produce(const Wait& wait);
  void expand_queued(const Wait& wait, const core::Producer& producer, const core::ProducerBatch& batch);
  std::optional<Wait> rejection(const Wait& wait, const core::ProducerBatch& batch, BrokerId leader) const;
  void expand_connection(const Wait& wait, const core::Producer& producer, NodeId node);
  void expand_rejected(const Wait& wait);
  void expand_metadata(const Wait& wait);
  void expand_producer_id(const Wait& wait);
  void expand_call(const Wait& wait);

  // wait_consumers.cpp
  void read_group(std::int32_t number);
  void read_owners(Group& group);
  void read_position(const Group& group, const GroupHistory& history, TopicPartition tp,
                     Consumption& consumption) const;
  std::int64_t backlog_of(const Group& group, TopicPartition tp) const;
  /// When the oldest record was sent that a former leader holds for an owner that still uses it. Else kNever.
  Instant backlog_on_former_leader(TopicPartition tp, const Consumption& consumption) const;
  Instant read_backlog(const Group& group, TopicPartition tp, Consumption& consumption);
  const ConsumerDriver& member_at(HostIndex host) const { return world_->consumers[clients_[host].driver]; }
  std::optional<std::pair<Wait, Instant>> activity(const ConsumerDriver& driver);
  ImpairmentId slowdown(const ConsumerDriver& driver) const;
  Wait processing(const ConsumerDriver& driver);
  void expand_consume(const Wait& wait);
  std::optional<Wait> unreadable(const Wait& wait, const Consumption& consumption) const;
  void expand_owner(const Wait& wait, const Consumption& consumption);
  void expand_fetch(const Wait& wait, const Consumption& consumption);
  void expand_positioning(const Wait& wait);
  /// Empty unless the restore of a state store keeps the member from processing this input partition.
  std::optional<Wait> restore_of(HostIndex member, TopicPartition input) const;
  void expand_restoring(const Wait& wait);
  void expand_application(const Wait& wait);

  // wait_groups.cpp
  const core::GroupCoordinator* running_coordinator(const Group& group) const;
  const core::ClassicGroup* classic_group(const Group& group) const;
  bool is_being_replaced(const Group& group, const ConsumerDriver& owner, BrokerId source);
  void expand_unowned(const Wait& wait);
  std::optional<HostIndex> joining_member(const Group& group) const;
  bool expand_stable_group(const Wait& wait, const core::ClassicGroup& state);
  void expand_rebalance(const Wait& wait);
  void add_member(std::int32_t group, const core::GroupMember& member);
  void expand_session(const Wait& wait);
  void expand_rejoin(const Wait& wait);
  void expand_no_members(const Wait& wait);

  // wait_reconciliation.cpp
  const ConsumerGroup& consumer_group(Group& group);
  Duration heartbeat_interval(const Group& group) const;
  bool assignment_waits_for_clock(std::int32_t share_group) const;
  /// Whether the wall clock of the group's coordinator shows an earlier time.
  bool clock_is_before(std::int32_t group, Instant wall) const;
  void add_target_assignment(std::int32_t group, const core::GroupDescription& description);
  void expand_moving_partition(const Wait& wait);
  void expand_unreconciled_group(const Wait& wait);
  void add_reconciling_member(std::int32_t group, const core::MemberDescription& member);
  void expand_member_heartbeat(const Wait& wait);
  void expand_membership(const Wait& wait);

  // wait_share_groups.cpp
  void read_share_group(std::int32_t number);
  void expand_share_consume(const Wait& wait);
  void expand_share_unassigned(const Wait& wait);
  void expand_share_members(const Wait& wait, const std::vector<const ConsumerDriver*>& members);
  void add_share_holder(const Wait& wait, HostIndex holder);
  bool add_share_activity(const Wait& wait, const ConsumerDriver& driver);
  bool add_share_state(const Wait& wait, HostIndex client);
  void expand_share_wait(const Wait& wait);

  // wait_coordinators.cpp
  TopicPartition offsets_partition(GroupId group) const;
  TopicPartition state_partition(HostIndex producer) const;
  /// The state in which the client waits for the coordinator that it needs now.
  Wait coordinator_of(HostIndex client) const;
  void expand_cluster_wait(const Wait& wait);
  void expand_coordinator(const Wait& wait);
  /// The wait for a deleted partition that a transaction needs. The coordinator rejects the producer's requests for it.
  std::optional<Wait> deleted_partition_of(const Wait& wait) const;
  void expand_coordinator_log(const Wait& wait, const Host& leader);
  const core::TransactionMetadata* transaction_of(HostIndex producer) const;
  std::optional<Wait> blocking_transaction(TopicPartition tp, const core::Partition& replica) const;
  void expand_pending_offsets(const Wait& wait);
  void expand_transaction(const Wait& wait);
  void expand_hanging_transaction(const Wait& wait);

  // wait_cluster.cpp
  /// The host of the leader according to the controller; null if there is none.
  const Host* leader_of(TopicPartition tp) const;
  /// The broker's replica, if the broker serves clients and believes that it leads.
  static const core::Partition* leading(const Host& broker, TopicPartition tp);
  /// The reason why no leader serves `client`; empty if one does. With `replicated`, the client also needs the ISR.
  std::optional<Wait> outage(HostIndex client, TopicPartition tp, bool replicated) const;
  std::optional<Wait> stale_leader(HostIndex client, TopicPartition tp, NodeId used, ChannelId channel) const;
  /// Empty if the broker does not lead, or has neither unreplicated records nor too few in-sync replicas.
  std::optional<Wait> replication(const Host& broker, TopicPartition tp) const;
  bool lacks_controller(HostIndex broker) const;
  /// The network partition that keeps the host from a voter or a ZooKeeper server.
  ImpairmentId cut_from_servers(HostIndex host) const;
  /// The network partition that keeps a running broker from renewing its session.
  ImpairmentId session_cut(const Host& broker) const;
  Duration session_timeout(const Host& broker) const;
  /// Empty unless the session of a failed leader has lasted longer because the control plane failed over.
  std::optional<Wait> fresh_session(const Wait& failover) const;
  /// Adds the state of the control plane that the broker waits for. Returns false if there is none.
  bool add_control_state(const Host& broker);
  void expand_control_state(const Wait& wait);
  void expand_starting(const Wait& wait);
  bool add_unavailability(const Host& broker, TopicPartition tp);
  void expand_stale_leader(const Wait& wait);
  void expand_failover(const Wait& wait);
  void expand_no_leader(const Wait& wait);
  void expand_controller(const Wait& wait);
  void expand_replication(const Wait& wait);
  void expand_min_isr(const Wait& wait);
  void expand_follower(const Wait& wait);
  bool awaits_isr_change(const core::Partition& replica, const Host& follower) const;
  void expand_replica_fetch(const Wait& wait);
  void expand_isr_change(const Wait& wait);

  // wait_requests.cpp
  Wait request(HostIndex sender, NodeId node, ChannelId channel) const;
  /// Adds the wait for a request that any broker can serve, such as Metadata.
  void add_lookup(HostIndex client, const core::NetworkClient& network, std::int32_t api);
  const core::ParkedFetch* parked_fetch(const Wait& request);
  /// The parked requests of a connection to this broker.
  const Parked& parked_at(const Host& broker, ConnectionId id);
  /// Null if the connection carries no message.
  const Envelope* oldest_envelope(ConnectionId id);
  const std::vector<const Envelope*>& envelopes();
  /// The quota that throttles the connection of a request, or did so less than `ago` before.
  std::optional<Wait> throttle(const Wait& request, Duration ago = {}) const;
  void expand_request(const Wait& wait);
  void expand_unconnected(const Wait& wait);
  void expand_parked(const Wait& wait, ConnectionId id);
  void expand_envelope(const Wait& wait, const Connection& connection, const Envelope& envelope);
  void expand_transit(const Wait& wait, const Lane& lane, const Envelope& envelope);
  void expand_retransmission(const Wait& wait);
  void expand_network(const Wait& wait);
  void expand_bandwidth(const Wait& wait);

  // wait_disks.cpp
  std::optional<HostIndex> cold_reader(const Host& broker);
  /// The broker's disk, if it is flushing a log or reading for a fetch.
  std::optional<Wait> busy_disk(const Host& broker);
  /// The broker's disk, if it takes most of the time of this append, which lasts at least `span`.
  std::optional<Wait> slow_append(const Host& broker, const Envelope& envelope, Duration span) const;
  void expand_unwritten_response(const Wait& wait, const Envelope& envelope);
  void expand_request_queue(const Wait& wait);
  void expand_disk(const Wait& wait);

  const ImpairmentTracker* impairments_;
  const ControlFacts* control_;
  std::vector<Client> clients_;  // by host
  std::vector<Group> groups_;    // as in Scenario::consumers
  std::map<std::string, HostIndex> members_by_name_;
  IdMap<ProducerId, HostIndex> producer_ids_;
  std::int64_t metadata_end_ = -1;
  std::int32_t offsets_partitions_ = 0, state_partitions_ = 0;

  // The current sample. All pointers into the world are valid only during it.
  const World* world_ = nullptr;
  const MetadataImage* metadata_ = nullptr;
  std::optional<ControlPlane> plane_;
  std::optional<ControlBlock> block_;
  HostIndex controller_ = 0;  // the active one, or else the last one
  Instant previous_ = kStart, now_ = kStart;
  std::int64_t work_ = 0;
  std::vector<Root> roots_;
  std::vector<Pending> pending_;  // by partition, then host
  std::vector<const Envelope*> envelopes_;
  std::unordered_map<ConnectionId, const Envelope*> oldest_envelopes_;
  std::unordered_map<ConnectionId, Parked> parked_;
  std::vector<HostIndex> brokers_in_parked_;
  std::vector<Wait>* targets_ = nullptr;
};

}  // namespace kafkasim::sim
