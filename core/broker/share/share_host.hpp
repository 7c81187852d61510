// Everything that a broker does for share groups (KIP-932). It exists only if the scenario has a share group.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/fields.hpp"
#include "core/broker/share/share_coordinator.hpp"
#include "core/broker/share/share_group_coordinator.hpp"
#include "core/broker/share/share_partition_manager.hpp"
#include "core/broker/share/state_persister.hpp"

namespace kafkasim::core {

/// Routes the broker's events to the group coordinator, the share coordinator and the share-partitions. The broker must
/// call settle() at the end of every turn.
class ShareHost {
 public:
  ShareHost(const Catalogue& names, const ShareBrokerConfig& config);
  void set_group_config(GroupId group, const ShareGroupConfig& config) { settings_.groups[group] = config; }

  /// For the APIs whose handler is ApiHandler::share.
  void on_request(RequestToken from, const Request& request, ReplicaManager& replicas, Turn& turn);
  void on_connection_closed(std::uint32_t connection, ReplicaManager& replicas, Turn& turn);
  /// For TimerKind::share.
  void on_timer(TimerKey key, ReplicaManager& replicas, Turn& turn);
  /// Follows changes of leadership. `at_once`: the broker has led for long, so loading takes no time.
  void apply(const std::vector<ReplicaManager::Transition>& transitions, bool at_once, ReplicaManager& replicas,
             Turn& turn);
  /// The broker no longer leads the partition.
  void resign(TopicPartition tp, const Catalogue& names);
  /// The broker passes it the events of the connections that it owns.
  StatePersister& persister() { return persister_; }

  /// Does the work that the turn has made due, and sets the timer. Its writes may give the other coordinators work.
  void settle(ReplicaManager& replicas, Turn& turn);

  const ShareGroupCoordinator& groups() const { return groups_; }
  const ShareCoordinator& coordinator() const { return coordinator_; }
  const SharePartitionManager& partitions() const { return partitions_; }

  friend bool operator==(const ShareHost&, const ShareHost&) = default;
  FIELDS(settings_, groups_, coordinator_, partitions_, persister_, armed_)

 private:
  ShareContext begin_change(ReplicaManager& replicas, Turn& turn);
  void on_high_watermark(TopicPartition tp, const ShareContext& context);
  void on_completed(const StatePersister::Completed& completed, const ShareContext& context);

  ShareSettings settings_;
  ShareGroupCoordinator groups_;
  ShareCoordinator coordinator_;
  SharePartitionManager partitions_;
  StatePersister persister_;
  Instant armed_ = kNever;  // no deadline is earlier
};

}  // namespace kafkasim::core
