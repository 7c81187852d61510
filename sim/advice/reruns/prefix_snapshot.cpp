#include "sim/advice/reruns/prefix_snapshot.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "sim/run/world/observers.hpp"

namespace kafkasim::sim {
namespace {

constexpr Duration kAfterAnyRun = std::chrono::hours{24 * 365 * 100};

std::shared_ptr<const Scenario> rescheduled(const Scenario& scenario, std::size_t entry, Duration at) {
  auto moved = std::make_shared<Scenario>(scenario);
  moved->timeline[entry].when.at = {at, at};
  return moved;
}

// How a run skips idle time depends on its next timeline entry. Runs with other entries cannot share that part.
bool has_skipped(const Simulation& run) { return run.world().skipped > Duration{}; }

}  // namespace

PrefixSnapshot::PrefixSnapshot(std::shared_ptr<const Scenario> scenario, const RunBudget& budget)
    : scenario_{std::move(scenario)}, budget_{budget} {
  Simulation run{scenario_};
  run.leave_out_latency_parts();
  LagMeter lag{run.world()};
  snapshots_.emplace(kStart, Snapshot{std::move(run), std::move(lag)});
}

PrefixSnapshot PrefixSnapshot::waiting_for(const Scenario& scenario, std::size_t entry, const RunBudget& budget) {
  return PrefixSnapshot{rescheduled(scenario, entry, kAfterAnyRun), budget};
}

void PrefixSnapshot::advance(Snapshot& snapshot, Instant at) {
  ObserverList observers;
  observers.add(snapshot.lag);
  snapshot.run.observe(&observers);
  while (!has_skipped(snapshot.run) && snapshot.run.next_at() < at && snapshot.run.step()) {
  }
  snapshot.run.observe(nullptr);
}

PrefixSnapshot::Snapshot PrefixSnapshot::before(Instant at) {
  const auto last = std::prev(snapshots_.upper_bound(at));
  if (last->first == at) return last->second;
  Snapshot snapshot = last->second;
  advance(snapshot, at);
  if (has_skipped(snapshot.run)) return snapshots_.begin()->second;
  return snapshots_.emplace(at, std::move(snapshot)).first->second;
}

WhatIfRun PrefixSnapshot::with_entry_at(std::size_t entry, Instant at, const Symptom& symptom) {
  // The replication delay before a crash is at most twice the end of its range.
  Snapshot snapshot = before(std::max(kStart, at - 2 * scenario_->cluster.host.replication_delay.high));
  snapshot.run.schedule_dormant_entry(rescheduled(*scenario_, entry, at - kStart), entry);
  return finish_what_if(snapshot.run, snapshot.lag, symptom, budget_);
}

}  // namespace kafkasim::sim
