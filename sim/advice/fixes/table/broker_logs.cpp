// The fixes for the logs of brokers that are damaged, wrongly truncated or deleted.
// A row stands with the problem that it cures, whichever key it changes. fix.hpp explains the form of a row.
#include "sim/advice/fixes/table/sections.hpp"

namespace kafkasim::sim::fixes {

std::span<const Fix> broker_log_fixes() {
  using enum Cause;
  static constexpr Fix kFixes[] = {
      // Damaged logs, and logs that take long to load
      Fix{{log_damaged}, set(of::topic, "replication.factor", "3")},
      Fix{{log_damaged}, set(of::topic, "assignment", to::three_replicas).only_if(when::has_explicit_assignment)},
      Fix{{many_logs_to_load}, set(of::cluster, "config.num.recovery.threads.per.data.dir", "8")},

      // Defects of older releases. The key `kafka` selects a release without the defect.
      // KIP-101: a follower truncates its log by leader epoch, and not to its high watermark.
      Fix{{truncated_to_high_watermark}, set(of::scenario, "kafka", "0.11")},
      // Release 2.0.1 has KIP-101 and three corrections:
      // - KIP-279: a follower truncates in several rounds, until it finds an epoch that both logs have.
      // - KAFKA-7415: a leader records its epoch when it is elected.
      // - KAFKA-7128: a follower must reach the start of the leader's epoch to join the ISR.
      Fix{{truncated_to_high_watermark, leader_epoch_not_recorded, single_truncation_round,
           joined_isr_below_epoch_start},
          set(of::scenario, "kafka", "2.0.1")},
      // KIP-320 for brokers: a leader rejects a request that has another leader epoch than its own.
      Fix{{follower_missed_leader_epoch, truncation_by_outdated_leader}, set(of::scenario, "kafka", "2.1")},
      // KIP-903: the controller rejects a new ISR member whose broker epoch is outdated.
      Fix{{outdated_isr_expansion}, set(of::scenario, "kafka", "3.5").only_if(when::isr_ignores_broker_epoch)},
      // KIP-320 for clients: a consumer validates its position with each new leader.
      Fix{{truncation_not_detected}, set(of::scenario, "kafka", "2.3")},
      Fix{{truncation_not_detected, truncated_to_high_watermark},
          set(of::topic, "config.unclean.leader.election.enable", "false")},
      // KAFKA-17076: the log cleaner keeps the last batch, so a new replica reaches the same log end offset.
      Fix{{last_batch_compacted}, set(of::scenario, "kafka", "4.0").only_if(when::cleaner_removes_last_batch)},
      Fix{{truncated_to_high_watermark, leader_epoch_not_recorded, single_truncation_round,
           joined_isr_below_epoch_start, follower_missed_leader_epoch, outdated_isr_expansion},
          set(of::topic, "config.min.insync.replicas", "2")},
      // KIP-966: a new cluster keeps eligible leader replicas, which can be elected when the ISR is empty.
      Fix{{isr_shrunk_to_one, last_replica_standing, never_flushed_anywhere, data_deleted},
          set(of::scenario, "kafka", "4.1").only_if(when::lacks_eligible_leader_replicas)},

      // Brokers that have lost their data
      Fix{{data_deleted}, set(of::topic, "replication.factor", "3")},
      Fix{{data_deleted}, set(of::topic, "assignment", to::three_replicas).only_if(when::has_explicit_assignment)},
      Fix{{data_deleted}, set(of::topic, "config.min.insync.replicas", "2")},
      // This feature enables eligible leader replicas (KIP-966).
      Fix{{data_deleted}, set(of::cluster, "features.eligible.leader.replicas.version", "1")},
  };
  return kFixes;
}

}  // namespace kafkasim::sim::fixes
