// The checks of real applications. They use only what the requests and the witness file show.
#pragma once

#include <cstdint>
#include <optional>

#include "sim/run/check/verdict.hpp"
#include "sim/run/history/outside_history.hpp"

namespace kafkasim::sim {

/// The counts are in records. One without a value is not known.
struct OutsideGroupVerdict {
  std::optional<std::int64_t> fetched, refetched;
  std::optional<std::int64_t> skipped;           // below the committed offset, and never fetched
  std::optional<std::int64_t> fetched_and_lost;  // fetched, and then truncated from the log
  std::optional<std::int64_t> processed, processed_again;
  std::optional<std::int64_t> unprocessed;  // fetched and below the committed offset, but not in the witness file
};

/// `only`: one partition instead of all that the group has used.
OutsideGroupVerdict judge_outside_group(const View& view, GroupId group, std::optional<OutsideLog> only = {});
/// Returns nothing if that log is gone, and its facts were not saved. The group must have used it.
std::optional<OutsideLogFacts> outside_log_facts(const View& view, GroupId group, const OutsideLog& read);

/// Whether the group has fetched records of this log, or of any log, beyond its committed offset.
bool has_uncommitted_records(const View& view, GroupId group, const OutsideLog& read);
bool has_uncommitted_records(const View& view, GroupId group);

/// The records beyond the application's fetches, in all partitions of the topics that it reads.
std::int64_t unread_records(const View& view, HostIndex host);

/// The counts are in records, and include the topics that clients have deleted.
struct OutsideApplicationVerdict {
  std::int64_t stored = 0;        // distinct ones that a log has or had, without those of aborted transactions
  std::int64_t extra_copies = 0;  // from retries
  std::int64_t resent = 0;        // extra copies among OutsideApplication::resends
  Instant first_resend = kNever;
  // Neither acknowledged, nor stored, nor followed by an equal record. `rejected`: with an error that is not retriable.
  std::int64_t abandoned_rejected = 0, abandoned_unfinished = 0;
  std::int64_t uncommitted_reads = 0, aborted_reads = 0;
  // Of the stored records among OutsideApplication::contents:
  std::int64_t equal_copies = 0;  // those that equal an earlier one
  KeyHash content_hash = 0;       // the sum of the distinct contents
};

OutsideApplicationVerdict judge_outside_application(const View& view, HostIndex host);
/// For the current log of the partition.
OutsideStored outside_stored(const View& view, HostIndex host, TopicPartition tp);

/// Replaces the counts of reordered records. An application can have several producers, and Kafka promises no order
/// between them.
void judge_outside_order(const View& view, Verdict& verdict);

}  // namespace kafkasim::sim
