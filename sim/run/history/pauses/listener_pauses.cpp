#include "sim/run/history/pauses/listener_pauses.hpp"

#include <algorithm>

#include "sim/run/history/takeovers.hpp"

namespace kafkasim::sim {
namespace {

void end_listener_pause(GroupHistory& group, TopicPartition tp, Instant now) {
  if (!group.in_listener_since.contains(tp)) return;
  const Rebalance::Pause pause = listener_pause(group, tp, now);
  const std::size_t rebalance = group.members.at(group.last_owner.at(tp)).listener_rebalance;
  if (pause.begin < now) group.rebalances[rebalance].listener_pauses.push_back(pause);
  group.in_listener_since.erase(tp);
}

}  // namespace

Rebalance::Pause listener_pause(const GroupHistory& group, TopicPartition tp, Instant now) {
  const Instant since = after_last_work(group, tp, group.in_listener_since.at(tp));  // a worker thread goes on
  return {tp, since, now, group.members.at(group.last_owner.at(tp)).listener_assigns ? now - since : Duration{}};
}

void end_listener_pauses(GroupHistory& group, HostIndex member, Instant now) {
  if (group.in_listener_since.empty()) return;
  for (const auto& [tp, owner] : group.last_owner)
    if (owner == member) end_listener_pause(group, tp, now);
}

void History::begin_listener_pauses(GroupHistory& group, HostIndex member, const Rebalance* rebalance,
                                    const std::vector<TopicPartition>* added, Instant now) {
  end_listener_pauses(group, member, now);
  MemberHistory& history = group.members[member];
  const bool listens = !group.rebalances.empty() && !history.joins.empty() &&
                       history.joins.back().step == core::consumer::JoinStep::listener;
  for (const TopicPartition tp : group.owned[member]) {
    const bool is_added = added != nullptr && std::ranges::contains(*added, tp);
    if (is_added) end_listener_pause(group, tp, now);  // the group may have removed an owner that is in its listener
    // The first assignment of a partition is not a pause.
    if (listens && group.last_owner.contains(tp) && (is_added || group.last_owner.at(tp) == member) &&
        partition(tp).created != kNever)
      group.in_listener_since.try_emplace(tp, now);
  }
  if (!listens) return;
  history.listener_assigns = added != nullptr;
  history.listener_rebalance = rebalance == nullptr ? group.rebalances.size() - 1
                                                    : static_cast<std::size_t>(rebalance - group.rebalances.data());
}

}  // namespace kafkasim::sim
