// Applies the faults of disks and wall clocks. Each change recomputes their state from all faults that are in force.
#include "sim/run/timeline/verb_actions.hpp"

#include <algorithm>
#include <vector>

#include "sim/run/host/life_cycle.hpp"
#include "sim/run/host/storage.hpp"
#include "sim/run/workload/drivers.hpp"
#include "sim/run/world/view.hpp"
#include "sim/scenario/model/machine_verbs.hpp"

namespace kafkasim::sim {
namespace {

void set_broken(Host& host, std::size_t dir, bool broken) {
  if (host.voter && dir == 0) host.metadata_disk_failed = broken;
  if (core::Broker* broker = host.broker())
    broker->set_broken(static_cast<std::int32_t>(dir), broken);
  else if (host.log_dir)
    host.log_dir->dirs.at(dir).broken = broken;
}

std::vector<std::size_t> affected_dirs(const World& world, const Host& host, const verbs::DiskFault& fault) {
  std::vector<std::size_t> dirs;
  if (fault.dir > 0) {
    if (fault.dir <= std::ssize(host.disks)) dirs.push_back(static_cast<std::size_t>(fault.dir) - 1);
  } else if (fault.dir_of) {
    const TopicPartition tp{View{world}.topic(fault.dir_of->topic), fault.dir_of->partition};
    const core::LogDir* disk = disk_of(host);
    if (disk != nullptr && disk->replicas.contains(tp)) dirs.push_back(dir_of(host, tp));
  } else {
    for (std::size_t dir = 0; dir < host.disks.size(); ++dir) dirs.push_back(dir);
  }
  return dirs;
}

// The target `others` of a disk fault does not include dedicated controllers.
bool affects_disk_of(const Entry& entry, const Host& host) {
  const auto is_others = [](const Target& target) { return target.kind == TargetKind::others; };
  return host.role == Role::broker || (host.voter && std::ranges::none_of(entry.targets, is_others));
}

void apply_disk_faults(World& world) {
  std::vector<DiskQueue> before;
  for (const Host& host : world.hosts) before.append_range(host.disks);
  for (Host& host : world.hosts)
    for (std::size_t dir = 0; (host.role == Role::broker || host.voter) && dir < host.disks.size(); ++dir) {
      host.disks[dir].slower = host.disks[dir].than = 1;
      host.disks[dir].extra_fsync = {};
      set_broken(host, dir, false);
    }
  for (std::size_t i = 0; i < world.timeline.entries.size(); ++i) {
    const Entry& entry = world.scenario().timeline[i];
    const EntryState& state = world.timeline.entries[i];
    const auto* fault = entry.get_if<verbs::DiskFault>();
    if (!state.active || fault == nullptr) continue;
    for (const FaultOn& target : state.in_force) {
      Host& host = world.hosts[target.host];
      if (!affects_disk_of(entry, host)) continue;
      for (const std::size_t dir : affected_dirs(world, host, *fault)) {
        DiskQueue& disk = host.disks[dir];
        if (entry.get_if<verbs::DiskFailure>() != nullptr) set_broken(host, dir, true);
        const auto* slow = entry.get_if<verbs::SlowDisk>();
        if (slow == nullptr) continue;
        disk.slower *= slow->factor.numerator;
        disk.than *= slow->factor.denominator;
        disk.extra_fsync += slow->fsync;
      }
    }
  }
  auto earlier = before.begin();
  for (Host& host : world.hosts)
    for (std::size_t dir = 0; dir < host.disks.size(); ++dir) reschedule_appends(world, host, dir, *earlier++);
  // A real quorum writes a record every metadata.max.idle.interval.ms, and a failed write halts the process.
  for (Host& host : world.hosts)
    if (host.metadata_disk_failed && host.up()) crash(world, host);
}

void apply_clock_faults(World& world) {
  for (ProducerDriver& driver : world.producers) settle_sends(world, driver);  // records that are due use the old clock
  for (Host& host : world.hosts) host.clock.clear();
  for (std::size_t i = 0; i < world.timeline.entries.size(); ++i) {
    const Entry& entry = world.scenario().timeline[i];
    const EntryState& state = world.timeline.entries[i];
    const auto* clock = entry.get_if<verbs::Clock>();
    if (!state.active || clock == nullptr) continue;
    for (const FaultOn& target : state.in_force)
      world.hosts[target.host].clock.push_back({clock->by, clock->drift_ppb, state.applied_at});
  }
}

}  // namespace

bool verbs::DiskFault::apply(World& world, std::size_t /*index*/) {
  apply_disk_faults(world);
  return true;
}

bool verbs::Clock::apply(World& world, std::size_t /*index*/) {
  apply_clock_faults(world);
  return true;
}

void verbs::DiskFault::revert(World& world, std::size_t /*index*/, const std::vector<FaultOn>& /*ended*/) {
  apply_disk_faults(world);
}
void verbs::Clock::revert(World& world, std::size_t /*index*/, const std::vector<FaultOn>& /*ended*/) {
  apply_clock_faults(world);
}

}  // namespace kafkasim::sim
