// The coordinators' place in a broker: their partitions, their logs, their replies (R5.2-R5.4).
#pragma once

#include <vector>

#include "core/base/fields.hpp"
#include "core/broker/replica/replica_manager.hpp"
#include "core/broker/transaction/marker_sender.hpp"
#include "core/coordinator/coordinator_log.hpp"
#include "core/group/coordinator.hpp"
#include "core/protocol/effects.hpp"
#include "core/transaction/coordinator.hpp"

namespace kafkasim::core {

/// Elects, loads and resigns each coordinator with the leadership of its topic's partitions, appends what it writes,
/// and tells it when the high watermark has passed (acks=all semantics). Call `settle` at the end of every turn.
class CoordinatorHost {
 public:
  CoordinatorHost() = default;
  CoordinatorHost(BrokerId self, CataloguePtr catalogue, const BrokerConfig& config);

  /// `ids`: new producer ids for transactional ids.
  void on_request(RequestToken from, Request&& request, const MetadataImage& image, ProducerIdSource& ids, Turn& turn);
  /// R5.1, from this broker's metadata: COORDINATOR_NOT_AVAILABLE without a live leader.
  FindCoordinatorResponse find(const FindCoordinatorRequest& request, const MetadataImage& image) const;

  /// The process begins. `long_ago`: it has run for long.
  void start(bool long_ago, Turn& turn);
  /// Leadership changes of any topic. `at_once`: a broker that has led for long has loaded long ago. `spent`: the time
  /// that the broker has needed for its replicas.
  void apply(const std::vector<ReplicaManager::Transition>& transitions, bool at_once, Duration spent,
             ReplicaManager& replicas, Turn& turn);
  void on_topic_deleted(TopicId topic, Turn& turn) { groups_.coordinator.on_topic_deleted(topic, turn); }
  /// These replicas are gone: their directory is offline.
  void resign(const std::vector<TopicPartition>& gone, Turn& turn);
  /// TimerKind::group and transaction: the coordinator's own, the end of a load, the time limit of a write.
  void on_timer(TimerKey key, ReplicaManager& replicas, ProducerIdSource& ids, Turn& turn);
  /// The offsets of a transaction, with what its coordinator said of them (KIP-890).
  void on_txn_offset_commit(RequestToken from, const TxnOffsetCommitRequest& request,
                            const ReplicaManager::Verified& verified, Turn& turn);
  /// A new value of transaction.partition.verification.enable.
  void set_verification(bool enabled) { verifies_ = enabled; }
  /// A new value of group.consumer.assignment.interval.ms.
  void set_dynamic_settings(const BrokerConfig& config) { groups_.coordinator.set_dynamic_settings(config); }
  /// Markers for the groups' partitions; ReplicaManager::marker_written() hears of them.
  void write_markers(const std::vector<ReplicaManager::GroupMarker>& markers, Turn& turn);
  /// The partition of the offsets topic that the group belongs to.
  TopicPartition offsets_partition(GroupId group) const {
    return groups_.log.partition(groups_.coordinator.partition_for(group));
  }

  // The connections over which markers are sent.
  bool owns(ChannelId channel) const { return markers_.owns(channel); }
  void on_connected(ChannelId channel, Turn& turn) { markers_.on_connected(channel, turn); }
  void on_disconnected(ChannelId channel, bool refused, Turn& turn) {
    markers_.on_disconnected(channel, refused, turn);
  }
  void on_response(ChannelId channel, Correlation correlation, const Response& response, Turn& turn) {
    markers_.on_response(channel, correlation, get_if<WriteTxnMarkersResponse>(&response), transactions_.coordinator,
                         turn);
  }

  /// Completes writes that are committed, appends new ones, sends markers, until nothing moves.
  void settle(ReplicaManager& replicas, Turn& turn);
  /// settle() would find nothing to do, unless a log of theirs was touched.
  bool at_rest(const MetadataImage& image) const {
    return !groups_.coordinator.has_writes() && !groups_.coordinator.has_marked() &&
           !transactions_.coordinator.has_writes() && !markers_.awake(transactions_.coordinator, image);
  }

  const GroupCoordinator& groups() const { return groups_.coordinator; }
  const TransactionCoordinator& transactions() const { return transactions_.coordinator; }

  friend bool operator==(const CoordinatorHost&, const CoordinatorHost&) = default;
  FIELDS(self_, verifies_, groups_, transactions_, markers_, next_serial_)

 private:
  /// A coordinator with its log. All that follows is the same for each of them (coordinator_host.cpp).
  template <class Coordinator>
  struct Hosted {
    Coordinator coordinator;
    CoordinatorLog log;
    TimerKind timers = TimerKind::count;
    friend bool operator==(const Hosted&, const Hosted&) = default;
    FIELDS(coordinator, log, timers)
  };
  template <class Coordinator>
  void apply(Hosted<Coordinator>& hosted, const std::vector<ReplicaManager::Transition>& transitions, bool at_once,
             Duration spent, ReplicaManager& replicas, Turn& turn);
  template <class Coordinator>
  void resign(Hosted<Coordinator>& hosted, TopicPartition tp, Turn& turn);
  template <class Coordinator>
  void on_log_timer(Hosted<Coordinator>& hosted, TimerKey key, ReplicaManager& replicas, Turn& turn);
  template <class Coordinator>
  void finish_loads(Hosted<Coordinator>& hosted, bool long_ago, ReplicaManager& replicas, Turn& turn);
  template <class Coordinator>
  void commit(Hosted<Coordinator>& hosted, TopicPartition tp, const ReplicaManager& replicas, Turn& turn);
  template <class Coordinator>
  bool append_all(Hosted<Coordinator>& hosted, ReplicaManager& replicas, Turn& turn);
  template <class Coordinator>
  void append(Hosted<Coordinator>& hosted, PendingWrite&& write, ReplicaManager& replicas, Turn& turn);

  BrokerId self_;
  bool verifies_ = true;  // transaction.partition.verification.enable
  Hosted<GroupCoordinator> groups_;
  Hosted<TransactionCoordinator> transactions_;
  MarkerSender markers_;
  std::uint32_t next_serial_ = 0;
};

}  // namespace kafkasim::core
