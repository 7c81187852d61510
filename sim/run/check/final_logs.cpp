#include "sim/run/check/final_logs.hpp"

#include <algorithm>
#include <utility>

#include "core/base/stable_order.hpp"
#include "core/log/log.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/progress/log_records.hpp"

namespace kafkasim::sim {
namespace {

// A log keeps only the number of aborted records between two retired offsets.
void add_retired_aborts(const core::Log& log, Offset from, Offset to, IntervalSet& aborted) {
  const std::int64_t records = from < to ? log.retired_gaps(from, to, true) - log.retired_gaps(from, to, false) : 0;
  if (records == 0) return;
  if (records == to - from) {
    aborted.insert(from.value(), to.value());
    return;
  }
  const Offset middle = from + (to - from) / 2;
  add_retired_aborts(log, from, middle, aborted);
  add_retired_aborts(log, middle, to, aborted);
}

IntervalSet aborted_by_markers(const core::Log& log) {
  IntervalSet aborted;
  if (log.aborted_index().empty()) return aborted;
  add_retired_aborts(log, log.log_start(), log.first_held(), aborted);
  for (const Batch& batch : log.batches())
    if (batch.kind == Batch::Kind::data && batch.next_offset() > log.log_start() && log.was_aborted(batch))
      aborted.insert(std::max(batch.base_offset, log.log_start()).value(), batch.next_offset().value());
  return aborted;
}

// The history takes a reused offset for one that is not compacted, but the earlier log can become the leader's again.
void add_compacted_offsets(const core::Log& log, IntervalSet& compacted) {
  for (const Batch& batch : log.batches()) {
    if (!batch.kept) continue;
    const std::int64_t base = batch.base_offset.value();
    std::int64_t next = base;
    for (const OffsetRun& run : *batch.kept) {
      if (next < base + run.first) compacted.insert(next, base + run.first);
      next = base + run.end();
    }
    if (next < batch.next_offset().value()) compacted.insert(next, batch.next_offset().value());
  }
}

// The batches in memory decide, because replicas of a release without leader epochs can mix their records.
bool includes_copy(const FinalLog& in, PayloadId id, const Payload& payload, const StoredCopy& copy) {
  const Offset offset{copy.offset};
  if (in.log != nullptr && !in.outline.reused.empty() && copy.offset + payload.records > in.start &&
      offset >= in.log->first_held() && offset < in.log->log_end())
    if (const Batch* batch = in.log->batch_at(offset)) return batch->payload == id && batch->base_offset == offset;
  return in.outline.includes(copy);
}

}  // namespace

bool has_no_readable_copy(const View& view, TopicPartition tp, const core::Log& log, Offset offset) {
  if (!log.may_be_damaged() || offset < log.first_held() || !log.is_unreadable(offset)) return false;
  const Batch* damaged = log.batch_at(offset);
  const std::vector<BrokerId>& replicas = view.metadata().partition(tp)->replicas;
  return damaged != nullptr && std::ranges::none_of(replicas, [&](BrokerId id) {
           const core::Log* other = view.log(tp, id);
           if (other == nullptr || offset < other->first_held() || other->is_unreadable(offset)) return false;
           const Batch* copy = other->covers(offset) ? other->batch_at(offset) : nullptr;
           return copy != nullptr && copy->payload == damaged->payload;
         });
}

const std::vector<FinalLog>& FinalLogs::of(TopicPartition tp) {
  const auto [entry, is_new] = logs_.try_emplace(tp);
  std::vector<FinalLog>& logs = entry->second;
  if (!is_new) return logs;
  const PartitionHistory& partition = view_.history().partition(tp);
  for (const LogOutline& deleted : partition.deleted_logs) logs.push_back({deleted, nullptr, deleted.end, false, {}});
  const core::Log* log = authoritative_log(view_, tp);
  if (log == nullptr) {
    logs.push_back({partition.outline(0), nullptr, 0, true, {}});
  } else {
    logs.push_back({partition.outline(log->log_end().value()), log, log->log_start().value(), true,
                    partition.reused.offsets.empty() ? IntervalSet{} : aborted_by_markers(*log)});
    add_compacted_offsets(*log, logs.back().outline.compacted);
  }
  return logs;
}

SmallVector<FinalCopy, 1> FinalLogs::copies(const ProducerHistory& producer, PayloadId id, const Payload& payload) {
  SmallVector<FinalCopy, 1> found;
  if (payload.copy.number == 0) return found;
  const std::vector<FinalLog>& logs = of(payload.partition);
  const auto add = [&](const StoredCopy& copy) {
    const auto log =
        std::ranges::partition_point(logs, [&](const FinalLog& earlier) { return earlier.outline.last < copy.number; });
    if (log == logs.end() || !log->outline.covers(copy) || !includes_copy(*log, id, payload, copy)) return;
    const Offset last{copy.offset + payload.records - 1};
    if (log->log != nullptr && log->log->may_be_damaged() &&
        has_no_readable_copy(view_, payload.partition, *log->log, last))
      return;
    for (FinalCopy& earlier : found)
      if (earlier.log == &*log && earlier.copy.offset == copy.offset) {  // a retry can get the same offsets again
        if (log->outline.includes(copy)) earlier.copy = copy;
        return;
      }
    found.push_back({&*log, copy});
  };
  add(payload.copy);
  if (const auto further = producer.further_copies.find(id); further != producer.further_copies.end())
    for (const StoredCopy& copy : further->second) add(copy);
  return found;
}

Batch WrittenBatch::header() const {
  Batch batch;
  batch.base_offset = Offset{stored.offset};
  batch.set_records(payload->records);
  return batch;
}

std::map<TopicPartition, std::vector<WrittenBatch>> written_batches(const View& view) {
  FinalLogs logs{view};
  std::map<TopicPartition, std::vector<WrittenBatch>> written;
  for (const auto& entry : view.history().producers())
    entry.second.payloads.each([&](PayloadId id, const Payload& payload) {
      for (const FinalCopy& found : logs.copies(entry.second, id, payload))
        written[payload.partition].push_back({entry.first, &payload, found.copy, found.log->outline.after});
    });
  for (auto& [tp, batches] : written)
    stable_order(batches, [](const WrittenBatch& a, const WrittenBatch& b) {
      return std::pair{a.topic, a.stored.offset} < std::pair{b.topic, b.stored.offset};
    });
  return written;
}

}  // namespace kafkasim::sim
