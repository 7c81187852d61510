#include "sim/verdict/aborted_reads.hpp"

#include "core/log/log.hpp"
#include "core/replication/partition.hpp"
#include "sim/check/history.hpp"
#include "sim/check/interval_set.hpp"
#include "sim/view.hpp"

namespace kafkasim::sim {

std::int64_t aborted_among(const View& view, TopicPartition tp, const IntervalSet& offsets) {
  const core::Partition* leader = view.leader_replica(tp);
  if (leader == nullptr || offsets.empty() || leader->log().aborted_index().empty()) return 0;
  std::int64_t records = 0;
  for (const Batch& batch : leader->log().batches())
    if (leader->log().was_aborted(batch))
      records += offsets.count(batch.base_offset.value(), batch.next_offset().value());
  return records;
}

std::int64_t aborted_reads(const View& view, const GroupHistory& history) {
  std::int64_t records = 0;
  for (const auto& [tp, partition] : history.partitions) records += aborted_among(view, tp, partition.handed_out);
  return records;
}

}  // namespace kafkasim::sim
