// The figures of a run, with one table for each kind of subject. result.json, the summary and `kafkasim test` read
// these rows, and keep their order. figures.hpp describes the columns.
#pragma once

#include "sim/record/result/figures.hpp"

namespace kafkasim::sim::figure_table {

using enum FigureUnit;
using enum InJson;
using enum InSummary;

inline constexpr bool kMayBeUnknown = true;

inline constexpr FigureRow kProducer[] = {
    {"sent", {"sent"}},
    {"acked", {"acked"}, count, always, {"summary.row.acked", fixed}},
    {"failed", {"failed"}, problem, if_simulated, {"summary.row.failed", paired}},
    {"failed_in_log", {"failed_in_log"}, problem, if_simulated, {"summary.row.failed-in-log"}},
    {"indeterminate",
     {"indeterminate"},
     count,
     always,
     {"summary.row.indeterminate", if_not_zero, "summary.note.indeterminate"}},
    {"in_log", {"in_log"}},
    {"lost", {"lost"}, problem, always, {"summary.row.lost", fixed, "summary.note.lost"}},
    {"at_risk", {"at_risk"}, count, never, {"summary.row.at-risk", if_not_zero, "summary.note.at-risk", kMayBeUnknown}},
    {"lost_unacked", {"lost_unacked"}, count, if_simulated},
    {"removed", {"removed"}},
    {"duplicated", {"duplicated"}, problem, always, {"summary.row.duplicated", fixed}},
    {"reordered", {"reordered"}, problem, always, {"summary.row.reordered", paired}},
    {"reordered_by_key", {"reordered", "key"}, problem, if_simulated, {"summary.row.reordered-by-key"}},
    {"split_keys", {"split_keys"}, problem, if_simulated, {"summary.row.split-keys"}},
    {"not_taken",
     {"not_taken"},
     problem,
     if_simulated,
     {"summary.row.not-taken", if_not_zero, "summary.note.not-taken"}},
    {"gap", {"gap"}, duration, never},
    // The longest write outage of the producer as a whole or of one of its partitions.
    {"outage", {}, duration, never, {"summary.row.gap", fixed}},
    {"blocked", {"blocked", "max"}, duration, never, {"summary.row.blocked"}},
    {"recompressed", {"recompressed"}, count, never, {"summary.row.recompressed"}},
    // The records per second of a producer that waits for each acknowledgement.
    {"awaited_rate", {}, count, never, {"summary.row.awaited-rate"}},
};

inline constexpr FigureRow kGroup[] = {
    {"delivered", {"delivered"}, count, always, {"summary.row.delivered", fixed}},
    {"processed", {"processed"}, count, always, {"summary.row.processed"}},
    {"redelivered", {"redelivered"}, problem, always, {"summary.row.redelivered", paired}},
    {"processed_again", {"processed_again"}, problem, never, {"summary.row.processed-again"}},
    {"processed_out_of_order", {"processed_out_of_order"}, problem, never, {"summary.row.processed-out-of-order"}},
    {"out_of_key_order", {"out_of_key_order"}, problem, or_null, {"summary.row.out-of-key-order"}},
    {"retried", {"retried"}, count, never, {"summary.row.retried"}},
    {"sent_on", {"sent_on"}, count, never, {"summary.row.sent-on"}},
    {"dead_lettered", {"dead_lettered"}, count, never, {"summary.row.dead-lettered"}},
    {"dead_lettered_again", {"dead_lettered_again"}, problem, never, {"summary.row.dead-lettered-again"}},
    {"given_up", {"given_up"}, problem, never, {"summary.row.given-up"}},
    {"deduplicated", {"deduplicated"}, count, never, {"summary.row.deduplicated"}},
    {"skipped", {"skipped"}, problem, always, {"summary.row.skipped", if_not_zero, "summary.note.skipped"}},
    {"aborted_reads",
     {"aborted_reads"},
     problem,
     never,
     {"summary.row.aborted-reads", if_not_zero, "summary.note.aborted-reads"}},
    {"aborted_skipped", {"aborted_skipped"}, count, never, {"summary.row.aborted-skipped"}},
    {"before_start", {"before_start"}, count, never, {"summary.row.before-start"}},
    // The records that compaction removed before the group read them. The analysis sets it.
    {"compacted", {}, count, never, {"summary.row.compacted"}},
    {"deleted_before_start", {"deleted_before_start"}, count, never, {"summary.row.deleted-before-start"}},
    {"out_of_order", {"out_of_order"}, problem, always, {"summary.row.out-of-order"}},
    {"unread", {"unread"}, count, always, {"summary.row.unread"}},
    {"acquired", {"acquired"}, count, if_share_group, {"summary.row.acquired", if_not_zero, "summary.note.acquired"}},
    {"archived", {"archived"}, problem, if_share_group, {"summary.row.archived", if_not_zero, "summary.note.archived"}},
    {"never_processed", {"never_processed"}, problem, if_share_group, {"summary.row.never-processed"}},
};

/// The input records of a pipeline, by their number of committed outputs.
inline constexpr FigureRow kPipeline[] = {
    {"once", {"effects", "once"}, count, always, {"summary.row.effect-once", fixed}},
    {"twice", {"effects", "twice"}, problem, always, {"summary.row.effect-twice", fixed}},
    {"missing", {"effects", "missing"}, problem, always, {"summary.row.effect-missing", fixed}},
    {"waiting", {}, count, always, {"summary.row.effect-waiting"}},
    {"overcounted", {"overcounted"}, problem, never, {"summary.row.overcounted"}},
    {"undercounted", {"undercounted"}, problem, never, {"summary.row.undercounted"}},
    // The outputs that were made from aborted input.
    {"unfounded", {}, problem, always, {"summary.row.effect-aborted"}},
};

inline constexpr FigureRow kMirror[] = {
    {"mirrored", {"mirrored"}},
    {"duplicates", {"mirror_duplicates"}},
    {"not_mirrored", {"not_mirrored"}},
    {"lag", {"mirror_lag"}},
};

/// A producer that uses queues or calls services.
inline constexpr FigureRow kSender[] = {
    {"sent", {"sent"}},
    {"acked", {"acked"}, count, always, {"summary.row.acked", fixed}},
    {"failed", {"failed"}, problem, always, {"summary.row.failed", paired}},
    {"indeterminate",
     {"indeterminate"},
     count,
     always,
     {"summary.row.indeterminate", if_not_zero, "summary.note.indeterminate"}},
    {"lost", {"lost"}, problem, always, {"summary.row.lost", fixed, "summary.note.lost"}},
};

/// The consumers of a queue.
inline constexpr FigureRow kReceivers[] = {
    {"delivered", {"delivered"}, count, always, {"summary.row.delivered", fixed}},
    {"redelivered", {"redelivered"}, problem, always, {"summary.row.redelivered", paired}},
    {"processed", {"processed"}, count, always, {"summary.row.processed", fixed}},
    {"processed_again", {"processed_again"}, problem, always, {"summary.row.processed-again"}},
    {"processed_out_of_order", {"processed_out_of_order"}, problem, always, {"summary.row.processed-out-of-order"}},
    {"failures", {"failures"}},
    {"unread", {"unread"}, count, always, {"summary.row.unread"}},
};

inline constexpr FigureRow kQueue[] = {
    {"messages", {"messages"}},
    // The messages of a queue that has no consumers.
    {"unconsumed", {}, count, never, {"summary.row.messages", if_not_zero, "summary.note.no-consumers"}},
    {"dead_lettered", {"dead_lettered"}, problem, always, {"summary.row.dead-lettered"}},
};

/// A real application. The figures that are not in the JSON here are under `records`, except `abandoned`.
inline constexpr FigureRow kApplication[] = {
    {"connections", {}},
    {"requests", {}},
    {"sent", {"sent"}, count, never},
    {"acked", {"acked"}, count, never, {"summary.row.acked", fixed}},
    {"indeterminate",
     {"indeterminate"},
     count,
     never,
     {"summary.row.unacknowledged", if_not_zero, "summary.note.unacknowledged"}},
    {"lost", {"lost"}, problem, never, {"summary.row.lost", fixed, "summary.note.lost"}},
    {"duplicated", {"duplicated"}, problem, never, {"summary.row.duplicated", fixed, "summary.note.real-duplicates"}},
    {"stored", {"stored"}},
    {"extra_copies", {}},
    {"equal_records", {}},
    {"equal_copies", {}},
    {"content_hash", {}},
    {"probable_retries",
     {},
     count,
     always,
     {"summary.row.probable-retries", if_not_zero, "summary.note.probable-retries"}},
    {"resent", {"resent"}, problem, always, {"summary.row.resent", if_not_zero, "summary.note.resent"}},
    {"abandoned", {"abandoned"}, problem, never, {"summary.row.abandoned"}},
    {"abandoned_rejected", {}},
    {"abandoned_unfinished", {}},
    {"lacks_idempotence", {}, flag},
    {"received", {"received"}},
    {"unread", {}},
    {"last_work_s", {}, duration},
    {"offset_commits", {"offset_commits"}},
    {"commits_in_transactions", {}, flag},
    {"resets_forward", {}, flag},
    {"uncommitted_reads", {}},
    {"aborted_reads",
     {"aborted_reads"},
     problem,
     always,
     {"summary.row.real-aborted-reads", if_not_zero, "summary.note.real-aborted-reads"}},
    {"poll_timeouts", {"poll_timeouts"}, problem, always, {"summary.row.poll-timeouts"}},
    {"reordered", {"reordered"}, problem, never, {"summary.row.reordered", fixed}},
    {"longest_between_acks_s", {}, duration, always, {"summary.row.silence"}},
    {"committed_transactions", {"committed_transactions"}, count, always, {"summary.row.committed-transactions"}},
    {"aborted_transactions", {"aborted_transactions"}, count, always, {"summary.row.aborted-transactions"}},
    {"throttled_responses", {}, count, always, {"summary.row.throttled-responses"}},
    {"rejected_connections", {}, problem, always, {"summary.row.rejected-connections"}},
};

/// A group of real consumers.
inline constexpr FigureRow kRealGroup[] = {
    {"fetched", {"fetched"}, count, or_null, {"summary.row.fetched", fixed}},
    {"refetched", {"refetched"}, count, or_null, {"summary.row.refetched", if_not_zero, "summary.note.refetched"}},
    {"skipped", {"skipped"}, problem, or_null, {"summary.row.skipped", fixed, "summary.note.never-fetched"}},
    {"fetched_and_lost", {"fetched_and_lost"}, problem, or_null, {"summary.row.fetched-and-lost"}},
    {"processed", {"processed"}, count, or_null, {"summary.row.witnessed", fixed}},
    {"processed_again", {"processed_again"}, problem, or_null, {"summary.row.witnessed-again", fixed}},
    {"unprocessed", {"unprocessed"}, problem, or_null, {"summary.row.unprocessed", fixed}},
    {"lag", {"lag"}, count, or_null, {"summary.row.real-lag", fixed}},
    {"has_uncommitted", {}, flag},
    {"rebalances", {"rebalances"}, count, always, {"summary.row.rebalances", fixed}},
};

}  // namespace kafkasim::sim::figure_table
