// The part of History that follows the copies of each batch, and decides which batches the checks can do without.
#include <algorithm>
#include <cstdint>
#include <iterator>
#include <limits>

#include "sim/run/history/history.hpp"

namespace kafkasim::sim {

bool LogOutline::includes(const StoredCopy& copy) const {
  if (copy.offset >= end) return false;
  if (!reused.contains(copy.offset)) return true;
  const auto next =
      std::ranges::partition_point(epoch_starts, [&](const EpochStart& start) { return start.offset <= copy.offset; });
  if (copy.epoch != (next == epoch_starts.begin() ? LeaderEpoch{0} : std::prev(next)->epoch)) return false;
  return std::ranges::none_of(restarts, [&](const EpochRestart& restart) {
    return restart.epoch == copy.epoch && restart.offset <= copy.offset && restart.after >= copy.number;
  });
}

[[gnu::cold]] LogOutline PartitionHistory::outline(std::int64_t end) const {
  return {appends_to_deleted, appends, end, epoch_starts, restarts, reused.offsets, compacted, aborted};
}

void History::record_copy(HostIndex broker, const LogAppended& note) {
  PartitionHistory& partition = partitions_[note.partition];
  const StoredCopy copy{note.from.value(), partition.appended.epoch_of(broker), ++partition.appends};
  if (copy.offset < partition.forgotten.end_value() && partition.forgotten.count(copy.offset, note.to.value()) > 0)
    count_unreceived(note.partition, copy.offset);
  const auto host = producer_of(note.payload);
  if (!host) return;
  ProducerHistory& producer = producers_.at(*host);
  Payload* payload = producer.payloads.find(note.payload);
  if (payload == nullptr && producer.split_after_retry.contains(note.payload))
    payload = &producer.split_after_retry.at(note.payload);
  if (payload == nullptr) return;
  if (payload->copy.number == 0)
    payload->copy = copy;
  else
    producer.further_copies[note.payload].push_back(copy);
  AppendOrder& order = producer.append_order[note.partition];
  if (payload->position < order.appended_end) {
    order.disturbed.insert(payload->position, order.appended_end);
    order.forgotten_before[copy.number] = order.forgotten_end;
  }
  order.appended_end = std::max(order.appended_end, payload->position + payload->records);
}

[[gnu::cold]] bool History::may_have_duplicates(TopicPartition tp) const {
  return std::ranges::any_of(producers_, [tp](const auto& entry) {
    const auto order = entry.second.append_order.find(tp);
    return order != entry.second.append_order.end() &&
           (!order->second.disturbed.empty() || !entry.second.repeated_indices.empty());
  });
}

bool History::can_forget(const ProducerHistory& producer, PayloadId id, const Payload& payload) const {
  if (const auto order = producer.append_order.find(payload.partition); order != producer.append_order.end())
    if (!order->second.disturbed.empty() && order->second.disturbed.contains(payload.position)) return false;
  if (!producer.repeated_indices.empty())
    for (const RecordRun& run : payload.runs)
      if (producer.repeated_indices.count(run.first, run.first + run.count) > 0) return false;
  if (groups_.empty()) return true;
  const PartitionHistory& stored = partition(payload.partition);
  // The ledger needs the offset of an unfinished record to tell whether compaction has replaced it.
  if (!stored.compacted.empty() &&
      stored.compacted.count(payload.copy.offset, payload.copy.offset + payload.records) > 0 &&
      is_unfinished(*producer_of(id), payload))
    return false;
  const IntervalSet& reused = stored.reused.offsets;
  return payload.copy.number > stored.appends_to_deleted && !producer.further_copies.contains(id) &&
         (reused.empty() || reused.count(payload.copy.offset, payload.copy.offset + payload.records) == 0);
}

bool History::is_unfinished(HostIndex producer, const Payload& payload) const {
  bool found = false;
  for (const RecordSpan& span : identify(producer, payload, 0))
    for (const auto& [name, group] : groups_) {
      const auto partition = group.partitions.find(payload.partition);
      if (partition == group.partitions.end()) continue;
      const ReceivedRecords& records = group.records_like(partition->second, span.id);
      each_common_range(records.delivered, span.id, span.end_id(), [&](RecordId begin, RecordId end) {
        each_gap(records.processed, begin, end,
                 [&](RecordId from, RecordId to) { found = found || records.dismissed.count(from, to) < to - from; });
      });
    }
  return found;
}

void History::forget(ProducerHistory& producer, PayloadId id, const Payload& payload) {
  std::int64_t& end = producer.append_order[payload.partition].forgotten_end;
  end = std::max(end, payload.runs.back().first + payload.runs.back().count);
  if (!groups_.empty()) {
    PartitionHistory& partition = partitions_[payload.partition];
    partition.forgotten.insert(payload.copy.offset, payload.copy.offset + payload.records);
    if (!producer.forwards_for.empty()) {
      groups_.at(producer.forwards_for)
          .own_copies[payload.partition]
          .insert(payload.copy.offset, payload.copy.offset + payload.records);
      for (const RecordRun& run : payload.runs)
        producer.forgotten_copies[payload.partition.topic].insert(run.first, run.first + run.count);
    }
  }
  producer.payloads.erase(id);
}

[[gnu::cold]] void History::count_unreceived(TopicPartition tp, std::int64_t from) {
  constexpr std::int64_t kNoEnd = std::numeric_limits<std::int64_t>::max();
  PartitionHistory& partition = partitions_[tp];
  for (auto& entry : groups_) {
    GroupHistory& group = entry.second;
    IntervalSet received = group.partitions.contains(tp) ? group.partitions.at(tp).handed_out : IntervalSet{};
    if (const auto own = group.own_copies.find(tp); own != group.own_copies.end()) {
      each_common_range(own->second, from, kNoEnd,
                        [&](std::int64_t begin, std::int64_t end) { received.insert(begin, end); });
      own->second.erase(from, kNoEnd);
    }
    each_common_range(partition.forgotten, from, kNoEnd, [&](std::int64_t first, std::int64_t last) {
      each_gap(received, first, last, [&](std::int64_t begin, std::int64_t end) {
        const std::int64_t expected = group.expected_offsets(partition, tp, begin, end).size();
        group.unreceived[tp].expected += expected;
        group.unreceived[tp].filtered += end - begin - expected;
      });
    });
  }
  partition.forgotten.erase(from, kNoEnd);
}

}  // namespace kafkasim::sim
