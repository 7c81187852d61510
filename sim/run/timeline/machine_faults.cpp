// What disks and wall clocks are, as the faults in force add up.
#include "sim/run/timeline/strikes.hpp"

#include "sim/run/host/storage.hpp"
#include "sim/run/workload/drivers.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {
namespace {

void set_broken(Host& host, std::size_t dir, bool broken) {
  if (core::Broker* broker = host.broker())
    broker->set_broken(static_cast<std::int32_t>(dir), broken);
  else if (host.log_dir)
    host.log_dir->dirs.at(dir).broken = broken;
}

std::vector<std::size_t> dirs_of(const World& world, const Host& host, const DiskFaultSpec& fault) {
  std::vector<std::size_t> dirs;
  if (fault.dir > 0) {
    dirs.push_back(static_cast<std::size_t>(fault.dir) - 1);
  } else if (fault.dir_of) {
    const TopicPartition tp{View{world}.topic(fault.dir_of->topic), fault.dir_of->partition};
    const core::LogDir* disk = disk_of(host);
    if (disk != nullptr && disk->replicas.contains(tp)) dirs.push_back(dir_of(host, tp));
  } else {
    for (std::size_t dir = 0; dir < host.disks.size(); ++dir) dirs.push_back(dir);
  }
  return dirs;
}

// What directories are now that a fault has struck or ended.
void apply_disk_faults(World& world) {
  for (Host& host : world.hosts)
    for (std::size_t dir = 0; host.role == Role::broker && dir < host.disks.size(); ++dir) {
      host.disks[dir].slower = host.disks[dir].than = 1;
      host.disks[dir].extra_fsync = {};
      set_broken(host, dir, false);
    }
  for (std::size_t i = 0; i < world.timeline.entries.size(); ++i) {
    const Entry& entry = world.scenario().timeline[i];
    const EntryState& state = world.timeline.entries[i];
    const bool breaks = entry.verb == Verb::fill_disk || entry.verb == Verb::fail_disk;
    if (!state.active || (!breaks && entry.verb != Verb::slow_disk)) continue;
    for (const FaultOn& one : state.in_force) {
      Host& host = world.hosts[one.host];
      if (host.role != Role::broker) continue;
      for (const std::size_t dir : dirs_of(world, host, entry.disk)) {
        DiskQueue& disk = host.disks[dir];
        if (breaks) set_broken(host, dir, true);
        disk.slower *= entry.disk.factor.numerator;
        disk.than *= entry.disk.factor.denominator;
        disk.extra_fsync += entry.disk.fsync;
      }
    }
  }
}

void apply_clock_faults(World& world) {
  for (ProducerDriver& driver : world.producers) settle_sends(world, driver);  // by the clock as it was
  for (Host& host : world.hosts) host.clock.clear();
  for (std::size_t i = 0; i < world.timeline.entries.size(); ++i) {
    const Entry& entry = world.scenario().timeline[i];
    const EntryState& state = world.timeline.entries[i];
    if (!state.active || entry.verb != Verb::clock) continue;
    for (const FaultOn& one : state.in_force)
      world.hosts[one.host].clock.push_back({entry.clock.by, entry.clock.drift_ppb, state.struck});
  }
}

}  // namespace

namespace strikes {

bool disk(World& world, std::size_t) {
  apply_disk_faults(world);
  return true;
}

bool clock(World& world, std::size_t) {
  apply_clock_faults(world);
  return true;
}

}  // namespace strikes

namespace undoes {

void disk(World& world, std::size_t, const Over&) { apply_disk_faults(world); }
void clock(World& world, std::size_t, const Over&) { apply_clock_faults(world); }

}  // namespace undoes

}  // namespace kafkasim::sim
