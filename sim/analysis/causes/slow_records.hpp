// Names slow records (the key `slow.records`) as the cause of a wait, of consumer lag or of a redelivery.
#pragma once

#include <string>
#include <vector>

#include "sim/analysis/causes/analyzer.hpp"
#include "sim/run/world/slow_records.hpp"

namespace kafkasim::sim {

/// The attempts to process slow records in some period, and their totals.
struct SlowWork {
  const SlowAttempt* first = nullptr;    // null if there was no attempt
  const SlowAttempt* longest = nullptr;  // the first attempt with the longest processing time
  HostIndex consumer = 0;                // of `longest`
  std::int64_t attempts = 0;
  std::int64_t records = 0;  // a record counts once, however often it was processed
  Duration time{};           // the part of the processing times that is inside the period
  Duration excess{};         // the same without the time that the records would usually have taken
  Instant last = kStart;     // when the last attempt began
  std::string key{};         // the key of all the records; empty if they have several keys or none
};

/// The attempts of these consumers that were in progress between two times. A crash ends an attempt.
SlowWork slow_work(const FactIndex& index, const std::vector<HostIndex>& consumers, Instant from, Instant to);
/// The consumers of a group, share group or queue that have begun to process a slow record.
std::vector<HostIndex> slow_consumers(const FactIndex& index, const std::string& group);

/// "offset 37 of orders-0 (key k3)", or for a queue "message 37 of producer shop (key k3)".
Message describe_record(const FactIndex& index, const RecordIdentity& record);
/// The step of the consumer's slow work if it took at least half of the period, and otherwise an empty one.
FindingStep slow_activity(const FactIndex& index, HostIndex consumer, Instant from, Instant to);
/// Adds the step and the evidence of `work`, which must have an attempt.
void cite_slow_work(const FactIndex& index, const SlowWork& work, Explanation& explanation);

/// A consumer is still behind after a slow record. If `explanation` blames the speed of a member in these windows,
/// and slow records account for the delay, this blames those records instead.
void explain_by_slow_records(const Analyzer& analyzer, const std::vector<WaitWindow>& windows,
                             Explanation& explanation);

/// With worker threads, the committed offset cannot pass an unfinished record. Replaces `explanation` and returns the
/// longest attempt if slow records between two times account for a consumer lag of `lag`. Otherwise returns null.
const SlowAttempt* explain_blocked_commits(const Analyzer& analyzer, std::int32_t group, std::int64_t lag, Instant from,
                                           Instant to, Explanation& explanation);

}  // namespace kafkasim::sim
