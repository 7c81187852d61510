// The fixes for records that consumers skip or repeat, and for members that leave their group.
// A row stands with the problem that it cures, whichever key it changes. fix.hpp explains the form of a row.
#include "sim/advice/fixes/table/sections.hpp"

namespace kafkasim::sim::fixes {

std::span<const Fix> consumer_fixes() {
  using enum Cause;
  static constexpr Fix kFixes[] = {
      // Commits and members that the coordinator rejects
      Fix{{generation_outdated}, set(of::group, "commit", "auto")},
      Fix{{group_is_full}, raise(of::cluster, "config.group.max.size", "1000").only_if(when::uses_classic_protocol)},
      Fix{{group_is_full},
          raise(of::cluster, "config.group.consumer.max.size", "1000").only_if(when::uses_consumer_protocol)},

      // Commits that are missing or too frequent, and new partitions that a consumer notices late
      Fix{{commits_expired}, raise(of::cluster, "config.offsets.retention.minutes", "10080")},
      // KIP-211: the offsets of a group do not expire while the group has members.
      Fix{{commits_expired}, set(of::scenario, "kafka", "2.1").only_if(when::expires_offsets_of_active_groups)},
      Fix{{commits_lost}, set(of::cluster, "config.offsets.topic.replication.factor", "3")},
      Fix{{nothing_committed}, set(of::group, "commit", "sync")},
      Fix{{nothing_committed, commit_for_each_record}, set(of::group, "commit", "auto")},
      Fix{{commit_for_each_record}, set(of::group, "commit", "sync")},
      Fix{{partition_not_seen}, lower(of::group, "config.metadata.max.age.ms", "10000")},

      // Pipelines, which consume, process and produce
      Fix{{output_before_offsets, offsets_before_output, went_on_after_an_abort},
          set(of::pipeline, "delivery", "transactional")},
      Fix{{offsets_before_output}, set(of::pipeline, "delivery", "at_least_once")},
      Fix{{output_before_offsets}, set(of::pipeline, "delivery", "at_most_once")},
      Fix{{state_restore},
          set(of::stateful_pipeline, "state.store.num.standby.replicas", to::all_other_members)
              .only_if(when::has_several_members)},
      Fix{{state_restore}, set(of::stateful_pipeline, "state.store.persistent", "true")},
      Fix{{went_on_after_an_abort}, set(of::pipeline, "on.abort", "seek")},
      Fix{{aborted_input_was_read}, set(of::pipeline, "consumer.config.isolation.level", "read_committed")},
      Fix{{transaction_timed_out}, set(of::pipeline, "transaction.every", "10 records")},

      // Message queues other than Kafka, such as SQS
      Fix{{queue_not_flushed, queue_away}, set(of::queue, "kind", "quorum")},
      Fix{{hidden_for_too_short},
          set(of::queue, "visibility.timeout", to::ten_times_the_visibility).only_if(when::has_visibility_timeout)},
      Fix{{queue_saved_later}, set(of::queue, "saves", "always")},
      Fix{{pending_until_claimed}, set(of::queue_consumers, "claim", "60s")},
      Fix{{unconfirmed_in_hand, hidden_for_too_short}, set(of::queue_consumers, "confirm", "each")},
      Fix{{unconfirmed_in_hand, hidden_for_too_short}, set(of::queue_consumers, "prefetch", "1")},
      Fix{{taken_by_whoever_is_free}, set(of::queue, "single.active.consumer", "true")},

      // The start position without a committed offset, and the offset store, session and fetches of librdkafka
      Fix{{no_offset_and_latest, commits_expired, nothing_committed, commits_gone, commits_lost, partition_not_seen},
          set(of::group, "config.auto.offset.reset", "earliest")},
      Fix{{offset_stored_before_processing}, set(of::group, "config.enable.auto.offset.store", "false")},
      Fix{{client_session_expired}, raise(of::group, "config.session.timeout.ms", "90000")},
      Fix{{prefetch_queue_full}, lower(of::group, "config.fetch.queue.backoff.ms", "10")},
      Fix{{fetch_error_backoff}, lower(of::group, "config.fetch.error.backoff.ms", "50")},

      // Commits that are ahead of the processing or behind it, and group ids that are shared or new
      Fix{{committed_before_processing, offset_stored_before_processing}, set(of::group, "commit", "sync")},
      Fix{{committed_past_unfinished, commit_moved_back},
          set(of::group, "commit", "sync").only_if(when::workers_commit_own_records)},
      Fix{{workers_of_former_owner}, set(of::group, "commit", "sync")},
      Fix{{committed_unfinished_on_revocation, workers_of_former_owner, committed_before_processing},
          set(of::group, "on.revoked", "null").only_if(when::commits_work_on_revocation)}
          .with(set(of::group, "commit", "sync")),
      Fix{{shared_group_id}, set(of::leaving_application, "group", to::name_of_leaving_application)},
      Fix{{shared_group_id},
          set(of::scenario, "consumers", to::own_group_ids).only_if(when::several_applications_must_leave)},
      Fix{{new_group_id}, set(of::group, "group", "null")},
      Fix{{new_group_id}, set(of::group, "config.auto.offset.reset", "earliest")},
      Fix{{committed_before_processing}, set(of::group, "commit", "auto")},
      Fix{{killed_before_the_next_commit}, lower(of::group, "config.auto.commit.interval.ms", "100")},
      Fix{{killed_before_the_next_commit}, set(of::group, "commit", "sync")},
      Fix{{killed_before_the_next_commit}, set(of::group, "commit", "sync.record")},

      // Members that exceed max.poll.interval.ms or their session timeout while they process records
      Fix{{poll_interval_exceeded, busy_member_holds_the_rebalance, killed_before_the_next_commit},
          lower(of::group, "config.max.poll.records", "20")},
      Fix{{poll_interval_exceeded},
          lower(of::group, "config.max.poll.records", to::records_of_half_the_interval)
              .only_if(when::blames_usual_processing)},
      Fix{{poll_interval_exceeded}, raise(of::group, "config.max.poll.interval.ms", "1800000")},
      // With background heartbeats, max.poll.interval.ms limits the processing time, so the prerequisite raises it.
      Fix{{no_heartbeat_in_handler}, set(of::group, "heartbeats", "background")}.with(
          raise(of::group, "config.max.poll.interval.ms", "1800000")),
      Fix{{no_heartbeat_in_handler},
          raise(of::group, "config.session.timeout.ms", to::twice_the_busy_time)
              .only_if(when::heartbeats_between_records)},
      Fix{{no_heartbeat_in_handler},
          set(of::group, "slow.records.process", to::quarter_of_slow_processing)
              .only_if(when::blames_constant_slow_record)},
      Fix{{session_expired_while_alive},
          raise(of::group, "config.session.timeout.ms", "90000").only_if(when::uses_classic_protocol)},
      Fix{{session_expired_while_alive},
          raise(of::group, "config.session.timeout.ms", "30000").only_if(when::lacks_heartbeat_thread)},
      Fix{{session_expired_while_alive},
          lower(of::group, "config.max.poll.records", to::records_of_half_the_interval)
              .only_if(when::lacks_heartbeat_thread, when::blames_usual_processing)},
      // KIP-62: a background thread sends the heartbeats.
      Fix{{session_expired_while_alive}, set(of::scenario, "kafka", "0.10.1").only_if(when::lacks_heartbeat_thread)},

      // Failed members that the group notices late
      Fix{{dead_member_until_session_ends, poll_interval_exceeded, busy_member_holds_the_rebalance, client_not_running},
          lower(of::group, "config.session.timeout.ms", "10000").only_if(when::uses_classic_protocol)}
          .with(kUsualHeartbeat),
      Fix{{dead_member_until_session_ends, session_expired_while_alive, client_not_running, static_member_away},
          lower(of::group, "config.session.timeout.ms", "6000").only_if(when::has_short_session)}
          .with(kShortHeartbeat)
          .after_a_fault(),
      Fix{{dead_member_until_session_ends, session_expired_while_alive, busy_member_holds_the_rebalance},
          lower(of::group, "config.heartbeat.interval.ms", "1000").only_if(when::uses_classic_protocol)},
      Fix{{client_cut_off}, lower(of::group, "config.session.timeout.ms", "6000").only_if(when::uses_classic_protocol)}
          .with(kShortHeartbeat),
      Fix{{client_not_running, client_cut_off, reader_ended}, raise(of::group, "members", "2")}.with(
          lower(of::group, "config.session.timeout.ms", "10000").only_if(when::uses_classic_protocol)),

      // Groups that cannot form, or that form late
      // Old and new members have no assignor in common, so they must not run at the same time.
      Fix{{no_common_assignor}, set(of::deployment, "one_by_one", "false")},
      Fix{{no_common_assignor}, set(of::deployment, "between", "0s")},
      Fix{{initial_rebalance_delay}, lower(of::cluster, "config.group.initial.rebalance.delay.ms", "3000")},
      Fix{{initial_rebalance_delay}, set(of::cluster, "config.group.initial.rebalance.delay.ms", "0")},
  };
  return kFixes;
}

}  // namespace kafkasim::sim::fixes
