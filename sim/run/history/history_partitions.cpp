#include <algorithm>
#include <cstdint>
#include <variant>

#include "sim/run/history/history.hpp"

namespace kafkasim::sim {
namespace {

// The offset after the last record of that epoch that the group has received; 0 if it received none.
std::int64_t received_until(const DeliveredPartition& delivered, LeaderEpoch epoch) {
  const auto found = delivered.reached.find(epoch);
  return found == delivered.reached.end() ? 0 : found->second;
}

// A new leader's log ends below records that the group has received. Their offsets will be assigned again.
void count_lost_reads(PartitionHistory& at, const DeliveredPartition& delivered, const BecameLeader& note,
                      Instant now) {
  std::int64_t until = 0;
  for (const auto& [epoch, reached] : delivered.reached)
    if (epoch < note.epoch) until = std::max(until, reached);
  for (const auto& [first, end] : delivered.handed_out.intervals()) {
    const std::int64_t from = std::max(first, note.epoch_start.value()), to = std::min(end, until);
    if (from < to) at.read_and_lost_dates.add(now, to - from - at.read_and_lost.insert(from, to));
  }
}

}  // namespace

void History::from_the_start(TopicPartition tp, BrokerId leader, Offset log_end) {
  PartitionHistory& at = partitions_[tp];
  at.believed = leader;
  at.log_end = at.preloaded = log_end.value();
  const auto host = std::find(hosts_.begin(), hosts_.end(), "broker " + std::to_string(leader.value()));
  if (host != hosts_.end()) at.leading.insert(static_cast<HostIndex>(host - hosts_.begin()));
  await_readers(tp, kStart);
}

// Groups that will begin at its beginning have its records to read from now on.
void History::await_readers(TopicPartition tp, Instant now) {
  for (const TopicPartition key : {tp, TopicPartition{tp.topic, -1}}) {
    const auto readers = from_beginning_.find(key);
    if (readers == from_beginning_.end()) continue;
    for (const std::string& name : readers->second) groups_.find(name)->second.standing.try_emplace(tp);
  }
  log_ends_at(tp, partitions_[tp].log_end, now);
}

// No process serves a partition when every broker that leads it, as it thinks, is down or frozen.
void History::follow_service(PartitionHistory& at, Instant now) const {
  const bool served =
      std::any_of(at.leading.begin(), at.leading.end(), [this](HostIndex broker) { return !idle_.contains(broker); });
  const bool was_dead = !at.dead.empty() && at.dead.back().end == kNever;
  if (served == !was_dead) return;
  if (served) {
    at.dead.back().end = now;
    return;
  }
  const bool trusted = at.believed.known() && std::any_of(idle_.begin(), idle_.end(), [&](HostIndex idle) {
                         return hosts_.at(idle) == "broker " + std::to_string(at.believed.value());
                       });
  at.dead.push_back({now, trusted ? kNever : now, kNever});
}

void History::on(HostIndex, const PartitionChanged& note, Instant now) {
  PartitionHistory& at = partitions_[note.partition];
  const PartitionRegistration& before = note.before;
  const PartitionRegistration& after = note.after;
  const bool created = before.replicas.empty();
  const bool elected = !created && after.leader.known() && after.leader_epoch > before.leader_epoch;
  if (elected) ++(note.unclean ? at.elections_unclean : at.elections_clean);
  const auto lacks = [](const std::vector<BrokerId>& some, const std::vector<BrokerId>& others) {
    return std::any_of(others.begin(), others.end(),
                       [&](BrokerId id) { return std::find(some.begin(), some.end(), id) == some.end(); });
  };
  if (lacks(after.isr, before.isr)) ++at.isr_shrinks;
  if (lacks(before.isr, after.isr) && !created) ++at.isr_expands;

  const auto follow = [now](bool is, Instant& since, Duration& total) {
    if (is && since == kNever) since = now;
    if (!is && since != kNever) {
      total += now - since;
      since = kNever;
    }
  };
  const auto min_isr = min_isr_.find(note.partition.topic);
  const std::int32_t wanted =
      std::min(min_isr == min_isr_.end() ? 1 : min_isr->second, static_cast<std::int32_t>(after.replicas.size()));
  follow(after.isr.size() < after.replicas.size(), at.under_replicated_since, at.under_replicated);
  follow(static_cast<std::int32_t>(after.isr.size()) < wanted, at.under_min_isr_since, at.under_min_isr);
  follow(!after.leader.known(), at.offline_since, at.offline);

  at.believed = after.leader;
  // Whose directory has failed says nothing of each partition in it: the controller does, by taking it from him.
  const auto gone = std::erase_if(at.leading, [this, &after](HostIndex broker) {
    return lacks_dir_.contains(broker) && hosts_.at(broker) != "broker " + std::to_string(after.leader.value());
  });
  if (gone > 0) follow_service(at, now);
  if (created) {
    at.created = now;
    follow_service(at, now);
    await_readers(note.partition, now);
  } else if (after.leader_epoch > before.leader_epoch && !at.dead.empty()) {
    at.dead.back().noticed = std::min(at.dead.back().noticed, now);
  }
}

void History::on(HostIndex who, const LogDirFailed& /*note*/, Instant) { lacks_dir_.insert(who); }

void History::on(HostIndex who, const LogTruncated& note, Instant) {
  partitions_[note.partition].truncations[who].push_back(note.to);
}

void History::on(HostIndex who, const BecameLeader& note, Instant now) {
  PartitionHistory& at = partitions_[note.partition];
  at.leading.insert(who);
  at.appended.leads(who, note.epoch);
  follow_service(at, now);
  // What was cut off is read no more; others lie there soon.
  const std::int64_t end = note.epoch_start.value();
  at.preloaded = std::min(at.preloaded, end);
  if (at.compacted.end_value() > end) at.compacted.erase(end, at.compacted.end_value());
  for (const auto& [name, group] : groups_)
    if (const auto delivered = group.partitions.find(note.partition); delivered != group.partitions.end())
      count_lost_reads(at, delivered->second, note, now);
  for (auto& [name, group] : groups_)
    if (const auto standing = group.standing.find(note.partition); standing != group.standing.end())
      standing->second.next = std::min(standing->second.next, end);
  log_ends_at(note.partition, end, now);
}

// A broker that starts leads what its metadata says, but nobody is served before it is unfenced.
void History::on(HostIndex who, const BrokerStateChanged& note, Instant now) {
  if (note.state != BrokerStateChanged::State::running || idle_.erase(who) == 0) return;
  for (auto& [tp, partition] : partitions_)
    if (partition.leading.contains(who)) follow_service(partition, now);
}

void History::on(HostIndex who, const BecameFollower& note, Instant now) {
  PartitionHistory& at = partitions_[note.partition];
  if (at.leading.erase(who) > 0) follow_service(at, now);
}

// The first marker of a producer decides its open records. A replica that misses the marker may later disagree.
void History::leader_appended(TopicPartition tp, const Batch& batch, Instant now) {
  if (batch.kind == Batch::Kind::data) {
    if (batch.transactional && batch.payload.client >= 0)
      partitions_[tp].undecided[batch.producer_id][batch.leader_epoch].insert(batch.base_offset.value(),
                                                                              batch.next_offset().value());
    return;
  }
  const TransactionMarker* marker = batch.contents ? std::get_if<TransactionMarker>(&*batch.contents) : nullptr;
  PartitionHistory& at = partitions_[tp];
  const auto open = at.undecided.find(batch.producer_id);
  if (marker == nullptr || open == at.undecided.end()) return;
  const auto abort_records = [&](LeaderEpoch epoch, std::int64_t begin, std::int64_t end) {
    at.aborted[epoch].insert(begin, end);
    for (auto& entry : groups_) {
      const auto found = entry.second.partitions.find(tp);
      if (found == entry.second.partitions.end()) continue;
      DeliveredPartition& delivered = found->second;
      const std::int64_t until = std::min(end, received_until(delivered, epoch));
      if (begin < until) delivered.aborted.add(now, delivered.handed_out.count(begin, until));
    }
  };
  // A deposed leader's marker does not decide records that its successor has appended.
  OffsetsByEpoch& records = open->second;
  for (; !records.empty() && records.begin()->first <= batch.leader_epoch; records.erase(records.begin()))
    if (!marker->commit)
      for (const auto& range : records.begin()->second.intervals())
        abort_records(records.begin()->first, range.first, range.second);
}

void History::on(HostIndex who, const LogAppended& note, Instant now) {
  if (has_transactions_)
    if (PartitionHistory& at = partitions_[note.partition]; at.leading.contains(who))
      at.appended.add(who, note.from, now);
  if (note.payload == PayloadId{}) return;
  // A client's batch, at the leader.
  PartitionHistory& at = partitions_[note.partition];
  std::uint32_t& latest = at.latest[note.payload.client];
  at.overtaken = at.overtaken || note.payload.serial < latest;
  latest = std::max(latest, note.payload.serial);
  log_ends_at(note.partition, note.to.value(), now);
}

}  // namespace kafkasim::sim
