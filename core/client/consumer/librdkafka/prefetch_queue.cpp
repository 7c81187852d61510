#include "core/client/consumer/librdkafka/prefetch_queue.hpp"

#include <algorithm>
#include <limits>
#include <utility>

namespace kafkasim::core::consumer {
namespace {

void apply_reset(const PositionSet& reset, SubscriptionState& positions, Turn& turn) {
  positions.seek_unvalidated(reset.partition,
                             {reset.position, LeaderEpoch{}, positions.find(reset.partition)->position.current_leader});
  turn.out.note(PositionSet{reset});
}

}  // namespace

void PrefetchQueue::push(Entry entry) {
  Totals& totals = partitions_[entry.range.partition];
  if (totals.entries++ == 0) totals.version = ++last_version_;
  totals.records += entry.range.count;
  totals.bytes += entry.bytes;
  records_ += entry.range.count;
  bytes_ += entry.bytes;
  entry.version = totals.version;
  entries_.push_back(std::move(entry));
}

void PrefetchQueue::append(CompletedFetch& fetch) {
  Offset reached = fetch.next_offset;
  std::int32_t unlimited = std::numeric_limits<std::int32_t>::max();
  PollReturned::Records ranges;
  fetch.take(unlimited, ranges);
  for (PolledRecords& range : ranges) {
    const Batch& batch = *range.batch;
    const std::int64_t size =
        std::int64_t{batch.uncompressed_bytes() - kBatchHeaderBytes} * range.count / batch.record_count;
    reached = range.first + range.count;
    push({.range = std::move(range), .next = reached, .epoch = batch.leader_epoch, .bytes = size});
  }
  if (fetch.next_offset > reached)
    push({.range = {fetch.partition, reached, 0, 0, {}}, .next = fetch.next_offset, .epoch = fetch.last_epoch});
}

void PrefetchQueue::append_reset(const PositionSet& reset, SubscriptionState& positions, Turn& turn) {
  if (!partitions_.contains(reset.partition)) return apply_reset(reset, positions, turn);
  push({.range = {reset.partition, reset.position, 0, 0, {}}, .next = reset.position, .epoch = {}, .reset = reset.why});
}

void PrefetchQueue::discard(TopicPartition tp) {
  const auto found = partitions_.find(tp);
  if (found == partitions_.end()) return;
  records_ -= found->second.records;
  bytes_ -= found->second.bytes;
  partitions_.erase(tp);
  while (!entries_.empty() && is_discarded(entries_.front())) entries_.pop_front();
}

bool PrefetchQueue::is_discarded(const Entry& entry) const {
  const auto found = partitions_.find(entry.range.partition);
  return found == partitions_.end() || found->second.version != entry.version;
}

Fetched PrefetchQueue::take(std::int32_t limit, SubscriptionState& positions, Turn& turn) {
  Fetched out;
  while (limit > 0 && !entries_.empty()) {
    const Entry& entry = entries_.front();
    if (is_discarded(entry)) {
      entries_.pop_front();
      continue;
    }
    const TopicPartition tp = entry.range.partition;
    if (entry.reset && !out.empty()) break;  // the records before the reset are reported first
    if (entry.reset) apply_reset({tp, entry.next, *entry.reset}, positions, turn);
    const std::int32_t count = std::min(limit, entry.range.count);
    limit -= count;
    take_front(count, *positions.find(tp), out);
  }
  return out;
}

void PrefetchQueue::take_front(std::int32_t count, PartitionState& partition, Fetched& out) {
  Entry& entry = entries_.front();
  PolledRecords& range = entry.range;
  const TopicPartition tp = range.partition;
  const bool whole = count == range.count;
  const std::int64_t size = whole ? entry.bytes : entry.bytes * count / range.count;
  if (!entry.reset) {
    if (count > 0) out.records.push_back(PolledRecords{tp, range.first, count, range.skip, range.batch});
    partition.position.offset = whole ? entry.next : range.first + count;
    partition.position.offset_epoch = entry.epoch;
    if (partition.high_watermark.known())
      partition.recorded_lag = std::max<std::int64_t>(0, partition.high_watermark - partition.position.offset);
    auto* const moved =
        std::ranges::find_if(out.next_offsets, [tp](const auto& position) { return position.first == tp; });
    if (moved == out.next_offsets.end())
      out.next_offsets.emplace_back(tp, partition.position.offset);
    else
      moved->second = partition.position.offset;
  }
  Totals& totals = partitions_[tp];
  totals.records -= count;
  totals.bytes -= size;
  records_ -= count;
  bytes_ -= size;
  if (whole) {
    if (--totals.entries == 0) partitions_.erase(tp);
    return entries_.pop_front();
  }
  range.first = range.first + count;
  range.skip += count;
  range.count -= count;
  entry.bytes -= size;
}

void PrefetchQueue::add_payloads(std::vector<PayloadId>& payloads) const {
  for (const Entry& entry : entries_)
    if (entry.range.count > 0) payloads.push_back(entry.range.batch->payload);
}

}  // namespace kafkasim::core::consumer
