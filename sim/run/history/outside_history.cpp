#include "sim/run/history/outside_history.hpp"

#include <algorithm>

#include "sim/run/history/group_terms.hpp"

namespace kafkasim::sim {

std::int64_t count_offsets(const OffsetsByEpoch& offsets, std::int64_t from, std::int64_t to) {
  std::int64_t count = 0;
  for (const auto& [epoch, of_epoch] : offsets) count += from < to ? of_epoch.count(from, to) : 0;
  return count;
}

std::int64_t end_of_offsets(const OffsetsByEpoch& offsets) {
  return offsets.empty() ? 0 : offsets.rbegin()->second.end_value();
}

bool OutsideGroup::has_lines() const {
  return !shared_witness &&
         std::ranges::any_of(partitions, [](const auto& reading) { return reading.second.witnessed > 0; });
}

const char* name(SeenStep step) {
  return step == SeenStep::processed ? "processed" : step == SeenStep::committed ? "committed" : "fetched";
}

IdMap<GroupId, OutsideOutline> OutsideHistory::outline_groups() const {
  constexpr std::size_t kMostOutlines = 12;
  std::multimap<std::int64_t, std::pair<GroupId, OutsideOutline>> by_size;
  for (const auto& [host, application] : applications)
    for (const GroupId id : application.groups) {
      const OutsideGroup& group = groups.at(id);
      OutsideOutline outline{host, {}};
      std::int64_t fetches = 0;
      for (const auto& [log, reading] : group.partitions) {
        outline.first_offsets[log.first] = reading.began;
        fetches += reading.fetches;
        if (reading.committed_at != kNever) outline.seen = SeenStep::committed;
      }
      if (group.has_lines() && !group.shared_fetches) outline.seen = SeenStep::processed;
      if (!group.partitions.empty() && (outline.seen == SeenStep::committed || !group.shared_fetches))
        by_size.emplace(-fetches, std::pair{id, std::move(outline)});
    }
  IdMap<GroupId, OutsideOutline> largest;
  for (const auto& [size, group] : by_size)
    if (largest.size() < kMostOutlines) largest.emplace(group.first, group.second);
  return largest;
}

const OutsideBatch& OutsideHistory::batch(PayloadId id) const {
  static const OutsideBatch kForgotten;
  const auto found = batches.find(id);
  return found == batches.end() ? kForgotten : found->second;
}

std::int32_t OutsideHistory::producer_of(std::int32_t connection) const {
  for (auto older = continues.find(connection); older != continues.end(); older = continues.find(connection))
    connection = older->second;
  return connection;
}

void OutsideHistory::on(const GroupStateChanged& note, Instant now, std::uint64_t event) {
  const auto found = groups.find(note.group);
  if (found == groups.end()) return;
  OutsideGroup& group = found->second;
  const bool in_progress = !group.rebalances.empty() && group.rebalances.back().end == kNever;
  const bool starts = !in_progress && starts_rebalance(note, group.epoch, group.members);
  if (starts) group.rebalances.push_back({now, kNever, event, note.reason, {}, 0});
  if (starts || in_progress) {
    OutsideRebalance& last = group.rebalances.back();
    last.generation = note.generation;
    last.members = note.members;
    if (!is_rebalancing(note.state)) last.end = now;
    if (last.end != kNever && note.members == 0) group.rebalances.pop_back();
  }
  group.epoch = note.generation;
  group.members = note.members;
}

void OutsideHistory::on(const TransactionStateChanged& note, Instant now, std::uint64_t event) {
  const auto owner = transactional_ids.find(note.transactional_id);
  if (owner == transactional_ids.end() || note.partitions == 0) return;
  if (note.state == TransactionState::prepare_commit) ++applications.at(owner->second).commits;
  if (note.state != TransactionState::prepare_abort) return;
  ++applications.at(owner->second).aborts;
  if (note.timed_out) timeouts.push_back({now, event, note.transactional_id});
}

}  // namespace kafkasim::sim
