// Applies the verbs that stop, pause and start processes. restart.cpp has `restart`.
#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "sim/run/host/life_cycle.hpp"
#include "sim/run/timeline/overlapping_stops.hpp"
#include "sim/run/timeline/timeline_runner.hpp"
#include "sim/run/timeline/verb_actions.hpp"
#include "sim/run/workload/schema_clients.hpp"
#include "sim/scenario/model/process_verbs.hpp"

namespace kafkasim::sim {

void adopt_settings(World& world, Host& host, const Entry& entry) {
  if (host.state != ProcessState::down && (!host.stop_begun || world.scenario().rules.simplified.independent_stops))
    return;
  const auto& start = static_cast<const verbs::ProcessStart&>(entry.action());
  if (start.version) host.version = *start.version;
  for (const SettingText& setting : start.new_settings()) host.differing.emplace_back(setting.name, setting.text);
  if (start.schema > 0) set_schema_version(world, host.index, start.schema);
}

// The host stays down at the end of entry `index`. That needs a warning unless `other` ends by itself.
static void note_kept_down(World& world, std::size_t index, HostIndex host, std::size_t other) {
  EntryState& state = world.timeline.entries[index];
  if (!world.scenario().timeline[other].lasts && state.runs == 1 &&
      !world.scenario().rules.simplified.independent_stops)
    state.kept_down.emplace_back(host, other);
}

bool verbs::Crash::apply(World& world, std::size_t index) {
  const bool forgets_start =
      world.scenario().timeline[index].lasts || world.scenario().rules.simplified.independent_stops;
  for_each_target(world, index, [&](Host& host) {
    const bool starts = host.start_waits && host.stop_begun && !forgets_start;  // that start has waited for the exit
    crash(world, host);
    if (!starts) return;
    start_process(world, host);
    std::erase_if(world.timeline.entries[index].in_force,
                  [&](const FaultOn& fault) { return fault.host == host.index; });
  });
  return true;
}

bool verbs::PowerLoss::apply(World& world, std::size_t index) {
  for_each_target(world, index, [&](Host& host) {
    for (std::size_t i = 0; host.start_waits && i < world.timeline.entries.size(); ++i)
      if (const auto& stopping = world.timeline.entries[i].stopping;
          world.scenario().timeline[i].lasts && std::ranges::contains(stopping, std::pair{host.index, host.generation}))
        note_kept_down(world, i, host.index, index);  // the `for` of that shutdown has waited for the exit
    lose_power(world, host);
  });
  return true;
}

bool verbs::Shutdown::apply(World& world, std::size_t index) {
  EntryState& state = world.timeline.entries[index];
  for_each_target(world, index, [&](Host& host) {
    if (host.state == ProcessState::down) return;
    state.stopping.emplace_back(host.index, host.generation);
    if (world.scenario().timeline[index].lasts && !world.scenario().rules.simplified.independent_stops)
      host.start_waits = false;
    shut_down(world, host);
  });
  return std::ranges::all_of(
      state.stopping, [&](const auto& process) { return world.hosts[process.first].generation != process.second; });
}

bool verbs::Start::apply(World& world, std::size_t index) {
  for_each_target(world, index, [&](Host& host) {
    if (const std::optional<std::size_t> restart = pending_restart(world, host.index)) {
      adopt_settings(world, host, world.scenario().timeline[*restart]);
      std::erase(world.timeline.entries[*restart].to_start, host.index);
    }
    adopt_settings(world, host, world.scenario().timeline[index]);
    start_process(world, host);
  });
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

// Whether another freeze is in force on the host's process. That freeze then prolongs the one that ends.
static bool stays_frozen(World& world, const Host& host) {
  for (std::size_t i = 0; i < world.timeline.entries.size(); ++i)
    for (const FaultOn& fault : world.timeline.entries[i].in_force)
      if (fault.host == host.index && fault.generation == host.generation &&
          world.scenario().timeline[i].is<verbs::Freeze>()) {
        world.timeline.entries[i].prolongs = true;
        return true;
      }
  return false;
}

void verbs::ProcessStop::revert(World& world, std::size_t index, const std::vector<FaultOn>& ended) {
  const bool sees_other_stops = !world.scenario().rules.simplified.independent_stops;
  for (const FaultOn& fault : ended) {
    Host& host = world.hosts[fault.host];
    if (!host.in_cluster) continue;
    const std::optional<std::size_t> other = remaining_stop(world, index, fault);
    if (!other && !pending_restart(world, fault.host)) {
      world.timeline.entries[index].prolongs |= host.state == ProcessState::down;
      start_process(world, host);
      if (sees_other_stops) note_undone(world, {fault.host}, Recovery::started);
      continue;
    }
    if (sees_other_stops && !host.powered && !has_power_loss(world, fault.host)) restore_power(world, host);
    if (!other) continue;
    world.timeline.entries[*other].prolongs = true;
    note_kept_down(world, index, fault.host, *other);
  }
}

void verbs::Freeze::revert(World& world, std::size_t /*index*/, const std::vector<FaultOn>& ended) {
  for (const FaultOn& fault : ended)
    if (Host& host = world.hosts[fault.host]; !stays_frozen(world, host)) thaw(world, host);
}

}  // namespace kafkasim::sim
