// Damages a segment file of a broker that is down.
#include <algorithm>

#include <fmt/format.h>

#include "sim/run/timeline/timeline_runner.hpp"
#include "sim/run/timeline/verb_actions.hpp"
#include "sim/run/world/view.hpp"
#include "sim/scenario/model/machine_verbs.hpp"

namespace kafkasim::sim {
namespace {

// Empty if the damage can be done.
std::string obstacle_to_damage(const Host& host, TopicPartition tp, const std::string& name,
                               const verbs::Damage& damage) {
  if (host.role != Role::broker) return host.name + " is not a broker";
  if (host.state != ProcessState::down) return host.name + " is not down; crash it or shut it down first";
  if (!host.log_dir || !host.log_dir->replicas.contains(tp)) return host.name + " has no replica of " + name;
  if (!damage.flip) return {};
  const core::Log& log = host.log_dir->replicas.at(tp).log;
  const Offset offset{*damage.flip};
  if (offset >= std::max(log.log_start(), log.first_held()) && log.batch_at(offset) != nullptr) return {};
  return fmt::format("the log of {} on {} has no batch at offset {}", name, host.name, *damage.flip);
}

void damage_log(World& world, Host& host, TopicPartition tp, const verbs::Damage& damage) {
  core::StoredReplica& stored = host.log_dir->replicas[tp];
  const Offset end = stored.log.log_end();
  if (damage.cut) stored.log.cut_bytes(*damage.cut);
  if (damage.append) stored.log.append_zeros(*damage.append);
  if (damage.flip) stored.log.flip_byte(Offset{*damage.flip});
  if (stored.log.log_end() >= end) return;
  world.invariants.data_lost(tp, host.index);
  stored.recovery_point = std::min(stored.recovery_point, stored.log.log_end());
  host.disk.truncated(tp, {stored.log.log_end(), stored.log.end_position()});
}

}  // namespace

bool verbs::Damage::apply(World& world, std::size_t index) const {
  const EntryState& state = world.timeline.entries[index];
  const TopicPartition tp{View{world}.topic(partition.topic), partition.partition};
  const std::string name = partition.topic + "-" + std::to_string(partition.partition);
  for (const HostIndex host : state.hosts) {
    const std::string obstacle = obstacle_to_damage(world.hosts[host], tp, name, *this);
    if (obstacle.empty()) continue;
    fail_entry(world, index, obstacle);
    return false;
  }
  for (const HostIndex host : state.hosts) damage_log(world, world.hosts[host], tp, *this);
  world.touched |= domain::logs;
  return true;
}

}  // namespace kafkasim::sim
