// Processes and machines stop, stand still and start.
#include <algorithm>

#include "sim/run/host/life_cycle.hpp"
#include "sim/run/timeline/strikes.hpp"
#include "sim/run/timeline/timeline_runner.hpp"

namespace kafkasim::sim {

void start_with(World& world, Host& host, const Entry& entry) {
  if (host.state == ProcessState::down)
    for (const SettingText& setting : entry.differing) host.differing.emplace_back(setting.name, setting.text);
  start_process(world, host);
}

namespace strikes {

bool crash(World& world, std::size_t entry) {
  each_struck(world, entry, [&](Host& host) { sim::crash(world, host); });
  return true;
}

bool power_loss(World& world, std::size_t entry) {
  each_struck(world, entry, [&](Host& host) { lose_power(world, host); });
  return true;
}

bool shutdown(World& world, std::size_t entry) {
  EntryState& state = world.timeline.entries[entry];
  each_struck(world, entry, [&](Host& host) {
    if (host.state == ProcessState::down) return;
    state.stopping.emplace_back(host.index, host.generation);
    shut_down(world, host);
  });
  return std::all_of(state.stopping.begin(), state.stopping.end(),
                     [&](const auto& process) { return world.hosts[process.first].generation != process.second; });
}

bool start(World& world, std::size_t entry) {
  each_struck(world, entry, [&](Host& host) { start_with(world, host, world.scenario().timeline[entry]); });
  note_undone(world, world.timeline.entries[entry].hosts, Verb::start);
  return true;
}

bool freeze(World& world, std::size_t entry) {
  each_struck(world, entry, [&](Host& host) { sim::freeze(world, host); });
  std::erase_if(world.timeline.entries[entry].in_force,
                [&world](const FaultOn& one) { return !world.hosts[one.host].frozen; });  // nobody was there
  return true;
}

bool thaw(World& world, std::size_t entry) {
  each_struck(world, entry, [&](Host& host) { sim::thaw(world, host); });
  note_undone(world, world.timeline.entries[entry].hosts, Verb::thaw);
  return true;
}

}  // namespace strikes

namespace {

// A fault in force on that machine passes the test.
template <class Test>
bool held(const World& world, HostIndex host, Test&& test) {
  for (std::size_t i = 0; i < world.timeline.entries.size(); ++i)
    for (const FaultOn& one : world.timeline.entries[i].in_force)
      if (one.host == host && test(world.scenario().timeline[i], one)) return true;
  return false;
}

}  // namespace

namespace undoes {

void stop(World& world, std::size_t /*entry*/, const Over& over) {
  // Another one that struck it while it ran, or while it was down, lasts on.
  const auto stopped = [&world](const Entry& entry, const FaultOn& one) {
    const bool stops = entry.verb == Verb::crash || entry.verb == Verb::power_loss || entry.verb == Verb::shutdown;
    return stops && one.generation + 1 >= world.hosts[one.host].generation;
  };
  for (const FaultOn& one : over)
    if (!held(world, one.host, stopped)) start_process(world, world.hosts[one.host]);
}

void freeze(World& world, std::size_t /*entry*/, const Over& over) {
  const auto frozen = [&world](const Entry& entry, const FaultOn& one) {
    return entry.verb == Verb::freeze && one.generation == world.hosts[one.host].generation;
  };
  for (const FaultOn& one : over)
    if (!held(world, one.host, frozen)) thaw(world, world.hosts[one.host]);
}

}  // namespace undoes

}  // namespace kafkasim::sim
