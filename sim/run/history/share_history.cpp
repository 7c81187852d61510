#include "sim/run/history/share_history.hpp"

#include <algorithm>
#include <utility>

namespace kafkasim::sim {
namespace {

const DeliveredPartition& deliveries_in(const GroupHistory& group, TopicPartition tp) {
  static const DeliveredPartition kNone;
  const auto found = group.partitions.find(tp);
  return found == group.partitions.end() ? kNone : found->second;
}

// Returns the index of a recent incident that is like this one, or else adds it.
std::size_t merge_incident(SharePartitionHistory& partition, const ShareIncident& incident) {
  constexpr std::size_t kCandidates = 32;
  // Each closed session has its own reason, such as a crash.
  const bool closed = incident.cause == ShareCause::session_closed || incident.cause == ShareCause::connection_closed;
  const Duration window = closed ? 500ms : 5s;
  std::vector<ShareIncident>& incidents = partition.incidents;
  for (std::size_t i = incidents.size(); i > 0 && incidents.size() - i < kCandidates; --i) {
    ShareIncident& earlier = incidents[i - 1];
    if (earlier.cause != incident.cause || earlier.archived != incident.archived || earlier.member != incident.member ||
        earlier.first.host != incident.first.host || earlier.last + window < incident.last)
      continue;
    earlier.last = incident.last;
    earlier.delivery_count = std::max(earlier.delivery_count, incident.delivery_count);
    return i - 1;
  }
  incidents.push_back(incident);
  return incidents.size() - 1;
}

void add_incident(SharePartitionHistory& partition, const ShareIncident& incident, std::int64_t begin,
                  std::int64_t end) {
  const std::size_t index = merge_incident(partition, incident);
  partition.incidents[index].offsets.insert(begin, end);
  if (incident.archived) partition.archived.insert(begin, end);
  for (std::int64_t offset = begin; offset < end && !incident.archived; ++offset) partition.returned[offset] = index;
}

// A member's poll() also returns a record whose lock has expired, and that another member has received or completed
// since. It also returns a record that it fetched from a former leader, whose lock the new leader does not know.
ShareIncident* incident_of_redelivery(SharePartitionHistory& partition, std::int64_t offset) {
  if (const auto awaited = partition.returned.find(offset); awaited != partition.returned.end())
    return &partition.incidents[awaited->second];
  for (auto incident = partition.incidents.rbegin(); incident != partition.incidents.rend(); ++incident)
    if (!incident->archived && incident->offsets.contains(offset)) return &*incident;
  for (auto reload = partition.incidents.rbegin(); reload != partition.incidents.rend(); ++reload)
    if (!reload->archived && !reload->cause) {
      reload->offsets.insert(offset, offset + 1);
      return &*reload;
    }
  return nullptr;
}

void add_completed(SharePartitionHistory& partition, const ShareState& state) {
  if (state.start_offset.value() > 0) partition.completed.insert(0, state.start_offset.value());
  for (const ShareStateBatch& batch : state.batches)
    if (is_complete(batch.state)) partition.completed.insert(batch.first.value(), batch.last.value() + 1);
}

}  // namespace

std::int64_t SharePartitionHistory::start_offset() const {
  return completed.contains(0) ? completed.intervals().begin()->second : 0;
}

const SharePartitionHistory* ShareGroupHistory::find(TopicPartition tp) const {
  const auto found = partitions.find(tp);
  return found == partitions.end() ? nullptr : &found->second;
}

ShareHistory::ShareHistory(const Scenario& scenario, const std::vector<std::string>& hosts) {
  for (std::size_t i = 0; i < scenario.consumers.size(); ++i) {
    const GroupSpec& spec = scenario.consumers[i];
    if (!spec.share()) continue;
    const GroupId id{static_cast<std::int32_t>(i)};  // the catalogue numbers the groups in this order
    groups_[id].name = spec.name;
    for (std::size_t host = 0; host < hosts.size(); ++host)
      if (hosts[host].starts_with(spec.name + "/")) group_by_host_[static_cast<HostIndex>(host)] = id;
  }
}

const ShareGroupHistory* ShareHistory::group(GroupId id) const {
  const auto found = groups_.find(id);
  return found == groups_.end() ? nullptr : &found->second;
}

void ShareHistory::on(const NoteSource& source, const ShareStateLoaded& note, History& history) {
  const ShareState& state = note.state;
  ShareGroupHistory& share_group = groups_.at(state.key.group);
  const auto [entry, is_new] = share_group.partitions.try_emplace(state.key.partition);
  SharePartitionHistory& partition = entry->second;
  const std::int64_t start = state.start_offset.value();
  if (is_new) {
    partition.started = source;
    partition.began = start;
  } else if (state.leader_epoch < partition.leader_epoch) {
    return;
  }
  partition.leader = source.host;
  partition.leader_epoch = state.leader_epoch;
  // If no start offset was stored, the new leader resets it again, and can skip records.
  const IntervalSet& delivered = deliveries_in(*history.group(share_group.name), state.key.partition).handed_out;
  if (note.reset && partition.start_offset() < start && !is_new)
    each_gap(partition.completed, 0, start, [&](std::int64_t begin, std::int64_t end) {
      partition.incidents.push_back({.cause = {}, .archived = true, .member = {}, .first = source, .last = source.at});
      partition.incidents.back().offsets.insert(begin, end);
    });
  partition.completed = {};
  add_completed(partition, state);
  const ShareIncident reload{.cause = {}, .member = {}, .first = source, .last = source.at};
  if (!is_new) merge_incident(partition, reload);  // for the fetched records that no poll() has returned yet
  each_gap(partition.completed, start, delivered.end_value(), [&](std::int64_t begin, std::int64_t end) {
    partition.archived.erase(begin, end);
    for (std::int64_t offset = begin; offset < end; ++offset)
      if (delivered.contains(offset) && !partition.returned.contains(offset))
        add_incident(partition, reload, offset, offset + 1);
  });
  history.share_group_reached(share_group.name, state.key.partition, start, source.at);
}

void ShareHistory::on(const NoteSource& source, const ShareRecordsChanged& note, History& history) {
  ShareGroupHistory& share_group = groups_.at(note.key.group);
  const TopicPartition tp = note.key.partition;
  const auto entry = share_group.partitions.find(tp);
  // The locks of a former leader expire too, without an effect on the group.
  if (entry == share_group.partitions.end() || entry->second.leader != source.host) return;
  if (note.records.state == ShareRecordState::acquired) return;
  SharePartitionHistory& partition = entry->second;
  const std::int64_t begin = note.records.first.value(), end = note.records.last.value() + 1;
  const bool complete = is_complete(note.records.state);
  const bool has_no_record =
      note.cause == ShareCause::gap || note.cause == ShareCause::aborted || note.cause == ShareCause::compacted;
  if (complete) {
    partition.completed.insert(begin, end);
    partition.returned.erase(partition.returned.lower_bound(begin), partition.returned.lower_bound(end));
  }
  if (has_no_record) {
    partition.excluded.insert(begin, end);
  } else if (note.cause == ShareCause::deleted) {
    partition.deleted.push_back({begin, end, source.at});
  } else if (note.cause != ShareCause::accepted) {
    add_incident(partition,
                 {.cause = note.cause,
                  .archived = complete,
                  .member = note.member,
                  .first = source,
                  .last = source.at,
                  .delivery_count = note.records.delivery_count},
                 begin, end);
  }
  if (complete) history.share_group_reached(share_group.name, tp, end, source.at);
}

// The leader may crash before it hears that its write has succeeded.
void ShareHistory::on(const NoteSource&, const ShareStateStored& note, History&) {
  auto& partitions = groups_.at(note.change.key.group).partitions;
  const auto entry = partitions.find(note.change.key.partition);
  if (entry == partitions.end()) return;
  add_completed(entry->second, note.change);
  entry->second.stored_start = std::max(entry->second.stored_start, note.change.start_offset.value());
}

void ShareHistory::on(const NoteSource& source, const ShareGroupChanged& note, History&) {
  groups_.at(note.group).changes.push_back({source, note});
}

void ShareHistory::on(const NoteSource& source, const ShareAssignmentChanged& note, History&) {
  groups_.at(group_by_host_.at(source.host)).assignments.push_back({source, note});
}

void ShareHistory::on(const NoteSource& source, const ShareAcknowledgementsCompleted& note, History& history) {
  if (!note.exception.empty() && !note.synchronous) history.threw(source.host, note.exception);
}

void ShareHistory::polled(HostIndex member, const PollReturned& returned, Instant now, History& history) {
  ShareGroupHistory& share_group = groups_.at(group_by_host_.at(member));
  for (const PolledRecords& range : returned.records) {
    share_group.delivered[member] += range.count;
    const DeliveredPartition& before = deliveries_in(*history.group(share_group.name), range.partition);
    SharePartitionHistory& partition = share_group.partitions.at(range.partition);
    const std::int64_t end = std::min(range.first.value() + range.count, before.handed_out.end_value());
    if (end <= range.first.value()) continue;
    const IntervalSet again = history.redeliveries(*history.group(share_group.name), range);
    for (std::int64_t offset = range.first.value(); offset < end; ++offset) {
      // A lock can expire before poll() returns the record for the first time. The redelivery then comes later.
      if (!before.handed_out.contains(offset)) continue;
      if (ShareIncident* incident = again.contains(offset) ? incident_of_redelivery(partition, offset) : nullptr) {
        ++incident->redelivered;
        incident->processed += before.worked.contains(offset) ? 1 : 0;
        incident->redelivered_at = now;
      }
      partition.returned.erase(offset);
    }
  }
  history.polled(member, returned, now);
  for (const PolledRecords& range : returned.records)
    history.share_group_reached(share_group.name, range.partition, range.first.value() + range.count, now);
}

std::vector<Unworked> accepted_unprocessed(const GroupHistory& group, TopicPartition tp,
                                           const SharePartitionHistory& partition) {
  const DeliveredPartition& deliveries = deliveries_in(group, tp);
  std::vector<Unworked> found;
  for (const auto& [first, dropped] : deliveries.dropped) {
    std::int64_t records = 0;
    const IntervalSet unfinished = group.unfinished(deliveries, first);
    for (const auto& [begin, end] : unfinished.intervals())
      records += partition.completed.count(begin, end) - partition.archived.count(begin, end);
    if (records > 0) found.push_back({tp, records, dropped.member, dropped.at});
  }
  return found;
}

std::int64_t archived_unprocessed(const GroupHistory& group, TopicPartition tp, const SharePartitionHistory& partition,
                                  const IntervalSet& offsets) {
  std::int64_t records = 0;
  for (const auto& [first, last] : offsets.intervals())
    each_gap(deliveries_in(group, tp).worked, first, last,
             [&](std::int64_t begin, std::int64_t end) { records += partition.archived.count(begin, end); });
  return records;
}

[[gnu::cold]] void ShareHistory::forget_warm_up() {
  for (auto& [id, group] : groups_) {
    for (auto& [tp, partition] : group.partitions) partition.started = {partition.started.host};
    if (!group.changes.empty()) group.changes.erase(group.changes.begin(), group.changes.end() - 1);
    for (auto& change : group.changes) change.source = {change.source.host};
    IdMap<HostIndex, std::size_t> last;
    auto earlier = std::exchange(group.assignments, {});
    for (std::size_t i = 0; i < earlier.size(); ++i) last[earlier[i].source.host] = i;
    for (const auto& [member, index] : last) group.assignments.push_back({{member}, std::move(earlier[index].note)});
  }
}

}  // namespace kafkasim::sim
