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

// How a run skips idle time depends on the time of its next timeline entry. A snapshot after a skip is therefore of no
// use for a run whose entry has another time.
bool has_skipped_idle_time(const Simulation& run) { return run.world().skipped > Duration{}; }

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
  while (!has_skipped_idle_time(snapshot.run) && snapshot.run.next_at() < at)
    if (!snapshot.run.step()) break;
  snapshot.run.observe(nullptr);
}

PrefixSnapshot::Snapshot PrefixSnapshot::copy_before(Instant at) {
  const auto& [latest_time, latest_snapshot] = *std::prev(snapshots_.upper_bound(at));  // the latest one up to `at`
  if (latest_time == at) return latest_snapshot;
  Snapshot snapshot = latest_snapshot;
  advance(snapshot, at);
  if (has_skipped_idle_time(snapshot.run)) return snapshots_.at(kStart);
  snapshots_.emplace(at, std::move(snapshot));
  return snapshots_.at(at);
}

WhatIfRun PrefixSnapshot::with_entry_at(std::size_t entry, Instant at, const Symptom& symptom) {
  // A crash affects the run before it fires: for a short random delay, the broker no longer replicates the records that
  // it acknowledges. That delay is at most twice the upper end of its configured range.
  const Duration longest_delay = 2 * scenario_->cluster.host.replication_delay.high;
  Snapshot snapshot = copy_before(std::max(kStart, at - longest_delay));
  snapshot.run.schedule_dormant_entry(rescheduled(*scenario_, entry, at - kStart), entry);
  return finish_what_if(snapshot.run, snapshot.lag, symptom, budget_);
}

}  // namespace kafkasim::sim
