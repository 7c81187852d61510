// The fixes for lost records and for partitions without enough replicas, and those of mirrors, retention, quotas and
// reassignments.
#include "sim/advice/fixes/table/sections.hpp"

namespace kafkasim::sim::fixes {

std::span<const Fix> replication_fixes() {
  using enum Cause;
  static constexpr Fix kFixes[] = {
      // Too few available replicas or clients
      Fix{{all_replicas_away, min_isr_not_met, last_in_sync_replica_away, disk_failed},
          set(of::topic, "replication.factor", "3")},
      Fix{{all_replicas_away, min_isr_not_met},
          set(of::topic, "assignment", to::three_replicas).only_if(when::has_explicit_assignment)},
      Fix{{all_replicas_away, min_isr_not_met, last_in_sync_replica_away, never_flushed_anywhere, data_deleted},
          set(of::topic, "assignment", to::replicas_across_racks).only_if(when::has_replicas_in_one_rack)},
      Fix{{all_replicas_away, min_isr_not_met, last_in_sync_replica_away, never_flushed_anywhere,
           coordinator_unavailable, last_replica_standing, no_controller_majority},
          set(of::cluster, "racks", to::three_racks).only_if(when::has_one_or_two_racks)}
          .after_a_fault(),
      Fix{{client_not_running, dead_member_until_session_ends},
          set(of::group, "rack", to::all_racks).only_if(when::is_in_one_of_several_racks)},
      Fix{{all_replicas_away, min_isr_not_met},
          raise(of::topic, "replication.factor", to::replica_on_each_broker).only_if(when::has_spare_brokers)},
      Fix{{all_replicas_away, min_isr_not_met}, kOneMoreReplica}.with(kOneMoreBroker),
      Fix{{all_replicas_away, min_isr_not_met}, kOneMoreAssignedReplica}.with(kOneMoreBroker),
      Fix{{all_replicas_away, min_isr_not_met, last_in_sync_replica_away, no_controller_majority, broker_starting},
          set(of::simultaneous_restart, "one_by_one", "true")}
          .with(set(of::simultaneous_restart, "next.when", "under_replicated() == 0")),
      Fix{{all_replicas_away, min_isr_not_met, last_in_sync_replica_away, unclean_election},
          set(of::rolling_restart, "next.when", "under_replicated() == 0")}
          .with(lower(of::topic, "config.min.insync.replicas", "2")),
      Fix{{client_not_running, initial_rebalance_delay}, set(of::simultaneous_restart, "one_by_one", "true")},

      // Compaction, and clients that are slow or do not poll
      Fix{{compacted}, raise(of::topic, "config.min.compaction.lag.ms", "3600000")},
      Fix{{compacted}, set(of::topic, "config.cleanup.policy", "delete")},
      Fix{{one_round_trip_at_a_time},
          set(of::producer, "config.enable.idempotence", "false").only_if(when::is_idempotent_librdkafka)}
          .weakens("cost.no-idempotence"),
      Fix{{not_yet_cleaned}, lower(of::topic, "config.segment.ms", "60000")},
      Fix{{not_polling}, set(of::group, "poll.every", "0ms")},
      Fix{{not_polling, poll_interval_exceeded},
          lower(of::group, "config.max.poll.interval.ms", "5000").only_if(when::has_several_members)}
          .after_a_fault(),

      // Acknowledged records that are lost, and internal topics with too few replicas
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
      Fix{{no_offsets_topic}, set(of::cluster, "config.offsets.topic.replication.factor", "1")},
      Fix{{no_transactions_topic}, set(of::cluster, "config.transaction.state.log.replication.factor", "1")},

      // Mirroring to a second cluster
      Fix{{mirror_is_asynchronous}, set(of::mirror, "config.max.partition.fetch.bytes", "52428800")},
      Fix{{mirror_resumed_from_saved_position}, set(of::mirror, "config.exactly.once.source.support", "enabled")},
      Fix{{mirror_resumed_from_saved_position}, set(of::mirror, "config.offset.flush.interval.ms", "1000")},
      Fix{{checkpoint_is_old, failover_without_offsets},
          set(of::mirror, "config.emit.checkpoints.interval.seconds", "1")},
      Fix{{checkpoint_is_old}, set(of::mirror, "config.sync.group.offsets.interval.seconds", "1")},
      Fix{{offset_translation_rounds_down}, set(of::mirror, "config.offset.lag.max", "0")},
      Fix{{failover_without_offsets}, set(of::mirror, "config.sync.group.offsets.enabled", "true")},
      Fix{{failover_without_offsets}, set(of::group, "config.auto.offset.reset", "earliest")},
      Fix{{failover_before_the_next_commit}, lower(of::group, "config.auto.commit.interval.ms", "1000")},

      // Damaged logs, and defects of older releases. The key `kafka` selects a release without the defect.
      Fix{{log_damaged}, set(of::topic, "replication.factor", "3")},
      Fix{{log_damaged}, set(of::topic, "assignment", to::three_replicas).only_if(when::has_explicit_assignment)},
      Fix{{many_logs_to_load}, set(of::cluster, "config.num.recovery.threads.per.data.dir", "8")},
      Fix{{truncated_to_high_watermark}, set(of::scenario, "kafka", "0.11")},
      Fix{{truncated_to_high_watermark, leader_epoch_not_recorded, single_truncation_round,
           joined_isr_below_epoch_start},
          set(of::scenario, "kafka", "2.0.1")},
      Fix{{follower_missed_leader_epoch, truncation_by_outdated_leader}, set(of::scenario, "kafka", "2.1")},
      Fix{{outdated_isr_expansion}, set(of::scenario, "kafka", "3.5").only_if(when::isr_ignores_broker_epoch)},
      Fix{{truncation_not_detected}, set(of::scenario, "kafka", "2.3")},
      Fix{{truncation_not_detected, truncated_to_high_watermark},
          set(of::topic, "config.unclean.leader.election.enable", "false")},
      Fix{{last_batch_compacted}, set(of::scenario, "kafka", "4.0").only_if(when::cleaner_removes_last_batch)},
      Fix{{truncated_to_high_watermark, leader_epoch_not_recorded, single_truncation_round,
           joined_isr_below_epoch_start, follower_missed_leader_epoch, outdated_isr_expansion},
          set(of::topic, "config.min.insync.replicas", "2")},
      Fix{{isr_shrunk_to_one, last_replica_standing, never_flushed_anywhere, data_deleted},
          set(of::scenario, "kafka", "4.1").only_if(when::lacks_eligible_leader_replicas)},

      // Brokers that have lost their data
      Fix{{data_deleted}, set(of::topic, "replication.factor", "3")},
      Fix{{data_deleted}, set(of::topic, "assignment", to::three_replicas).only_if(when::has_explicit_assignment)},
      Fix{{data_deleted}, set(of::topic, "config.min.insync.replicas", "2")},
      Fix{{data_deleted}, set(of::cluster, "features.eligible.leader.replicas.version", "1")},

      // Retention, timestamps and full disks
      Fix{{wrong_clock, retention_by_size_or_age, retention_faster_than_reader, retention_before_the_reader},
          set(of::topic, "config.retention.ms", "-1")},
      Fix{{wrong_clock, retention_by_size_or_age}, set(of::topic, "config.message.timestamp.type", "LogAppendTime")},
      Fix{{time_refused}, set(of::topic, "config.message.timestamp.type", "LogAppendTime")},
      Fix{{time_refused}, set(of::topic, "config.message.timestamp.after.max.ms", "9223372036854775807")},
      Fix{{disk_full}, set(of::cluster, "disk.capacity", to::ten_times_the_disk).only_if(when::has_disk_capacity)},
      Fix{{disk_full}, set(of::largest_topic, "config", to::quarter_of_the_disk).only_if(when::has_disk_capacity)}
          .with(lower(of::cluster, "config.log.retention.check.interval.ms", "10000"))
          .risks("risk.retention"),
      Fix{{retention_faster_than_reader, retention_before_the_reader},
          set(of::topic, "config.retention.ms", to::ten_times_the_retention)},
      Fix{{retention_by_size_or_age, retention_faster_than_reader}, set(of::topic, "config.retention.bytes", "-1")},

      // Quotas, and rollbacks to an older version
      Fix{{quota_exceeded, reported_failed_yet_stored, retry_after_lost_answer},
          set(of::producer_quota, "producer_byte_rate", "none")}
          .weakens("cost.no-quota"),
      Fix{{quota_exceeded}, set(of::consumer_quota, "consumer_byte_rate", "none")}.weakens("cost.no-quota"),
      Fix{{quota_exceeded}, set(of::request_quota, "request_percentage", "none")}.weakens("cost.no-quota"),
      Fix{{version_too_old}, set(of::rollback, "version", to::newest_version)},

      // Reassignments and deleted topics
      Fix{{reassignment_throttled, throttle_below_traffic},
          set(of::throttled_reassignment, "throttle", to::ten_times_the_throttle).only_if(when::can_raise_throttle)}
          .weakens("cost.faster-copy"),
      Fix{{reassignment_throttled, throttle_below_traffic}, set(of::throttled_reassignment, "throttle", "none")}
          .weakens("cost.faster-copy"),
      Fix{{reassignment_throttled, throttle_below_traffic, reassignment_copies_the_log},
          raise(of::cluster, "config.num.replica.fetchers", "4")},
      Fix{{reassignment_copies_the_log}, raise(of::cluster, "config.replica.fetch.max.bytes", "10485760")},
      Fix{{reassignment_copies_the_log}, raise(of::cluster, "network.bandwidth", "10Gbit/s")},
      Fix{{topic_recreated}, set(of::group, "config.auto.offset.reset", "earliest")},
      Fix{{topic_deleted, topic_recreated}, set(of::cluster, "config.delete.topic.enable", "false")}.weakens(
          "cost.no-deletion"),
  };
  return kFixes;
}

}  // namespace kafkasim::sim::fixes
