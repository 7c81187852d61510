#include "sim/run/check/pauses.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/run/history/pauses/listener_pauses.hpp"
#include "sim/run/history/takeovers.hpp"
#include "sim/run/host/member_work.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim {
namespace {

using Pauses = std::vector<Rebalance::Pause>;

// Merges the pauses of a partition that touch or overlap. Several rebalances may have waited for the same consumer.
Pauses merge_overlapping(Pauses pauses) {
  stable_order(pauses, [](const Rebalance::Pause& a, const Rebalance::Pause& b) {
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

// A merged pause is in onPartitionsAssigned for the time that none of its other parts covers.
Pauses merged(Pauses pauses) {
  Pauses parts;
  for (const Rebalance::Pause& pause : pauses)
    if (pause.on_assigned == Duration{}) parts.push_back(pause);
  parts = merge_overlapping(std::move(parts));
  pauses = merge_overlapping(std::move(pauses));
  auto part = parts.begin();  // each part lies within one pause, and both lists have the same order
  for (Rebalance::Pause& pause : pauses) {
    pause.on_assigned = pause.end - pause.begin;
    for (; part != parts.end() && part->partition == pause.partition && part->end <= pause.end; ++part)
      pause.on_assigned -= part->end - part->begin;
  }
  return pauses;
}

// An open pause begins after the last work on its partition.
void add_open(const View& view, const GroupHistory& group, Rebalance::Pause pause, Pauses& pauses) {
  const Instant begin =
      after_last_work(group, pause.partition, std::max(pause.begin, last_work(view, group, pause.partition)));
  if (begin == pause.begin || begin < pause.end) pauses.push_back({pause.partition, begin, pause.end});
}

// Adds the pauses that no rebalance has ended yet: the owner died, is frozen, or is partitioned and consumes nothing.
void add_unnoticed(const View& view, const GroupHistory& group, Pauses& pauses) {
  const Instant now = view.now();
  for (const auto& [tp, since] : group.ownerless_since) add_open(view, group, {tp, since, now}, pauses);
  for (const auto& [member, partitions] : group.owned) {
    const auto frozen = group.frozen_since.find(member);
    for (const TopicPartition tp : partitions)
      if (frozen != group.frozen_since.end() && group.last_owner.at(tp) == member &&
          view.metadata().partition(tp) != nullptr)
        pauses.push_back({tp, frozen->second, now});
    for (const EntryState& fault : view.timeline().entries)
      for (const Rebalance::Pause& pause : pauses_while_unreachable(view, member, fault)) pauses.push_back(pause);
  }
}

// The pauses that still wait for the last rebalance.
Pauses open_pauses(const GroupHistory& group, const Rebalance& rebalance, Instant now) {
  if (&rebalance != &group.rebalances.back() || rebalance.end == kStart) return {};
  Pauses pauses;
  // A partition that still has no owner counts up to now. So does a partition whose owner was removed from the group
  // and does not know it yet.
  for (const auto& [tp, since] : group.ownerless_since)
    if (since <= rebalance.end) pauses.push_back({tp, after_last_work(group, tp, since), now});
  const bool member_removed = rebalance.end != kNever && (rebalance.reason == GroupStateChanged::Reason::expired ||
                                                          rebalance.reason == GroupStateChanged::Reason::leave);
  if (member_removed)
    for (const auto& [member, partitions] : group.owned)
      for (const TopicPartition tp : partitions)
        if (const Instant since = read_until(group, member, tp, now);
            group.last_owner.at(tp) == member && since < rebalance.begin)
          pauses.push_back({tp, since, now});
  return pauses;
}

void add_listener_pauses(const GroupHistory& group, const Rebalance& rebalance, Instant now, Pauses& pauses) {
  pauses.append_range(rebalance.listener_pauses);
  for (const auto& [tp, since] : group.in_listener_since)
    if (since < now && &rebalance == &group.rebalances[group.members.at(group.last_owner.at(tp)).listener_rebalance])
      pauses.push_back(listener_pause(group, tp, now));
}

}  // namespace

std::vector<Rebalance::Pause> pauses_of(const GroupHistory& group, const Rebalance& rebalance, Instant now) {
  Pauses pauses = open_pauses(group, rebalance, now);
  // A group that has formed before a warm start has done so before a fault at time 0.
  for (const Rebalance::Pause& pause : rebalance.pauses)
    if (rebalance.end != kStart && pause.begin <= rebalance.end) pauses.push_back(pause);
  add_listener_pauses(group, rebalance, now, pauses);
  return merged(std::move(pauses));
}

std::vector<Rebalance::Pause> pauses_of(const View& view, const GroupHistory& group) {
  Pauses pauses;
  for (const Rebalance& rebalance : group.rebalances) {
    pauses.append_range(rebalance.pauses);
    add_listener_pauses(group, rebalance, view.now(), pauses);
    for (const Rebalance::Pause& open : open_pauses(group, rebalance, view.now())) add_open(view, group, open, pauses);
  }
  add_unnoticed(view, group, pauses);
  return merged(std::move(pauses));
}

}  // namespace kafkasim::sim
