#include <algorithm>
#include <utility>

#include "core/base/id_map.hpp"
#include "core/base/invariant.hpp"
#include "sim/run/history/history.hpp"

namespace kafkasim::sim {
namespace {

std::int32_t records_in_runs(const RecordRuns& runs) {
  std::int32_t count = 0;
  for (const RecordRun& run : runs) count += run.count;
  return count;
}

// The producer's counts have all records of this batch as removed, whichever replicas have compacted them.
void forget_compaction(ProducerHistory& producer, const Payload& payload) {
  const auto indices = producer.compacted.find(payload.partition);
  if (indices == producer.compacted.end()) return;
  for (const RecordRun& run : payload.runs) {
    indices->second.anywhere.erase(run.first, run.first + run.count);
    indices->second.counted.erase(run.first, run.first + run.count);
  }
}

void note_indices(ProducerHistory& producer, const RecordRun& run) {
  if (producer.may_resend && producer.indices.insert(run.first, run.first + run.count) > 0)
    producer.repeated_indices.insert(run.first, run.first + run.count);
}

}  // namespace

void RunMeter::add(TopicPartition tp, const RecordRun& records) {
  const std::int64_t end = records.first + records.count;
  if (records.first == next_ && tp == partition_ && records_ > 0 && ahead_.empty()) {  // the row goes on
    records_ += records.count;
    next_ = end;
    return;
  }
  if (records.first > next_) {
    ahead_.emplace(records.first, std::pair{end, tp});
    return;
  }
  take(records.first, end, tp);
  if (ahead_.empty() || ahead_.begin()->first > next_) return;
  auto at = ahead_.begin();
  for (; at != ahead_.end() && at->first <= next_; ++at) take(at->first, at->second.first, at->second.second);
  ahead_.erase(ahead_.begin(), at);
}

// The turn of these records has come.
void RunMeter::take(std::int64_t first, std::int64_t end, TopicPartition tp) {
  if (first < next_ || tp == TopicPartition{}) {  // sent again, or refused
    next_ = std::max(next_, end);
    return;
  }
  if (tp != partition_) {
    if (records_ > 0) ++lengths_[records_];
    partition_ = tp;
    records_ = 0;
  }
  records_ += end - first;
  next_ = end;
}

std::map<std::int64_t, std::int64_t> RunMeter::lengths() const {
  std::map<std::int64_t, std::int64_t> all = lengths_;
  if (records_ > 0) ++all[records_];
  return all;
}

void History::handed_over(HostIndex producer, TopicId, const RecordRun& run, Instant) {
  ProducerHistory& at = producers_.at(producer);
  at.first_sent = std::min(at.first_sent, run.handed_over);
  at.counts.sent += run.count;
  hand_over(at.gap, run.count, run.handed_over);
}

void History::sent_while_pending(HostIndex producer, std::int64_t index) {
  ProducerHistory& at = producers_.at(producer);
  at.resent_while_pending.insert(index, index + 1);
  ++at.pending_resends;
}

void History::first_sent(HostIndex application, TopicPartition tp, std::int64_t count, Instant now) {
  ProducerHistory& at = producers_.at(application);
  at.first_sent = std::min(at.first_sent, now);
  at.counts.sent += count;
  at.by_partition[tp].sent += count;
}

void History::not_handed_over(HostIndex producer, TopicId, const RecordRun& run) {
  ProducerHistory& at = producers_.at(producer);
  at.counts.sent -= run.count;
  at.gap.withdrawn(run.count, run.handed_over);
}

void History::lost_in_buffer(HostIndex producer, TopicPartition tp, const RecordRun& run, Instant now) {
  ProducerHistory& at = producers_.at(producer);
  at.unsent.push_back({tp, run.first, run.count, run.handed_over, now, ErrorCode::NONE, run.spacing});
  at.by_partition[tp].sent += run.count;
  note_indices(at, run);
  if (tp.partition < 0) return at.runs.skip(run);
  at.runs.add(tp, run);
  hand_over(at.gap_by_partition[tp], run.count, run.handed_over);  // until their process ends, which is now
  hand_over(partitions_[tp].unavailable, run.count, run.handed_over);
}

void History::given_up(HostIndex producer, const RecordRun& run) {
  ProducerHistory& at = producers_.at(producer);
  at.not_taken += run.count;
  at.runs.skip(run);
}

void History::not_taken(HostIndex producer, std::int64_t count) { producers_.at(producer).not_taken += count; }

void History::send_waited(HostIndex producer, Duration span) { producers_.at(producer).blocked.add(span); }

void History::on(HostIndex who, BatchClosed& note, Instant now) {
  ProducerHistory& at = producers_.at(who);
  Payload& payload = at.payloads.append(note.payload);
  payload.partition = note.partition;
  payload.size_bytes = note.size_bytes;
  payload.records = records_in_runs(note.runs);
  payload.runs = std::move(note.runs);
  at.late.restore_call_times(payload.runs);
  payload.closed = now;
  ++at.open_batches;
  INVARIANT(payload.records > 0, "a batch holds records");
  RecordCounts& counts = at.by_partition[note.partition];
  const std::int64_t records = payload.records;
  if (at.split_records > 0 && !at.outside) {  // the records of a part keep their ids
    payload.position = std::exchange(at.split_position, at.split_position + records);
    at.split_records -= records;
    INVARIANT(at.split_records >= 0, "a batch that was too large goes again in parts");
    return;
  }
  payload.position = std::exchange(counts.batched, counts.batched + records);
  if (at.outside) return;
  const Instant oldest = payload.runs.front().handed_over;
  counts.sent += records;
  hand_over(at.gap_by_partition[note.partition], records, oldest);
  hand_over(partitions_[note.partition].unavailable, records, oldest);
  for (const RecordRun& run : payload.runs) {
    at.runs.add(note.partition, run);
    note_indices(at, run);
  }
}

void History::on(HostIndex who, const BatchSent& note, Instant) {
  ProducerHistory& at = producers_.at(who);
  if (note.attempt > 0) {
    if (Payload* again = at.payloads.find(note.payload)) again->resent = true;
    return;
  }
  const Payload& payload = at.payloads.at(note.payload);
  ++at.batches;
  ++at.batch_records[payload.records];
  ++at.batch_bytes[payload.size_bytes];
}

// The batch has its one answer: whoever waited for it is told.
Payload& History::answered(ProducerHistory& at, PayloadId id, Payload::State state, Instant now) {
  Payload& payload = at.payloads.at(id);
  INVARIANT(payload.state == Payload::State::pending, "a batch is answered once");
  payload.state = state;
  payload.done = now;
  --at.open_batches;
  if (at.outside) return payload;
  const auto tell = [&](GapMeter& gap) {
    if (state == Payload::State::acked)
      gap.answered(payload.records, now);
    else
      gap.failed(payload.records, now);
  };
  tell(at.gap);
  tell(at.gap_by_partition[payload.partition]);
  tell(partitions_[payload.partition].unavailable);
  return payload;
}

void History::on(HostIndex who, const BatchAcked& note, Instant now) {
  ProducerHistory& at = producers_.at(who);
  Payload& payload = answered(at, note.payload, Payload::State::acked, now);
  payload.base_offset = note.base_offset;
  at.last_acked = now;
  at.counts.acked += payload.records;
  at.by_partition[payload.partition].acked += payload.records;
  if (!at.latency_from_due && at.late.has_late_records()) at.latency_from_due = at.latency;
  for (const RecordRun& run : payload.runs) {
    at.latency.add_run(now - run.handed_over, run.spacing, run.count);
    if (at.latency_from_due) at.late.add_waits(run, now, *at.latency_from_due);
  }
}

void History::on(HostIndex who, const BatchFailed& note, Instant now) {
  ProducerHistory& at = producers_.at(who);
  Payload& payload = answered(at, note.payload, Payload::State::failed, now);
  payload.error = note.error;
  at.counts.failed += payload.records;
  at.by_partition[payload.partition].failed += payload.records;
  note.each_outcome(payload.records,
                    [&](std::int32_t, std::int32_t count, ErrorCode error) { at.exceptions[error] += count; });
}

void History::on(HostIndex who, const BatchError& note, Instant) {
  ProducerHistory& at = producers_.at(who);
  ++at.errors[note.error];
  if (!note.retried) return;
  if (note.error != ErrorCode::MESSAGE_TOO_LARGE) {
    ++at.retries;
    return;
  }
  // It was split, which is no retry. Its parts follow: the same records, which wait on.
  ++at.splits;
  const Payload& oversized = at.payloads.at(note.payload);
  at.split_records += oversized.records;
  at.split_position = oversized.position;
  if (oversized.resent) {
    at.split_after_retry[note.payload] = oversized;
    at.append_order[oversized.partition].disturbed.insert(oversized.position, oversized.position + oversized.records);
  }
  at.payloads.erase(note.payload);
  --at.open_batches;
}

void History::on(HostIndex who, const RecordsRejected& note, Instant now) {
  ProducerHistory& at = producers_.at(who);
  at.counts.failed += note.run.count;
  at.by_partition[note.partition].sent += note.run.count;
  at.by_partition[note.partition].failed += note.run.count;
  at.unsent.push_back(
      {note.partition, note.run.first, note.run.count, note.run.handed_over, now, note.error, note.run.spacing});
  at.exceptions[note.error] += note.run.count;
  note_indices(at, note.run);
  at.runs.skip(note.run);
  at.gap.failed(note.run.count, now);
  for (auto& [tp, partition] : partitions_) {
    const std::int64_t count = at.unsent.back().affects(tp) ? note.run.count : 0;
    // A full buffer is no partition's fault; it shows that those which do not answer still do not.
    const bool still = tp.topic == note.partition.topic &&
                       (note.error == ErrorCode::BUFFER_EXHAUSTED || note.error == ErrorCode::LOCAL_QUEUE_FULL);
    if (count == 0 && !still) continue;
    for (GapMeter* gap : {&at.gap_by_partition[tp], &partition.unavailable}) {
      hand_over(*gap, count, note.run.handed_over);
      gap->failed(count, now);
    }
  }
}

void History::retire(TopicPartition tp, const Batch& batch, bool opens, bool overtook) {
  LogSummary& log = retired_[tp];
  log.add_batch(batch, opens);
  const auto host = producer_of(batch.payload);
  if (!host) return;
  ProducerHistory& producer = producers_.at(*host);
  const Payload* payload = producer.payloads.find(batch.payload);
  if (payload == nullptr) return;
  if (ReusedOffsets& reused = partitions_[tp].reused;
      !reused.offsets.empty() && reused.offsets.contains(batch.base_offset.value()))
    for (const RecordSpan& span : identify(batch, 0, batch.last_offset_delta + 1)) reused.assign(span);
  const bool settled = payload->state == Payload::State::acked && !payload->resent && !overtook &&
                       can_forget(producer, batch.payload, *payload);
  if (log.add_records(*host, batch.payload, *payload, settled)) forget(producer, batch.payload, *payload);
}

void History::on(HostIndex who, const ProducerIdentity& note, Instant) { producers_.at(who).epoch = note.epoch; }

// Truth is what the leader has: followers delete by their own checks.
bool History::is_diverged(HostIndex broker, TopicPartition tp, PayloadId id) const {
  const PartitionHistory& at = partition(tp);
  return at.diverged.contains(id) && broker != at.newest_leader.second;
}

void History::on(HostIndex broker, const SegmentsDeleted& note, Instant) {
  const auto count = [&](HostIndex host, std::int64_t records) {
    producers_.at(host).counts.removed += records;
    producers_.at(host).by_partition[note.partition].removed += records;
  };
  const auto remove = [&](PayloadId id, std::int64_t records) {
    const HostIndex host = *producer_of(id);
    Removal& removal = producers_.at(host).removed.try_emplace(id, Removal{note.log_start}).first->second;
    if (note.leader && !std::exchange(removal.counted, true)) count(host, records);
  };
  if (PartitionHistory& at = partitions_[note.partition]; note.leader)
    at.preloaded_removed = std::max(at.preloaded_removed, std::min(note.log_start.value(), at.preloaded));
  if (const auto read = retired_.find(note.partition); read != retired_.end())
    for (SegmentSummary& segment : read->second.segments()) {
      if (segment.end > note.log_start) break;
      const bool first = note.leader && !std::exchange(segment.removed, true);
      for (const RecordSummary& records : segment.records) {
        if (records.kept())
          remove(records.payload, records.count);
        else if (first)
          count(records.producer, records.count);
      }
    }
  for (const PayloadId id : note.batches)
    if (payload(id) != nullptr && !is_diverged(broker, note.partition, id)) remove(id, records_left(id));
  for (const CompactedRecords& taken : note.partial)
    if (!is_diverged(broker, note.partition, taken.batch)) remove_records(note.partition, taken, note.leader);
}

void History::leader_starts_at(TopicPartition tp, Offset log_start) {
  SegmentsDeleted deleted{tp, log_start, true, {}};
  for (const auto& [host, producer] : producers_)
    for (const auto& [id, removal] : producer.removed)
      if (!removal.counted && removal.below <= log_start && payload(id)->partition == tp) deleted.batches.push_back(id);
  on(partition(tp).newest_leader.second, deleted, Instant{});
}

std::int64_t History::records_left(PayloadId id) const {
  const Payload& batch = *payload(id);
  const auto& compacted = producers_.at(*producer_of(id)).compacted;
  std::int64_t records = batch.records;
  if (const auto before = compacted.find(batch.partition); before != compacted.end())
    for (const RecordRun& run : batch.runs) records -= before->second.counted.count(run.first, run.first + run.count);
  return records;
}

std::int64_t History::remove_records(TopicPartition tp, const CompactedRecords& taken, bool leader) {
  const Payload* known = payload(taken.batch);
  if (known == nullptr) return 0;
  ProducerHistory& producer = producers_.at(*producer_of(taken.batch));
  CompactedIndices& away = producer.compacted[tp];
  // An earlier leader may have removed the whole batch.
  if (const auto whole = producer.removed.find(taken.batch); whole != producer.removed.end() && whole->second.counted)
    leader = false;
  std::int64_t fresh = 0;
  for (const OffsetRun& run : taken.records)
    each_part(known->runs, run.first, run.count, [&](const RecordRun& records) {
      away.anywhere.insert(records.first, records.first + records.count);
      if (leader) fresh += records.count - away.counted.insert(records.first, records.first + records.count);
    });
  if (fresh > 0) producer.by_partition[tp].removed += fresh;
  producer.counts.removed += fresh;
  return fresh;
}

// Each replica compacts by itself: what is missing in a log may have been taken when another one was the leader's.
void History::on(HostIndex broker, const LogCompacted& note, Instant) {
  for (const CompactedRecords& taken : note.records) {
    if (is_diverged(broker, note.partition, taken.batch)) continue;
    for (const OffsetRun& run : taken.records)
      partitions_[note.partition].compacted.insert(taken.base_offset.value() + run.first,
                                                   taken.base_offset.value() + run.end());
    if (payload(taken.batch) == nullptr) {
      for (const OffsetRun& run : taken.records)
        if (const std::int64_t begin = taken.base_offset.value() + run.first; note.leader)
          partitions_[note.partition].preloaded_compacted.insert(begin, begin + run.count);
      continue;
    }
    if (remove_records(note.partition, taken, note.leader) > 0 && records_left(taken.batch) == 0)
      partitions_[note.partition].emptied.push_back({taken.batch, taken.base_offset});
  }
}

void History::forget_compacted(TopicPartition tp, std::vector<EmptiedBatch> remaining) {
  const std::vector<EmptiedBatch> emptied = std::exchange(partitions_[tp].emptied, std::move(remaining));
  const std::vector<EmptiedBatch>& kept = partitions_[tp].emptied;
  auto next_kept = kept.begin();  // both lists have the same order
  for (const EmptiedBatch& batch : emptied) {
    if (next_kept != kept.end() && *next_kept == batch) {
      ++next_kept;
      continue;
    }
    ProducerHistory& producer = producers_.at(*producer_of(batch.payload));
    const Payload* payload = producer.payloads.find(batch.payload);
    // A copy of a batch that was sent twice may still arrive. forget_removed() handles what retention has removed.
    if (payload == nullptr || payload->state != Payload::State::acked || payload->resent ||
        producer.removed.contains(batch.payload) || !can_forget(producer, batch.payload, *payload))
      continue;
    forget_compaction(producer, *payload);
    forget(producer, batch.payload, *payload);
  }
}

void History::forget_removed(const IdMap<TopicPartition, Offset>& gone, const std::set<PayloadId>& held,
                             const std::set<PayloadId>& polled) {
  for (const auto& [tp, start] : gone) {
    const auto read = retired_.find(tp);
    if (read == retired_.end()) continue;
    // All replicas can delete a segment while none of them is the leader.
    const auto& segments = read->second.segments();
    for (auto segment = segments.begin(); segment != segments.end() && segment->end <= start; ++segment)
      for (const RecordSummary& records : segment->records)
        if (!segment->removed && !records.kept()) {
          producers_.at(records.producer).counts.removed += records.count;
          producers_.at(records.producer).by_partition[tp].removed += records.count;
        }
    read->second.drop_below(start);
  }
  if (has_transactions_)
    for (const auto& [tp, log] : retired_) partitions_[tp].appended.drop_below(log.end());
  for (auto& group : groups_)
    for (auto& [key, inputs] : group.second.inputs)
      if (const auto start = gone.find(key.second); start != gone.end()) inputs.drop_below(start->second);
  for (auto& [host, producer] : producers_)
    erase_if(producer.removed, [&, &sender = producer](const auto& removal) {
      const Payload* payload = sender.payloads.find(removal.first);
      INVARIANT(payload != nullptr, "what was removed is known until it is forgotten");
      const auto start = gone.find(payload->partition);
      if (start == gone.end() || removal.second.below > start->second || held.contains(removal.first)) return false;
      // A copy of what was sent twice may still come.
      if (payload->state != Payload::State::acked || payload->resent || !removal.second.counted) return false;
      if (!can_forget(sender, removal.first, *payload)) return false;
      if (polled.contains(removal.first)) sender.polled[removal.first] = {payload->position, payload->runs};
      forget_compaction(sender, *payload);
      forget(sender, removal.first, *payload);
      return true;
    });
  for (auto& [host, producer] : producers_) {
    erase_if(producer.polled, [&](const auto& batch) { return !polled.contains(batch.first); });
    producer.payloads.tidy();
  }
}

}  // namespace kafkasim::sim
