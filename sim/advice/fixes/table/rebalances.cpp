// The fixes for long rebalances, and for consumers that an error has ended.
// A row stands with the problem that it cures, whichever key it changes. fix.hpp explains the form of a row.
#include "sim/advice/fixes/table/sections.hpp"

namespace kafkasim::sim::fixes {

std::span<const Fix> rebalance_fixes() {
  using enum Cause;
  static constexpr Fix kFixes[] = {
      // A member joins while another member stalls
      Fix{{join_during_stall},
          set(of::group, "config.partition.assignment.strategy", "cooperative-sticky")
              .only_if(when::uses_classic_protocol)},
      Fix{{join_during_stall},
          lower(of::group, "config.session.timeout.ms", "10000").only_if(when::uses_classic_protocol)}
          .with(kUsualHeartbeat),

      // The assignor, heartbeats and session timeouts
      Fix{{heard_with_the_next_heartbeat, busy_member_holds_the_rebalance, rebalance_before_the_next_commit},
          set(of::group, "config.partition.assignment.strategy", "cooperative-sticky")
              .only_if(when::uses_classic_protocol)},
      Fix{{two_step_hand_over},
          set(of::group, "config.partition.assignment.strategy", "sticky").only_if(when::uses_classic_protocol)},
      Fix{{rebalance_before_the_next_commit},
          set(of::group, "config.partition.assignment.strategy", "range").only_if(when::uses_classic_protocol)},
      Fix{{rebalance_before_the_next_commit}, set(of::group, "on.revoked", "commit")},
      Fix{{heard_with_the_next_heartbeat, two_step_hand_over, assigned_with_the_next_heartbeat},
          lower(of::group, "config.heartbeat.interval.ms", "1000").only_if(when::uses_classic_protocol)},
      Fix{{heard_with_the_next_heartbeat, two_step_hand_over, dead_member_until_session_ends,
           two_members_with_one_instance_id, rebalance_before_the_next_commit},
          set(of::group, "static", "true")},
      Fix{{dead_member_until_session_ends, static_member_away, instance_id_not_released, client_not_running,
           client_cut_off},
          lower(of::group, "config.consumer.session.timeout.ms", "10000").only_if(when::uses_consumer_protocol)}
          .with(lower(of::cluster, "config.group.consumer.min.session.timeout.ms", "10000")),
      Fix{{session_expired_while_alive},
          raise(of::group, "config.consumer.session.timeout.ms", "90000").only_if(when::uses_consumer_protocol)}
          .with(raise(of::cluster, "config.group.consumer.max.session.timeout.ms", "90000")),
      Fix{{assigned_with_the_next_heartbeat, dead_member_until_session_ends},
          lower(of::group, "config.consumer.heartbeat.interval.ms", "1000").only_if(when::uses_consumer_protocol)}
          .with(lower(of::cluster, "config.group.consumer.min.heartbeat.interval.ms", "1000")),

      // Members that revoke or receive their partitions late
      Fix{{busy_member_delays_reconciliation, revocation_timed_out}, lower(of::group, "config.max.poll.records", "20")},
      Fix{{busy_member_delays_reconciliation}, set(of::group, "poll.every", "0ms")},
      Fix{{revocation_timed_out}, raise(of::group, "config.max.poll.interval.ms", "1800000")},
      Fix{{assignment_waits_for_wall_clock},
          set(of::group, "config.consumer.assignment.interval.ms", "0").only_if(when::uses_consumer_protocol)},
      Fix{{assignment_waits_for_wall_clock},
          set(of::group, "config.share.assignment.interval.ms", "0").only_if(when::is_share_group)},
      Fix{{instance_id_not_released}, set(of::group, "static", "false")},
      Fix{{uneven_assignment},
          set(of::group, "config.group.remote.assignor", "uniform").only_if(when::uses_consumer_protocol)},
      Fix{{listener_takes_long, revocation_timed_out}, set(of::group, "on.revoked", "0s")},
      Fix{{listener_takes_long}, set(of::group, "on.assigned", "0s")},
      Fix{{listener_takes_long}, set(of::group, "static", "true").only_if(when::has_several_members)},
      Fix{{listener_takes_long, busy_member_holds_the_rebalance},
          set(of::group, "config.group.protocol", "consumer").only_if(when::uses_classic_protocol)},
      Fix{{listener_takes_long},
          set(of::group, "config.partition.assignment.strategy", "cooperative-sticky")
              .only_if(when::uses_classic_protocol)},

      // Static members, and commits during a rebalance
      Fix{{static_member_away},
          lower(of::group, "config.session.timeout.ms", "10000").only_if(when::uses_classic_protocol)}
          .with(kUsualHeartbeat),
      Fix{{static_member_away}, set(of::group, "static", "false")},
      Fix{{rebalance_before_the_next_commit, two_members_with_one_instance_id}, set(of::group, "commit", "sync")},
      Fix{{two_members_with_one_instance_id},
          set(of::group, "members.2.config.group.instance.id", to::second_instance_id)},
      Fix{{two_members_with_one_instance_id}, set(of::group, "static", "true").only_if(when::has_several_members)}.with(
          set(of::group, "config.group.instance.id", "null")),

      // Errors and records that end or block a consumer
      Fix{{reader_ended}, set(of::group, "on.commit.error", "continue").only_if(when::ends_at_failed_commit)},
      Fix{{reader_ended, fatal_client_error}, set(of::group, "on.error", "retry")},
      Fix{{failing_record, ended_by_a_record, given_up_by_the_application},
          set(of::group, "on.failure.then", to::dead_letters_in_unused_topic).only_if(when::has_unused_topic)},
      Fix{{failing_record, ended_by_a_record, given_up_by_the_application},
          set(of::group, "on.failure.then", "dead_letter(dead-letters)").only_if(when::lacks_topic_for_dead_letters)}
          .with(set(of::new_dead_letter_topic, "", "{}")),
      Fix{{failing_record, ended_by_a_record}, set(of::group, "on.failure.then", "skip")},
      Fix{{failing_record}, set(of::group, "on.failure.backoff", "10ms")},
      Fix{{reader_ended, offset_out_of_range, retention_faster_than_reader},
          set(of::group, "config.auto.offset.reset", "earliest")},
      Fix{{offset_out_of_range}, set(of::group, "config.auto.offset.reset", "latest")},
  };
  return kFixes;
}

}  // namespace kafkasim::sim::fixes
