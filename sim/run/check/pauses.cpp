#include "sim/run/check/pauses.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

#include "core/group/coordinator.hpp"
#include "sim/run/history/takeovers.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim {
namespace {

using Pauses = std::vector<Rebalance::Pause>;

// Merges the pauses of a partition that touch or overlap. Several rebalances may have waited for the same consumer.
Pauses merge_overlapping(Pauses pauses) {
  std::sort(pauses.begin(), pauses.end(), [](const Rebalance::Pause& a, const Rebalance::Pause& b) {
    return std::tie(a.partition, a.begin) < std::tie(b.partition, b.begin);
  });
  Pauses result;
  for (const Rebalance::Pause& pause : pauses)
    if (!result.empty() && result.back().partition == pause.partition && pause.begin <= result.back().end)
      result.back().end = std::max(result.back().end, pause.end);
    else
      result.push_back(pause);
  return result;
}

const Host* coordinator_of(const View& view, const std::string& group) {
  const TopicId offsets = view.names().offsets_topic;
  const std::int32_t count = view.metadata().partition_count(offsets);
  if (count == 0) return nullptr;
  const PartitionRegistration* registration =
      view.served_partition({offsets, core::GroupCoordinator::partition_for(group, count)});
  return registration == nullptr || !registration->leader.known() ? nullptr : view.broker_host(registration->leader);
}

// Since when the network has separated the member from the group's coordinator; kNever if it does not.
Instant partitioned_since(const View& view, const GroupHistory& group, HostIndex member) {
  const Host* coordinator = coordinator_of(view, group.name);
  if (coordinator == nullptr) return kNever;
  Instant since = kNever;
  for (const EntryState& entry : view.timeline().entries)
    for (const auto& [from, to] : entry.cuts)
      if ((from == member && to == coordinator->index) || (from == coordinator->index && to == member))
        since = std::min(since, entry.applied_at);
  return since;
}

// Adds the pauses that no rebalance has ended yet: the owner died, is frozen, or is partitioned and consumes nothing.
void add_unnoticed(const View& view, const GroupHistory& group, Pauses& pauses) {
  const Instant now = view.now();
  for (const auto& [tp, since] : group.ownerless_since) pauses.push_back({tp, since, now});
  for (const auto& [member, partitions] : group.owned) {
    const auto frozen = group.frozen_since.find(member);
    const bool idle = !partitions.empty() && view.consumer_driver(member)->to_process.empty();
    const Instant cut = idle ? partitioned_since(view, group, member) : kNever;
    for (const TopicPartition tp : partitions) {
      if (group.last_owner.at(tp) != member || view.metadata().partition(tp) == nullptr) continue;
      if (frozen != group.frozen_since.end()) pauses.push_back({tp, frozen->second, now});
      const auto gap = group.gap_by_partition.find(tp);
      if (cut == kNever || gap == group.gap_by_partition.end()) continue;
      if (const auto waiting = gap->second.open(now);
          waiting && waiting->end == now && waiting->begin + GapMeter::kWindow <= now)
        pauses.push_back({tp, std::max(cut, waiting->begin), now});
    }
  }
}

}  // namespace

std::vector<Rebalance::Pause> pauses_of(const GroupHistory& group, const Rebalance& rebalance, Instant now) {
  if (rebalance.end == kStart) return {};  // the group has formed before a warm start, and so before a fault at time 0
  Pauses pauses;
  for (const Rebalance::Pause& pause : rebalance.pauses)
    if (pause.begin <= rebalance.end) pauses.push_back(pause);
  if (&rebalance != &group.rebalances.back()) return merge_overlapping(std::move(pauses));
  // A partition that still has no owner counts up to now. So does a partition whose owner was removed from the group
  // and does not know it yet.
  for (const auto& [tp, since] : group.ownerless_since)
    if (since <= rebalance.end) pauses.push_back({tp, since, now});
  const bool member_removed = rebalance.end != kNever && (rebalance.reason == GroupStateChanged::Reason::expired ||
                                                          rebalance.reason == GroupStateChanged::Reason::leave);
  if (member_removed)
    for (const auto& [member, partitions] : group.owned)
      for (const TopicPartition tp : partitions)
        if (const Instant since = read_until(group, member, tp, now);
            group.last_owner.at(tp) == member && since < rebalance.begin)
          pauses.push_back({tp, since, now});
  return merge_overlapping(std::move(pauses));
}

std::vector<Rebalance::Pause> pauses_of(const View& view, const GroupHistory& group) {
  Pauses pauses;
  for (const Rebalance& rebalance : group.rebalances) {
    pauses.insert(pauses.end(), rebalance.pauses.begin(), rebalance.pauses.end());
    if (&rebalance != &group.rebalances.back()) continue;
    for (const Rebalance::Pause& open : pauses_of(group, rebalance, view.now())) pauses.push_back(open);
  }
  add_unnoticed(view, group, pauses);
  return merge_overlapping(std::move(pauses));
}

}  // namespace kafkasim::sim
