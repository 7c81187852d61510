#include "sim/run/check/open_transactions.hpp"

#include <deque>
#include <set>

#include "core/base/id_map.hpp"
#include "core/log/log.hpp"
#include "core/replication/partition.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/progress/log_records.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {
namespace {

// Replays a partition's log up to the high watermark and tracks the last stable offset.
class StableOffsetReplay {
 public:
  // Calls visit(batch, appended, readable) for each data batch that read_committed consumers can read. `readable` is
  // the time at which the last stable offset passed the batch.
  template <class Visit>
  void run(const View& view, TopicPartition tp, Visit&& visit) {
    const core::Partition* leader = view.leader_replica(tp);
    if (leader == nullptr) return;
    const AppendTimes& times = view.history().partition(tp).appended;
    for (const Batch& batch : leader->log().batches()) {
      if (batch.next_offset() > leader->high_watermark()) break;
      const Instant at = times.of(batch);
      if (batch.kind == Batch::Kind::control) {
        apply_marker(batch);
      } else {
        if (batch.transactional && open_.try_emplace(batch.producer_id, batch.base_offset).second)
          open_offsets_.insert(batch.base_offset);
        waiting_.push_back({&batch, at, batch.transactional ? open_.at(batch.producer_id) : Offset{}});
      }
      const Offset stable = open_offsets_.empty() ? batch.next_offset() : *open_offsets_.begin();
      for (; !waiting_.empty() && waiting_.front().batch->base_offset < stable; waiting_.pop_front())
        if (const WaitingBatch& next = waiting_.front(); !aborted_.contains(next.transaction))
          visit(*next.batch, next.appended, at);
    }
  }

 private:
  struct WaitingBatch {
    const Batch* batch;
    Instant appended;
    Offset transaction;  // the first offset of its transaction; unknown if the batch is not transactional
  };

  void apply_marker(const Batch& marker) {
    const auto open = open_.find(marker.producer_id);
    if (open == open_.end()) return;
    // Compaction may leave only the header of a marker whose records are gone.
    if (marker.contents && !get<TransactionMarker>(*marker.contents).commit) aborted_.insert(open->second);
    open_offsets_.erase(open->second);
    open_.erase(open);
  }

  IdMap<ProducerId, Offset> open_;     // the first offset of each open transaction
  std::set<Offset> open_offsets_;      // the values of `open_`, sorted
  std::set<Offset> aborted_;           // the first offsets of aborted transactions
  std::deque<WaitingBatch> waiting_;   // batches at or above the last stable offset
};

}  // namespace

std::optional<OpenTransaction> first_open_transaction(const View& view, TopicPartition tp) {
  const core::Partition* leader = view.leader_replica(tp);
  if (leader == nullptr || leader->last_stable_offset() >= leader->high_watermark()) return std::nullopt;
  const Batch* first = leader->log().batch_at(leader->last_stable_offset());
  if (first == nullptr) return std::nullopt;
  return OpenTransaction{first->producer_id, view.history().producer_of(first->payload), first->base_offset,
                         view.history().partition(tp).appended.of(*first)};
}

void add_commit_waits(const View& view, TopicPartition tp, LatencyHistogram& waits) {
  StableOffsetReplay{}.run(view, tp, [&](const Batch& batch, Instant appended, Instant readable) {
    if (appended != kNever && batch.record_count > 0) waits.add(readable - appended, batch.record_count);
  });
}

std::int64_t withheld(const View& view, TopicPartition tp) {
  const core::Partition* leader = view.leader_replica(tp);
  if (leader == nullptr) return 0;
  return records_in(leader->log(), leader->last_stable_offset().value(), leader->high_watermark().value(), false);
}

}  // namespace kafkasim::sim
