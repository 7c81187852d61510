#include <algorithm>
#include <cstdint>
#include <utility>

#include "core/base/invariant.hpp"
#include "core/log/log.hpp"
#include "sim/run/history/group_terms.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/history/takeovers.hpp"

namespace kafkasim::sim {
namespace {

using GroupState = GroupStateChanged::State;

// A new leader can lack all the records for which a group waited. The gap continues if the next record follows at once.
void renew(GapMeter& gap, std::int64_t change, Instant now, bool of_log = false) {
  if (change > 0) hand_over(gap, change, now);
  if (change >= 0) return;
  if (of_log && gap.outstanding() == -change && !gap.ended())
    gap.failed(-change, now);
  else
    gap.withdrawn(-change, now);
}

// Ends the pause of a partition whose owner was unreachable, and still has it.
[[gnu::cold]] void end_unreachable(GroupHistory& group, TopicPartition tp, Instant now) {
  const auto pause = group.ownerless_since.find(tp);
  if (pause == group.ownerless_since.end() || !group.last_owner.contains(tp)) return;
  const auto owned = group.owned.find(group.last_owner.at(tp));
  if (owned == group.owned.end() || !std::ranges::contains(owned->second, tp)) return;
  group.rebalances.back().pauses.push_back({tp, pause->second, now});
  group.ownerless_since.erase(pause);
}

// Records are due while the leader's log holds some that were not handed out, readable yet or not: the partition's
// position or log end has moved. By how many more there are now; the group's own gap is that of all its partitions.
std::int64_t renew_partition(GroupHistory& group, TopicPartition tp, std::int64_t log_end, Instant now,
                             bool of_log = false) {
  const auto standing = group.standing.find(tp);
  if (standing == group.standing.end() || group.failed_over) return 0;
  GapMeter& gap = group.gap_by_partition[tp];
  const std::int64_t change = std::max<std::int64_t>(0, log_end - standing->second.next) - gap.outstanding();
  renew(gap, change, now, of_log);
  if (change < 0 && !group.ownerless_since.empty()) end_unreachable(group, tp, now);
  return change;
}

// The member's position has moved from one offset to the other.
void note_filtered(GroupHistory& group, HostIndex member, TopicPartition tp, std::int64_t from, std::int64_t to) {
  if (from < to && group.read_committed_members.contains(member)) group.filtered[tp].insert(from, to);
}

// A deleted partition needs no owner.
bool exists(const PartitionHistory& partition) { return partition.created != kNever; }

}  // namespace

const PositionJump* GroupHistory::jump_over(TopicPartition tp, std::int64_t offset) const {
  const auto found = jumps.find(tp);
  if (found == jumps.end()) return nullptr;
  for (const PositionJump& jump : found->second)
    if (jump.from <= offset && offset < jump.to) return &jump;
  return nullptr;
}

[[gnu::cold]] Reading GroupHistory::reading(TopicPartition tp) const {
  Reading result;
  result.reads_all = standing.contains(tp);
  if (result.reads_all) result.position = standing.at(tp).next;
  result.has_started = began.contains(tp);
  if (result.has_started) {
    result.began = began.at(tp);
    result.began_after = began_after.at(tp);
  }
  if (jumps.contains(tp)) result.jumps = jumps.at(tp);
  if (filtered.contains(tp)) result.filtered = filtered.at(tp);
  return result;
}

Instant after_last_work(const GroupHistory& group, TopicPartition tp, Instant since) {
  const auto at = group.partitions.find(tp);
  return at == group.partitions.end() ? since : std::max(since, at->second.worked_until);
}

void History::worked_on(HostIndex member, TopicPartition tp, Instant until) {
  GroupHistory& group = *group_of(member);
  if (group.partitions.contains(tp)) group.partitions.at(tp).worked_until = after_last_work(group, tp, until);
}

Instant read_until(const GroupHistory& group, HostIndex owner, TopicPartition tp, Instant now) {
  if (const auto frozen = group.frozen_since.find(owner); frozen != group.frozen_since.end()) return frozen->second;
  const auto known = group.gap_by_partition.find(tp);
  const auto waiting = known == group.gap_by_partition.end() ? std::nullopt : known->second.open(now);
  const bool is_silent = waiting && waiting->end == now && waiting->begin + GapMeter::kWindow <= now;
  return is_silent ? after_last_work(group, tp, waiting->begin) : now;
}

void record_resumed(GroupHistory& group, HostIndex member, Instant since, Instant now) {
  const auto owned = group.owned.find(member);
  if (owned == group.owned.end() || group.rebalances.empty()) return;
  for (const TopicPartition tp : owned->second)
    if (group.last_owner.at(tp) == member) group.rebalances.back().pauses.push_back({tp, since, now});
}

bool History::polled(HostIndex member, const PollReturned& returned, Instant now) {
  GroupHistory* group = group_of(member);
  INVARIANT(group != nullptr, "a consumer belongs to a group");
  std::vector<TopicPartition> deleted;  // their offsets say nothing about a new topic with the same name
  const std::int64_t redelivered = group->redelivered;
  bool behind = false;
  for (const PolledRecords& range : returned.records) look_ahead(range.batch->payload);
  for (const PolledRecords& range : returned.records) {
    const auto standing = group->standing.find(range.partition);
    behind = behind || standing == group->standing.end() || range.first.value() < standing->second.next;
    if (is_deleted(range)) deleted.push_back(range.partition);
    deliver(*group, member, range, now);
    group->gap_by_partition[range.partition].answered(0, now);
  }
  if (!returned.records.empty()) {
    group->last_delivery = now;
    group->gap.answered(0, now);
  }
  std::int64_t change = 0;
  for (const auto& [tp, next] : returned.next_offsets) {
    if (std::find(deleted.begin(), deleted.end(), tp) != deleted.end()) continue;
    if (has_transactions_ && group->standing.contains(tp))
      note_filtered(*group, member, tp, group->standing.at(tp).next, next.value());
    // A member that was removed from the group may still poll what it had fetched.
    if (const auto owner = group->last_owner.find(tp); owner == group->last_owner.end() || owner->second == member)
      standing_in(*group, tp) = {next.value(), true};
    if (!group->behind.empty()) record_takeover_poll(*group, member, tp, false, now);
    change += renew_partition(*group, tp, partitions_[tp].log_end, now);
  }
  renew(group->gap, change, now);
  return behind || group->redelivered > redelivered;
}

void History::share_group_reached(std::string_view name, TopicPartition tp, std::int64_t next, Instant now) {
  GroupHistory& group = groups_.find(name)->second;
  group.reads_since = std::min(group.reads_since, now);
  if (group.began.try_emplace(tp, next).second) group.began_after[tp] = partitions_[tp].appends;
  Standing& standing = standing_in(group, tp);
  standing = {std::max(standing.next, next), true};
  renew(group.gap, renew_partition(group, tp, partitions_[tp].log_end, now), now);
}

void History::group_failed_over(std::string_view name, Instant now) {
  GroupHistory& group = groups_.find(name)->second;
  group.failed_over = true;
  group.ownerless_since.clear();
  group.gap.withdrawn(group.gap.outstanding(), now);
  for (auto& [tp, gap] : group.gap_by_partition) gap.withdrawn(gap.outstanding(), now);
}

void History::set_isolation(HostIndex member, bool read_committed) {
  GroupHistory* group = group_of(member);
  if (group == nullptr) return;
  group->has_read_uncommitted |= !read_committed;
  if (read_committed)
    group->read_committed_members.insert(member);
  else
    group->read_committed_members.erase(member);
}

void History::group_id_renewed(HostIndex member, Instant now) {
  GroupHistory& group = *group_of(member);
  group.committed.clear();
  group.commits.clear();
  if (!group.rebalances.empty()) group.rebalances.back().end = std::min(group.rebalances.back().end, now);
  if (group.state == GroupState::assigning) group.assigning.back().end = now;
  group.state = GroupState::empty;
  group.epoch = {};
  group.size = 0;
}

void History::fetched_between_racks(HostIndex member, std::int64_t bytes) {
  if (GroupHistory* group = group_of(member)) group->bytes_between_racks += bytes;
}

void History::threw(HostIndex member, std::string_view exception) {
  GroupHistory* group = group_of(member);
  if (group == nullptr) return;
  ++group->exceptions[std::string{exception}];
  ++group->members[member].exceptions[std::string{exception}];
}

void History::on(HostIndex who, const PositionSet& note, Instant now) {
  GroupHistory* group = group_of(who);
  if (group == nullptr) return;
  group->reads_since = std::min(group->reads_since, now);
  const PartitionHistory& partition = partitions_[note.partition];
  const bool fresh = !group->standing.contains(note.partition);
  Standing& standing = standing_in(*group, note.partition);
  if (!standing.known) {
    // What a partition held before the group came was never meant for it; of one that was added later, all is. Whoever
    // would begin at the beginning and seeks elsewhere passes over what lies between.
    const bool passes_over = !fresh && note.why == PositionSet::Why::seek;
    const bool is_added = partition.created > std::max(group->reads_since, kStart);
    group->began[note.partition] = is_added || passes_over ? 0 : note.position.value();
    group->began_after[note.partition] = partition.appends;
  }
  const std::int64_t before = standing.known ? standing.next : group->began[note.partition];
  if (note.position.value() > before) group->jumps[note.partition].push_back({before, note.position.value(), now});
  if (has_transactions_) note_filtered(*group, who, note.partition, standing.known ? before : 0, note.position.value());
  standing = {note.position.value(), true};
  if (const auto at = group->partitions.find(note.partition);
      at != group->partitions.end() && standing.next < at->second.handed_out.end_value())
    at->second.due_again.insert(standing.next, at->second.handed_out.end_value());
  if (note.position.value() >= partition.log_end) record_takeover_poll(*group, who, note.partition, true, now);
  renew(group->gap, renew_partition(*group, note.partition, partition.log_end, now), now);
}

// The leader's log ends there now.
void History::log_ends_at(TopicPartition tp, std::int64_t end, Instant now) {
  PartitionHistory& partition = partitions_[tp];
  partition.ends.sample_until(partition.log_end, now);
  partition.log_end = end;
  for (const std::size_t place : readers_[tp]) {
    GroupHistory& group = groups_.nth(place)->second;
    renew(group.gap, renew_partition(group, tp, end, now, true), now, true);
  }
}

Standing& History::standing_in(GroupHistory& group, TopicPartition tp) {
  if (const auto found = group.standing.find(tp); found != group.standing.end()) return found->second;
  const std::size_t place = groups_.index_of(groups_.find(group.name));
  readers_[tp].push_back(place);
  return group.standing[tp];
}

// The member's partitions have no owner since then, unless somebody else has them already.
void History::give_up(GroupHistory& group, HostIndex member, Instant since) {
  for (const TopicPartition tp : group.owned[member]) {
    if (group.last_owner.at(tp) == member && exists(partition(tp))) group.ownerless_since.try_emplace(tp, since);
    record_takeover_lost(group, member, tp, since);
  }
  group.owned.erase(member);
}

void History::unreachable(HostIndex member, TopicPartition tp, Instant since) {
  GroupHistory& group = *group_of(member);
  if (group.rebalances.empty()) return;
  if (group.frozen_since.contains(member)) since = std::min(since, group.frozen_since.at(member));
  Instant& begin = group.ownerless_since.try_emplace(tp, since).first->second;
  begin = std::min(begin, since);
}

void History::reachable(HostIndex member, TopicPartition tp, Instant now) {
  end_unreachable(*group_of(member), tp, now);
}

void History::on(HostIndex who, const PartitionsAssigned& note, Instant now) {
  GroupHistory* group = group_of(who);
  if (group == nullptr) return;
  group->reads_since = std::min(group->reads_since, now);
  std::vector<TopicPartition>& owned = group->owned[who] = note.partitions;
  owned.insert(owned.end(), note.kept.begin(), note.kept.end());
  ++group->members[who].assigned;
  // The latest rebalance that led to this generation; whoever assigns itself partitions knows of none.
  const auto latest = std::find_if(group->rebalances.rbegin(), group->rebalances.rend(), [&](const Rebalance& one) {
    return !note.generation.known() || one.led_to(note.generation.value());
  });
  Rebalance* const rebalance = latest == group->rebalances.rend() ? nullptr : &*latest;
  begin_listener_pauses(*group, who, rebalance, &note.partitions, now);
  for (const TopicPartition tp : note.partitions) {
    const auto [before, first] = group->last_owner.try_emplace(tp, who);
    Instant since = now;
    if (const auto lost = group->ownerless_since.find(tp); lost != group->ownerless_since.end()) {
      since = lost->second;
      group->ownerless_since.erase(lost);
    } else if (before->second != who) {
      since = read_until(*group, before->second, tp, now);  // it does not know yet that it was put out
    }
    if (before->second != who && rebalance != nullptr) ++rebalance->moved;
    const HostIndex previous = std::exchange(before->second, who);
    since = std::max(since, partition(tp).created);
    if (since >= now || rebalance == nullptr) continue;
    since = std::min(now, after_last_work(*group, tp, since));  // the former owner can still be processing it
    if (since < now) rebalance->pauses.push_back({tp, since, now});
    record_takeover(*group, {.partition = tp,
                             .member = who,
                             .generation = note.generation,
                             .since = since,
                             .assigned = now,
                             .previous = previous,
                             .consumer_protocol = group->members[who].uses_consumer_protocol()});
  }
}

void History::on(HostIndex who, const PartitionsRevoked& note, Instant now) {
  GroupHistory* group = group_of(who);
  if (group == nullptr) return;
  auto& owned = group->owned[who];
  MemberHistory& member = group->members[who];
  ++(note.lost ? member.lost : member.revoked);
  for (const TopicPartition tp : note.partitions) {
    const auto owner = group->last_owner.find(tp);
    const bool still_its_own = owner == group->last_owner.end() || owner->second == who;
    if (still_its_own && exists(partition(tp)))
      group->ownerless_since.try_emplace(tp, note.lost ? read_until(*group, who, tp, now) : now);
    std::erase(owned, tp);
    record_takeover_lost(*group, who, tp, now);
  }
  begin_listener_pauses(*group, who, nullptr, nullptr, now);
}

void History::on(HostIndex who, const OffsetsCommitted& note, Instant) {
  GroupHistory* group = group_of(who);
  if (group == nullptr) return;
  for (const auto& [tp, offset] : note.offsets) group->committed[tp] = offset;
}

// Burrow reads with read_uncommitted, so the offsets of a transaction count whatever its outcome.
void History::read_commits(TopicPartition tp, const core::Log& log, Offset high_watermark, Instant now) {
  Offset& position = burrow_positions_.try_emplace(tp, Offset{0}).first->second;
  position = std::min(position, log.log_end());
  auto batch = log.batches().end();
  while (batch != log.batches().begin() && (batch - 1)->base_offset >= position) --batch;
  for (; batch != log.batches().end() && batch->next_offset() <= high_watermark; ++batch) {
    position = batch->next_offset();
    const GroupRecords* records = batch->contents ? get_if<GroupRecords>(&*batch->contents) : nullptr;
    if (records == nullptr) continue;
    for (const GroupRecord& record : *records) {
      const auto* commit = get_if<OffsetCommitRecord>(&record.value);
      const auto group = commit == nullptr ? groups_.end() : groups_.find(names_->group(first_id(commit->group)));
      if (group == groups_.end()) continue;
      PartitionHistory& partition = partitions_[commit->partition];
      partition.ends.sample_until(partition.log_end, std::max(now, kStart));
      const std::int64_t lag = std::max<std::int64_t>(0, partition.ends.ends().back() - commit->offset.value());
      add_commit(group->second.commits[commit->partition], {commit->offset, now, lag});
    }
  }
}

void History::on(HostIndex who, const ClientError& note, Instant) {
  GroupHistory* group = group_of(who);
  if (group == nullptr) return;
  ++group->errors[note.error];
  ++group->members[who].errors[note.error];
}

void History::on(HostIndex who, const ConsumerException& note, Instant) {
  threw(who, note.exception.empty() ? exception_name(note.error) : note.exception);
}

void History::on(HostIndex, const GroupStateChanged& note, Instant now) {
  const auto found = groups_.find(names_->group(note.group));
  if (found == groups_.end()) return;
  GroupHistory& group = found->second;
  const bool consumer_protocol = note.type == GroupType::consumer;
  const bool in_progress = !group.rebalances.empty() && group.rebalances.back().end == kNever;
  const bool starts = !in_progress && starts_rebalance(note, group.epoch, group.size);
  if (starts) {
    Rebalance rebalance;
    rebalance.begin = now;
    rebalance.reason = note.reason;
    group.rebalances.push_back(std::move(rebalance));
  }
  if (starts || in_progress) {
    Rebalance& last = group.rebalances.back();
    if (consumer_protocol && !last.first_epoch.known()) last.first_epoch = note.generation;
    last.generation = note.generation;
    last.members = note.members;
    if (!is_rebalancing(note.state)) last.end = now;
  }
  if (note.state == GroupState::assigning && group.state != GroupState::assigning) group.assigning.push_back({now});
  if (note.state != GroupState::assigning && group.state == GroupState::assigning) group.assigning.back().end = now;
  group.state = note.state;
  group.epoch = note.generation;
  group.size = note.members;
  group.consumer_protocol = consumer_protocol;
}

}  // namespace kafkasim::sim
