#include "sim/record/replay/groups.hpp"

#include <algorithm>

#include "core/base/stable_order.hpp"
#include "sim/record/replay/logs.hpp"
#include "sim/record/replay/write.hpp"
#include "sim/run/history/pause_parts.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim::page {
namespace {

constexpr std::size_t kMostTurns = 2000;  // of a group: what follows is more of the same

constexpr const char* kStates[] = {"empty", "joining", "sharing out", "working", "dead"};

// From the loss of a reader until the next one had caught up; of many the longest.
void write_pauses(JsonWriter& json, const World& world, const std::string& group) {
  constexpr std::size_t kMostPauses = 200;
  const GroupHistory* history = world.history.group(group);
  std::vector<PauseSplit> all = history == nullptr ? std::vector<PauseSplit>{} : pause_splits(*history, world.now());
  stable_order(all, [](const PauseSplit& a, const PauseSplit& b) { return a.end - a.begin > b.end - b.begin; });
  if (all.size() > kMostPauses) all.resize(kMostPauses);
  json.key("pauses").begin_array();
  for (const PauseSplit& split : all) {
    json.begin_array();
    write_time(json, split.begin);
    write_time(json, split.end);
    json.string(world.plan->names->name(split.partition));
    if (split.member)
      json.string(world.hosts[*split.member].name);
    else
      json.null();
    json.begin_array();
    for (const Duration part : split.parts) write_time(json, kStart + part);
    json.end_array();
    json.end_array();
  }
  json.end_array();
}

void write_curves(JsonWriter& json, std::string_view key, const std::map<TopicPartition, Curve>& curves,
                  const Catalogue& names, const Logs& logs, const Detail& detail) {
  json.key(key).begin_object();
  for (const auto& [tp, curve] : curves) {
    const Logs::Partition* log = logs.find(tp);
    if (log != nullptr) write_curve(json.key(names.name(tp)), curve, detail.tolerance(log->most()), detail.end);
  }
  json.end_object();
}

}  // namespace

Groups::Groups(const World& world, Duration rest) : rest_{rest}, group_of_(world.hosts.size()) {
  for (const GroupSpec& spec : world.scenario().consumers)
    groups_.push_back({.name = spec.name, .fixed = !spec.assign.empty()});
  for (const ConsumerDriver& driver : world.consumers) group_of_[driver.host] = driver.group;
}

Groups::Group* Groups::of(HostIndex member) {
  const auto group = group_of_.at(member);
  return group ? &groups_[*group] : nullptr;
}

void Groups::look(const World& world, HostIndex host, Instant at) {
  Group* group = host < group_of_.size() ? of(host) : nullptr;
  if (group == nullptr) return;
  const GroupHistory* history = world.history.group(group->name);
  if (history == nullptr) return;
  for (const auto& [tp, position] : history->standing)
    group->positions.try_emplace(tp, rest_).first->second.add(at, position.next);
}

void Groups::joined(HostIndex member, Instant at) {
  Group* group = of(member);
  if (group == nullptr || group->joins.size() >= kMostTurns) return;
  group->joins.emplace_back(at, member);
}

void Groups::on(const World& world, const GroupStateChanged& note) {
  const std::string& name = world.plan->names->group(note.group);
  for (Group& group : groups_)
    if (group.name == name && group.states.size() < kMostTurns)
      group.states.push_back({world.now(), note.state, note.generation.value(), note.members});
}

void Groups::on(const World& world, HostIndex who, const PartitionsAssigned& note) {
  Group* group = of(who);
  if (group == nullptr || group->owners.size() >= kMostTurns) return;
  std::vector<TopicPartition> owned = note.partitions;
  if (!note.kept.empty()) {
    owned.insert(owned.end(), note.kept.begin(), note.kept.end());
    std::sort(owned.begin(), owned.end());
  }
  group->owners.push_back({world.now(), who, std::move(owned)});
}

void Groups::on(const World& world, HostIndex who, const PartitionsRevoked& note) {
  Group* group = of(who);
  if (group == nullptr || group->owners.size() >= kMostTurns) return;
  std::vector<TopicPartition> left;
  for (const Owned& one : group->owners)
    if (one.who == who) left = one.partitions;
  std::erase_if(left, [&note](TopicPartition tp) {
    return std::find(note.partitions.begin(), note.partitions.end(), tp) != note.partitions.end();
  });
  group->owners.push_back({world.now(), who, std::move(left)});
}

// Whoever reads fixed partitions is never assigned any.
void Groups::on(const World& world, HostIndex who, const PositionSet& note) {
  Group* group = of(who);
  if (group == nullptr || !group->fixed) return;
  std::vector<TopicPartition> owned;
  for (const Owned& one : group->owners)
    if (one.who == who) owned = one.partitions;
  if (std::find(owned.begin(), owned.end(), note.partition) != owned.end()) return;
  owned.push_back(note.partition);
  group->owners.push_back({world.now(), who, std::move(owned)});
}

void Groups::on(const World& world, HostIndex who, const OffsetsCommitted& note) {
  Group* group = of(who);
  if (group == nullptr) return;
  for (const auto& [tp, offset] : note.offsets)
    group->commits.try_emplace(tp, rest_).first->second.add(world.now(), offset.value());
}

void Groups::write(JsonWriter& json, const World& world, const Group& group) const {
  json.key("states").begin_array();
  for (const State& state : group.states) {
    json.begin_array();
    write_time(json, state.at);
    json.string(kStates[static_cast<std::size_t>(state.state)]);
    json.integer(state.generation);
    json.integer(state.members);
    json.end_array();
  }
  json.end_array();
  json.key("owners").begin_array();
  for (const Owned& owned : group.owners) {
    json.begin_array();
    write_time(json, owned.at);
    json.string(world.hosts[owned.who].name);
    json.begin_array();
    for (const TopicPartition tp : owned.partitions) json.string(world.plan->names->name(tp));
    json.end_array();
    json.end_array();
  }
  json.end_array();
  json.key("joins").begin_array();
  for (const auto& [at, member] : group.joins) {
    json.begin_array();
    write_time(json, at);
    json.string(world.hosts[member].name);
    json.end_array();
  }
  json.end_array();
}

void Groups::write(JsonWriter& json, const World& world, const Logs& logs, const Detail& detail) const {
  json.key("groups").begin_object();
  for (const Group& group : groups_) {
    json.key(group.name).begin_object();
    write(json, world, group);
    write_pauses(json, world, group.name);
    write_curves(json, "position", group.positions, *world.plan->names, logs, detail);
    write_curves(json, "committed", group.commits, *world.plan->names, logs, detail);
    json.end_object();
  }
  json.end_object();
}

}  // namespace kafkasim::sim::page
