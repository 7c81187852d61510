// The sections of result.json, with one table for each kind of subject. The fields and their order are released, and
// `kafkasim test` reads them. A new figure needs no entry here; see fields.hpp.
#pragma once

#include "sim/record/result/fields.hpp"

namespace kafkasim::sim::result_fields {

using enum FieldUnit;
using enum InJson;

// clang-format off
inline constexpr FieldTable kProducer{figure_table::kProducers, {
    {"sent", always, {"sent"}},
    {"acked"},
    {"failed", if_simulated},
    {"failed_in_log", if_simulated},
    {"indeterminate"},
    {"in_log", always, {"in_log"}},
    {"lost"},
    {"lost_unacked", if_simulated, {"lost_unacked"}},
    {"removed", always, {"removed"}},
    {"duplicated"},
    {"reordered"},
    {"reordered_by_key", if_simulated},
    {"split_keys", if_simulated},
    {"not_taken", if_simulated},
    {"gap", never, {"gap"}, duration},
    // The longest write outage of the producer as a whole or of one of its partitions.
    {"outage", never},
    // The records per second of a producer that waits for each acknowledgement.
    {"awaited_rate", never},
}};

inline constexpr FieldTable kGroup{figure_table::kGroups, {
    {"delivered"},
    {"processed"},
    {"redelivered"},
    {"out_of_key_order", or_null},
    {"skipped"},
    // The records that compaction removed before the group read them. The analysis sets it.
    {"compacted", never},
    {"out_of_order"},
    {"unread"},
    {"acquired", if_share_group},
    {"archived", if_share_group},
    {"never_processed", if_share_group},
    // The records that count as lost for their producer, and that poll() had returned to the group.
    {"delivered_and_lost"},
    // The ledger.
    {"once"},
    {"twice"},
    {"waiting"},
    {"unfinished", never},
    {"not_meant"},
    {"missing"},
    {"missing_failed"},
    {"missing_aborted"},
    {"missing_lost"},
    {"missing_before_start"},
    {"missing_deleted"},
    {"missing_skipped"},
    {"missing_dropped"},
    {"missing_archived"},
    {"missing_forwarded"},
    {"missing_dead_letter_lost"},
    {"missing_deduplicated"},
    {"missing_given_up"},
    {"missing_dead_lettered"},
}};

/// The input records of a pipeline, by their number of committed outputs.
inline constexpr FieldTable kPipeline{figure_table::kPipeline, {
    {"once"},
    {"twice"},
    {"missing"},
    {"waiting"},
    // The outputs that were made from aborted input.
    {"unfounded"},
}};

inline constexpr FieldTable kMirror{0, {
    {"mirrored", always, {"mirrored"}},
    {"duplicates", always, {"mirror_duplicates"}},
    {"not_mirrored", always, {"not_mirrored"}},
    {"lag", always, {"mirror_lag"}},
}};

/// A producer that uses queues or calls services.
inline constexpr FieldTable kSender{figure_table::kSender, {
    {"sent", always, {"sent"}},
    {"acked"},
    {"failed"},
    {"indeterminate"},
    {"lost"},
}};

/// The consumers of a queue.
inline constexpr FieldTable kReceivers{figure_table::kReceivers, {
    {"delivered"},
    {"redelivered"},
    {"processed"},
    {"processed_again"},
    {"processed_out_of_order"},
    {"failures", always, {"failures"}},
    {"unread"},
}};

inline constexpr FieldTable kQueue{figure_table::kQueue, {
    {"messages", always, {"messages"}},
    // The messages of a queue that has no consumers.
    {"unconsumed", never},
    {"dead_lettered"},
}};

/// A real application. The figures that are not in the JSON here are under `records`, except `abandoned`.
inline constexpr FieldTable kApplication{figure_table::kApplication, {
    {"connections"},
    {"requests"},
    {"sent", never, {"sent"}},
    {"stored", always, {"stored"}},
    {"extra_copies"},
    {"equal_records"},
    {"equal_copies"},
    {"content_hash"},
    {"probable_retries"},
    {"resent"},
    {"abandoned_rejected"},
    {"abandoned_unfinished"},
    {"lacks_idempotence", always, {}, flag},
    {"received", always, {"received"}},
    {"unread"},
    {"last_work_s", always, {}, duration},
    {"offset_commits", always, {"offset_commits"}},
    {"commits_in_transactions", always, {}, flag},
    {"joins_group", always, {}, flag},
    {"joins_classic_group", always, {}, flag},
    {"owes_offsets", always, {}, flag},
    {"resets_forward", always, {}, flag},
    {"uncommitted_reads"},
    {.key = "aborted_reads", .figure = Figure::aborted_fetches},
    {"poll_timeouts"},
    {.key = "longest_between_acks_s", .figure = Figure::longest_between_acks},
    {"committed_transactions"},
    {"aborted_transactions"},
    {"throttled_responses"},
    {"rejected_connections"},
    {"processing_s", always, {}, duration},  // from its first fetched record to its last output, witness line or commit
    // The most by which the input records that it had committed exceeded its acknowledged output records.
    {"commit_lead"},
}};

/// What a real application has written to one topic. The keys of kApplication have the same meaning there.
inline constexpr FieldTable kOutput{0, {
    {"sent"},
    {"stored"},
    {"lost"},
    {"extra_copies"},
    {"equal_records"},
    {"equal_copies"},
    {"content_hash"},
    {"probable_retries"},
    {"resent"},
    {"abandoned_rejected"},
    {"abandoned_unfinished"},
    {"lacks_idempotence", always, {}, flag},
    {"has_transactions", always, {}, flag},
    // It sent a new record after its last commit.
    {"follows_commit", always, {}, flag},
}};

/// A group of real consumers.
inline constexpr FieldTable kRealGroup{figure_table::kRealGroup, {
    {"fetched", or_null},
    {"refetched", or_null},
    {"skipped", or_null},
    {"fetched_and_lost", or_null},
    {"processed", or_null},
    {"processed_again", or_null},
    {"unprocessed", or_null},
    {"committed_lag_at_end", or_null},
    {"has_uncommitted", always, {}, flag},
    {.key = "rebalances", .metric = {"rebalances"}, .figure = Figure::rebalances_after_start_up},
    {"unread", or_null},
    {"peak_committed_lag", or_null},
    {"pause_s", or_null, {}, duration},
    // The records that had no witness line yet when they were committed.
    {"committed_early", or_null},
    // The commits that passed such a record, although a later one of its partition had its line.
    {"overtaking_commits", or_null},
    // The records that got their first witness line after their commit.
    {"late_lines", or_null},
    // It has partitions from its latest assignments, and has fetched none of them since.
    {"never_resumed", always, {}, flag},
    // The last commit of each partition names its last fetched record, and not the next one.
    {"commits_one_too_low", always, {}, flag},
    // The commits below the committed offset that no seek explains.
    {"backward_commits", or_null},
    // Those of them that show that the commit before them was ahead of the processing.
    {"premature_commits", or_null},
    // The times that a new owner began below the committed offset.
    {"early_starts", or_null},
    // Parts of `unprocessed`: the first new records of an owner, and the last ones before it lost its partition.
    {"unprocessed_first", or_null},
    {"unprocessed_last", or_null},
}};
// clang-format on

}  // namespace kafkasim::sim::result_fields
