// The figures of a run, in the order of the summary's table. A figure needs no other list.
//
// KAFKASIM_FIGURE(NAME, SECTION, KIND, CLIENTS, LABEL, DEFINITION, OPTIONAL MEMBERS...)
//
// figure.hpp describes the columns. A row with a `source` gets its value from that metric, and measurements.cpp sets
// the other rows. A figure's name is NAME, unless the row sets `name`.
// clang-format off
KAFKASIM_FIGURE(shown, scenario, shown, kRun, "show",
  "The value of a line of `show`.",
  .presence = fixed, .is_metric = false)

// Durability
KAFKASIM_FIGURE(acked, durability, count, kWriters, "records acknowledged",
  "The records for which the producer got an acknowledgement.",
  .presence = fixed, .source = {"acked"}, .is_estimated = true)
KAFKASIM_FIGURE(lost, durability, problem, kWriters, "acknowledged, then lost",
  "The acknowledged records that the log lacks at the end.",
  .presence = fixed, .source = {"lost"}, .harm = records_missing, .why = Kind::lost,
  .similar = {{Figure::skipped, "warning.only.log"}, {Figure::never_processed, "warning.only.log"},
              {Figure::before_start, "warning.only.log"}}, .word = "lost")
KAFKASIM_FIGURE(at_risk, durability, count, kProducers, "at risk, peak",
  "The most records that a leader had acknowledged while no follower had them.",
  .presence = if_notable, .source = {"at_risk"}, .harm = risk, .why = Kind::lost, .problem = Listing::none)
KAFKASIM_FIGURE(delivered_and_lost, durability, problem, kGroups, "delivered, then lost",
  "The lost records that poll() had returned to the group.",
  .harm = records_missing, .why = Kind::lost, .problem = Listing::none)
KAFKASIM_FIGURE(fetched_and_lost, durability, problem, kRealGroup, "fetched, then truncated",
  "The records that a real group fetched and that the log lacks at the end.",
  .source = {"fetched_and_lost"}, .harm = records_missing, .why = Kind::lost, .problem = Listing::none)
KAFKASIM_FIGURE(failed, durability, problem, kProducers | kSender, "sends that failed",
  "The records for which the application got an error.",
  .presence = fixed, .source = {"failed"}, .harm = records_missing, .why = Kind::failed,
  .related = "lost_unacked exceptions", .similar = {{Figure::not_taken, "warning.only.reported"}}, .word = "failed")
KAFKASIM_FIGURE(failed_in_log, durability, problem, kProducers, "failed, but in the log",
  "The records that are stored although the application got an error.",
  .source = {"failed_in_log"}, .harm = repeated_work, .why = Kind::uncertain, .problem = Listing::expected)
KAFKASIM_FIGURE(indeterminate, durability, count, kWriters, "sends without a result",
  "The records that are neither acknowledged nor failed at the end.",
  .source = {"indeterminate"}, .harm = records_missing, .why = Kind::failed)
KAFKASIM_FIGURE(abandoned, durability, problem, kApplication, "not stored and not sent again",
  "The records of a real application that no log has and that it did not send again.",
  .source = {"abandoned"}, .harm = records_missing, .why = Kind::failed, .problem = Listing::none)
KAFKASIM_FIGURE(not_taken, durability, problem, kProducers, "never sent",
  "The records that were due and that a blocked or stopped producer did not accept.",
  .source = {"not_taken"}, .harm = records_missing, .why = Kind::failed, .word = "never sent")
KAFKASIM_FIGURE(not_mirrored, durability, count, kRun, "not mirrored",
  "The records that retention, DeleteRecords or compaction removed before the mirror fetched them.",
  .source = {"not_mirrored"}, .harm = records_missing, .why = Kind::skipped, .problem = Listing::none)
KAFKASIM_FIGURE(diverged, durability, problem, kRun, "offsets where replicas differ",
  "The offsets at which two replicas of a partition have different records.",
  .source = {"diverged"}, .harm = wrong_data, .why = Kind::diverged, .problem = Listing::none)
KAFKASIM_FIGURE(delivered, durability, count, kGroups | kReceivers, "records delivered",
  "The records that poll() returned to the group, with redeliveries.",
  .presence = if_notable, .source = {"delivered"}, .is_estimated = true)
KAFKASIM_FIGURE(fetched, durability, count, kRealGroup, "records fetched",
  "The records that the fetch responses to a real group contained.",
  .presence = fixed, .source = {"fetched"})
KAFKASIM_FIGURE(processed, durability, count, kReaders, "records processed",
  "The records that the application finished, with repetitions.",
  .presence = if_notable, .source = {"processed"}, .is_estimated = true)
KAFKASIM_FIGURE(skipped, durability, problem, kGroups | kRealGroup, "skipped, never delivered",
  "The records that the group's position passed, and that the group never received.",
  .source = {"skipped"}, .harm = records_missing, .why = Kind::skipped,
  .similar = {{Figure::never_processed, "warning.only.undelivered"},
              {Figure::before_start, "warning.only.after-start"}})
KAFKASIM_FIGURE(never_processed, durability, problem, kGroups, "never processed",
  "The delivered and committed records that no member has finished.",
  .source = {"never_processed"}, .harm = records_missing, .why = Kind::skipped,
  .similar = {{Figure::skipped, "warning.only.delivered"}})
KAFKASIM_FIGURE(missed, durability, problem, kGroup, "missed by an application",
  "The records that an application did not get, because another one with the same group id got them.",
  .source = {"missed"}, .harm = records_missing, .why = Kind::skipped, .word = "missed")
KAFKASIM_FIGURE(unprocessed, durability, problem, kRealGroup, "skipped after the fetch",
  "The records that a real group fetched and committed, and for which it wrote no witness line.",
  .presence = fixed, .source = {"unprocessed"}, .harm = records_missing, .why = Kind::skipped)
KAFKASIM_FIGURE(given_up, durability, problem, kGroups, "skipped after a failure",
  "The records that the application skipped after its last attempt to process them had failed.",
  .source = {"given_up"}, .harm = records_missing, .why = Kind::skipped)
KAFKASIM_FIGURE(archived, durability, problem, kShareGroup, "archived, not accepted",
  "The records that a share group rejected, or that reached its delivery limit.",
  .source = {"archived"}, .harm = records_missing, .why = Kind::skipped, .problem = Listing::none)
KAFKASIM_FIGURE(dead_lettered, durability, problem, kGroups | kQueue, "dead-lettered",
  "The records that went to a dead letter topic or queue.",
  .source = {"dead_lettered"}, .harm = records_missing, .why = Kind::skipped, .problem = Listing::none)
KAFKASIM_FIGURE(before_start, durability, count, kGroups, "before the start, never read",
  "The records that were in the log before the offset at which the group started.",
  .source = {"before_start"}, .harm = records_missing, .why = Kind::passed, .problem = Listing::expected)
KAFKASIM_FIGURE(deleted_before_start, durability, count, kGroups, "deleted before the start",
  "The records that retention deleted before the group started.",
  .source = {"deleted_before_start"}, .harm = records_missing, .why = Kind::passed, .problem = Listing::expected)
KAFKASIM_FIGURE(compacted, durability, count, kGroups, "compacted before delivery",
  "The records that compaction removed before the group read them.",
  .presence = detail, .is_metric = false)
KAFKASIM_FIGURE(aborted_skipped, durability, count, kGroup, "aborted, and not delivered",
  "The records of aborted transactions that a read_committed group left out.",
  .presence = detail, .source = {"aborted_skipped"})
KAFKASIM_FIGURE(aborted_reads, durability, problem, kGroups, "aborted, but delivered",
  "The records of aborted transactions that poll() returned.",
  .source = {"aborted_reads"}, .harm = wrong_data, .why = Kind::aborted, .word = "aborted, but read")
KAFKASIM_FIGURE(aborted_fetches, durability, problem, kApplication, "aborted records fetched",
  "The records of aborted transactions that a real application fetched with read_uncommitted.",
  .source = {"aborted_reads"}, .harm = wrong_data, .why = Kind::aborted, .related = "aborted_reads")
KAFKASIM_FIGURE(once, durability, count, kPipeline, "inputs with one output",
  "The input records of a pipeline that have exactly one committed output.",
  .presence = fixed, .source = {"effects", "once"})
KAFKASIM_FIGURE(missing, durability, problem, kPipeline, "inputs with missing output",
  "The input records that a pipeline has passed without a committed output.",
  .presence = fixed, .source = {"effects", "missing"}, .harm = records_missing, .why = Kind::skipped,
  .word = "without output")
KAFKASIM_FIGURE(processed_once, durability, count, kGroups, "processed exactly once",
  "The records that the group processed exactly once.",
  .presence = detail, .name = "once", .is_estimated = true)
KAFKASIM_FIGURE(not_meant, durability, count, kGroups, "not meant for the group",
  "The unprocessed records that the group need not receive, such as aborted ones and those of other topics.",
  .presence = detail, .is_estimated = true)
KAFKASIM_FIGURE(missing_records, durability, count, kGroups, "missing for any reason",
  "The records that the group has not processed and will not process. It is the sum of the reasons below.",
  .presence = if_notable, .name = "missing", .why = Kind::skipped)
// The reasons follow `missing_records` up to `missing_dead_lettered`, and add up to it.
KAFKASIM_FIGURE(missing_failed, durability, count, kGroups, "missing: never stored",
  "The missing records that the producer failed to send, and that no log has.",
  .presence = detail, .why = Kind::failed, .word = "never stored")
KAFKASIM_FIGURE(missing_aborted, durability, count, kGroups, "missing: aborted by a failure",
  "The missing records of transactions that were aborted, although their application never chooses to abort.",
  .presence = detail, .why = Kind::failed, .word = "aborted")
KAFKASIM_FIGURE(missing_lost, durability, count, kGroups, "missing: acknowledged, then lost",
  "The missing records that were acknowledged or preloaded, and that the log has lost.",
  .presence = detail, .why = Kind::lost, .word = "lost")
KAFKASIM_FIGURE(missing_before_start, durability, count, kGroups, "missing: sent before the start",
  "The missing records below the offset at which the group started.",
  .presence = detail, .why = Kind::passed, .word = "before the start")
KAFKASIM_FIGURE(missing_deleted, durability, count, kGroups, "missing: deleted before delivery",
  "The missing records that were deleted before the group's position reached them.",
  .presence = detail, .why = Kind::removed, .word = "deleted unread")
KAFKASIM_FIGURE(missing_skipped, durability, count, kGroups, "missing: passed by the position",
  "The missing records that the group's position passed, and that poll() never returned.",
  .presence = detail, .why = Kind::skipped, .word = "skipped")
KAFKASIM_FIGURE(missing_dropped, durability, count, kGroups, "missing: dropped after a poll",
  "The missing records that poll() returned, and that the application did not finish.",
  .presence = detail, .why = Kind::skipped, .word = "never processed")
KAFKASIM_FIGURE(missing_archived, durability, count, kGroups, "missing: archived",
  "The missing records that a share group archived.",
  .presence = detail, .why = Kind::skipped, .word = "archived")
KAFKASIM_FIGURE(missing_forwarded, durability, count, kGroups, "missing: lost in a retry topic",
  "The missing records that went to a retry topic, where no copy waits.",
  .presence = detail, .why = Kind::skipped, .word = "lost in a retry topic")
KAFKASIM_FIGURE(missing_dead_letter_lost, durability, count, kGroups, "missing: lost in a dead letter topic",
  "The missing records whose dead letters were acknowledged, and were lost before any group had processed them.",
  .presence = detail, .why = Kind::lost, .word = "lost as dead letters")
KAFKASIM_FIGURE(missing_deduplicated, durability, count, kGroups, "missing: taken for a duplicate",
  "The missing records that the application skipped because it had processed another record at that offset.",
  .presence = detail, .why = Kind::skipped, .word = "taken for duplicates")
KAFKASIM_FIGURE(missing_given_up, durability, count, kGroups, "missing: skipped after a failure",
  "The missing records that the application skipped after a failure.",
  .presence = detail, .why = Kind::skipped, .word = "given up")
KAFKASIM_FIGURE(missing_dead_lettered, durability, count, kGroups, "missing: dead-lettered",
  "The missing records that the application sent to a dead letter topic, and whose dead letters are not lost.",
  .presence = detail, .why = Kind::skipped)
KAFKASIM_FIGURE(undercounted, durability, problem, kPipeline, "store counts too low by",
  "The sum by which the counts in a pipeline's state store are too low.",
  .source = {"undercounted"}, .harm = wrong_data, .why = Kind::skipped, .word = "not counted")
KAFKASIM_FIGURE(unfounded, durability, problem, kPipeline, "outputs from aborted input",
  "The outputs that a pipeline made from the records of aborted transactions.",
  .harm = wrong_data, .why = Kind::duplicated, .word = "from aborted input")

// Order
KAFKASIM_FIGURE(reordered, order, problem, kProducers | kApplication, "written out of order",
  "The records that a partition stores after one that the producer sent later.",
  .presence = fixed, .source = {"reordered"}, .harm = wrong_data, .why = Kind::reordered,
  .similar = {{Figure::out_of_key_order, "warning.only.partition-log"}}, .word = "out of order")
KAFKASIM_FIGURE(reordered_by_key, order, problem, kProducers, "written out of key order",
  "The records that are stored after a later one with the same key.",
  .source = {"reordered", "key"}, .harm = wrong_data, .why = Kind::reordered, .problem = Listing::none)
KAFKASIM_FIGURE(split_keys, order, problem, kProducers, "keys in several partitions",
  "The keys whose records are in more than one partition.",
  .source = {"split_keys"}, .harm = wrong_data, .why = Kind::split, .problem = Listing::expected)
KAFKASIM_FIGURE(out_of_order, order, problem, kGroups, "delivered out of order",
  "The records that poll() returned after a higher offset of their partition, with redeliveries.",
  .source = {"out_of_order"}, .harm = repeated_work, .why = Kind::reordered, .problem = Listing::none,
  .similar = {{Figure::out_of_key_order, "warning.only.delivery-order"}})
KAFKASIM_FIGURE(processed_out_of_order, order, problem, kGroups | kReceivers, "processed out of order",
  "The records that the application finished after a later one of their partition or queue.",
  .source = {"processed_out_of_order"}, .harm = wrong_data, .why = Kind::reordered,
  .similar = {{Figure::out_of_key_order, "warning.only.offsets"}})
KAFKASIM_FIGURE(out_of_key_order, order, problem, kGroups, "processed out of key order",
  "The records that the group first processed after a later one of their key.",
  .presence = fixed, .source = {"out_of_key_order"}, .harm = wrong_data, .why = Kind::reordered,
  .word = "out of key order")
KAFKASIM_FIGURE(out_of_key_order_across_topics, order, count, kGroups, "out of key order across topics",
  "The part of `out_of_key_order` for which the later record was in another topic.",
  .presence = detail, .why = Kind::reordered)
KAFKASIM_FIGURE(duplicated, order, problem, kProducers | kApplication, "duplicates in the log",
  "The extra copies of records in the log, also if they were deleted later.",
  .presence = fixed, .source = {"duplicated"}, .harm = wrong_data, .why = Kind::duplicated,
  .similar = {{Figure::processed_again, "warning.only.log"}}, .word = "duplicated")
KAFKASIM_FIGURE(probable_retries, order, count, kApplication, "probably retried",
  "The records of a real application that look like its client's retry of an earlier batch.")
KAFKASIM_FIGURE(resent, order, problem, kApplication, "probably sent again",
  "The extra copies in the log that a real application probably made by calling send() again.",
  .source = {"resent"}, .harm = wrong_data, .why = Kind::duplicated)
KAFKASIM_FIGURE(mirror_duplicates, order, problem, kRun, "duplicates from the mirror",
  "The extra copies of records that the mirror wrote.",
  .source = {"mirror_duplicates"}, .harm = wrong_data, .why = Kind::duplicated, .problem = Listing::none)
KAFKASIM_FIGURE(redelivered, order, problem, kGroups | kReceivers, "redeliveries",
  "The records that poll() returned to the group again.",
  .presence = fixed, .source = {"redelivered"}, .harm = repeated_work, .why = Kind::duplicated,
  .problem = Listing::expected, .similar = {{Figure::duplicated, "warning.only.same-offset"}})
KAFKASIM_FIGURE(refetched, order, count, kRealGroup, "fetched again",
  "The records that a real group fetched more than once.",
  .source = {"refetched"}, .harm = repeated_work, .why = Kind::duplicated, .problem = Listing::expected)
KAFKASIM_FIGURE(processed_again, order, problem, kReaders, "processed again",
  "The records that the application finished more than once, counted for each repetition.",
  .source = {"processed_again"}, .harm = repeated_work, .why = Kind::duplicated, .problem = Listing::expected,
  .word = "processed again")
KAFKASIM_FIGURE(dead_lettered_again, order, problem, kGroups, "dead-lettered again",
  "The extra copies that the group wrote to a dead letter topic.",
  .source = {"dead_lettered_again"}, .harm = repeated_work, .why = Kind::duplicated, .problem = Listing::none)
KAFKASIM_FIGURE(deduplicated, order, count, kGroups, "deduplicated",
  "The records that the application recognized as processed, and left out.",
  .presence = detail, .source = {"deduplicated"})
KAFKASIM_FIGURE(retried, order, count, kGroups, "retried",
  "The further attempts that the application made to process records.",
  .presence = detail, .source = {"retried"})
KAFKASIM_FIGURE(sent_on, order, count, kGroup, "sent to retry topics",
  "The records that the group sent to a retry topic.",
  .presence = detail, .source = {"sent_on"})
KAFKASIM_FIGURE(twice, order, problem, kPipeline, "inputs with duplicate output",
  "The input records of a pipeline that have several committed outputs.",
  .presence = fixed, .source = {"effects", "twice"}, .harm = wrong_data, .why = Kind::duplicated, .related = "effects",
  .word = "with duplicate output")
KAFKASIM_FIGURE(processed_twice, order, count, kGroups, "processed more than once",
  "The records that the group processed more than once: as a redelivery, as a duplicate in the log, or as a further "
  "output of a pipeline.",
  .presence = detail, .name = "twice", .why = Kind::duplicated)
KAFKASIM_FIGURE(overcounted, order, problem, kPipeline, "store counts too high by",
  "The sum by which the counts in a pipeline's state store are too high.",
  .source = {"overcounted"}, .harm = wrong_data, .why = Kind::duplicated, .word = "counted twice")

// Pauses
KAFKASIM_FIGURE(outage, pauses, time, kProducers, "write outage, longest",
  "The longest time in which records waited and no acknowledgement arrived: the larger of the metrics gap and "
  "partition_gap.",
  .presence = fixed, .harm = wait, .why = Kind::outage, .related = "gap partition_gap unavailable")
KAFKASIM_FIGURE(longest_between_acks, pauses, time, kApplication, "time between acks, longest",
  "The longest time between two acknowledgements to a real application.")
KAFKASIM_FIGURE(blocked, pauses, time, kProducers, "blocked send, longest",
  "The longest time that a call of send() blocked.",
  .presence = if_notable, .source = {"blocked", "max"}, .harm = wait, .why = Kind::blocked)
KAFKASIM_FIGURE(overdue, pauses, time, kProducers, "overdue send, longest",
  "The longest time from the due time of a record until the application could send it.",
  .presence = if_notable, .source = {"overdue"}, .harm = wait, .why = Kind::blocked, .problem = Listing::none)
KAFKASIM_FIGURE(rebalances_after_start_up, pauses, count, kGroups | kRealGroup, "rebalances",
  "The rebalances after the start-up of the group, with each cooperative round.",
  .presence = fixed, .harm = risk, .why = Kind::pause, .problem = Listing::none, .related = "rebalances")
KAFKASIM_FIGURE(poll_timeouts, pauses, problem, kApplication, "left a group after max.poll.interval.ms",
  "The times that a real application left its group because it did not poll in time.",
  .source = {"poll_timeouts"}, .harm = repeated_work, .why = Kind::errors, .problem = Listing::expected)
KAFKASIM_FIGURE(pause, pauses, time, kGroups | kRealGroup, "partition pause, longest",
  "The longest time after the start-up in which a partition had no working owner.",
  .harm = wait, .why = Kind::pause, .related = "rebalance_pause")
KAFKASIM_FIGURE(pause_on_assigned, pauses, part, kGroups, "in on.assigned",
  "The part of the longest partition pause in which the owner ran onPartitionsAssigned.",
  .presence = detail)
KAFKASIM_FIGURE(pause_sum, pauses, time, kGroups, "partition pauses, sum",
  "The sum of the pauses of all partitions after the start-up.",
  .presence = if_notable, .harm = wait, .why = Kind::pause, .problem = Listing::none,
  .related = "paused_partition_seconds")
KAFKASIM_FIGURE(delivery_gap, pauses, time, kGroups, "gap with unread records, max",
  "The longest time in which a partition had unread records and poll() returned none.",
  .presence = if_notable, .harm = wait, .why = Kind::outage, .related = "gap partition_gap")
KAFKASIM_FIGURE(takeover, pauses, time, kGroups, "pause and catch-up, longest",
  "The longest time from a partition losing its owner until the new owner had caught up.",
  .presence = detail, .why = Kind::pause)
KAFKASIM_FIGURE(takeover_detection, pauses, part, kGroups, "until the group reacts",
  "The part of `takeover` in which the coordinator of the consumer protocol had not reacted yet.",
  .presence = detail)
KAFKASIM_FIGURE(takeover_notice, pauses, part, kGroups, "until the new owner starts to rejoin",
  "The part of `takeover` in which the new owner had not started to rejoin.",
  .presence = detail)
KAFKASIM_FIGURE(takeover_commit, pauses, part, kGroups, "offset commit",
  "The part of `takeover` in which the new owner waited for its offset commit.",
  .presence = detail)
KAFKASIM_FIGURE(takeover_listeners, pauses, part, kGroups, "rebalance listeners",
  "The part of `takeover` in which the previous or the new owner ran a listener.",
  .presence = detail)
KAFKASIM_FIGURE(takeover_join, pauses, part, kGroups, "JoinGroup, until all have joined",
  "The part of `takeover` in which the new owner waited for the other members.",
  .presence = detail)
KAFKASIM_FIGURE(takeover_sync, pauses, part, kGroups, "SyncGroup, until the assignment",
  "The part of `takeover` in which the new owner waited for the assignment.",
  .presence = detail)
KAFKASIM_FIGURE(takeover_target, pauses, part, kGroups, "until the new target assignment",
  "The part of `takeover` in which the coordinator had not computed the target assignment.",
  .presence = detail)
KAFKASIM_FIGURE(takeover_heartbeat, pauses, part, kGroups, "new owner's next heartbeat and poll",
  "The part of `takeover` in which the new owner had not yet received and taken over the partition.",
  .presence = detail)
KAFKASIM_FIGURE(takeover_first_fetch, pauses, part, kGroups, "first fetch",
  "The part of `takeover` in which the new owner waited for its first records.",
  .presence = detail)
KAFKASIM_FIGURE(takeover_catch_up, pauses, part, kGroups, "catch-up",
  "The part of `takeover` in which the new owner consumed the waiting records.",
  .presence = detail)
KAFKASIM_FIGURE(rebalances, pauses, count, kGroup, "rebalances, with start-up",
  "The rebalances after the one that formed the group, also during its start-up.",
  .presence = detail, .why = Kind::pause)
KAFKASIM_FIGURE(pause_with_start_up, pauses, time, kGroups, "partition pause, longest, with start-up",
  "The longest partition pause of the whole run.",
  .presence = detail, .why = Kind::pause)
KAFKASIM_FIGURE(dead, pauses, time, kRun, "no running leader, worst partition",
  "The longest total time in which one partition had no running leader.",
  .presence = detail, .harm = wait, .why = Kind::outage, .problem = Listing::none, .related = "offline")
KAFKASIM_FIGURE(under_min_isr_time, pauses, time, kRun, "under min ISR, worst partition",
  "The longest total time in which one partition's ISR was below min.insync.replicas.",
  .presence = detail, .harm = wait, .why = Kind::outage, .problem = Listing::none, .related = "under_min_isr")

// Lag
KAFKASIM_FIGURE(peak_lag, lag, peak, kGroups, "lag, peak",
  "The most records in the log that the group had not processed, after its start-up.",
  .presence = fixed, .harm = wait, .why = Kind::lag, .problem = Listing::none,
  .related = "lag position_lag committed_time_lag")
KAFKASIM_FIGURE(peak_committed_lag, lag, peak, kGroup | kRealGroup, "committed lag, peak",
  "The highest sum of high watermark minus committed offset after the start-up, as Kafka's tools show it.",
  .presence = fixed, .why = Kind::lag, .related = "committed_lag stable_lag")
KAFKASIM_FIGURE(peak_share_lag, lag, peak, kShareGroup, "share group lag, peak",
  "The highest lag of a share group after its start-up, as Kafka's tools show it.",
  .presence = fixed, .why = Kind::lag)
KAFKASIM_FIGURE(peak_lag_with_start_up, lag, peak, kGroups, "lag, peak, with start-up",
  "The highest lag of the whole run.",
  .presence = detail, .why = Kind::lag)
KAFKASIM_FIGURE(peak_committed_lag_with_start_up, lag, peak, kGroup, "committed lag, peak, with start-up",
  "The highest committed lag of the whole run.",
  .presence = detail, .why = Kind::lag)
KAFKASIM_FIGURE(peak_share_lag_with_start_up, lag, peak, kShareGroup, "share group lag, peak, with start-up",
  "The highest lag of a share group in the whole run, as Kafka's tools show it.",
  .presence = detail, .why = Kind::lag)
KAFKASIM_FIGURE(committed_lag_at_end_of_load, lag, peak, kGroup, "committed lag, end of load",
  "The committed lag when the producers stopped.",
  .presence = detail, .why = Kind::lag)
KAFKASIM_FIGURE(committed_lag_at_end, lag, count, kRealGroup, "committed lag at the end",
  "The committed lag of a real group when the run ended.",
  .presence = fixed, .source = {"committed_lag"}, .why = Kind::lag)
KAFKASIM_FIGURE(unread, lag, count, kReaders | kApplication, "unread at the end",
  "The records after the group's position when the run ended.",
  .source = {"unread"}, .harm = records_missing, .why = Kind::lag)
KAFKASIM_FIGURE(unfinished, lag, count, kGroup, "polled, but unprocessed at the end",
  "The records that poll() had returned and that still waited to be processed when the run ended, such as those of a "
  "stuck partition.",
  .presence = if_notable, .harm = wait, .why = Kind::lag)
KAFKASIM_FIGURE(waiting, lag, count, kPipeline, "inputs not yet processed",
  "The input records that a pipeline had not reached when the run ended.",
  .why = Kind::lag)
KAFKASIM_FIGURE(waiting_records, lag, count, kGroups, "still waiting at the end",
  "The records that the group could still process when the run ended.",
  .presence = detail, .name = "waiting", .why = Kind::lag)
KAFKASIM_FIGURE(acquired, lag, count, kShareGroup, "still acquired at the end",
  "The records that members of a share group still held when the run ended.",
  .source = {"acquired"})
KAFKASIM_FIGURE(unconsumed, lag, count, kQueue, "queued without a consumer",
  "The messages at the end in a queue that has no consumers.")
KAFKASIM_FIGURE(peak_age, lag, time, kRecovering, "oldest waiting record, peak",
  "The highest age of the oldest record that was not acknowledged to a producer, or not processed by a group or a "
  "pipeline. It counts from the due time, and covers the traffic after the start-up.",
  .presence = detail, .why = Kind::outage)
KAFKASIM_FIGURE(recovery, lag, time, kRecovering, "recovery time",
  "The time from the begin of the first fault until the age of the client's oldest waiting record last fell below its "
  "limit. The limit is twice the highest age before the fault, and at least 1 s. The value is \"not recovered\" if the "
  "traffic ended before the client had recovered or before the faults were over. With `recovery: { wait: 5min }`, the "
  "traffic continues until then.",
  .presence = fixed, .harm = wait, .why = Kind::outage, .problem = Listing::none)
KAFKASIM_FIGURE(step_recovery, lag, time, kRecovering, "recovery time, longest step",
  "As `recovery`, but a wait that follows a recovery counts from the latest step of the faults. A step is "
  "the begin or the end of a fault, or the next stop in a rolling restart.",
  .presence = detail, .why = Kind::outage)

// Latency
KAFKASIM_FIGURE(median_latency_before_fault, latency, time, kProducers, "send to ack, median before the fault",
  "The median of the produce latency of the records that were acknowledged before the timeline's first fault.",
  .presence = fixed, .why = Kind::latency, .is_estimated = true)
KAFKASIM_FIGURE(median_latency, latency, time, kProducers, "send to ack, median",
  "The median of the produce latency, from send() to the acknowledgement.",
  .presence = fixed, .harm = wait, .why = Kind::latency, .related = "latency", .is_estimated = true)
KAFKASIM_FIGURE(p99_latency, latency, time, kProducers, "send to ack, p99",
  "The 99th percentile of the produce latency, from send() to the acknowledgement.",
  .presence = if_notable, .harm = wait, .why = Kind::latency, .problem = Listing::none, .is_estimated = true)
KAFKASIM_FIGURE(max_latency, latency, time, kProducers, "send to ack, max",
  "The maximum of the produce latency, from send() to the acknowledgement.",
  .presence = if_notable, .harm = wait, .why = Kind::outage)
KAFKASIM_FIGURE(mean_latency, latency, time, kProducers, "send to ack, mean",
  "The mean of the produce latency, from send() to the acknowledgement.",
  .presence = detail, .why = Kind::latency, .is_estimated = true)
KAFKASIM_FIGURE(latency_client_queue, latency, part, kProducers, "batching and buffering",
  "The part of `mean_latency` before the first attempt to send a record.",
  .presence = detail, .is_estimated = true)
KAFKASIM_FIGURE(latency_retries, latency, part, kProducers, "retries and backoff",
  "The part of `mean_latency` from the first attempt to the last.",
  .presence = detail, .is_estimated = true)
KAFKASIM_FIGURE(latency_network, latency, part, kProducers, "network",
  "The part of `mean_latency` that the request and the response spend in the network.",
  .presence = detail, .is_estimated = true)
KAFKASIM_FIGURE(latency_broker_queue, latency, part, kProducers, "broker request queue",
  "The part of `mean_latency` before an I/O thread takes the request.",
  .presence = detail, .is_estimated = true)
KAFKASIM_FIGURE(latency_append, latency, part, kProducers, "log append",
  "The part of `mean_latency` in which the leader appends the batch.",
  .presence = detail, .is_estimated = true)
KAFKASIM_FIGURE(latency_replication, latency, part, kProducers, "replication",
  "The part of `mean_latency` in which the leader waits for its followers.",
  .presence = detail, .is_estimated = true)
KAFKASIM_FIGURE(latency_purgatory, latency, part, kProducers, "other partitions of the request",
  "The part of `mean_latency` in which the response waits for other partitions.",
  .presence = detail, .is_estimated = true)
KAFKASIM_FIGURE(latency_compression, latency, part, kProducers, "compression in the producer",
  "The part of `mean_latency` in which the producer compresses the batches.",
  .presence = detail, .is_estimated = true)
KAFKASIM_FIGURE(latency_throttled, latency, part, kProducers, "throttled by a quota",
  "The part of `mean_latency` in which a quota throttles the connection.",
  .presence = detail, .is_estimated = true)
KAFKASIM_FIGURE(median_request_latency, latency, time, kApplication, "first request to ack, median",
  "The median of the time from a real application's first request with a record to its acknowledgement.",
  .why = Kind::latency)
KAFKASIM_FIGURE(p99_request_latency, latency, time, kApplication, "first request to ack, p99",
  "The 99th percentile of the time from a real application's first request with a record to its acknowledgement.",
  .why = Kind::latency)
KAFKASIM_FIGURE(max_request_latency, latency, time, kApplication, "first request to ack, max",
  "The maximum of the time from a real application's first request with a record to its acknowledgement.",
  .why = Kind::latency)
KAFKASIM_FIGURE(median_end_to_end, latency, time, kGroups, "send to delivery, median",
  "The median of the end-to-end latency after the start-up, from send() until poll() first returns the record.",
  .presence = fixed, .harm = wait, .why = Kind::latency, .related = "first_delivery end_to_end", .is_estimated = true)
KAFKASIM_FIGURE(p99_end_to_end, latency, time, kGroups, "send to delivery, p99",
  "The 99th percentile of the end-to-end latency after the start-up, from send() until poll() first returns the "
  "record.",
  .presence = fixed, .harm = wait, .why = Kind::latency, .problem = Listing::none, .is_estimated = true)
KAFKASIM_FIGURE(max_end_to_end, latency, time, kGroups | kRealGroup, "send to delivery, max",
  "The maximum of the end-to-end latency after the start-up, from send() until poll() first returns the record.",
  .presence = fixed, .harm = wait, .why = Kind::outage)
KAFKASIM_FIGURE(median_time_to_processed, latency, time, kGroups, "send to processed, median",
  "The median of the time from send() until the group first finishes the record, after the start-up.",
  .presence = if_notable, .why = Kind::latency, .is_estimated = true)
KAFKASIM_FIGURE(p99_time_to_processed, latency, time, kGroups, "send to processed, p99",
  "The 99th percentile of the time from send() until the group first finishes the record, after the start-up.",
  .presence = detail, .why = Kind::latency, .is_estimated = true)
KAFKASIM_FIGURE(max_time_to_processed, latency, time, kGroups, "send to processed, max",
  "The maximum of the time from send() until the group first finishes the record, after the start-up.",
  .presence = if_notable, .harm = wait, .why = Kind::latency, .related = "time_to_processed")
KAFKASIM_FIGURE(median_time_from_first_send, latency, time, kGroups, "first send to processed, median",
  "The median of the time from the first send() of a chain of pipelines until the group first finishes the record, "
  "after the group's start-up.",
  .presence = if_notable, .is_estimated = true)
KAFKASIM_FIGURE(p99_time_from_first_send, latency, time, kGroups, "first send to processed, p99",
  "The 99th percentile of the time from the first send() of a chain of pipelines until the group first finishes the "
  "record, after the group's start-up.",
  .presence = detail, .is_estimated = true)
KAFKASIM_FIGURE(max_time_from_first_send, latency, time, kGroups, "first send to processed, max",
  "The maximum of the time from the first send() of a chain of pipelines until the group first finishes the record, "
  "after the group's start-up.",
  .presence = if_notable, .related = "time_from_first_send")
KAFKASIM_FIGURE(median_all_deliveries, latency, time, kGroups, "send to any delivery, median",
  "The median of the end-to-end latency after the start-up, with redeliveries and duplicates.",
  .presence = detail, .why = Kind::latency, .is_estimated = true)
KAFKASIM_FIGURE(p99_all_deliveries, latency, time, kGroups, "send to any delivery, p99",
  "The 99th percentile of the end-to-end latency after the start-up, with redeliveries and duplicates.",
  .presence = detail, .why = Kind::latency, .is_estimated = true)
KAFKASIM_FIGURE(max_all_deliveries, latency, time, kGroups, "send to any delivery, max",
  "The maximum of the end-to-end latency after the start-up, with redeliveries and duplicates.",
  .presence = detail, .why = Kind::latency)
KAFKASIM_FIGURE(max_in_start_up, latency, time, kGroups, "send to delivery, max in start-up",
  "The highest end-to-end latency during the start-up of the group.",
  .presence = detail, .why = Kind::latency)
KAFKASIM_FIGURE(median_end_to_end_with_start_up, latency, time, kGroups, "send to delivery, median, with start-up",
  "The median of the end-to-end latency of the whole run.",
  .presence = detail, .why = Kind::latency, .is_estimated = true)
KAFKASIM_FIGURE(p99_end_to_end_with_start_up, latency, time, kGroups, "send to delivery, p99, with start-up",
  "The 99th percentile of the end-to-end latency of the whole run.",
  .presence = detail, .why = Kind::latency, .is_estimated = true)
KAFKASIM_FIGURE(max_end_to_end_with_start_up, latency, time, kGroups, "send to delivery, max, with start-up",
  "The maximum of the end-to-end latency of the whole run.",
  .presence = detail, .why = Kind::latency)

// Other
KAFKASIM_FIGURE(awaited_rate, other, count, kProducers, "records/s with awaited sends",
  "The records per second of a producer that waits for each acknowledgement.")
KAFKASIM_FIGURE(compression_ratio, other, share, kProducers, "compressed size",
  "The size of the producer's compressed batches, as a percentage of their size before.",
  .presence = detail)
KAFKASIM_FIGURE(assumed_payload, other, peak, kProducers, "payload assumed by default",
  "The kind of data that the simulator compressed, because the scenario has no `payload`.",
  .presence = detail, .is_metric = false)
KAFKASIM_FIGURE(recompressed, other, count, kProducers, "batches recompressed by the leader",
  "The batches that the leader compressed with the codec of the topic.",
  .presence = detail, .source = {"recompressed"})
KAFKASIM_FIGURE(schemas, other, peak, kProducers | kGroups, "schemas",
  "The schema versions that the client wrote or read.",
  .presence = detail, .is_metric = false)
KAFKASIM_FIGURE(committed_transactions, other, count, kApplication, "transactions committed",
  "The transactions that a real application committed.",
  .source = {"committed_transactions"})
KAFKASIM_FIGURE(aborted_transactions, other, count, kApplication, "transactions aborted",
  "The transactions of a real application that were aborted.",
  .source = {"aborted_transactions"})
KAFKASIM_FIGURE(error_responses, other, count, kApplication, "error responses",
  "The responses with one error that a real application got to one kind of request.",
  .is_metric = false)
KAFKASIM_FIGURE(injected_errors, other, count, kApplication, "injected errors",
  "The error responses to a real application that `reject` injected.",
  .is_metric = false)
KAFKASIM_FIGURE(throttled_responses, other, count, kApplication, "responses throttled by a quota",
  "The responses to a real application that had a throttle time.")
KAFKASIM_FIGURE(rejected_connections, other, problem, kApplication,
  "connections closed for bad input or a failed authentication",
  "The connections of a real application that the broker closed because of what it sent.")
KAFKASIM_FIGURE(behind, other, time, kRun, "most time behind the wall clock",
  "The longest time by which `serve` was late.",
  .presence = if_notable)
KAFKASIM_FIGURE(note, other, note, kRun, "note",
  "A sentence below the table, without which a figure would mislead.",
  .is_metric = false)
// clang-format on
