// Records that are there and cannot be read: who keeps a partition's last stable offset where it is, and since when.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "sim/run/history/histogram.hpp"
#include "sim/run/net/topology.hpp"

namespace kafkasim::sim {

class View;

/// A transaction with records in a partition and no marker there that counts.
struct OpenTransaction {
  ProducerId producer_id;
  std::optional<HostIndex> producer;  // whose records they are; none: a group coordinator's, offsets
  Offset first;                       // of its records here
  Instant since = kNever;             // the leader has had that one
};

/// The first one that is open: readers of committed records stop before it. None: they may read all that is replicated.
std::optional<OpenTransaction> holder_of(const View& view, TopicPartition tp);

/// Readers of committed records stood before one transaction.
struct Hold {
  OpenTransaction by;
  Instant begin{};       // it was opened, or the one before it was ended
  Instant end = kNever;  // its marker came; kNever: not so far
  bool committed = false;
};

/// All of the run so far that lasted at least so long, in order. Reads the whole log.
std::vector<Hold> holds_of(const View& view, TopicPartition tp, Duration at_least = {});

/// How long each readable record lay in the log because its transaction, or one before it, was open: adds them.
void add_commit_waits(const View& view, TopicPartition tp, LatencyHistogram& waits);

/// Records that are replicated and behind the last stable offset.
std::int64_t withheld(const View& view, TopicPartition tp);

}  // namespace kafkasim::sim
