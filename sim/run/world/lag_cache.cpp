#include "sim/run/world/lag_cache.hpp"

namespace kafkasim::sim {

void GroupLag::invalidate(TopicPartition tp, Part& part, unsigned kinds) {
  const unsigned fresh = kinds & ~part.stale;
  part.stale |= kinds;
  for (std::size_t kind = 0; (fresh >> kind) != 0; ++kind)
    if ((fresh >> kind & 1U) != 0) sums[kind].stale.push_back(tp);
}

GroupLag& LagCache::mark_changed(std::size_t group) {
  if (!std::exchange(groups[group].changed, true)) changed.push_back(group);
  return groups[group];
}

void LagCache::invalidate(TopicPartition tp, unsigned kinds, std::int64_t appended) {
  const auto found = readers.find(tp);
  if (found == readers.end()) return;
  for (const std::size_t number : found->second) {
    GroupLag& group = kinds == kLogEnd && appended == 0 ? groups[number] : mark_changed(number);
    if (tp == group.offsets_partition && kinds != kLogEnd) group.commits_changed = true;
    const auto part = group.parts.find(tp);
    if (part == group.parts.end()) continue;
    group.invalidate(tp, part->second, kinds);
    group.appended += appended;
    if (kinds != kAll) continue;
    group.backlog_may_jump = true;
    part->second.unread = part->second.backlog = {};
  }
}

void LagCache::add(std::size_t group, TopicPartition tp, bool jumps) {
  if (group >= groups.size()) return;
  GroupLag& lag = mark_changed(group);
  if (!lag.parts.contains(tp)) readers[tp].push_back(group);
  lag.invalidate(tp, lag.parts[tp], kAll);
  lag.backlog_may_jump = lag.backlog_may_jump || jumps;
}

void LagCache::has_committed(HostIndex host) {
  if (host < member_of.size() && member_of[host].second > 0) mark_changed(member_of[host].first).commits_changed = true;
}

void LagCache::member_has_run(HostIndex host, bool jumps) {
  const auto [group, number] = member_of[host];
  groups[group].members[number - 1].has_run = true;
  if (jumps || records_removed) mark_changed(group).backlog_may_jump = true;
}

}  // namespace kafkasim::sim
