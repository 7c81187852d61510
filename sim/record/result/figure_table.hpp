// The figures of a run, with one table for each kind of subject. result.json, the summary and `kafkasim test` read
// these rows, and keep their order. figures.hpp describes the columns.
#pragma once

#include "sim/record/result/figures.hpp"

namespace kafkasim::sim::figure_table {

using enum FigureUnit;
using enum InJson;

inline constexpr bool kClosesSum = true, kShowsUnknown = true;

inline constexpr FigureRow kProducer[] = {
    {"sent", {"sent"}},
    {"acked", {"acked"}, count, always, {"summary.row.acked", 60, 60, nullptr, {"sent"}}, kClosesSum},
    {"failed", {"failed"}, problem, if_simulated, {"summary.row.failed", 0, 92, nullptr, {"exceptions"}}},
    {"failed_in_log", {"failed_in_log"}, problem, if_simulated, {"summary.row.failed-in-log", 0, 92}},
    {"indeterminate",
     {"indeterminate"},
     count,
     always,
     {"summary.row.indeterminate", 0, 80, "summary.note.indeterminate"},
     kClosesSum},
    {"in_log", {"in_log"}},
    {"lost", {"lost"}, problem, always, {"summary.row.lost", 58, 98, "summary.note.lost"}},
    {"at_risk", {"at_risk"}, count, never, {"summary.row.at-risk", 0, 90, "summary.note.at-risk", {}, kShowsUnknown}},
    {"lost_unacked", {"lost_unacked"}, count, if_simulated},
    {"removed", {"removed"}},
    {"duplicated", {"duplicated"}, problem, always, {"summary.row.duplicated", 0, 93}},
    {"reordered", {"reordered"}, problem, always, {"summary.row.reordered", 0, 93}},
    {"reordered_by_key", {"reordered", "key"}, problem, if_simulated, {"summary.row.reordered-by-key", 0, 91}},
    {"split_keys", {"split_keys"}, problem, if_simulated, {"summary.row.split-keys", 0, 90}},
    {"not_taken", {"not_taken"}, problem, if_simulated, {"summary.row.not-taken", 0, 90, "summary.note.not-taken"}},
    {"gap", {"gap"}, duration, never},
    // The longest write outage of the producer as a whole or of one of its partitions.
    {"outage", {}, duration, never, {"summary.row.gap", 4, 4, nullptr, {"gap", "unavailable"}}},
    {"blocked", {"blocked", "max"}, duration, never, {"summary.row.blocked", 0, 57}},
    {"recompressed", {"recompressed"}, count, never, {"summary.row.recompressed", 0, 53}},
};

inline constexpr FigureRow kGroup[] = {
    {"delivered", {"delivered"}, count, always, {"summary.row.delivered", 54, 54, nullptr, {"read"}}, kClosesSum},
    {"processed", {"processed"}, count, always, {"summary.row.processed", 0, 72}},
    {"redelivered", {"redelivered"}, problem, always, {"summary.row.redelivered", 0, 91}},
    // The part of never_processed that is not archived.
    {"committed_unprocessed",
     {},
     problem,
     never,
     {"summary.row.never-processed", 0, 95, "summary.note.never-processed", {"never_processed", "processed"}}},
    {"processed_again", {"processed_again"}, problem, never, {"summary.row.processed-again", 0, 93}},
    {"processed_out_of_order",
     {"processed_out_of_order"},
     problem,
     never,
     {"summary.row.processed-out-of-order", 0, 93}},
    {"retried", {"retried"}, count, never, {"summary.row.retried", 0, 90, nullptr, {"failures"}}},
    {"sent_on", {"sent_on"}, count, never, {"summary.row.sent-on", 0, 89}},
    {"dead_lettered",
     {"dead_lettered"},
     count,
     never,
     {"summary.row.dead-lettered", 0, 92, nullptr, {"dead_lettered_again"}}},
    {"dead_lettered_again", {"dead_lettered_again"}, problem, never, {"summary.row.dead-lettered-again", 0, 93}},
    {"given_up", {"given_up"}, problem, never, {"summary.row.given-up", 0, 94}},
    {"deduplicated", {"deduplicated"}, count, never, {"summary.row.deduplicated", 0, 90}},
    {"skipped", {"skipped"}, problem, always, {"summary.row.skipped", 0, 94, "summary.note.skipped"}},
    {"aborted_reads",
     {"aborted_reads"},
     problem,
     never,
     {"summary.row.aborted-reads", 0, 92, "summary.note.aborted-reads"}},
    {"aborted_skipped", {"aborted_skipped"}, count, never, {"summary.row.aborted-skipped", 0, 24}, kClosesSum},
    {"before_start",
     {"before_start"},
     count,
     never,
     {"summary.row.before-start", 0, 24, nullptr, {"skipped"}},
     kClosesSum},
    // The records that compaction removed before the group read them. The analysis sets it.
    {"compacted", {}, count, never, {"summary.row.compacted", 0, 62, nullptr, {"delivered", "read"}}, kClosesSum},
    {"deleted_before_start",
     {"deleted_before_start"},
     count,
     never,
     {"summary.row.deleted-before-start", 0, 60, nullptr, {"delivered", "skipped"}},
     kClosesSum},
    {"out_of_order", {"out_of_order"}, problem, always, {"summary.row.out-of-order", 0, 92}},
    {"unread", {"unread"}, count, always, {"summary.row.unread", 0, 78}, kClosesSum},
    {"acquired", {"acquired"}, count, if_share_group, {"summary.row.acquired", 0, 70, "summary.note.acquired"}},
    {"archived", {"archived"}, problem, if_share_group, {"summary.row.archived", 0, 94, "summary.note.archived"}},
    {"never_processed", {"never_processed"}, problem, if_share_group},
};

/// The input records of a pipeline, by their number of committed outputs.
inline constexpr FigureRow kPipeline[] = {
    {"once", {"effects", "once"}, count, always, {"summary.row.effect-once", 96, 96}},
    {"twice", {"effects", "twice"}, problem, always, {"summary.row.effect-twice", 95, 97}},
    {"missing", {"effects", "missing"}, problem, always, {"summary.row.effect-missing", 95, 97}},
    {"waiting", {}, count, always, {"summary.row.effect-waiting", 0, 96, nullptr, {"effects"}}},
    {"overcounted", {"overcounted"}, problem, never, {"summary.row.overcounted", 0, 97}},
    {"undercounted", {"undercounted"}, problem, never, {"summary.row.undercounted", 0, 97}},
    // The outputs that were made from aborted input.
    {"unfounded", {}, problem, always, {"summary.row.effect-aborted", 0, 97, nullptr, {"effects"}}},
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
    {"acked", {"acked"}, count, always, {"summary.row.acked", 60, 60, nullptr, {"sent"}}, kClosesSum},
    {"failed", {"failed"}, problem, always, {"summary.row.failed", 0, 92}},
    {"indeterminate",
     {"indeterminate"},
     count,
     always,
     {"summary.row.indeterminate", 0, 80, "summary.note.indeterminate"},
     kClosesSum},
    {"lost", {"lost"}, problem, always, {"summary.row.lost", 0, 98, "summary.note.lost-in-queue"}},
};

/// The consumers of a queue.
inline constexpr FigureRow kReceivers[] = {
    {"delivered", {"delivered"}, count, always, {"summary.row.delivered", 54, 54}, kClosesSum},
    {"redelivered", {"redelivered"}, problem, always, {"summary.row.redelivered", 0, 91}},
    {"processed", {"processed"}, count, always, {"summary.row.processed", 55, 55}},
    {"processed_again", {"processed_again"}, problem, always, {"summary.row.processed-again", 0, 93}},
    {"processed_out_of_order",
     {"processed_out_of_order"},
     problem,
     always,
     {"summary.row.processed-out-of-order", 0, 93}},
    {"failures", {"failures"}},
    {"unread", {"unread"}, count, always, {"summary.row.unread", 0, 78}, kClosesSum},
};

inline constexpr FigureRow kQueue[] = {
    {"messages", {"messages"}},
    // The messages of a queue that has no consumers.
    {"unconsumed", {}, count, never, {"summary.row.messages", 0, 78, "summary.note.no-consumers"}},
    {"dead_lettered", {"dead_lettered"}, problem, always, {"summary.row.dead-lettered", 0, 90}},
};

/// A real application. The figures that are not in the JSON here are under `records`, except `abandoned`.
inline constexpr FigureRow kApplication[] = {
    {"connections", {}},
    {"requests", {}},
    {"sent", {"sent"}, count, never},
    {"acked", {"acked"}, count, never, {"summary.row.acked", 90, 90}},
    {"indeterminate",
     {"indeterminate"},
     count,
     never,
     {"summary.row.unacknowledged", 0, 92, "summary.note.unacknowledged"}},
    {"lost", {"lost"}, problem, never, {"summary.row.lost", 90, 98, "summary.note.lost"}},
    {"duplicated", {"duplicated"}, problem, never, {"summary.row.duplicated", 90, 93, "summary.note.real-duplicates"}},
    {"stored", {"stored"}},
    {"extra_copies", {}},
    {"equal_records", {}},
    {"equal_copies", {}},
    {"content_hash", {}},
    {"probable_retries", {}, count, always, {"summary.row.probable-retries", 0, 92, "summary.note.probable-retries"}},
    {"resent", {"resent"}, problem, always, {"summary.row.resent", 0, 90, "summary.note.resent"}},
    {"abandoned", {"abandoned"}, problem, never, {"summary.row.abandoned", 0, 90}},
    {"abandoned_rejected", {}},
    {"abandoned_unfinished", {}},
    {"lacks_idempotence", {}, flag},
    {"received", {"received"}},
    {"unread", {}},
    {"last_work_s", {}, duration},
    {"offset_commits", {"offset_commits"}},
    {"commits_in_transactions", {}, flag},
    {"uncommitted_reads", {}},
    {"aborted_reads",
     {"aborted_reads"},
     problem,
     always,
     {"summary.row.real-aborted-reads", 0, 90, "summary.note.real-aborted-reads"}},
    {"poll_timeouts", {"poll_timeouts"}, problem, always, {"summary.row.poll-timeouts", 0, 90}},
    {"reordered", {"reordered"}, problem, never, {"summary.row.reordered", 90, 93}},
    {"longest_between_acks_s", {}, duration, always, {"summary.row.silence", 0, 70}},
    {"committed_transactions",
     {"committed_transactions"},
     count,
     always,
     {"summary.row.committed-transactions", 0, 80}},
    {"aborted_transactions", {"aborted_transactions"}, count, always, {"summary.row.aborted-transactions", 0, 90}},
    {"throttled_responses", {}, count, always, {"summary.row.throttled-responses", 0, 92}},
    {"rejected_connections", {}, problem, always, {"summary.row.rejected-connections", 0, 92}},
};

/// A group of real consumers.
inline constexpr FigureRow kRealGroup[] = {
    {"fetched", {"fetched"}, count, or_null, {"summary.row.fetched", 80, 80}},
    {"refetched", {"refetched"}, count, or_null, {"summary.row.refetched", 0, 91, "summary.note.refetched"}},
    {"skipped", {"skipped"}, problem, or_null, {"summary.row.skipped", 60, 97, "summary.note.never-fetched"}},
    {"fetched_and_lost", {"fetched_and_lost"}, problem, or_null, {"summary.row.fetched-and-lost", 0, 93}},
    {"processed", {"processed"}, count, or_null, {"summary.row.witnessed", 90, 90}},
    {"processed_again", {"processed_again"}, problem, or_null, {"summary.row.witnessed-again", 90, 93}},
    {"unprocessed", {"unprocessed"}, problem, or_null, {"summary.row.unprocessed", 90, 97}},
    {"lag", {"lag"}, count, or_null, {"summary.row.real-lag", 60, 70}},
    {"has_uncommitted", {}, flag},
    {"rebalances", {"rebalances"}, count, always, {"summary.row.rebalances", 0, 60}},
};

}  // namespace kafkasim::sim::figure_table
