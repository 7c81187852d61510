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

// Those of a partition that meet or overlap are one: several rebalances may have waited for the same reader.
Pauses apart(Pauses all) {
  std::sort(all.begin(), all.end(), [](const Rebalance::Pause& a, const Rebalance::Pause& b) {
    return std::tie(a.partition, a.begin) < std::tie(b.partition, b.begin);
  });
  Pauses result;
  for (const Rebalance::Pause& one : all)
    if (!result.empty() && result.back().partition == one.partition && one.begin <= result.back().end)
      result.back().end = std::max(result.back().end, one.end);
    else
      result.push_back(one);
  return result;
}

const Host* coordinator_of(const View& view, const std::string& group) {
  const TopicId offsets = view.names().offsets_topic;
  const std::int32_t count = view.metadata().partition_count(offsets);
  if (count == 0) return nullptr;
  const PartitionRegistration* at =
      view.metadata().partition({offsets, core::GroupCoordinator::partition_for(group, count)});
  return at == nullptr || !at->leader.known() ? nullptr : view.broker_host(at->leader);
}

// Since when a link between the group's coordinator and that member has been cut; kNever: none is.
Instant cut_off_since(const View& view, const GroupHistory& group, HostIndex member) {
  const Host* coordinator = coordinator_of(view, group.name);
  if (coordinator == nullptr) return kNever;
  Instant since = kNever;
  for (const EntryState& entry : view.timeline().entries)
    for (const auto& [from, to] : entry.cuts)
      if ((from == member && to == coordinator->index) || (from == coordinator->index && to == member))
        since = std::min(since, entry.struck);
  return since;
}

// What no rebalance has dealt with so far: the owner died, stands still, or is cut off and reads nothing.
void add_unnoticed(const View& view, const GroupHistory& group, Pauses& all) {
  const Instant now = view.now();
  for (const auto& [tp, since] : group.ownerless_since) all.push_back({tp, since, now});
  for (const auto& [member, partitions] : group.owned) {
    const auto frozen = group.frozen_since.find(member);
    const bool idle = !partitions.empty() && view.consumer_driver(member)->to_process.empty();
    const Instant cut = idle ? cut_off_since(view, group, member) : kNever;
    for (const TopicPartition tp : partitions) {
      if (group.last_owner.at(tp) != member) continue;
      if (frozen != group.frozen_since.end()) all.push_back({tp, frozen->second, now});
      const auto gap = group.gap_by_partition.find(tp);
      if (cut == kNever || gap == group.gap_by_partition.end()) continue;
      if (const auto waiting = gap->second.open(now); waiting && waiting->begin + GapMeter::kWindow <= now)
        all.push_back({tp, std::max(cut, waiting->begin), now});
    }
  }
}

}  // namespace

std::vector<Rebalance::Pause> pauses_of(const GroupHistory& group, const Rebalance& rebalance, Instant now) {
  Pauses all;
  for (const Rebalance::Pause& pause : rebalance.pauses)
    if (pause.begin <= rebalance.end) all.push_back(pause);
  if (&rebalance != &group.rebalances.back()) return apart(std::move(all));
  // What nobody has taken since counts as far as it has come; so does what belongs to somebody who was put out and has
  // not heard of it.
  for (const auto& [tp, since] : group.ownerless_since)
    if (since <= rebalance.end) all.push_back({tp, since, now});
  const bool put_out = rebalance.end != kNever && (rebalance.reason == GroupStateChanged::Reason::expired ||
                                                   rebalance.reason == GroupStateChanged::Reason::leave);
  if (put_out)
    for (const auto& [member, partitions] : group.owned)
      for (const TopicPartition tp : partitions)
        if (const Instant since = read_until(group, member, tp, now);
            group.last_owner.at(tp) == member && since < rebalance.begin)
          all.push_back({tp, since, now});
  return apart(std::move(all));
}

std::vector<Rebalance::Pause> pauses_of(const View& view, const GroupHistory& group) {
  Pauses all;
  for (const Rebalance& one : group.rebalances) {
    all.insert(all.end(), one.pauses.begin(), one.pauses.end());
    if (&one != &group.rebalances.back()) continue;
    for (const Rebalance::Pause& open : pauses_of(group, one, view.now())) all.push_back(open);
  }
  add_unnoticed(view, group, all);
  return apart(std::move(all));
}

}  // namespace kafkasim::sim
