// The part of History that follows the deletion of a topic. A new topic with the same name begins at offset 0 again, so
// everything that is kept by offset is reset. The counts go on.
#include <algorithm>
#include <utility>

#include "core/base/id_map.hpp"
#include "sim/run/history/history.hpp"

namespace kafkasim::sim {
namespace {

void forget_offsets(PartitionHistory& partition) {
  partition.preloaded_deleted += std::exchange(partition.preloaded, 0);
  partition.preloaded_removed = 0;
  partition.preloaded_compacted = partition.compacted = {};
  partition.markers.clear();
  partition.epoch_starts.clear();
  partition.restarts.clear();
  partition.appends_to_deleted = partition.appends;
  partition.diverged.clear();
  partition.diverged_epochs.clear();
  partition.appended = {};
  partition.newest_leader = {LeaderEpoch{}, HostIndex{}};
  partition.reused = {};
  partition.was_deleted = true;
  partition.undecided.clear();
  partition.aborted.clear();
}

void end_periods(PartitionHistory& partition, Instant now) {
  const auto end_period = [now](Instant& since, Duration& total) {
    if (since != kNever) total += now - std::exchange(since, kNever);
  };
  end_period(partition.under_replicated_since, partition.under_replicated);
  end_period(partition.under_min_isr_since, partition.under_min_isr);
  end_period(partition.offline_since, partition.offline);
  if (!partition.dead.empty() && partition.dead.back().end == kNever) partition.dead.back().end = now;
  partition.created = kNever;
  partition.believed = {};
  partition.leading.clear();
}

// All records of a new topic with this name are meant for a group that read the old one.
void forget_offsets(GroupHistory& group, TopicPartition tp, const PartitionHistory& partition) {
  if (const auto delivered = group.partitions.find(tp); delivered != group.partitions.end()) {
    delivered->second.handed_out = delivered->second.worked = delivered->second.worked_earlier = {};
    delivered->second.looked_up = {};
    delivered->second.reached = {};
    delivered->second.dropped.clear();
  }
  if (const auto standing = group.standing.find(tp); standing != group.standing.end()) {
    group.unread_at_deletion[tp] =
        group.expected_offsets(partition, tp, standing->second.next, partition.log_end).size();
    standing->second.next = 0;
  }
  if (const auto began = group.began.find(tp); began != group.began.end()) began->second = 0;
  group.ownerless_since.erase(tp);
  group.in_listener_since.erase(tp);
  group.committed.erase(tp);
  group.commits.erase(tp);
  group.jumps.erase(tp);
  group.filtered.erase(tp);
  group.replaced_from.erase(tp);
  std::erase_if(group.latest_done, [tp](const auto& entry) { return entry.first.first == tp; });
}

}  // namespace

void History::on(HostIndex /*who*/, const TopicDeleted& note, Instant now) {
  for (TopicPartition tp{note.topic, 0}; tp.partition < note.partitions; ++tp.partition) {
    PartitionHistory& partition = partitions_[tp];
    count_unreceived(tp, 0);
    // Real clients can delete topics without end, so a log that no check needs leaves nothing behind.
    if (!groups_.empty() || may_have_duplicates(tp))
      partition.deleted_logs.push_back(partition.outline(partition.log_end));
    for (auto& [name, group] : groups_) {
      group.in_deleted_topics.try_emplace({tp, partition.appends}, group.reading(tp));
      forget_offsets(group, tp, partition);
    }
    forget_offsets(partition);
    end_periods(partition, now);
    log_ends_at(tp, 0, now);
  }
}

void History::batch_deleted(TopicPartition tp, const Batch& batch) {
  if (batch.kind != Batch::Kind::data) return;
  const auto host = producer_of(batch.payload);
  // Only a simulated consumer or a late acknowledgement asks for it, and a real client can delete topics without end.
  const bool is_done = host && producers_.at(*host).outside && groups_.empty() &&
                       (payload(batch.payload) == nullptr || payload(batch.payload)->state == Payload::State::acked);
  if (!is_done) partitions_[tp].deleted_batches[batch.payload] = batch.base_offset;
  if (!host || payload(batch.payload) == nullptr) return;  // DeleteRecords leaves forgotten batches in their segment
  ProducerHistory& producer = producers_.at(*host);
  Removal& removal = producer.removed.try_emplace(batch.payload, Removal{batch.next_offset()}).first->second;
  if (std::exchange(removal.counted, true)) return;
  const std::int64_t records = records_left(batch.payload);
  producer.counts.removed += records;
  producer.by_partition[tp].removed += records;
}

bool History::is_deleted(const PolledRecords& range) const {
  const IdMap<PayloadId, Offset>& deleted = partition(range.partition).deleted_batches;
  const auto found = deleted.find(range.batch->payload);
  return found != deleted.end() && found->second == range.batch->base_offset;
}

bool History::was_deleted(const DeliveredPartition& delivered, TopicPartition tp, Offset offset) const {
  return partition(tp).was_deleted && !delivered.handed_out.contains(offset.value());
}

}  // namespace kafkasim::sim
