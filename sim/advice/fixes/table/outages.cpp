// The fixes for slow failovers, missing controllers and open transactions.
// A row stands with the problem that it cures, whichever key it changes. fix.hpp explains the form of a row.
#include "sim/advice/fixes/table/sections.hpp"

namespace kafkasim::sim::fixes {

std::span<const Fix> outage_fixes() {
  using enum Cause;
  static constexpr Fix kFixes[] = {
      // Clients and leaders that notice a failure late
      Fix{{leader_silent_not_reset, broker_unavailable}, lower(of::group, "config.request.timeout.ms", "10000")},
      Fix{{former_leader}, lower(of::group, "config.metadata.max.age.ms", "10000")},
      Fix{{no_failover}, lower(of::cluster, "config.replica.lag.time.max.ms", "10000")},

      // The sessions of brokers
      Fix{{leader_dead_until_session_ends, disk_full, isr_waits_for_the_slowest, leader_silent_not_reset,
           controller_down, last_in_sync_replica_away, min_isr_not_met, delivery_timeout_too_short, only_one_copy,
           disk_failed},
          lower(of::cluster, "config.broker.session.timeout.ms", "3000").only_if(when::has_kraft_failover)}
          .with(kFastBrokerHeartbeat)
          .after_a_fault(),
      Fix{{leader_dead_until_session_ends, disk_full, isr_waits_for_the_slowest, leader_silent_not_reset,
           controller_session, broker_session_restarted, only_one_copy, disk_failed},
          lower(of::cluster, "config.zookeeper.session.timeout.ms", "6000").only_if(when::uses_zookeeper)}
          .after_a_fault(),
      Fix{{zombie_leader, former_leader},
          raise(of::cluster, "config.broker.session.timeout.ms", "9000").only_if(when::has_kraft_failover)},
      Fix{{zombie_leader, former_leader},
          raise(of::cluster, "config.zookeeper.session.timeout.ms", "60000").only_if(when::uses_zookeeper)},
      Fix{{broker_session_restarted},
          lower(of::cluster, "config.broker.session.timeout.ms", "3000").only_if(when::has_kraft_failover)}
          .with(kFastBrokerHeartbeat),

      // The controller quorum and ZooKeeper
      Fix{{no_controller_majority, controller_down},
          set(of::cluster, "controllers", to::next_odd_controllers).only_if(when::uses_kraft)},
      Fix{{no_controller_majority, controller_election, broker_session_restarted},
          set(of::cluster, "combined", "false").only_if(when::has_combined_nodes)},
      Fix{{controller_election, former_controller},
          lower(of::cluster, "config.controller.quorum.fetch.timeout.ms", "1000")}
          .weakens("cost.early-elections"),
      Fix{{controller_election}, raise(of::cluster, "config.controller.quorum.election.timeout.ms", "5000")},
      Fix{{zookeeper_unavailable}, set(of::cluster, "zookeeper", to::next_odd_servers).only_if(when::uses_zookeeper)},
      Fix{{no_controller_majority, zookeeper_unavailable}, lower(of::topic, "config.min.insync.replicas", "1")}.weakens(
          "cost.one-in-sync"),
      Fix{{no_controller_majority, zookeeper_unavailable, controller_session}, set(of::producer, "config.acks", "1")}
          .weakens("cost.one-copy"),

      // Clients that wait for a failed or former leader
      Fix{{leader_silent_not_reset, leader_silent, former_leader},
          lower(of::producer, "config.request.timeout.ms", "10000")},
      // A consumer gets the records sooner only if both clients leave the former leader.
      Fix{{leader_silent_not_reset}, lower(of::producer, "config.request.timeout.ms", "10000")}.with(
          lower(of::reader, "config.request.timeout.ms", "10000")),
      Fix{{former_leader}, lower(of::producer, "config.request.timeout.ms", "10000")}.with(
          lower(of::reader, "config.metadata.max.age.ms", "10000")),
      Fix{{leader_dead_until_session_ends, controller_down, last_in_sync_replica_away},
          lower(of::producer, "config.request.timeout.ms", "5000")},

      // Writes that wait for in-sync replicas
      Fix{{follower_paused_at_a_new_leader}, lower(of::cluster, "config.replica.fetch.backoff.ms", "100")},
      Fix{{isr_waits_for_the_slowest}, lower(of::cluster, "config.replica.lag.time.max.ms", "3000")}.after_a_fault(),
      Fix{{isr_waits_for_the_slowest}, lower(of::cluster, "config.replica.lag.time.max.ms", "10000")}.after_a_fault(),
      Fix{{isr_waits_for_the_slowest}, raise(of::producer, "config.request.timeout.ms", "30000")}
          .with(kUsualDeliveryTimeout)
          .after_a_fault(),
      Fix{{isr_waits_for_the_slowest, min_isr_not_met, leader_dead_until_session_ends, slow_disk, lossy_link,
           controller_down, leader_silent_not_reset, last_in_sync_replica_away, delivery_timeout_too_short,
           one_round_trip_at_a_time},
          set(of::producer, "config.acks", "1")}
          .weakens("cost.one-copy"),
      Fix{{min_isr_not_met, isr_waits_for_the_slowest}, set(of::topic, "config.min.insync.replicas", "1")}.weakens(
          "cost.one-in-sync"),
      Fix{{min_isr_not_met}, set(of::topic, "config.min.insync.replicas", "2")},
      Fix{{last_in_sync_replica_away, leader_dead_until_session_ends, controller_down},
          set(of::topic, "config.unclean.leader.election.enable", "true")}
          .weakens("cost.may-lose"),
      // KAFKA-12670: the KRaft controller obeys unclean.leader.election.enable.
      Fix{{last_in_sync_replica_away},
          set(of::scenario, "kafka", "3.9").only_if(when::ignores_unclean_election_setting)}
          .weakens("cost.may-lose"),

      // Transactions
      Fix{{open_transaction, pending_offsets},
          set(of::successor, "config.transactional.id", to::transactional_id_of_producer)}
          .with(set(of::pipeline_of_successor, "delivery", "transactional")),
      Fix{{open_transaction, pending_offsets}, lower(of::producer, "config.transaction.timeout.ms", "10000")},
      Fix{{open_transaction, transaction_timed_out},
          set(of::producer, "transaction.every", "100ms").only_if(when::has_transaction_loop)},
      Fix{{hanging_transaction}, set(of::cluster, "config.transaction.partition.verification.enable", "true")},
      Fix{{open_transaction, hanging_transaction}, set(of::group, "config.isolation.level", "read_uncommitted")}
          .weakens("cost.aborted-records"),
      Fix{{fenced_by_its_twin}, set(of::producer, "config.transactional.id", to::unused_transactional_id)},
      Fix{{transaction_timed_out}, raise(of::producer, "config.transaction.timeout.ms", "900000")},
  };
  return kFixes;
}

}  // namespace kafkasim::sim::fixes
