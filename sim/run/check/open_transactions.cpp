#include "sim/run/check/open_transactions.hpp"

#include <deque>
#include <map>
#include <set>
#include <variant>

#include "core/log/log.hpp"
#include "core/replication/partition.hpp"
#include "sim/run/check/positions.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {
namespace {

OpenTransaction opened_by(const View& view, TopicPartition tp, const Batch& first) {
  return {first.producer_id, view.history().producer_of(first.payload), first.base_offset,
          view.history().partition(tp).appended.of(first)};
}

// Reads a partition's log as its readers of committed records do: told(hold) for each transaction that they stood
// before, freed(batch, stored, readable) for each batch that they are handed, when they may read it.
class StableWalk {
 public:
  StableWalk(const View& view, TopicPartition tp) : view_{view}, tp_{tp} {}

  template <class Told, class Freed>
  void run(Told&& told, Freed&& freed) {
    const core::Partition* leader = view_.leader_replica(tp_);
    if (leader == nullptr) return;
    const AppendTimes& times = view_.history().partition(tp_).appended;
    for (const Batch& batch : leader->log().batches()) {
      if (batch.next_offset() > leader->high_watermark()) break;
      const Instant at = times.of(batch);
      if (batch.kind == Batch::Kind::control) {
        end(batch, at, told);
      } else {
        if (batch.transactional && open_.try_emplace(batch.producer_id, batch.base_offset).second) {
          if (by_offset_.empty()) held_since_ = at;
          by_offset_.emplace(batch.base_offset, opened_by(view_, tp_, batch));
        }
        waiting_.push_back({&batch, at, batch.transactional ? open_.at(batch.producer_id) : Offset{}});
      }
      const Offset stable = by_offset_.empty() ? batch.next_offset() : by_offset_.begin()->first;
      for (; !waiting_.empty() && waiting_.front().batch->base_offset < stable; waiting_.pop_front())
        if (const Stored& one = waiting_.front(); !aborted_.contains(one.transaction))
          freed(*one.batch, one.stored, at);
    }
    if (!by_offset_.empty()) told(Hold{by_offset_.begin()->second, held_since_, kNever, false});
  }

 private:
  struct Stored {
    const Batch* batch;
    Instant stored;
    Offset transaction;  // its first offset; unknown: in none
  };

  template <class Told>
  void end(const Batch& marker, Instant at, Told&& told) {
    const auto open = open_.find(marker.producer_id);
    if (open == open_.end()) return;
    const auto ended = by_offset_.find(open->second);
    // Of a marker whose records are gone compaction may leave the header alone.
    const bool committed = !marker.contents || std::get<TransactionMarker>(*marker.contents).commit;
    if (!committed) aborted_.insert(open->second);
    if (ended == by_offset_.begin()) {
      told(Hold{ended->second, held_since_, at, committed});
      held_since_ = at;
    }
    by_offset_.erase(ended);
    open_.erase(open);
  }

  const View& view_;
  TopicPartition tp_;
  std::map<ProducerId, Offset> open_;  // by first offset
  std::map<Offset, OpenTransaction> by_offset_;
  std::set<Offset> aborted_;  // by first offset
  std::deque<Stored> waiting_;
  Instant held_since_{};
};

}  // namespace

std::optional<OpenTransaction> holder_of(const View& view, TopicPartition tp) {
  const core::Partition* leader = view.leader_replica(tp);
  if (leader == nullptr || leader->last_stable_offset() >= leader->high_watermark()) return std::nullopt;
  const Batch* first = leader->log().batch_at(leader->last_stable_offset());
  if (first == nullptr) return std::nullopt;
  return opened_by(view, tp, *first);
}

std::vector<Hold> holds_of(const View& view, TopicPartition tp, Duration at_least) {
  std::vector<Hold> holds;
  StableWalk{view, tp}.run(
      [&](const Hold& hold) {
        if ((hold.end == kNever ? view.now() : hold.end) - hold.begin >= at_least) holds.push_back(hold);
      },
      [](const Batch&, Instant, Instant) {});
  return holds;
}

void add_commit_waits(const View& view, TopicPartition tp, LatencyHistogram& waits) {
  StableWalk{view, tp}.run([](const Hold&) {},
                           [&](const Batch& batch, Instant stored, Instant readable) {
                             if (stored != kNever && batch.record_count > 0)
                               waits.add(readable - stored, batch.record_count);
                           });
}

std::int64_t withheld(const View& view, TopicPartition tp) {
  const core::Partition* leader = view.leader_replica(tp);
  if (leader == nullptr) return 0;
  return records_in(leader->log(), leader->last_stable_offset().value(), leader->high_watermark().value(), false);
}

}  // namespace kafkasim::sim
