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

/// Replaces the counts of reordered records. An application can have several producers, and Kafka promises no order
/// between them.
void judge_outside_order(const View& view, Verdict& verdict);

}  // namespace kafkasim::sim
