#include "sim/record/replay/group_tracker.hpp"

#include <algorithm>

#include "core/base/id_map.hpp"
#include "core/base/stable_order.hpp"
#include "sim/record/facts/facts.hpp"
#include "sim/record/replay/json_helpers.hpp"
#include "sim/record/replay/log_tracker.hpp"
#include "sim/run/history/pauses/pause_parts.hpp"
#include "sim/run/history/share_history.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim::page {
namespace {

constexpr std::size_t kMaxGroupChanges = 2000;  // limit of the states, the assignments and the joins of one group

constexpr const char* kStates[] = {"empty", "joining", "sharing out", "working", "dead", "assigning", "reconciling"};

// A share group has epochs, like a group of the consumer protocol, and it is stable whenever it has members.
void write_group_states(JsonWriter& json, const ShareGroupHistory* share, std::vector<GroupStateFact> states) {
  using State = GroupStateChanged::State;
  if (share != nullptr)
    for (const auto& change : share->changes)
      states.push_back({change.source.at, change.note.members == 0 ? State::empty : State::stable,
                        Generation{change.note.epoch}, change.note.members, true});
  states.resize(std::min(states.size(), kMaxGroupChanges));
  json.key("states").list(states, [&](const GroupStateFact& state) {
    json.begin_array();
    json.value(time_json(state.at));
    json.string(kStates[static_cast<std::size_t>(state.state)]);
    json.integer(state.generation.value());
    json.integer(state.members);
    if (state.consumer_protocol) json.string("consumer");
    json.end_array();
  });
}

// Writes the longest pauses. A pause lasts from a partition losing its owner until the new owner has caught up.
void write_pauses(JsonWriter& json, const World& world, const std::string& group) {
  constexpr std::size_t kMaxPauses = 200;
  const GroupHistory* history = world.history.group(group);
  std::vector<PauseSplit> splits = history == nullptr ? std::vector<PauseSplit>{} : pause_splits(*history, world.now());
  stable_order(splits, [](const PauseSplit& a, const PauseSplit& b) { return a.end - a.begin > b.end - b.begin; });
  if (splits.size() > kMaxPauses) splits.resize(kMaxPauses);
  json.key("pauses").begin_array();
  for (const PauseSplit& split : splits) {
    json.begin_array();
    json.value(time_json(split.begin));
    json.value(time_json(split.end));
    json.string(world.plan->names->name(split.partition));
    json.value(split.member ? JsonScalar{world.hosts[*split.member].name} : nullptr);
    json.begin_array();
    for (std::size_t i = 0; i < pause_part_count(split.consumer_protocol); ++i)
      json.value(time_json(kStart + split.parts[i]));
    json.end_array();
    json.end_array();
  }
  json.end_array();
}

void write_curves(JsonWriter& json, std::string_view key, const IdMap<TopicPartition, Curve>& curves,
                  const Catalogue& names, const LogTracker& logs, const Resolution& resolution) {
  json.key(key).begin_object();
  for (const auto& [tp, curve] : curves) {
    const LogTracker::Partition* log = logs.find(tp);
    if (log != nullptr)
      write_curve(json.key(names.name(tp)), curve, resolution.tolerance(log->max_offset()), resolution.end);
  }
  json.end_object();
}

}  // namespace

GroupTracker::GroupTracker(const World& world, Duration min_plateau)
    : min_plateau_{min_plateau}, group_of_(world.hosts.size()) {
  for (const GroupSpec& spec : world.scenario().consumers)
    groups_.push_back({.name = spec.name, .manual = !spec.assign.empty(), .share = spec.share()});
  for (const ConsumerDriver& driver : world.consumers) group_of_[driver.host] = driver.group;
}

GroupTracker::Group* GroupTracker::find_group(HostIndex member) {
  const auto group = group_of_.at(member);
  return group ? &groups_[*group] : nullptr;
}

void GroupTracker::update(const World& world, HostIndex host, Instant at) {
  Group* group = host < group_of_.size() ? find_group(host) : nullptr;
  if (group == nullptr) return;
  if (group->share) {
    for (const auto& [tp, partition] : View{world}.share_history(group->name)->partitions)
      group->positions.try_emplace(tp, min_plateau_).first->second.add(at, partition.completed.size());
    return;
  }
  const GroupHistory* history = world.history.group(group->name);
  if (history == nullptr) return;
  group->latest.resize(history->standing.size(), {TopicPartition{}, -1});
  auto latest = group->latest.begin();
  for (const auto& [tp, position] : history->standing) {
    if (latest->first != tp || latest->second != position.next) {
      *latest = {tp, position.next};
      group->positions.try_emplace(tp, min_plateau_).first->second.add(at, position.next);
    }
    ++latest;
  }
}

void GroupTracker::joined(HostIndex member, Instant at) {
  Group* group = find_group(member);
  if (group == nullptr || group->joins.size() >= kMaxGroupChanges) return;
  group->joins.emplace_back(at, member);
}

void GroupTracker::on(const World& world, HostIndex member, const PartitionsAssigned& note) {
  Group* group = find_group(member);
  if (group == nullptr || group->owners.size() >= kMaxGroupChanges) return;
  std::vector<TopicPartition> owned = note.partitions;
  if (!note.kept.empty()) {
    owned.append_range(note.kept);
    std::ranges::sort(owned);
  }
  group->owners.push_back({world.now(), member, std::move(owned)});
}

void GroupTracker::on(const World& world, const TopicDeleted& note) {
  for (Group& group : groups_) {
    group.latest.clear();
    for (auto* curves : {&group.positions, &group.commits})
      for (auto& [tp, curve] : *curves)
        if (tp.topic == note.topic) curve.add(world.now(), 0);
  }
}

void GroupTracker::on(const World& world, HostIndex member, const PartitionsRevoked& note) {
  Group* group = find_group(member);
  if (group == nullptr || group->owners.size() >= kMaxGroupChanges) return;
  std::vector<TopicPartition> remaining;
  for (const Assignment& assignment : group->owners)
    if (assignment.member == member) remaining = assignment.partitions;
  std::erase_if(remaining, [&note](TopicPartition tp) { return std::ranges::contains(note.partitions, tp); });
  group->owners.push_back({world.now(), member, std::move(remaining)});
}

// A manual assignment causes no PartitionsAssigned note, so the first position in a partition marks the ownership.
void GroupTracker::on(const World& world, HostIndex member, const PositionSet& note) {
  Group* group = find_group(member);
  if (group == nullptr || !group->manual) return;
  std::vector<TopicPartition> owned;
  for (const Assignment& assignment : group->owners)
    if (assignment.member == member) owned = assignment.partitions;
  if (std::ranges::contains(owned, note.partition)) return;
  owned.push_back(note.partition);
  group->owners.push_back({world.now(), member, std::move(owned)});
}

void GroupTracker::on(const World& world, HostIndex member, const OffsetsCommitted& note) {
  Group* group = find_group(member);
  if (group == nullptr) return;
  for (const auto& [tp, offset] : note.offsets)
    group->commits.try_emplace(tp, min_plateau_).first->second.add(world.now(), offset.value());
}

void GroupTracker::write(JsonWriter& json, const World& world, const Group& group) const {
  std::vector<Assignment> owners = group.owners;
  if (group.share)
    for (const auto& assigned : View{world}.share_history(group.name)->assignments)
      if (owners.size() < kMaxGroupChanges)
        owners.push_back({assigned.source.at, assigned.source.host, assigned.note.partitions});
  json.key("owners").list(owners, [&](const Assignment& assignment) {
    json.begin_array();
    json.value(time_json(assignment.at));
    json.string(world.hosts[assignment.member].name);
    json.list(assignment.partitions, [&](const TopicPartition tp) { json.string(world.plan->names->name(tp)); });
    json.end_array();
  });
  json.key("joins").begin_array();
  for (const auto& [at, member] : group.joins) json.row({time_json(at), world.hosts[member].name});
  json.end_array();
}

void GroupTracker::write(JsonWriter& json, const World& world, const Facts& facts, const LogTracker& logs,
                         const Resolution& resolution) const {
  json.key("groups").begin_object();
  for (std::size_t i = 0; i < groups_.size(); ++i) {
    const Group& group = groups_[i];
    json.key(group.name).begin_object();
    if (group.share) json.field("share", true);
    write_group_states(json, group.share ? View{world}.share_history(group.name) : nullptr, facts.groups[i].states);
    write(json, world, group);
    write_pauses(json, world, group.name);
    write_curves(json, "position", group.positions, *world.plan->names, logs, resolution);
    write_curves(json, "committed", group.commits, *world.plan->names, logs, resolution);
    json.end_object();
  }
  json.end_object();
}

}  // namespace kafkasim::sim::page
