#include "sim/run/progress/waiting_records.hpp"

#include <algorithm>
#include <limits>
#include <utility>

#include "core/client/librdkafka_producer/librdkafka_producer.hpp"
#include "core/client/producer.hpp"
#include "core/log/log.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/history/share_history.hpp"
#include "sim/run/progress/progress.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/mirror_state.hpp"
#include "sim/run/world/producer_driver.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::int64_t kNoOffset = std::numeric_limits<std::int64_t>::max();
// The order of a log differs this much from the order of the sends without any fault.
constexpr Duration kUsualDisorder = 50ms;

// A queue is in the order of the sends, so only its first batch that is still open matters.
void add_queued_records(const core::Producer& producer, const LateSends& late,
                        std::vector<UnansweredRecords>& records) {
  const auto add = [&](TopicPartition tp, const RecordRun& run) {
    records.push_back({tp, late.due_time(run.first, run.handed_over)});
  };
  const auto add_first = [&add](const auto& batches) {
    for (const core::ProducerBatch& batch : batches)
      if (batch.serial == 0 && !batch.runs.empty()) return add(batch.partition, batch.runs.front());
  };
  const core::LibrdkafkaProducer* librdkafka = producer.librdkafka();
  if (librdkafka == nullptr) {
    producer.accumulator().each_queue(add_first);
    if (const auto& blocked = producer.blocked_send()) add({blocked->topic, -1}, blocked->record);
    return;
  }
  for (const auto& [node, broker] : librdkafka->brokers()) add_first(broker.built);
  for (const auto& [tp, partition] : librdkafka->partitions()) add_first(partition.queue);
  for (const auto& [id, topic] : librdkafka->topics())
    if (!topic.unassigned.empty()) add({id, -1}, topic.unassigned.front().run);
}

// The first record of the span that the group has neither processed nor dismissed. It is end_id() if there is none.
RecordId first_unprocessed(const GroupHistory& group, TopicPartition tp, const RecordSpan& span) {
  static const DeliveredPartition kNothing;
  const auto delivered = group.partitions.find(tp);
  const ReceivedRecords& records =
      group.records_like(delivered == group.partitions.end() ? kNothing : delivered->second, span.id);
  RecordId first = span.end_id();
  each_gap(records.processed, span.id, span.end_id(), [&](RecordId begin, RecordId end) {
    each_gap(records.dismissed, begin, end, [&](RecordId from, RecordId) { first = std::min(first, from); });
  });
  return first;
}

Instant due_time(const View& view, const Batch& batch, const RecordSpan& span) {
  if (span.runs == nullptr) return std::max(kStart, batch.max_timestamp);
  const LateSends& late = view.history().producer(span.producer)->late;
  Instant due = kNever;
  each_part(*span.runs, span.skip, 1, [&](const RecordRun& run) { due = late.due_time(run.first, run.handed_over); });
  return due;
}

bool is_visible(const GroupHistory& group, TopicPartition tp, const core::Log& log, const Batch& batch) {
  return batch.kind == Batch::Kind::data &&
         !(batch.transactional && group.reads_committed(tp) && log.was_aborted(batch));
}

}  // namespace

Instant ProducerWaits::oldest(const View& view, const ProducerDriver& driver, std::vector<UnansweredRecords>& records) {
  const Host& host = view.host(driver.host);
  const core::Producer* producer = host.producer();
  if (producer == nullptr) {
    open_.clear();
    return kNever;
  }
  const ProducerHistory& history = *view.history().producer(driver.host);
  const auto is_open = [&host](PayloadId id, const Payload* payload) {
    return payload != nullptr && payload->state == Payload::State::pending && id.client == host.node.value();
  };
  std::erase_if(open_, [&](PayloadId id) { return !is_open(id, history.payloads.find(id)); });
  const PayloadId examined = newest_;
  history.payloads.each_from_the_end([&](PayloadId id, const Payload& payload) {
    if (std::ssize(open_) >= history.open_batches || !(examined < id)) return false;
    newest_ = std::max(newest_, id);
    if (is_open(id, &payload)) open_.push_back(id);
    return true;
  });

  const std::size_t first = records.size();
  for (const PayloadId id : open_) {
    const Payload& payload = *history.payloads.find(id);
    const RecordRun& run = payload.runs.front();
    records.push_back({payload.partition, history.late.due_time(run.first, run.handed_over), id, true});
  }
  add_queued_records(*producer, history.late, records);
  if (const Instant due = overdue_since(view.scenario().producers[driver.spec], driver, view.now());
      due != kNever && host.state == ProcessState::running)
    for (const TopicId topic : driver.topics) records.push_back({{topic, -1}, due});
  Instant oldest = kNever;
  for (std::size_t i = first; i < records.size(); ++i) oldest = std::min(oldest, records[i].sent);
  return oldest;
}

GroupWaits::GroupWaits(const View& view, GroupId group) : id_{group} {
  const std::vector<MemberSpec>& members = view.scenario().consumers[static_cast<std::size_t>(group.value())].members;
  awaits_commits_ =
      std::ranges::any_of(members, [](const MemberSpec& member) { return member.pipeline.transactional(); });
}

Instant GroupWaits::oldest(const View& view, const std::vector<UnansweredRecords>& in_producers) {
  const GroupProgress progress{view, id_};
  if (std::exchange(metadata_end_, view.metadata().end) != view.metadata().end) list_partitions(progress);
  if (progress.kind() == GroupProgress::Kind::failed_over) {
    const MovedClient& moved = *view.mirror()->find_moved(view.history().group(id_).name);
    is_busy_ = true;
    oldest_ = moved.resumed == kNever ? std::min(oldest_, moved.at) : oldest_in_second_cluster(view, moved);
    return std::min(oldest_, oldest_in_producers(view, in_producers));
  }
  find_held_records(view, progress);
  oldest_ = oldest_in_producers(view, in_producers);
  for (Partition& partition : partitions_) oldest_ = std::min(oldest_, oldest_in_log(view, progress, partition));
  return oldest_;
}

// For partition -1, it returns the first one of the topic.
GroupWaits::Partition* GroupWaits::find(TopicPartition tp) {
  const auto found =
      std::ranges::partition_point(partitions_, [tp](const Partition& partition) { return partition.id < tp; });
  if (found == partitions_.end()) return nullptr;
  return found->id == tp || (tp.partition < 0 && found->id.topic == tp.topic) ? &*found : nullptr;
}

void GroupWaits::list_partitions(const GroupProgress& progress) {
  std::vector<TopicPartition> ids = progress.partitions();
  std::ranges::sort(ids);
  ids.erase(std::ranges::unique(ids).begin(), ids.end());
  std::vector<Partition> listed;
  for (const TopicPartition tp : ids) {
    const Partition* known = find(tp);
    listed.push_back(known != nullptr ? *known : Partition{tp});
  }
  partitions_ = std::move(listed);
}

void GroupWaits::find_held_records(const View& view, const GroupProgress& progress) {
  for (Partition& partition : partitions_) {
    partition.held = partition.unreported_from = kNoOffset;
    partition.unreported_to = 0;
  }
  is_busy_ = false;
  Partition* last = nullptr;
  const auto hold = [&](TopicPartition tp, std::int64_t offset) {
    is_busy_ = true;
    if (last == nullptr || last->id != tp) last = find(tp);
    if (last != nullptr) last->held = std::min(last->held, offset);
  };
  for (const ConsumerDriver& member : view.members(id_)) {
    progress.each_polled(member, [&](const PolledRecords& range, std::int64_t counted, std::int64_t finished) {
      if (finished < range.first.value() + range.count) hold(range.partition, finished);
      if (counted >= finished) return;
      if (last == nullptr || last->id != range.partition) last = find(range.partition);
      if (last == nullptr) return;
      last->unreported_from = std::min(last->unreported_from, counted);
      last->unreported_to = std::max(last->unreported_to, finished);
    });
    for (const auto& [tp, open] : member.work.open)
      if (!open.offsets.empty()) hold(tp, open.done());
  }
}

Instant GroupWaits::oldest_in_log(const View& view, const GroupProgress& progress, Partition& partition) const {
  const PartitionHistory& history = view.history().partition(partition.id);
  // A new leader can have other records at the same offsets.
  if (partition.terms != history.terms || history.log_end < std::max(partition.finished, partition.examined)) {
    const std::int64_t kept = partition.terms + 1 == history.terms ? history.term_start.value() : 0;
    partition = {partition.id, history.terms, std::min(partition.finished, kept), partition.held, partition.committed};
  }
  if (partition.finished >= history.log_end) return kNever;
  const core::Log* log = authoritative_log(view, partition.id);
  if (log == nullptr) return kNever;

  const GroupHistory& group = view.history().group(id_);
  const auto began = group.began.find(partition.id);
  std::int64_t next = std::min(partition.held, progress.next_offset(partition.id, *log));
  if (awaits_commits_ && began != group.began.end()) {
    // A group has no committed offsets while its coordinator moves.
    if (const Offset committed = progress.committed(partition.id); committed.known())
      partition.committed = committed.value();
    next = std::max(began->second, partition.committed);
  } else if (progress.kind() == GroupProgress::Kind::ordinary) {
    next = first_abandoned(view, progress, *log, partition, next);
  }
  next = std::max({next, partition.finished, log->log_start().value(), log->first_held().value()});
  const auto& batches = log->batches();
  Instant sent = kNever;
  for (std::size_t i = batches.first_above(Offset{next}); i < batches.size() && sent == kNever; ++i) {
    if (is_visible(group, partition.id, *log, batches[i])) sent = oldest_in_batch(view, partition, batches[i], next);
    if (sent == kNever) next = batches[i].next_offset().value();
  }
  if (began != group.began.end()) partition.finished = next;  // otherwise the group may yet start further back
  if (sent == kNever) return kNever;
  partition.examined = std::max(partition.examined, next);
  partition.newest = std::max(partition.newest, sent);
  // The delay of a retry topic is no wait. It would raise the group's normal age, and so hide a real backlog.
  Duration delay{};
  const MemberSpec& member = view.scenario().consumers[static_cast<std::size_t>(id_.value())].prototype;
  for (const RetryTopic& retry : member.failure.retry_topics)
    if (retry.topic == view.names().topic(partition.id.topic)) delay = retry.delay;
  return later(std::min(sent, oldest_late_record(view, *log, partition)), delay);
}

// A member can drop the rest of its poll, for example after a failed commit, while its position stays above those
// records. The next owner gets them again unless a commit covers them. Returns the first such offset, or else `end`.
std::int64_t GroupWaits::first_abandoned(const View& view, const GroupProgress& progress, const core::Log& log,
                                         const Partition& partition, std::int64_t end) const {
  const std::int64_t begin = std::max({partition.finished, log.log_start().value(), log.first_held().value()});
  const GroupHistory& group = view.history().group(id_);
  const auto delivered = begin < end ? group.partitions.find(partition.id) : group.partitions.end();
  if (delivered == group.partitions.end()) return end;
  std::int64_t found = end;
  const auto search = [&](std::int64_t from, std::int64_t to) {
    if (found < end) return;
    const Offset committed = progress.committed(partition.id);
    const MemberSpec& member = view.scenario().consumers[static_cast<std::size_t>(id_.value())].prototype;
    if (!committed.known() && (!member.commits() || member.config.auto_offset_reset != OffsetReset::earliest)) return;
    from = std::max(from, committed.value());
    const auto& batches = log.batches();
    for (std::size_t i = batches.first_above(Offset{from}); from < to && i < batches.size(); ++i) {
      const bool waits = is_visible(group, partition.id, log, batches[i]) &&
                         oldest_in_batch(view, partition, batches[i], from) != kNever;
      if (waits && from < to) found = from;
      if (waits) return;
      from = batches[i].next_offset().value();
    }
  };
  each_gap(delivered->second.worked, begin, end, [&](std::int64_t from, std::int64_t to) {
    each_common_range(delivered->second.handed_out, from, std::min(to, partition.unreported_from), search);
    if (partition.unreported_from != kNoOffset)
      each_common_range(delivered->second.handed_out, std::max(from, partition.unreported_to), to, search);
  });
  return found;
}

// A producer that recovers from an outage appends old records behind the backlog of the other producers.
Instant GroupWaits::oldest_late_record(const View& view, const core::Log& log, Partition& partition) const {
  std::vector<LateBatch>& late = partition.late;
  const auto& batches = log.batches();
  for (std::size_t i = batches.first_above(Offset{partition.examined}); i < batches.size(); ++i) {
    const RecordRuns* runs = view.history().runs_of(batches[i].payload);
    if (runs == nullptr) continue;
    const LateSends& sends = view.history().producer(*view.history().producer_of(batches[i].payload))->late;
    const Instant sent = sends.due_time(runs->front().first, runs->front().handed_over);
    partition.newest = std::max(partition.newest, sent);
    if (sent + kUsualDisorder >= partition.newest) continue;
    while (!late.empty() && late.back().sent >= sent) late.pop_back();
    late.push_back({batches[i].base_offset, sent});
  }
  partition.examined = log.log_end().value();
  Instant sent = kNever;
  const auto waiting = std::ranges::find_if(late, [&](const LateBatch& entry) {
    std::int64_t from = entry.offset.value();
    const bool is_ahead = from >= std::max(partition.finished, log.first_held().value());
    const Batch* batch = is_ahead ? log.batch_at(entry.offset) : nullptr;
    if (batch != nullptr && is_visible(view.history().group(id_), partition.id, log, *batch))
      sent = oldest_in_batch(view, partition, *batch, from);
    return sent != kNever;
  });
  late.erase(late.begin(), waiting);
  return sent;
}

// Returns the due time of the first waiting record at or after the offset `from`, and sets `from` to its offset.
Instant GroupWaits::oldest_in_batch(const View& view, const Partition& partition, const Batch& batch,
                                    std::int64_t& from) const {
  static const IntervalSet kNone;
  const ShareGroupHistory* shares = view.share_history(id_);
  const SharePartitionHistory* share = shares == nullptr ? nullptr : shares->find(partition.id);
  // A share consumer can acknowledge a record before it processes it.
  const bool is_held = partition.held >= from && partition.held < batch.next_offset().value();
  const IntervalSet& completed = share == nullptr || is_held ? kNone : share->completed;
  const std::int64_t base = batch.base_offset.value();
  Instant sent = kNever;
  const auto search = [&](std::int64_t begin, std::int64_t end) {
    if (sent != kNever) return;
    const auto skip = static_cast<std::int32_t>(begin - base), count = static_cast<std::int32_t>(end - begin);
    for (const RecordSpan& span : view.history().identify(batch, skip, count)) {
      const RecordId first =
          awaits_commits_ ? span.id : first_unprocessed(view.history().group(id_), partition.id, span);
      if (first == span.end_id()) continue;
      const RecordSpan waiting = span.part(first, span.end_id());
      from = waiting.offset;
      sent = due_time(view, batch, waiting);
      return;
    }
  };
  for (const OffsetRun& run : batch.runs())
    each_gap(completed, std::max(from, base + run.first), base + run.end(), search);
  return sent;
}

// The group may have processed a record whose acknowledgement is delayed.
Instant GroupWaits::oldest_in_producers(const View& view, const std::vector<UnansweredRecords>& records) {
  const GroupHistory& group = view.history().group(id_);
  Instant oldest = kNever;
  if (group.began.empty() || partitions_.empty()) return oldest;
  const TopicId lowest = partitions_.front().id.topic, highest = partitions_.back().id.topic;
  auto at = std::ranges::partition_point(
      records, [lowest](const UnansweredRecords& entry) { return entry.partition.topic < lowest; });
  for (; at != records.end() && at->partition.topic <= highest; ++at) {
    const UnansweredRecords& waiting = *at;
    const Partition* partition = waiting.sent < oldest ? find(waiting.partition) : nullptr;
    if (partition == nullptr) continue;
    if (!waiting.is_closed) {
      oldest = waiting.sent;
      continue;
    }
    Batch batch;
    batch.payload = waiting.batch;
    batch.base_offset = Offset{0};
    for (const RecordSpan& span : view.history().identify(batch, 0, view.history().payload(waiting.batch)->records))
      if (const RecordId first = first_unprocessed(group, partition->id, span); first != span.end_id())
        oldest = std::min(oldest, due_time(view, batch, span.part(first, span.end_id())));
  }
  return oldest;
}

Instant GroupWaits::oldest_in_second_cluster(const View& view, const MovedClient& group) const {
  Instant oldest = kNever;
  const auto search = [&](const TargetLog& log, std::int64_t next) {
    const auto run = std::ranges::partition_point(
        log.runs, [next](const TargetRun& read) { return read.offset + read.count <= next; });
    if (run == log.runs.end()) return;
    const auto skip = static_cast<std::int32_t>(run->skip + std::max<std::int64_t>(0, next - run->offset));
    oldest = std::min(oldest, due_time(view, *run->batch, view.history().identify(*run->batch, skip, 1).front()));
  };
  for (const auto& [tp, resumed] : group.partitions) {
    search(view.mirror()->partitions.at(tp).remote, resumed.remote_next);
    search(view.mirror()->partitions.at(tp).local, resumed.local_next);
  }
  return oldest;
}

}  // namespace kafkasim::sim
