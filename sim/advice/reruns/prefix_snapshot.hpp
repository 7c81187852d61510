// Runs that differ in one timeline entry are the same until that entry fires. Their common prefix is simulated once.
#pragma once

#include <cstddef>
#include <map>
#include <memory>

#include "sim/advice/reruns/what_if_run.hpp"
#include "sim/record/recorder/lag_meter.hpp"
#include "sim/run/simulation/simulation.hpp"

namespace kafkasim::sim {

/// Keeps snapshots of one run, and continues copies of them with a changed entry. Only one thread may use an object,
/// because copies of a simulation share data.
class PrefixSnapshot {
 public:
  explicit PrefixSnapshot(std::shared_ptr<const Scenario> scenario, const RunBudget& budget = {});
  /// Holds back `entry`, which must have a fixed time, so that with_entry_at() can choose its time for each run.
  static PrefixSnapshot waiting_for(const Scenario& scenario, std::size_t entry, const RunBudget& budget = {});

  /// Runs the scenario with the entry at the time `at`. The object must come from waiting_for().
  WhatIfRun with_entry_at(std::size_t entry, Instant at, const Symptom& symptom);

 private:
  struct Snapshot {
    Simulation run;
    LagMeter lag;
  };
  /// Executes all events before `at`, but stops as soon as the run has skipped idle time.
  static void advance(Snapshot& snapshot, Instant at);
  /// A copy of the run just before `at`. If the run skips idle time before `at`, the copy is of its start instead.
  Snapshot copy_before(Instant at);

  std::shared_ptr<const Scenario> scenario_;
  RunBudget budget_;
  std::map<Instant, Snapshot> snapshots_;  // by time; a snapshot has executed all events before its time
};

}  // namespace kafkasim::sim
