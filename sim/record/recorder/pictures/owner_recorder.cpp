#include "sim/record/recorder/pictures/owner_recorder.hpp"

#include <algorithm>

#include "sim/record/recorder/flow/real_groups.hpp"
#include "sim/run/check/outside.hpp"
#include "sim/run/check/pauses.hpp"
#include "sim/run/history/pauses/pause_parts.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim {
namespace owner_recorder {
namespace {

using core::consumer::JoinStep;

std::vector<JoinStepChange>::const_iterator first_step_from(const MemberHistory& member, Instant at) {
  return std::ranges::partition_point(member.joins, [at](const JoinStepChange& change) { return change.at < at; });
}

// A cooperative member revokes a partition when it gets the assignment of a first round. An eager one does so before it
// joins.
bool awaits_second_round(const GroupHistory& group, const Takeover& takeover) {
  const auto previous = group.members.find(takeover.previous);
  if (takeover.consumer_protocol || takeover.previous == takeover.member || previous == group.members.end())
    return false;
  const std::vector<JoinStepChange>& steps = previous->second.joins;
  const auto next = first_step_from(previous->second, takeover.since);
  return next != steps.begin() && next != steps.end() && next->at == takeover.since &&
         std::prev(next)->step == JoinStep::sync;
}

// The new owner can be in JoinGroup while the previous one is in the listener with which the pause begins.
Duration revocation_time(const GroupHistory& group, const Takeover& takeover) {
  const auto previous = group.members.find(takeover.previous);
  if (previous == group.members.end()) return {};
  const std::vector<JoinStepChange>& steps = previous->second.joins;
  for (auto step = first_step_from(previous->second, takeover.since); step != steps.end() && step->at == takeover.since;
       ++step)
    if (step->step == JoinStep::listener && std::next(step) != steps.end())
      return std::min(std::next(step)->at, takeover.assigned) - step->at;
  return {};
}

// The first rebalance after `since` that the expiry of a session has started, or kNever.
Instant next_expiry(const GroupHistory& group, Instant since) {
  const auto next = std::ranges::partition_point(
      group.rebalances, [since](const Rebalance& rebalance) { return rebalance.begin < since; });
  return next != group.rebalances.end() && next->reason == GroupStateChanged::Reason::expired ? next->begin : kNever;
}

// Whether the coordinator removed the previous owner in the second half of the pause.
bool awaits_removal(const GroupHistory& group, const Takeover& takeover, Duration length) {
  const auto previous = group.members.find(takeover.previous);
  if (previous == group.members.end()) return false;
  const std::vector<Instant>& removals = previous->second.removals;
  const auto removal = std::ranges::lower_bound(removals, takeover.since);
  return removal != removals.end() && *removal <= takeover.assigned && *removal - takeover.since >= length / 2;
}

// Names the last step of a pause if it is a quarter of it, or else a step that is half of it.
Message wait_of(const GroupHistory& group, const Takeover& takeover, const PauseSplit& split, Duration length,
                bool is_static) {
  const auto part = [&](PausePart which) { return split.parts[static_cast<std::size_t>(which)]; };
  const Duration in_listeners = std::max(part(PausePart::listeners), revocation_time(group, takeover));
  // A static member that returns replaces its old member id.
  if (awaits_removal(group, takeover, length) && !(is_static && takeover.previous == takeover.member)) {
    const Instant expiry = next_expiry(group, takeover.since);
    return {expiry <= takeover.assigned && expiry - takeover.since >= length / 2 ? "picture.wait.session"
                                                                                 : "picture.wait.removal"};
  }
  if (awaits_second_round(group, takeover) && takeover.assigned - takeover.since >= length / 4 * 3 &&
      in_listeners <= length / 4 * 3)
    return {"picture.wait.second-round"};
  if (part(PausePart::heartbeat) >= length / 4) return {"picture.wait.heartbeat"};
  if (in_listeners >= length / 2) return {"picture.wait.listener"};
  if (part(PausePart::join) >= length / 2) return {"picture.wait.join"};
  return part(PausePart::notice) >= length / 2 && takeover.previous == takeover.member ? Message{"picture.wait.rejoin"}
                                                                                       : Message{};
}

// Only a pause that consists of one takeover has a known wait.
void add_waits(const GroupHistory& group, bool is_static, Instant now, IdMap<TopicPartition, PauseRow>& rows) {
  const std::vector<PauseSplit> splits = pause_splits(group, now);
  for (std::size_t i = 0; i < group.takeovers.size(); ++i) {
    const Takeover& takeover = group.takeovers[i];
    const auto row = rows.find(takeover.partition);
    if (row == rows.end()) continue;
    std::vector<PauseRow::Period>& pauses = row->second.pauses;
    const auto pause = std::ranges::partition_point(
        pauses, [&](const PauseRow::Period& earlier) { return earlier.begin < takeover.since; });
    const bool is_whole = pause != pauses.end() && pause->begin == takeover.since &&
                          pause->end <= std::min(takeover.first_poll, takeover.lost);
    if (is_whole && !pause->wait)
      pause->wait = wait_of(group, takeover, splits[i], pause->end - pause->begin, is_static);
  }
}

// A partition that its owner keeps has no takeover. Its wait is the listener that is at least half of the pause.
void add_listener_wait(const Rebalance::Pause& listener, PauseRow& row) {
  for (PauseRow::Period& pause : row.pauses)
    if (!pause.wait && pause.begin <= listener.begin && listener.end <= pause.end &&
        listener.end - listener.begin >= (pause.end - pause.begin) / 2)
      pause.wait = {"picture.wait.listener"};
}

// A real group has no rows if its fetches are unknown.
std::vector<PauseRow> real_pause_rows(const View& view, GroupId group) {
  const OutsideGroup& history = view.outside()->groups.at(group);
  if (history.shared_fetches) return {};
  IdMap<TopicPartition, PauseRow> by_partition;
  for (const auto& [tp, owners] : history.owners)
    for (const OutsideOwner& owner : owners)
      if (const std::string member = view.host(owner.application).name + "/" + std::to_string(owner.number);
          by_partition[tp].owners.empty() || by_partition[tp].owners.back().member != member)
        by_partition[tp].owners.push_back({owner.assigned, member});
  for (const OutsidePause& pause : outside_pauses(history, view.now()))
    by_partition[pause.partition].pauses.push_back(
        {pause.previous->released, pause.end, pause.next != nullptr ? Message{} : Message{"picture.wait.unassigned"}});
  std::vector<PauseRow> rows;
  for (auto& [tp, row] : by_partition) rows.emplace_back(std::move(row)).partition = view.names().name(tp);
  return rows;
}

}  // namespace
}  // namespace owner_recorder

OwnerRecorder::OwnerRecorder(const World& world) : groups_(world.scenario().consumers.size()) {
  for (std::size_t group = 0; group < groups_.size(); ++group)
    for (const auto& [tp, member] : world.history.group(GroupId{static_cast<std::int32_t>(group)}).last_owner)
      groups_[group][tp].push_back({kStart, member});
}

// A manual assignment has no note of its own, so the first position in a partition marks its owner.
void OwnerRecorder::noted(const World& world, HostIndex member, const Note& note) {
  const ConsumerDriver* driver = View{world}.consumer_driver(member);
  if (driver == nullptr) return;
  const auto add = [&](TopicPartition tp) {
    std::vector<Change>& changes = groups_[driver->group][tp];
    if (changes.empty() || changes.back().member != member) changes.push_back({world.now(), member});
  };
  if (const auto* assigned = get_if<PartitionsAssigned>(&note)) {
    for (const TopicPartition tp : assigned->partitions) add(tp);
  } else if (!world.scenario().consumers[driver->group].assign.empty()) {
    add(get<PositionSet>(note).partition);
  }
}

std::vector<PauseRow> OwnerRecorder::rows(const World& world, std::size_t group) const {
  const View view{world};
  const GroupHistory& history = world.history.group(GroupId{static_cast<std::int32_t>(group)});
  IdMap<TopicPartition, PauseRow> by_partition;
  for (const auto& [tp, changes] : groups_[group])
    for (const Change& change : changes) by_partition[tp].owners.push_back({change.at, view.host(change.member).name});
  for (const Rebalance::Pause& pause : pauses_of(view, history))
    if (pause.begin < pause.end)
      by_partition[pause.partition].pauses.push_back(
          {pause.begin, pause.end, pause.end < view.now() ? Message{} : Message{"picture.wait.open"}});
  owner_recorder::add_waits(history, view.scenario().consumers[group].prototype.is_static, view.now(), by_partition);
  for (const Rebalance& rebalance : history.rebalances)
    for (const Rebalance::Pause& listener : rebalance.listener_pauses)
      owner_recorder::add_listener_wait(listener, by_partition[listener.partition]);
  std::vector<PauseRow> rows;
  for (auto& [tp, row] : by_partition) rows.emplace_back(std::move(row)).partition = view.names().name(tp);
  return rows;
}

std::vector<std::pair<std::string, std::vector<PauseRow>>> OwnerRecorder::finish(const World& world) const {
  const View view{world};
  std::vector<std::pair<std::string, std::vector<PauseRow>>> groups;
  for (std::size_t i = 0; i < groups_.size(); ++i)
    if (const GroupSpec& group = view.scenario().consumers[i]; !group.share())
      groups.emplace_back(group.name, rows(world, i));
  if (view.outside() != nullptr)
    for (const auto& [id, outline] : view.outside()->outlines)
      groups.emplace_back(real_group_name(view, id), owner_recorder::real_pause_rows(view, id));
  return groups;
}

}  // namespace kafkasim::sim
