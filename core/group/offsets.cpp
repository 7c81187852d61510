#include "core/group/offsets.hpp"

#include <algorithm>

#include "core/base/invariant.hpp"

namespace kafkasim::core {

void GroupOffsets::add_pending(std::uint64_t write, const GroupRecords& records) {
  const auto [added, fresh] = pending_.try_emplace(write);
  INVARIANT(fresh, "a write is handed over once");
  for (const GroupRecord& one : records) {
    if (const auto* record = get_if<OffsetCommitRecord>(&one.value))
      added->second.push_back({record->group,
                               record->partition,
                               {record->offset, record->leader_epoch, record->committed_at, record->metadata},
                               record->producer_id});
    else if (const auto* gone = get_if<OffsetTombstone>(&one.value))
      added->second.push_back({gone->group, gone->partition, {}, {}});
  }
}

void GroupOffsets::put(GroupId group, TopicPartition partition, const CommittedOffset& value) {
  if (value.offset.known()) {
    by_group_[group][partition] = value;
    return;
  }
  const auto found = by_group_.find(group);
  if (found == by_group_.end()) return;
  found->second.erase(partition);
  if (found->second.empty()) by_group_.erase(found);
}

void GroupOffsets::commit(std::uint64_t write) {
  const auto found = pending_.find(write);
  INVARIANT(found != pending_.end(), "only a pending commit becomes visible");
  for (const Pending& one : found->second) make_visible(one);
  pending_.erase(found);
}

void GroupOffsets::drop(std::uint64_t write) { pending_.erase(write); }

void GroupOffsets::make_visible(const Pending& one) {
  const Place place{one.group, one.partition};
  if (one.producer_id.known()) {
    transactional_[one.producer_id][place] = {one.value, ++order_};
    return;
  }
  put(one.group, one.partition, one.value);
  if (transactional_.empty()) return;
  if (one.value.offset.known()) {
    overtaken_[place] = ++order_;
    return;
  }
  for (auto& [producer, offsets] : transactional_) offsets.erase(place);  // a tombstone takes all there is
}

void GroupOffsets::end_transaction(ProducerId producer, bool commit) {
  const auto found = transactional_.find(producer);
  if (found == transactional_.end()) return;
  for (const auto& [place, one] : found->second) {
    const auto later = overtaken_.find(place);
    const bool newest = later == overtaken_.end() || later->second < one.order;
    if (!commit || !newest) continue;
    put(place.first, place.second, one.value);
    overtaken_[place] = one.order;  // another open transaction may hold an older record
  }
  transactional_.erase(found);
  if (transactional_.empty()) overtaken_.clear();
}

bool GroupOffsets::unstable(GroupId group, TopicPartition partition) const {
  const Place place{group, partition};
  for (const auto& [producer, offsets] : transactional_)
    if (offsets.contains(place)) return true;
  return std::any_of(pending_.begin(), pending_.end(), [&](const auto& write) {
    return std::any_of(write.second.begin(), write.second.end(), [&](const Pending& one) {
      return one.producer_id.known() && one.group == group && one.partition == partition;
    });
  });
}

void GroupOffsets::replay(const OffsetCommitRecord& record) {
  make_visible({record.group,
                record.partition,
                {record.offset, record.leader_epoch, record.committed_at, record.metadata},
                record.producer_id});
}

void GroupOffsets::replay(const OffsetTombstone& record) { make_visible({record.group, record.partition, {}, {}}); }

std::set<TopicPartition> GroupOffsets::partitions(GroupId group) const {
  std::set<TopicPartition> all;
  for (const auto& [tp, offset] : committed(group)) all.insert(tp);
  for (const auto& [write, commits] : pending_)
    for (const Pending& one : commits)
      if (one.group == group) all.insert(one.partition);
  for (const auto& [producer, offsets] : transactional_)
    for (auto at = offsets.lower_bound({group, {}}); at != offsets.end() && at->first.first == group; ++at)
      all.insert(at->first.second);
  return all;
}

bool GroupOffsets::pending(GroupId group) const {
  for (const auto& [producer, offsets] : transactional_)
    if (const auto at = offsets.lower_bound({group, {}}); at != offsets.end() && at->first.first == group) return true;
  return std::any_of(pending_.begin(), pending_.end(), [group](const auto& write) {
    return std::any_of(write.second.begin(), write.second.end(),
                       [group](const Pending& one) { return one.group == group; });
  });
}

const CommittedOffsets& GroupOffsets::committed(GroupId group) const {
  static const CommittedOffsets kNone;
  const auto found = by_group_.find(group);
  return found == by_group_.end() ? kNone : found->second;
}

CommittedOffset GroupOffsets::latest(GroupId group, TopicPartition partition) const {
  for (auto write = pending_.rbegin(); write != pending_.rend(); ++write)
    for (const Pending& one : write->second)
      if (one.group == group && one.partition == partition && !one.producer_id.known()) return one.value;
  const CommittedOffsets& visible = committed(group);
  const auto found = visible.find(partition);
  return found == visible.end() ? CommittedOffset{} : found->second;
}

}  // namespace kafkasim::core
