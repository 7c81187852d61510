// The fixes for weak replication: acknowledged records that are lost, and internal topics with too few replicas.
// A row stands with the problem that it cures, whichever key it changes. fix.hpp explains the form of a row.
#include "sim/advice/fixes/table/sections.hpp"

namespace kafkasim::sim::fixes {

std::span<const Fix> replication_fixes() {
  using enum Cause;
  static constexpr Fix kFixes[] = {
      Fix{{acked_by_leader_alone, acked_by_the_socket, zombie_leader, isr_shrunk_to_one},
          set(of::producer, "config.acks", "all")},
      Fix{{acked_by_leader_alone, acked_by_the_socket, zombie_leader}, set(of::producer, "config.acks", "all")}.with(
          raise(of::topic, "config.min.insync.replicas", "2")),
      Fix{{isr_shrunk_to_one, unclean_election, last_replica_standing}, raise(of::topic, "replication.factor", "3")}
          .with(raise(of::topic, "config.min.insync.replicas", "2")),
      Fix{{coordinator_unavailable}, raise(of::cluster, "config.offsets.topic.replication.factor", "3")},
      Fix{{coordinator_unavailable, leader_silent},
          lower(of::cluster, "config.broker.session.timeout.ms", "3000").only_if(when::has_kraft_failover)}
          .with(kFastBrokerHeartbeat),
      Fix{{coordinator_unavailable}, raise(of::cluster, "config.transaction.state.log.replication.factor", "3")},
      Fix{{no_offsets_topic, no_transactions_topic}, set(of::cluster, "brokers", "3")},
      // This cause means acks=0, so acks=1 is an improvement. An acknowledged record can still have only one copy.
      Fix{{acked_by_the_socket}, set(of::producer, "config.acks", "1")}.weakens("cost.one-copy"),
      Fix{{isr_shrunk_to_one, last_replica_standing, unclean_election, acked_by_leader_alone, acked_by_the_socket,
           zombie_leader, unclean_election_by_hand},
          set(of::topic, "config.min.insync.replicas", "2")},
      Fix{{unclean_election_by_hand}, set(of::unclean_election, "type", "preferred")},
      Fix{{never_flushed_anywhere, isr_shrunk_to_one, last_replica_standing, acked_by_leader_alone, only_one_copy},
          set(of::topic, "config.flush.messages", "1")},
      Fix{{unclean_election, acked_by_leader_alone, zombie_leader, isr_shrunk_to_one},
          set(of::topic, "config.unclean.leader.election.enable", "false")},
      Fix{{never_flushed_anywhere}, set(of::topic, "config.min.insync.replicas", "3")},
      Fix{{never_flushed_anywhere}, set(of::cluster, "disk.writeback", "5s")},
      Fix{{only_one_copy}, set(of::topic, "replication.factor", "3")},
      Fix{{only_one_copy}, set(of::topic, "assignment", to::three_replicas).only_if(when::has_explicit_assignment)},
      Fix{{only_one_copy}, set(of::cluster, "config.offsets.topic.replication.factor", "3")},
      Fix{{unclean_election, unclean_election_by_hand, last_in_sync_replica_away, min_isr_not_met},
          raise(of::cluster, "config.replica.lag.time.max.ms", "60000")},
      Fix{{min_isr_not_met, last_in_sync_replica_away, leader_dead_until_session_ends},
          set(of::rolling_restart, "between", "15s")},
      // The cluster has too few brokers to create an internal topic. With one replica, one broker is enough.
      Fix{{no_offsets_topic}, set(of::cluster, "config.offsets.topic.replication.factor", "1")},
      Fix{{no_transactions_topic}, set(of::cluster, "config.transaction.state.log.replication.factor", "1")},
  };
  return kFixes;
}

}  // namespace kafkasim::sim::fixes
