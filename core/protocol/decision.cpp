#include "core/protocol/decision.hpp"

#include <cstddef>
#include <iterator>

namespace kafkasim {
namespace {

enum class Frequency : bool { rare, frequent };

struct DecisionRow {
  Decision decision;
  std::string_view name;
  std::string_view setting{};
  Frequency frequency = Frequency::rare;
};

constexpr DecisionRow kDecisionRows[] = {
    {Decision::none, "none"},
    {Decision::member_joined, "member_joined"},
    {Decision::member_rejoined, "member_rejoined"},
    {Decision::member_left, "member_left"},
    {Decision::member_session_expired, "member_session_expired", "session.timeout.ms"},
    {Decision::member_rejoin_timed_out, "member_rejoin_timed_out", "max.poll.interval.ms"},
    {Decision::member_join_timed_out, "member_join_timed_out"},
    {Decision::member_sync_timed_out, "member_sync_timed_out", "max.poll.interval.ms"},
    {Decision::member_replaced, "member_replaced"},
    {Decision::member_rejected, "member_rejected", "group.max.size"},
    {Decision::group_too_large, "group_too_large", "group.max.size"},
    {Decision::assignment_not_stored, "assignment_not_stored"},
    {Decision::offsets_expired, "offsets_expired", "offsets.retention.minutes"},
    {Decision::offsets_deleted, "offsets_deleted"},
    {Decision::committed_offset_lowered, "committed_offset_lowered"},
    {Decision::poll_interval_exceeded, "poll_interval_exceeded", "max.poll.interval.ms"},
    {Decision::rejoin_after_revoking, "rejoin_after_revoking"},
    {Decision::rejoin_for_metadata, "rejoin_for_metadata"},
    {Decision::rejoin_for_subscription, "rejoin_for_subscription"},
    {Decision::rejoin_after_removal, "rejoin_after_removal"},
    {Decision::no_committed_offset, "no_committed_offset"},
    {Decision::offset_out_of_range, "offset_out_of_range"},
    {Decision::truncation_detected, "truncation_detected"},
    {Decision::paused_partition_revoked, "paused_partition_revoked"},
    {Decision::batch_expired, "batch_expired", "delivery.timeout.ms", Frequency::frequent},
    {Decision::retries_exhausted, "retries_exhausted", "retries", Frequency::frequent},
    {Decision::batch_split, "batch_split", "batch.size", Frequency::frequent},
    {Decision::request_too_large, "request_too_large", "max.request.size", Frequency::frequent},
    {Decision::larger_than_buffer, "larger_than_buffer", "buffer.memory", Frequency::frequent},
    {Decision::metadata_timed_out, "metadata_timed_out", "max.block.ms", Frequency::frequent},
    {Decision::buffer_timed_out, "buffer_timed_out", "max.block.ms", Frequency::frequent},
    {Decision::not_enough_replicas, "not_enough_replicas", "min.insync.replicas", Frequency::frequent},
    {Decision::batch_too_large, "batch_too_large", "max.message.bytes", Frequency::frequent},
    {Decision::recompressed_too_large, "recompressed_too_large", "max.message.bytes", Frequency::frequent},
    {Decision::larger_than_segment, "larger_than_segment", "segment.bytes", Frequency::frequent},
    {Decision::sequence_out_of_order, "sequence_out_of_order", "", Frequency::frequent},
    {Decision::timestamp_too_old, "timestamp_too_old", "message.timestamp.before.max.ms", Frequency::frequent},
    {Decision::timestamp_too_new, "timestamp_too_new", "message.timestamp.after.max.ms", Frequency::frequent},
    {Decision::key_missing, "key_missing", "", Frequency::frequent},
    {Decision::transaction_not_verified, "transaction_not_verified", "", Frequency::frequent},
    {Decision::follower_lagged, "follower_lagged", "replica.lag.time.max.ms"},
    {Decision::deleted_by_age, "deleted_by_age", "retention.ms"},
    {Decision::deleted_by_size, "deleted_by_size", "retention.bytes"},
    {Decision::deleted_by_request, "deleted_by_request"},
    {Decision::rolled_by_age, "rolled_by_age", "segment.ms", Frequency::frequent},
    {Decision::rolled_by_compaction_lag, "rolled_by_compaction_lag", "max.compaction.lag.ms", Frequency::frequent},
    {Decision::compacted_superseded, "compacted_superseded", "", Frequency::frequent},
    {Decision::compacted_aborted, "compacted_aborted", "", Frequency::frequent},
    {Decision::compacted_tombstones, "compacted_tombstones", "delete.retention.ms", Frequency::frequent},
    {Decision::compacted_keyless, "compacted_keyless", "", Frequency::frequent},
    {Decision::broker_session_expired, "broker_session_expired", "broker.session.timeout.ms"},
    {Decision::broker_shutting_down, "broker_shutting_down"},
    {Decision::broker_restarted, "broker_restarted"},
    {Decision::broker_registered, "broker_registered"},
    {Decision::broker_asked_for_fencing, "broker_asked_for_fencing"},
    {Decision::broker_unfenced, "broker_unfenced"},
    {Decision::log_dir_offline, "log_dir_offline"},
    {Decision::isr_altered, "isr_altered"},
    {Decision::preferred_election, "preferred_election"},
    {Decision::requested_election, "requested_election"},
    {Decision::unclean_election_enabled, "unclean_election_enabled"},
    {Decision::min_isr_changed, "min_isr_changed"},
    {Decision::reassignment_started, "reassignment_started"},
    {Decision::reassignment_completed, "reassignment_completed"},
    {Decision::reassignment_cancelled, "reassignment_cancelled"},
    {Decision::transaction_timed_out, "transaction_timed_out", "transaction.timeout.ms"},
    {Decision::transaction_timeout_too_large, "transaction_timeout_too_large", "transaction.max.timeout.ms"},
    {Decision::transactional_id_expired, "transactional_id_expired", "transactional.id.expiration.ms"},
    {Decision::producer_replaced, "producer_replaced"},
    {Decision::member_revocation_timed_out, "member_revocation_timed_out", "max.poll.interval.ms"},
    {Decision::member_subscription_changed, "member_subscription_changed"},
    {Decision::member_fenced, "member_fenced"},
    {Decision::static_member_left, "static_member_left"},
    {Decision::instance_id_unreleased, "instance_id_unreleased"},
    {Decision::topic_metadata_changed, "topic_metadata_changed"},
    {Decision::pattern_resolved, "pattern_resolved"},
    {Decision::group_upgraded, "group_upgraded"},
    {Decision::group_downgraded, "group_downgraded"},
    {Decision::migration_refused, "migration_refused", "group.consumer.migration.policy"},
    {Decision::upgrade_failed, "upgrade_failed"},
    {Decision::client_session_expired, "client_session_expired", "session.timeout.ms"},
    {Decision::message_timed_out, "message_timed_out", "message.timeout.ms", Frequency::frequent},
    {Decision::message_too_large, "message_too_large", "message.max.bytes", Frequency::frequent},
    {Decision::queue_full, "queue_full", "queue.buffering.max.messages", Frequency::frequent},
    {Decision::queue_bytes_full, "queue_bytes_full", "queue.buffering.max.kbytes", Frequency::frequent},
    {Decision::topic_not_found, "topic_not_found", "topic.metadata.propagation.max.ms", Frequency::frequent},
    {Decision::batch_not_split, "batch_not_split", "batch.size", Frequency::frequent},
    {Decision::producer_failed, "producer_failed", "", Frequency::frequent},
    {Decision::transaction_failed, "transaction_failed", "", Frequency::frequent},
    {Decision::topic_created_automatically, "topic_created_automatically"},
    {Decision::topic_deleted, "topic_deleted"},
    {Decision::metadata_version_finalized, "metadata_version_finalized"},
    {Decision::upgrade_rejected, "upgrade_rejected"},
    {Decision::downgrade_rejected, "downgrade_rejected"},
    {Decision::broker_too_old, "broker_too_old"},
    {Decision::controller_too_old, "controller_too_old"},
    {Decision::broker_unregistered, "broker_unregistered"},
    {Decision::deleted_topic_offsets_removed, "deleted_topic_offsets_removed"},
    {Decision::leader_throttled, "leader_throttled", "leader.replication.throttled.rate"},
    {Decision::follower_throttled, "follower_throttled", "follower.replication.throttled.rate"},
    {Decision::batch_expired_in_queue, "batch_expired_in_queue", "request.timeout.ms", Frequency::frequent},
    {Decision::retries_refused, "retries_refused", "retries", Frequency::frequent},
    {Decision::no_broker_reachable, "no_broker_reachable", "", Frequency::frequent},
    {Decision::no_leader_found, "no_leader_found", "", Frequency::frequent},
    {Decision::circuit_breaker_open, "circuit_breaker_open", "", Frequency::frequent},
};

constexpr bool rows_follow_decisions() {
  for (std::size_t i = 0; i < std::size(kDecisionRows); ++i)
    if (static_cast<std::size_t>(kDecisionRows[i].decision) != i) return false;
  return std::size(kDecisionRows) == static_cast<std::size_t>(Decision::count);
}
static_assert(rows_follow_decisions(), "each decision has a row, in the order of the enumerators");

}  // namespace

std::string_view name(Decision decision) { return kDecisionRows[static_cast<std::size_t>(decision)].name; }

std::string_view setting_of(Decision decision) { return kDecisionRows[static_cast<std::size_t>(decision)].setting; }

std::string_view setting_of(const Decided& decided) {
  if (decided.consumer_protocol && decided.decision == Decision::member_session_expired)
    return "group.consumer.session.timeout.ms";
  if (decided.consumer_protocol && decided.decision == Decision::member_rejected) return "group.consumer.max.size";
  if (decided.zookeeper && decided.decision == Decision::broker_session_expired) return "zookeeper.session.timeout.ms";
  return setting_of(decided.decision);
}

bool is_frequent(Decision decision) {
  return kDecisionRows[static_cast<std::size_t>(decision)].frequency == Frequency::frequent;
}

}  // namespace kafkasim
