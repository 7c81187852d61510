// Open transactions that hold back a partition's last stable offset, and the delay for read_committed consumers.
#pragma once

#include <cstdint>
#include <optional>

#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "sim/run/history/histogram.hpp"
#include "sim/run/net/topology.hpp"

namespace kafkasim::sim {

class View;

/// A transaction that has records in a partition and no replicated marker there.
struct OpenTransaction {
  ProducerId producer_id;
  std::optional<HostIndex> producer;  // nullopt if a group coordinator wrote the records (offset commits)
  Offset first;                       // the offset of its first record in the partition
  Instant since = kNever;             // when the leader appended that record; kNever if that is not known
};

/// The transaction at which read_committed consumers stop. Returns nullopt if they can read up to the high watermark,
/// or if the partition has no running leader.
std::optional<OpenTransaction> first_open_transaction(const View& view, TopicPartition tp);

/// Adds one sample for each readable record: how long it was unreadable because its own or an earlier transaction was
/// open. It reads the whole log.
void add_commit_waits(const View& view, TopicPartition tp, LatencyHistogram& waits);

/// The number of data records between the last stable offset and the high watermark; 0 without a running leader.
std::int64_t withheld(const View& view, TopicPartition tp);

}  // namespace kafkasim::sim
