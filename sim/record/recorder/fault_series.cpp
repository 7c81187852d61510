#include "sim/record/recorder/fault_series.hpp"

#include <algorithm>

#include "sim/run/world/timeline.hpp"
#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"
#include "sim/scenario/model/control_verbs.hpp"
#include "sim/scenario/model/network_verbs.hpp"
#include "sim/scenario/model/process_verbs.hpp"

namespace kafkasim::sim {
namespace {

bool affects_any(const EntryState& state, const std::vector<HostIndex>& hosts) {
  return std::ranges::any_of(state.in_force,
                             [&](const FaultOn& fault) { return std::ranges::contains(hosts, fault.host); });
}

// Adds the process that a rolling restart has just stopped, or ends the step of the process that is running again.
void follow_restart(const World& world, const EntryState& state, Instant now,
                    std::vector<FaultSeries::Application>& steps) {
  if (!steps.empty() && steps.back().end == kNever &&
      (steps.size() < state.restarted || (state.stopping.empty() && state.to_start.empty() &&
                                          world.hosts[steps.back().hosts.front()].state == ProcessState::running)))
    steps.back().end = now;
  if (steps.size() < state.restarted)
    steps.push_back({steps.empty() ? state.applied_at : now, kNever, {state.hosts[steps.size()]}});
}

bool has_message_count(const Entry& entry) {
  return entry.when.kind != When::Kind::every && entry.is<verbs::Hold, verbs::Drop>() &&
         entry.get<verbs::MessageFault>().count;
}

}  // namespace

FaultSeries::FaultSeries(const World& world) {
  const std::vector<Entry>& entries = world.scenario().timeline;
  for (std::size_t i = 0; i < entries.size(); ++i)
    if (entries[i].when.kind == When::Kind::every || verbs::is_rolling_restart(entries[i]) ||
        has_message_count(entries[i]))
      repeated_[i];
}

void FaultSeries::observe(const World& world, Instant next_event) {
  for (auto& [index, repetitions] : repeated_) {
    const EntryState& state = world.timeline.entries[index];
    if (state.applied_at == kNever) continue;
    auto& [next, applied, first_open] = repetitions;
    if (has_message_count(world.scenario().timeline[index])) {
      if (applied.empty() && !state.catching) applied.push_back({state.applied_at, last_event_, state.hosts});
      continue;
    }
    if (world.scenario().timeline[index].when.kind != When::Kind::every) {
      follow_restart(world, state, last_event_, applied);
      continue;
    }
    // Each application schedules the next one.
    if (applied.empty() || (state.again != next && next <= last_event_))
      applied.push_back(
          {applied.empty() ? state.applied_at : next, kNever, state.hosts, affects_any(state, state.hosts)});
    next = state.again;
    for (; first_open < applied.size(); ++first_open) {
      Application& oldest = applied[first_open];
      const bool ended = state.active ? oldest.per_host && !affects_any(state, oldest.hosts) : state.ended != kNever;
      if (!ended) break;
      oldest.end = state.ended == kNever ? last_event_ : std::max(last_event_, state.ended);
    }
  }
  last_event_ = next_event;
}

std::vector<FaultSeries::Application> FaultSeries::applications(const View& view, std::size_t entry) const {
  const EntryState& state = view.timeline().entries[entry];
  if (state.applied_at == kNever) return {};
  if (view.scenario().timeline[entry].when.kind == When::Kind::every) return repeated_.at(entry).applications;
  // Such a fault ends with its last message, unless the timeline releases the held messages later.
  if (const Entry& fault = view.scenario().timeline[entry]; has_message_count(fault) &&
                                                            !repeated_.at(entry).applications.empty() &&
                                                            (fault.is<verbs::Drop>() || state.ended == kNever))
    return repeated_.at(entry).applications;
  return {{state.applied_at, state.ended, state.hosts}};
}

}  // namespace kafkasim::sim
