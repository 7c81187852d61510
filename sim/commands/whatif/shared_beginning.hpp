// Runs that differ in one timeline entry are the same until that entry fires. Their common prefix is simulated once.
#pragma once

#include <cstddef>
#include <map>
#include <memory>

#include "sim/commands/whatif/tried_run.hpp"
#include "sim/record/recorder/lag_meter.hpp"
#include "sim/run/simulation/simulation.hpp"

namespace kafkasim::sim {

/// Belongs to one thread, as copies of a run do: they share what does not change.
class SharedBeginning {
 public:
  explicit SharedBeginning(std::shared_ptr<const Scenario> scenario, const TrialBound& bound = {});
  /// The entry `entry`, whose instant is fixed, strikes at an instant that each run is told.
  static SharedBeginning waiting_for(const Scenario& scenario, std::size_t entry, const TrialBound& bound = {});

  /// The entry, which takes effect at `at`, does nothing.
  TriedRun without(std::size_t entry, Instant at, const Complaint& complaint);
  /// Of waiting_for(): the entry strikes at `at`.
  TriedRun struck(std::size_t entry, Instant at, const Complaint& complaint);

 private:
  struct Stage {
    Simulation run;
    LagMeter lag;
  };
  /// Advances it to the last event before `at`.
  static void advance(Stage& stage, Instant at);
  /// As it stands just before that instant.
  Stage before(Instant at);

  std::shared_ptr<const Scenario> scenario_;
  TrialBound bound_;
  std::map<Instant, Stage> stages_;  // by the instant before which they stand
};

}  // namespace kafkasim::sim
