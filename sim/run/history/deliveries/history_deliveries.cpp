// The part of History that follows each record at a group: its deliveries, its processing and its order.
#include <algorithm>
#include <cstdint>
#include <utility>

#include "core/base/invariant.hpp"
#include "core/log/log.hpp"
#include "sim/run/history/history.hpp"

namespace kafkasim::sim {
namespace {

// An incident has the details of its first occurrence, and the count and the last time of all.
void count_act(GroupHistory& group, WorkAct act, TopicPartition tp, std::int64_t records, std::int64_t distinct,
               const WorkIncident& first) {
  WorkIncident& incident = group.work.try_emplace({act, tp}, first).first->second;
  incident.records += records;
  incident.distinct += distinct;
  incident.last = std::max(incident.last, first.last);
}

void count_incident(GroupHistory& group, WorkAct act, TopicPartition tp, std::int64_t records, HostIndex member,
                    Offset offset, Instant at) {
  WorkIncident incident;
  incident.first = incident.last = at;
  incident.member = member;
  incident.offset = offset;
  count_act(group, act, tp, records, 0, incident);
}

// The offsets of the records of `span` whose ids are in `ids`.
IntervalSet offsets_with_ids(const RecordSpan& span, const IntervalSet& ids) {
  IntervalSet offsets;
  offsets.insert(span.offset, span.end_offset());
  each_gap(ids, span.id, span.end_id(), [&](RecordId from, RecordId to) {
    const RecordSpan missing = span.part(from, to);
    offsets.erase(missing.offset, missing.end_offset());
  });
  return offsets;
}

// `span` has records of a producer's batch that is at this position.
RecordSpans with_ids(RecordSpan span, const ProducerHistory& producer, std::int64_t position) {
  span.id = record_id(IdScheme::position, span.producer, position + span.skip);
  if (!producer.may_resend) return {span};
  RecordSpans spans;
  each_part(*span.runs, span.skip, span.count, [&](const RecordRun& run) {
    span.id = record_id(IdScheme::number, span.producer, run.first);
    span.count = run.count;
    spans.push_back(span);
    span = span.part(span.end_id(), span.end_id());
  });
  return spans;
}

ReceivedRecords& records_with(GroupHistory& group, const LedgerEntry& entry) {
  return group.records_like(group.partitions[entry.partition], entry.id);
}

// The set of the ledger entries that the application has finished in this way, without processing them.
IntervalSet& dismissed_by(WorkAct act, GroupHistory& group, const RecordOrigin& record) {
  ReceivedRecords& records = records_with(group, record.entry);
  if (act == WorkAct::given_up) return records.given_up;
  if (act == WorkAct::dead_lettered) return records.dead_lettered;
  if (act == WorkAct::sent_on) return records.forwarded;
  return group.deduplicates_by_id ? records.known : records.mistaken;
}

// Calls visit(records) for each run of the span. `next` has the member, the partition and the times at which the
// records have reached the step.
template <class Visit>
void each_timed_run(const RecordSpan& span, TimedRecords next, Visit&& visit) {
  if (span.runs == nullptr) return;
  next.producer = span.producer;
  next.offset = Offset{span.offset};
  each_part(*span.runs, span.skip, span.count, [&](const RecordRun& run) {
    next.count = run.count;
    next.number = run.first;
    next.sent = run.handed_over;
    next.send_spacing = run.spacing;
    visit(next);
    next = next.record(run.count);
  });
}

// The group has processed a forwarded record of a lineage that it had processed before. `is_new_copy` is false if it
// had also processed the ledger entry `id`.
void repeat_lineage(GroupHistory& group, const RecordLineage& lineage, ReceivedRecords& ledger, RecordId id,
                    bool is_new_copy) {
  group.repeated_lineages.insert(lineage);
  if (is_new_copy) ledger.further_copies.insert(id, id + 1);
}

// What makes two acts concern the same record. Deduplication is about copies, so each copy in a log is a record of its
// own there. The reader of a dead letter topic goes by the lineage.
RecordLineage subject_of(WorkAct act, const UnprocessedRecord& record) {
  if (act == WorkAct::known) return {{0, record.partition}, record.offset.value()};
  if (act == WorkAct::dead_lettered || act == WorkAct::dead_lettered_again) return record.origin.lineage;
  return {record.origin.source, record.origin.number};
}

// The group receives a record at `begin` of a log that no longer has the records of this or an earlier epoch there.
void forget_replaced(DeliveredPartition& at, LeaderEpoch last_epoch, std::int64_t begin) {
  for (auto& [epoch, end] : at.reached) {
    if (epoch > last_epoch) return;
    if (end <= begin) continue;
    for (const auto& [from, to] : at.worked.intervals())
      if (from < end && to > begin) at.worked_earlier.insert(std::max(from, begin), std::min(to, end));
    at.worked.erase(begin, end);
    at.looked_up.erase(begin, end);
    end = begin;
  }
}

// Updates what the history keeps by offset. Returns the number of redeliveries.
std::int64_t deliver_offsets(const GroupHistory& group, DeliveredPartition& at, const PartitionHistory& partition,
                             const PolledRecords& range, const RecordSpan& span, Instant now) {
  const std::int64_t begin = span.offset, end = span.end_offset();
  const LeaderEpoch epoch = range.batch->leader_epoch;
  IntervalSet again;
  if (begin < at.handed_out.end_value()) {
    again = group.received(range.partition, span);
    // A leader that restarts can keep its epoch although it has lost records.
    const bool has_new_records = at.handed_out.count(begin, end) > again.size();
    forget_replaced(at, has_new_records ? epoch : LeaderEpoch{epoch.value() - 1}, begin);
    at.take_up(begin, end);
    at.due_again.erase(begin, end);
    at.out_of_order.add(now, std::clamp<std::int64_t>(at.end() - 1 - begin, 0, span.count));
  }
  if (const auto aborted = partition.aborted.find(epoch);
      range.batch->transactional && aborted != partition.aborted.end())
    each_gap(again, begin, end, [&](std::int64_t from, std::int64_t to) {
      at.add_aborted(now, aborted->second.count(from, to),
                     !group.has_read_uncommitted || group.read_committed_members.contains(at.last_member));
    });
  at.handed_out.insert(begin, end);
  std::int64_t& reached = at.reached[epoch];
  reached = std::max(reached, end);
  return again.size();
}

// Whether the group has processed a later record of this key. Otherwise this one becomes the latest. Records without a
// key count as one key. `is_original` is false for the copy in a retry topic.
bool is_overtaken(GroupHistory& group, const RecordOrigin& record, const std::optional<std::string>& key,
                  bool is_original) {
  const std::pair place{record.epoch, record.offset};
  auto& latest = group.latest_done.try_emplace({record.partition, key.value_or("")}, place).first->second;
  const auto is_replaced = [&](const DeliveredPartition& at) {
    return at.worked_earlier.contains(latest.second.value()) && !at.worked.contains(latest.second.value());
  };
  if (place < latest &&
      !(is_original && latest.first == record.epoch && is_replaced(group.partitions.at(record.partition))))
    return true;
  latest = place;
  return false;
}

// Calls visit(record, key) for each record of the span.
template <class Visit>
void each_key(const RecordSpan& span, TopicPartition tp, LeaderEpoch epoch, const KeyLookup& key_of, Visit&& visit) {
  Offset offset{span.offset};
  const auto visit_run = [&](RecordSource source, std::int64_t number, std::int32_t count, bool lacks_key) {
    for (std::int32_t i = 0; i < count; ++i, offset = offset + 1) {
      const RecordOrigin record{source, number + i, tp, offset, 0, epoch};
      visit(record, lacks_key ? std::nullopt : key_of(record));
    }
  };
  if (span.runs == nullptr) return visit_run({0, tp}, span.offset, span.count, false);
  each_part(*span.runs, span.skip, span.count,
            [&](const RecordRun& run) { visit_run({span.producer, {}}, run.first, run.count, run.lacks_key); });
}

}  // namespace

void DeliveredPartition::take_up(std::int64_t begin, std::int64_t end) {
  auto at = dropped.lower_bound(begin);
  if (at != dropped.begin() && std::prev(at)->second.end > begin) --at;
  while (at != dropped.end() && at->first < end) {
    const auto [first, rest] = *at;
    at = dropped.erase(at);
    if (first < begin) dropped[first] = {begin, rest.member, rest.at, rest.end_id - (rest.end - begin)};
    if (rest.end > end) dropped[end] = rest;
  }
}

void ReusedOffsets::assign(const RecordSpan& span) {
  auto first = records.lower_bound(span.offset);
  if (first != records.begin() && std::prev(first)->second.first > span.offset) --first;
  records.erase(first, records.lower_bound(span.end_offset()));
  records[span.offset] = {span.end_offset(), span.id};
}

IntervalSet GroupHistory::received(TopicPartition tp, const RecordSpan& span) const {
  const auto at = partitions.find(tp);
  if (at == partitions.end() || span.offset >= at->second.handed_out.end_value()) return {};
  IntervalSet offsets = offsets_with_ids(span, records_like(at->second, span.id).delivered);
  each_gap(at->second.handed_out, span.offset, span.end_offset(),
           [&](std::int64_t from, std::int64_t to) { offsets.erase(from, to); });
  return offsets;
}

[[gnu::cold]] IntervalSet GroupHistory::unfinished(const DeliveredPartition& partition, std::int64_t first) const {
  const Dropped& dropped = partition.dropped.at(first);
  const std::int64_t shift = dropped.end_id - dropped.end;
  const ReceivedRecords& records = records_like(partition, dropped.end_id);
  IntervalSet offsets;
  each_gap(records.processed, first + shift, dropped.end_id, [&](RecordId begin, RecordId end) {
    each_gap(records.dismissed, begin, end,
             [&](RecordId from, RecordId to) { offsets.insert(from - shift, to - shift); });
  });
  return offsets;
}

[[gnu::cold]] std::vector<Unworked> History::unworked(const GroupHistory& group) const {
  std::vector<Unworked> ranges;
  for (const auto& [tp, part] : group.partitions) {
    const auto until = group.committed.find(tp);
    if (until == group.committed.end()) continue;
    const IntervalSet& compacted = partition(tp).compacted;
    for (const auto& [first, held] : part.dropped) {
      IntervalSet offsets = group.unfinished(part, first);
      // The group went back to these records, and compaction had replaced them.
      each_common_range(part.due_again, first, held.end, [&](std::int64_t begin, std::int64_t end) {
        each_common_range(compacted, begin, end, [&](std::int64_t from, std::int64_t to) { offsets.erase(from, to); });
      });
      if (const std::int64_t records = offsets.count(0, until->second.value()); records > 0)
        ranges.push_back({tp, records, held.member, held.at});
    }
  }
  return ranges;
}

std::int64_t GroupHistory::aborted_reads() const {
  std::int64_t records = 0;
  for (const auto& [tp, part] : partitions) records += part.aborted.total();
  return records;
}

std::int64_t DeliveredPartition::end() const {
  std::int64_t greatest = 0;
  for (const auto& [epoch, end] : reached) greatest = std::max(greatest, end);
  return greatest;
}

void History::describe_producer(HostIndex producer, bool may_resend, bool keeps_keys_together) {
  producers_.at(producer).may_resend = may_resend;
  producers_.at(producer).keeps_keys_together = keeps_keys_together;
}

RecordSpans History::identify(const Batch& batch, std::int32_t skip, std::int32_t count) const {
  RecordSpan span{.offset = batch.base_offset.value() + skip, .count = count, .skip = skip};
  const std::optional<HostIndex> host = producer_of(batch.payload);
  if (host) {
    span.producer = *host;
    const ProducerHistory& producer = producers_.at(*host);
    const Payload* known = producer.payloads.find(batch.payload);
    if (known == nullptr && producer.split_after_retry.contains(batch.payload))
      known = &producer.split_after_retry.at(batch.payload);
    if (known != nullptr || producer.polled.contains(batch.payload)) {
      const std::int64_t position = known != nullptr ? known->position : producer.polled.at(batch.payload).position;
      span.runs = known != nullptr ? &known->runs : &producer.polled.at(batch.payload).runs;
      return with_ids(span, producer, position);
    }
  }
  span.id = record_id(IdScheme::offset, batch.leader_epoch.value() + 1, span.offset);
  return {span};
}

RecordSpans History::identify(HostIndex producer, const Payload& payload, std::int64_t offset) const {
  return with_ids({.offset = offset, .count = payload.records, .runs = &payload.runs, .producer = producer},
                  producers_.at(producer), payload.position);
}

bool History::is_own_copy(HostIndex member, const PolledRecords& range) const {
  const std::optional<HostIndex> host = producer_of(range.batch->payload);
  return host && producers_.at(*host).forwards_for == group_of(member)->name;
}

IntervalSet History::redeliveries(const GroupHistory& group, const PolledRecords& range) const {
  IntervalSet offsets;
  for (const RecordSpan& span : identify(range)) {
    const IntervalSet again = group.received(range.partition, span);
    for (const auto& [begin, end] : again.intervals()) offsets.insert(begin, end);
  }
  return offsets;
}

[[gnu::cold]] void History::record_reuse(const LogAppended& note, bool is_outdated) {
  ReusedOffsets& reused = partitions_[note.partition].reused;
  reused.offsets.insert(note.from.value(), std::min(note.to.value(), reused.assigned_end));
  if (is_outdated || !producer_of(note.payload)) return;
  partitions_[note.partition].compacted.erase(note.from.value(), note.to.value());
  Batch batch;
  batch.payload = note.payload;
  batch.base_offset = note.from;
  for (const RecordSpan& span : identify(batch, 0, static_cast<std::int32_t>(note.to - note.from))) reused.assign(span);
  for (const std::size_t place : readers_[note.partition]) {
    GroupHistory& group = groups_.nth(place)->second;
    const auto began = group.began.find(note.partition);
    if (began == group.began.end() || began->second <= note.from.value()) continue;
    std::int64_t& lowest = group.replaced_from.try_emplace(note.partition, began->second).first->second;
    lowest = std::min(lowest, note.from.value());
  }
}

void History::deliver(GroupHistory& group, HostIndex member, const PolledRecords& range, Instant now) {
  DeliveredPartition& at = group.partitions[range.partition];
  group.delivered += range.count;
  group.members[member].delivered += range.count;
  at.delivered += range.count;
  at.last_member = member;
  if (keep_deliveries_)
    group.deliveries.push_back(
        {member, range.partition, range.first, range.count, range.skip, range.batch->payload, now});
  for (const RecordSpan& span : identify(range)) {
    if (!is_deleted(range))
      group.redelivered += deliver_offsets(group, at, partition(range.partition), range, span, now);
    for (ApplicationDeliveries& application : group.applications) application.add(member, range.partition, span, now);
    IntervalSet& delivered = group.records_like(at, span.id).delivered;
    if (span.runs != nullptr) {
      const LateSends& late = producers_.at(span.producer).late;
      each_gap(delivered, span.id, span.end_id(), [&](RecordId from, RecordId to) {
        each_timed_run(span.part(from, to), {.member = member, .partition = range.partition, .reached = now},
                       [&](const TimedRecords& timed) { group.first_delivery.add(timed, late, keep_deliveries_); });
      });
      if (!group.end_to_end_from_due && late.has_late_records()) group.end_to_end_from_due = group.end_to_end;
      each_part(*span.runs, span.skip, span.count, [&](const RecordRun& run) {
        group.end_to_end.add_run(now - run.handed_over, run.spacing, run.count);
        if (group.end_to_end_from_due) late.add_waits(run, now, *group.end_to_end_from_due);
      });
    }
    delivered.insert(span.id, span.end_id());
  }
}

void History::add_processing_time(GroupHistory& group, const TimedRecords& records, const RecordLineage* lineage,
                                  std::vector<TimedRecords>* first) const {
  if (lineage != nullptr && !group.along_chain) group.along_chain = group.time_to_processed;
  group.time_to_processed.add(records, producers_.at(records.producer).late, keep_deliveries_);
  if (first != nullptr) first->push_back(records);
  if (!group.along_chain || (lineage != nullptr && lineage->source.preloaded.topic.known())) return;
  TimedRecords chain = records;
  if (lineage != nullptr) {
    chain.producer = lineage->source.producer;
    chain.number = lineage->number;
    chain.sent = kStart + lineage->sent;
  }
  group.along_chain->add(chain, producers_.at(chain.producer).late, keep_deliveries_);
}

// Whether the group has processed exactly those records of this producer and partition that were sent before `id`. If
// its keys stay in their partitions, the record then breaks no order, and no earlier one of its key can follow it.
bool History::follows_earlier_records(const ReceivedRecords& records, RecordId id, HostIndex producer) const {
  if (id_scheme(id) == IdScheme::number) return false;
  if (id_scheme(id) == IdScheme::position && !producers_.at(producer).keeps_keys_together) return false;
  const RecordId first = first_id_of_source(id);
  const auto& intervals = records.processed.intervals();
  const auto next = intervals.lower_bound(first + (RecordId{1} << kIdCountBits));
  if (next == intervals.begin() || std::prev(next)->first < first) return id == first;
  return std::prev(next)->first == first && std::prev(next)->second == id;
}

void History::check_key_order(GroupHistory& group, HostIndex member, const RecordOrigin& record, const std::string& key,
                              Instant done) const {
  group.has_keys = true;
  const KeyOrder::Latest* overtaker = group.key_order.add(record, key);
  if (overtaker == nullptr) return;
  group.out_of_key_order.add(keep_deliveries_ ? done : kStart, 1);
  const WorkAct act = overtaker->partition.topic != record.partition.topic ? WorkAct::after_other_topic
                      : overtaker->partition != record.partition           ? WorkAct::after_other_partition
                      : overtaker->offset < record.offset                  ? WorkAct::after_lower_offset
                                                                           : WorkAct::after_higher_offset;
  count_incident(group, act, record.partition, 1, member, record.offset, done);
}

// A group that processes in the order of the log does not pay for `latest_done`. The keys of its higher offsets are
// looked up in the log when it first goes back.
[[gnu::cold]] std::vector<Offset> History::overtaken_offsets(GroupHistory& group, const PolledRecords& range,
                                                             const RecordSpan& span, const KeyLookup& key_of,
                                                             const core::Log* log) const {
  const TopicPartition tp = range.partition;
  DeliveredPartition& at = group.partitions.at(tp);
  const auto remember = [&](const RecordOrigin& record, const auto& key) { is_overtaken(group, record, key, true); };
  const auto look_up = [&](std::int64_t begin, std::int64_t end) {
    auto batch = std::ranges::partition_point(
        log->batches(), [begin](const Batch& held) { return held.next_offset().value() <= begin; });
    for (; batch != log->batches().end() && batch->base_offset.value() < end; ++batch) {
      const std::int64_t base = batch->base_offset.value(), first = std::max(begin, base);
      const auto count = static_cast<std::int32_t>(std::min(end, batch->next_offset().value()) - first);
      for (const RecordSpan& higher : identify(*batch, static_cast<std::int32_t>(first - base), count))
        each_common_range(group.records_like(at, higher.id).processed, higher.id, higher.end_id(),
                          [&](RecordId from, RecordId to) {
                            each_key(higher.part(from, to), tp, batch->leader_epoch, key_of, remember);
                          });
    }
  };
  if (log != nullptr) {
    each_gap(at.looked_up, span.offset, at.worked.end_value(),
             [&](std::int64_t begin, std::int64_t end) { each_common_range(at.worked, begin, end, look_up); });
    at.looked_up.insert(span.offset, at.worked.end_value());
  }
  std::vector<Offset> offsets;
  each_gap(group.records_like(at, span.id).processed, span.id, span.end_id(), [&](RecordId from, RecordId to) {
    each_key(span.part(from, to), tp, range.batch->leader_epoch, key_of,
             [&](const RecordOrigin& record, const auto& key) {
               if (is_overtaken(group, record, key, true)) offsets.push_back(record.offset);
             });
  });
  return offsets;
}

void History::processed(HostIndex member, const PolledRecords& range, Instant first_done, Duration spacing,
                        const KeyLookup& key_of, const LogLookup& log_of, const LineageLookup& lineage_of,
                        std::vector<TimedRecords>* first) {
  GroupHistory* group = group_of(member);
  INVARIANT(group != nullptr, "a consumer belongs to a group");
  const TopicPartition tp = range.partition;
  DeliveredPartition& at = group->partitions[tp];
  group->processed += range.count;
  at.processed += range.count;
  const auto done_at = [&](std::int64_t offset) { return first_done + spacing * (offset - range.first.value()); };
  at.worked_until = std::max(at.worked_until, done_at(range.first.value() + range.count - 1));
  // The records of a run all have a key, or all have none.
  const auto check_keys = [&](RecordSource source, std::int64_t number, std::int64_t offset, std::int32_t count) {
    for (std::int32_t i = 0; i < count; ++i) {
      const RecordOrigin record{source, number + i, tp, Offset{offset + i}};
      const std::optional<std::string> key = key_of(record);
      if (!key) return;
      check_key_order(*group, member, record, *key, done_at(offset + i));
    }
  };
  // `lineage` is null, or belongs to the only record of the span.
  const auto process = [&](const RecordSpan& span, const RecordLineage* lineage) {
    ReceivedRecords& records = group->records_like(at, span.id);
    std::int32_t known = span.count;
    each_gap(records.processed, span.id, span.end_id(), [&](RecordId from, RecordId to) {
      RecordSpan fresh = span.part(from, to);
      known -= fresh.count;
      each_timed_run(fresh, {.member = member, .partition = tp, .reached = done_at(fresh.offset), .spacing = spacing},
                     [&](const TimedRecords& timed) { add_processing_time(*group, timed, lineage, first); });
      if (group->has_keys && follows_earlier_records(records, from, span.producer)) return;
      if (span.runs == nullptr) return check_keys({0, tp}, fresh.offset, fresh.offset, fresh.count);
      each_part(*span.runs, fresh.skip, fresh.count, [&](const RecordRun& run) {
        if (!run.lacks_key) check_keys({span.producer, {}}, run.first, fresh.offset, run.count);
        fresh.offset += run.count;
      });
    });
    if (!was_deleted(at, tp, range.first)) {
      if (known > 0) count_incident(*group, WorkAct::again, tp, known, member, range.first, done_at(span.offset));
      if (known < span.count && span.offset < at.worked.end_value()) [[unlikely]]
        for (const Offset offset : overtaken_offsets(*group, range, span, key_of, log_of()))
          count_incident(*group, WorkAct::overtaken, tp, 1, member, offset, done_at(offset.value()));
      at.worked.insert(span.offset, span.end_offset());
    }
    if (known > 0)
      each_common_range(records.processed, span.id, span.end_id(),
                        [&](RecordId from, RecordId to) { records.repeated.insert(from, to); });
    records.processed.insert(span.id, span.end_id());
  };
  const auto process_forwarded = [&](const RecordSpan& record, const std::optional<RecordLineage>& lineage) {
    if (!lineage || group->done.insert(*lineage)) return process(record, lineage ? &*lineage : nullptr);
    ReceivedRecords& records = group->records_like(at, record.id);
    repeat_lineage(*group, *lineage, records, record.id, records.processed.insert(record.id, record.end_id()) == 0);
    count_incident(*group, WorkAct::again, tp, 1, member, Offset{record.offset}, done_at(record.offset));
    if (!was_deleted(at, tp, range.first)) at.worked.insert(record.offset, record.end_offset());
  };
  for (const RecordSpan& span : identify(range)) {
    if (!is_from_other_member(*group, span)) {
      process(span, nullptr);
      continue;
    }
    each_numbered(span, [&](RecordId id, std::int64_t number) {
      process_forwarded(span.part(id, id + 1), lineage_of(span.producer, number));
    });
  }
}

void History::acted(HostIndex member, WorkAct act, const WorkedRecord& record, Instant now, std::uint64_t event) {
  GroupHistory* group = group_of(member);
  INVARIANT(group != nullptr, "a consumer belongs to a group");
  const UnprocessedRecord& input = record.record;
  const bool repeated = !group->acted_on[{act, record.to}].insert(subject_of(act, input));
  count_act(*group, act, input.partition, 1, repeated ? 0 : 1,
            {.first = now,
             .last = now,
             .event = event,
             .member = member,
             .offset = input.offset,
             .key = record.key,
             .to = record.to});
  if (const RecordId id = input.id; dismisses_record(act)) {
    group->records_like(group->partitions[input.partition], id).dismissed.insert(id, id + 1);
    dismissed_by(act, *group, input.origin).insert(input.origin.entry.id, input.origin.entry.id + 1);
  }
  if (act == WorkAct::dead_lettered && repeated) acted(member, WorkAct::dead_lettered_again, record, now, event);
}

void History::worked_through(HostIndex member, const WorkedRecord& record, Instant now, std::uint64_t event,
                             std::vector<TimedRecords>* first) {
  GroupHistory* group = group_of(member);
  INVARIANT(group != nullptr, "a consumer belongs to a group");
  const UnprocessedRecord& input = record.record;
  const RecordOrigin& origin = input.origin;
  ++group->processed;
  DeliveredPartition& at = group->partitions[input.partition];
  ++at.processed;
  at.worked_until = now;
  const bool deleted = was_deleted(at, input.partition, input.offset);
  if (!deleted) at.worked.insert(input.offset.value(), input.offset.value() + 1);
  ReceivedRecords& records = group->records_like(at, input.id);
  const bool is_in_order = group->has_keys && origin.partition == input.partition &&
                           follows_earlier_records(records, input.id, origin.source.producer);
  // A record from a retry topic has an id of its own, and only its origin shows a repetition.
  const bool has_known_id = records.processed.insert(input.id, input.id + 1) > 0;
  const LedgerEntry& entry = origin.entry;
  ReceivedRecords& ledger = records_with(*group, entry);
  const bool is_repeated = entry == LedgerEntry{input.partition, input.id}
                               ? has_known_id || ledger.processed_as_copy.contains(entry.id)
                               : ledger.processed_as_copy.insert(entry.id, entry.id + 1) > 0 ||
                                     ledger.processed.contains(entry.id);
  const bool is_known = !group->done.insert(origin.lineage), is_forwarded = origin.lineage.is_forwarded();
  if (is_forwarded && is_known) repeat_lineage(*group, origin.lineage, ledger, entry.id, !is_repeated);
  if (!is_forwarded && is_repeated) ledger.repeated.insert(entry.id, entry.id + 1);
  if (is_known || has_known_id) return acted(member, WorkAct::again, record, now, event);
  if (!origin.source.preloaded.topic.known())
    add_processing_time(
        *group,
        {origin.source.producer, member, 1, origin.partition, origin.number, origin.offset, kStart + origin.sent, now},
        is_forwarded ? &origin.lineage : nullptr, first);
  if (record.key && !is_in_order) check_key_order(*group, member, origin, *record.key, now);
  if (!deleted && is_overtaken(*group, origin, record.key, origin.partition == input.partition))
    acted(member, WorkAct::overtaken, record, now, event);
}

[[gnu::cold]] void History::dropped(HostIndex member, TopicPartition tp, const RecordSpan& records, Instant now) {
  GroupHistory* group = group_of(member);
  INVARIANT(group != nullptr, "a consumer belongs to a group");
  DeliveredPartition& at = group->partitions[tp];
  if (records.count == 0 || was_deleted(at, tp, Offset{records.offset})) return;
  at.take_up(records.offset, records.end_offset());
  const auto next = at.dropped.lower_bound(records.offset);
  const bool continues =
      next != at.dropped.begin() && std::prev(next)->second == Dropped{records.offset, member, now, records.id};
  at.dropped[continues ? std::prev(next)->first : records.offset] = {records.end_offset(), member, now,
                                                                     records.end_id()};
}

}  // namespace kafkasim::sim
