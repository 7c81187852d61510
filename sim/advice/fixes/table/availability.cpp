// The fixes for partitions and groups that are unavailable, because too many replicas or clients are down at once.
// A row stands with the problem that it cures, whichever key it changes. fix.hpp explains the form of a row.
#include "sim/advice/fixes/table/sections.hpp"

namespace kafkasim::sim::fixes {

std::span<const Fix> availability_fixes() {
  using enum Cause;
  static constexpr Fix kFixes[] = {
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
      // A rolling restart waits until all replicas are in sync. With three replicas, min.insync.replicas=3 would still
      // reject writes while one broker restarts, so the prerequisite lowers a higher value to 2.
      Fix{{all_replicas_away, min_isr_not_met, last_in_sync_replica_away, unclean_election},
          set(of::rolling_restart, "next.when", "under_replicated() == 0")}
          .with(lower(of::topic, "config.min.insync.replicas", "2")),
      Fix{{client_not_running, initial_rebalance_delay}, set(of::simultaneous_restart, "one_by_one", "true")},
  };
  return kFixes;
}

}  // namespace kafkasim::sim::fixes
