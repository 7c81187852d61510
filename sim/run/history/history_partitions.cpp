// The part of History that tracks partitions: leaders, the ISR, availability, appends and transaction markers.
#include <algorithm>
#include <cstdint>
#include <iterator>
#include <utility>

#include "sim/run/history/history.hpp"

namespace kafkasim::sim {
namespace {

// The offset after the last record of that epoch that the group has received; 0 if it received none.
std::int64_t received_until(const DeliveredPartition& delivered, LeaderEpoch epoch) {
  const auto found = delivered.reached.find(epoch);
  return found == delivered.reached.end() ? 0 : found->second;
}

// A new leader's log ends below records that the group has received. Their offsets will be assigned again.
void count_lost_reads(PartitionHistory& partition, const DeliveredPartition& delivered, const BecameLeader& note,
                      Instant now) {
  std::int64_t until = 0;
  for (const auto& [epoch, reached] : delivered.reached)
    if (epoch <= note.epoch) until = std::max(until, reached);
  for (const auto& [first, end] : delivered.handed_out.intervals()) {
    const std::int64_t from = std::max(first, note.epoch_start.value()), to = std::min(end, until);
    if (from < to) partition.read_and_lost_dates.add(now, to - from - partition.read_and_lost.insert(from, to));
  }
}

// Begins or ends a period. `total` has the periods that have ended.
void track_duration(bool active, Instant now, Instant& since, Duration& total) {
  if (active && since == kNever) since = now;
  if (!active && since != kNever) total += now - std::exchange(since, kNever);
}

}  // namespace

bool PartitionHistory::has_aborted(LeaderEpoch epoch, Offset offset) const {
  const auto offsets = aborted.find(epoch);
  return offsets != aborted.end() && offsets->second.contains(offset.value());
}

void History::from_the_start(TopicPartition tp, BrokerId leader, Offset log_end) {
  PartitionHistory& partition = partitions_[tp];
  partition.believed = leader;
  partition.log_end = partition.preloaded = partition.reused.assigned_end = partition.written = log_end.value();
  partition.preloaded_at_start = log_end.value();
  const auto host = std::ranges::find(hosts_, "broker " + std::to_string(leader.value()));
  if (host != hosts_.end()) partition.leading.insert(static_cast<HostIndex>(host - hosts_.begin()));
  await_readers(tp, kStart);
}

// Groups that will start at the beginning of the log have a backlog from now on.
void History::await_readers(TopicPartition tp, Instant now) {
  for (const TopicPartition key : {tp, TopicPartition{tp.topic, -1}}) {
    const auto readers = from_beginning_.find(key);
    if (readers == from_beginning_.end()) continue;
    for (const std::string& name : readers->second) standing_in(groups_.find(name)->second, tp);
  }
  log_ends_at(tp, partitions_[tp].log_end, now);
}

// A partition is unserved if every broker that believes it is the leader is down or frozen.
void History::follow_service(PartitionHistory& partition, Instant now) const {
  const bool served =
      std::ranges::any_of(partition.leading, [this](HostIndex broker) { return !idle_.contains(broker); });
  const bool was_dead = !partition.dead.empty() && partition.dead.back().end == kNever;
  if (served == !was_dead) return;
  if (served) {
    partition.dead.back().end = now;
    return;
  }
  const bool trusted = partition.believed.known() && std::ranges::any_of(idle_, [&](HostIndex idle) {
                         return hosts_.at(idle) == "broker " + std::to_string(partition.believed.value());
                       });
  partition.dead.push_back({now, trusted ? kNever : now, kNever});
}

void History::on(HostIndex, const PartitionChanged& note, Instant now) {
  PartitionHistory& partition = partitions_[note.partition];
  const PartitionRegistration& before = note.before;
  const PartitionRegistration& after = note.after;
  const bool created = before.replicas.empty();
  const bool elected = !created && after.leader.known() && after.leader_epoch > before.leader_epoch;
  if (elected) ++(note.unclean ? partition.elections_unclean : partition.elections_clean);
  const auto lacks_any = [](const std::vector<BrokerId>& ids, const std::vector<BrokerId>& required) {
    return std::ranges::any_of(required, [&](BrokerId id) { return !std::ranges::contains(ids, id); });
  };
  if (lacks_any(after.isr, before.isr)) ++partition.isr_shrinks;
  if (lacks_any(before.isr, after.isr) && !created) ++partition.isr_expands;

  const auto min_isr = min_isr_.find(note.partition.topic);  // follow_min_isr() adds a new topic at the same instant
  track_duration(after.is_under_replicated(), now, partition.under_replicated_since, partition.under_replicated);
  track_duration(min_isr != min_isr_.end() && std::ssize(after.isr) < min_isr->second, now,
                 partition.under_min_isr_since, partition.under_min_isr);
  track_duration(!after.leader.known(), now, partition.offline_since, partition.offline);

  partition.believed = after.leader;
  // A broker does not report each partition of a failed log directory. The controller does, by moving the leadership.
  const auto gone = std::erase_if(partition.leading, [this, &after](HostIndex broker) {
    return lacks_dir_.contains(broker) && hosts_.at(broker) != "broker " + std::to_string(after.leader.value());
  });
  if (gone > 0) follow_service(partition, now);
  if (created) {
    partition.created = now;
    follow_service(partition, now);
    await_readers(note.partition, now);
  } else if (after.leader_epoch > before.leader_epoch && !partition.dead.empty()) {
    partition.dead.back().noticed = std::min(partition.dead.back().noticed, now);
  }
}

void History::follow_min_isr(const MetadataImage& metadata, Instant now) {
  if (std::exchange(min_isr_metadata_end_, metadata.end) == metadata.end) return;
  for (const auto& [topic, config] : metadata.topics) {
    if (metadata.partition({topic, 0}) == nullptr) continue;
    const std::int32_t minimum = metadata.effective_min_isr(topic);
    if (std::exchange(min_isr_[topic], minimum) == minimum) continue;
    for (TopicPartition tp{topic, 0}; const PartitionRegistration* state = metadata.partition(tp); ++tp.partition) {
      if (!partitions_.contains(tp)) continue;
      PartitionHistory& partition = partitions_[tp];
      track_duration(std::ssize(state->isr) < minimum, now, partition.under_min_isr_since, partition.under_min_isr);
    }
  }
}

void History::on(HostIndex broker, const LogDirFailed& /*note*/, Instant) { lacks_dir_.insert(broker); }

void History::on(HostIndex broker, const LogTruncated& note, Instant) {
  partitions_[note.partition].truncations[broker].push_back(note.to);
  partitions_[note.partition].diverged_epochs.erase(broker);
}

void History::on(HostIndex broker, const BecameLeader& note, Instant now) {
  PartitionHistory& partition = partitions_[note.partition];
  partition.leading.insert(broker);
  if (note.epoch >= partition.newest_leader.first) {
    if (note.epoch == std::max(partition.newest_leader.first, LeaderEpoch{0}) &&
        note.epoch_start.value() < partition.reused.assigned_end)
      partition.restarts.push_back({note.epoch_start.value(), note.epoch, partition.appends});
    partition.newest_leader = {note.epoch, broker};
    partition.term_start = note.epoch_start;
    ++partition.terms;
    partition.start_epoch(note.epoch, note.epoch_start);
  }
  partition.appended.set_epoch(broker, note.epoch);
  follow_service(partition, now);
  // Truncated records can no longer be consumed, and new records will take their offsets.
  const std::int64_t end = note.epoch_start.value();
  partition.preloaded = std::min(partition.preloaded, end);
  for (const auto& [name, group] : groups_)
    if (const auto delivered = group.partitions.find(note.partition); delivered != group.partitions.end())
      count_lost_reads(partition, delivered->second, note, now);
  if (!idle_.contains(broker)) lower_positions(note.partition, end);
  log_ends_at(note.partition, end, now);
}

void History::lower_positions(TopicPartition tp, std::int64_t log_end) {
  for (auto& [name, group] : groups_)
    if (const auto standing = group.standing.find(tp); standing != group.standing.end())
      standing->second.next = std::min(standing->second.next, log_end);
}

// A starting broker leads the partitions in its metadata, but it serves no client until it is unfenced.
void History::on(HostIndex broker, const BrokerStateChanged& note, Instant now) {
  if (note.state != BrokerStateChanged::State::running || idle_.erase(broker) == 0) return;
  for (auto& [tp, partition] : partitions_)
    if (partition.leading.contains(broker)) {
      follow_service(partition, now);
      lower_positions(tp, partition.log_end);
      log_ends_at(tp, partition.log_end, now);
    }
}

void History::on(HostIndex broker, const BecameFollower& note, Instant now) {
  PartitionHistory& partition = partitions_[note.partition];
  if (partition.leading.erase(broker) > 0) follow_service(partition, now);
}

// The first marker of a producer decides its open records. A replica that misses the marker may later disagree.
void History::leader_appended(TopicPartition tp, const Batch& batch, Instant now) {
  PartitionHistory& partition = partitions_[tp];
  if (partition.epoch_starts.empty()) partition.start_epoch(batch.leader_epoch, batch.base_offset);
  // A leader that restarts can keep its epoch although it has lost records. Until it appends, a follower can replace
  // it.
  if (batch.base_offset == partition.term_start) partition.forget_transactions(batch.leader_epoch, batch.base_offset);
  if (batch.kind == Batch::Kind::control && (has_mirror_ || !groups_.empty()) && !names_->is_internal(tp.topic))
    partition.markers[batch.leader_epoch].insert(batch.base_offset.value(), batch.next_offset().value());
  if (batch.kind == Batch::Kind::control && !names_->is_internal(tp.topic)) {  // it can take the offset of a record
    ReusedOffsets& reused = partition.reused;
    if (batch.base_offset.value() < reused.assigned_end)
      reused.offsets.insert(batch.base_offset.value(), batch.next_offset().value());
    reused.assigned_end = std::max(reused.assigned_end, batch.next_offset().value());
  }
  if (batch.kind == Batch::Kind::data) {
    if (batch.transactional && batch.payload.client >= 0)
      partition.undecided[batch.producer_id][batch.leader_epoch].insert(batch.base_offset.value(),
                                                                        batch.next_offset().value());
    return;
  }
  const TransactionMarker* marker = batch.contents ? get_if<TransactionMarker>(&*batch.contents) : nullptr;
  const auto open = partition.undecided.find(batch.producer_id);
  if (marker == nullptr || open == partition.undecided.end()) return;
  const auto abort_records = [&](LeaderEpoch epoch, std::int64_t begin, std::int64_t end) {
    partition.aborted[epoch].insert(begin, end);
    for (auto& entry : groups_) {
      const auto found = entry.second.partitions.find(tp);
      if (found == entry.second.partitions.end()) continue;
      DeliveredPartition& delivered = found->second;
      const std::int64_t until = std::min(end, received_until(delivered, epoch));
      if (begin < until)
        delivered.add_aborted(now, delivered.handed_out.count(begin, until), !entry.second.has_read_uncommitted);
    }
  };
  // A deposed leader's marker does not decide records that its successor has appended.
  OffsetsByEpoch& records = open->second;
  for (; !records.empty() && records.begin()->first <= batch.leader_epoch; records.erase(records.begin()))
    if (!marker->commit)
      for (const auto& range : records.begin()->second.intervals())
        abort_records(records.begin()->first, range.first, range.second);
}

void History::on(HostIndex broker, const LogAppended& note, Instant now) {
  if (has_transactions_)
    if (PartitionHistory& partition = partitions_[note.partition]; partition.leading.contains(broker))
      partition.appended.add(broker, note.from, now);
  if (note.payload == PayloadId{}) return;
  // The leader has appended a client's batch.
  PartitionHistory& partition = partitions_[note.partition];
  partition.written += note.to - note.from;
  record_copy(broker, note);
  std::uint32_t& latest = partition.latest[note.payload.client];
  partition.overtaken = partition.overtaken || note.payload.serial < latest;
  latest = std::max(latest, note.payload.serial);
  // No group waits for the records that a former leader still accepts.
  const auto [epoch, newest] = partition.newest_leader;
  const bool is_outdated =
      epoch.known() && newest != broker && hosts_.at(broker) != "broker " + std::to_string(partition.believed.value());
  if (note.from.value() < partition.reused.assigned_end) record_reuse(note, is_outdated);
  partition.reused.assigned_end = std::max(partition.reused.assigned_end, note.to.value());
  if (is_outdated) {
    partition.diverged[note.payload] = note.from;
    return;
  }
  if (!partition.diverged.empty()) partition.diverged.erase(note.payload);
  log_ends_at(note.partition, note.to.value(), now);
}

}  // namespace kafkasim::sim
