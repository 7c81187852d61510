// Applies the verbs that stop, pause and start processes. restart.cpp has `restart`.
#include <algorithm>

#include "sim/run/host/life_cycle.hpp"
#include "sim/run/timeline/timeline_runner.hpp"
#include "sim/run/timeline/verb_actions.hpp"
#include "sim/run/workload/schema_clients.hpp"
#include "sim/scenario/model/process_verbs.hpp"

namespace kafkasim::sim {

void start_with(World& world, Host& host, const Entry& entry) {
  const std::optional<Release>& version = static_cast<const verbs::ProcessStart&>(entry.action()).version;
  if (version && host.state == ProcessState::down) host.version = *version;
  if (host.state == ProcessState::down)
    for (const SettingText& setting : entry.action().new_settings())
      host.differing.emplace_back(setting.name, setting.text);
  if (const auto* start = entry.get_if<verbs::ProcessStart>();
      start != nullptr && start->schema > 0 && host.state == ProcessState::down)
    set_schema_version(world, host.index, start->schema);
  start_process(world, host);
}

bool verbs::Crash::apply(World& world, std::size_t index) {
  for_each_target(world, index, [&](Host& host) { crash(world, host); });
  return true;
}

bool verbs::PowerLoss::apply(World& world, std::size_t index) {
  for_each_target(world, index, [&](Host& host) { lose_power(world, host); });
  return true;
}

bool verbs::Shutdown::apply(World& world, std::size_t index) {
  EntryState& state = world.timeline.entries[index];
  for_each_target(world, index, [&](Host& host) {
    if (host.state == ProcessState::down) return;
    state.stopping.emplace_back(host.index, host.generation);
    shut_down(world, host);
  });
  return std::all_of(state.stopping.begin(), state.stopping.end(),
                     [&](const auto& process) { return world.hosts[process.first].generation != process.second; });
}

bool verbs::Start::apply(World& world, std::size_t index) {
  for_each_target(world, index, [&](Host& host) { start_with(world, host, world.scenario().timeline[index]); });
  note_undone(world, world.timeline.entries[index].hosts, Recovery::started);
  return true;
}

bool verbs::Freeze::apply(World& world, std::size_t index) {
  for_each_target(world, index, [&](Host& host) { freeze(world, host); });
  // A process that is down cannot be frozen.
  std::erase_if(world.timeline.entries[index].in_force,
                [&world](const FaultOn& fault) { return !world.hosts[fault.host].frozen; });
  return true;
}

bool verbs::Thaw::apply(World& world, std::size_t index) {
  for_each_target(world, index, [&](Host& host) { thaw(world, host); });
  note_undone(world, world.timeline.entries[index].hosts, Recovery::thawed);
  return true;
}

namespace {

// Whether a fault that is in force on the host satisfies `test`. That fault then prolongs the one that ends.
template <class Test>
bool is_prolonged(World& world, HostIndex host, Test&& test) {
  for (std::size_t i = 0; i < world.timeline.entries.size(); ++i)
    for (const FaultOn& fault : world.timeline.entries[i].in_force)
      if (fault.host == host && test(world.scenario().timeline[i], fault)) {
        world.timeline.entries[i].prolongs = true;
        return true;
      }
  return false;
}

}  // namespace

void verbs::ProcessStop::revert(World& world, std::size_t index, const std::vector<FaultOn>& ended) {
  // A process stays down while another stop is in force that ended it or that was applied while it was down.
  const auto stopped = [&world](const Entry& entry, const FaultOn& fault) {
    return entry.verb().stops_process && fault.generation + 1 >= world.hosts[fault.host].generation;
  };
  for (const FaultOn& fault : ended)
    if (Host& host = world.hosts[fault.host]; host.in_cluster && !is_prolonged(world, fault.host, stopped)) {
      world.timeline.entries[index].prolongs |= host.state == ProcessState::down;
      start_process(world, host);
    }
}

void verbs::Freeze::revert(World& world, std::size_t /*index*/, const std::vector<FaultOn>& ended) {
  const auto frozen = [&world](const Entry& entry, const FaultOn& fault) {
    return entry.is<verbs::Freeze>() && fault.generation == world.hosts[fault.host].generation;
  };
  for (const FaultOn& fault : ended)
    if (!is_prolonged(world, fault.host, frozen)) thaw(world, world.hosts[fault.host]);
}

}  // namespace kafkasim::sim
