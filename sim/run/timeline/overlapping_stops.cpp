#include "sim/run/timeline/overlapping_stops.hpp"

#include <algorithm>

#include "sim/scenario/model/process_verbs.hpp"

namespace kafkasim::sim {
namespace {

// The first entry that satisfies `test` with a stop that has ended the host's last process, or has come after that end.
template <class Test>
std::optional<std::size_t> find_stop(const World& world, HostIndex host, Test&& test) {
  for (std::size_t i = 0; i < world.timeline.entries.size(); ++i)
    for (const FaultOn& fault : world.timeline.entries[i].in_force)
      if (fault.host == host && world.scenario().timeline[i].verb().stops_process &&
          fault.generation + 1 >= world.hosts[host].generation && test(i, fault))
        return i;
  return std::nullopt;
}

bool is_power_loss(const World& world, std::size_t index) {
  return world.scenario().timeline[index].is<verbs::PowerLoss>();
}

// Whether the second stop is a further signal of the shutdown. A crash of the same targets is the SIGKILL at the end of
// a grace period, so the result must not depend on whether the process has exited by then.
bool follows_shutdown(const World& world, std::size_t first, const FaultOn& shutdown, std::size_t second,
                      const FaultOn& signal) {
  const auto& entries = world.scenario().timeline;
  if (!entries[first].is<verbs::Shutdown>() || shutdown.since > signal.since) return false;
  return shutdown.generation == signal.generation ||
         (entries[second].is<verbs::Crash>() &&
          world.timeline.entries[first].hosts == world.timeline.entries[second].hosts);
}

}  // namespace

std::optional<std::size_t> remaining_stop(const World& world, std::size_t index, const FaultOn& ended) {
  return find_stop(world, ended.host, [&](std::size_t other, const FaultOn& fault) {
    if (fault.until != kNever || is_power_loss(world, other) || world.scenario().rules.simplified.independent_stops)
      return true;
    return !follows_shutdown(world, index, ended, other, fault) && !follows_shutdown(world, other, fault, index, ended);
  });
}

std::optional<std::size_t> stop_during_restart(const World& world, std::size_t index, HostIndex host) {
  if (world.scenario().rules.simplified.independent_stops) return std::nullopt;
  return find_stop(world, host, [&](std::size_t other, const FaultOn& fault) {
    return fault.since >= world.timeline.entries[index].stopped_at &&
           (fault.until != kNever || is_power_loss(world, other));
  });
}

std::optional<std::size_t> pending_restart(const World& world, HostIndex host) {
  if (world.scenario().rules.simplified.independent_stops) return std::nullopt;
  const auto is_of_host = [host](const auto& process) { return process.first == host; };
  for (std::size_t i = 0; i < world.timeline.entries.size(); ++i) {
    const EntryState& state = world.timeline.entries[i];
    const bool is_stopping = world.phase == Phase::traffic && std::ranges::any_of(state.stopping, is_of_host);
    if (world.scenario().timeline[i].is<verbs::Restart>() &&
        (is_stopping || std::ranges::contains(state.to_start, host)))
      return i;
  }
  return std::nullopt;
}

bool has_power_loss(const World& world, HostIndex host) {
  return find_stop(world, host, [&](std::size_t index, const FaultOn&) { return is_power_loss(world, index); })
      .has_value();
}

}  // namespace kafkasim::sim
