#include "sim/commands/whatif/shared_beginning.hpp"

#include <iterator>
#include <utility>

#include "sim/commands/whatif/entries.hpp"
#include "sim/run/world/observers.hpp"

namespace kafkasim::sim {
namespace {

constexpr Duration kNotInTime = std::chrono::hours{24 * 365 * 100};

std::shared_ptr<const Scenario> with_entry_at(const Scenario& scenario, std::size_t entry, Duration at) {
  auto moved = std::make_shared<Scenario>(scenario);
  moved->timeline[entry].when.at = {at, at};
  return moved;
}

}  // namespace

SharedBeginning::SharedBeginning(std::shared_ptr<const Scenario> scenario, const TrialBound& bound)
    : scenario_{std::move(scenario)}, bound_{bound} {
  Simulation run{scenario_};
  run.leave_out_latency_parts();
  LagMeter lag{run.world()};
  stages_.emplace(kStart, Stage{std::move(run), std::move(lag)});
}

SharedBeginning SharedBeginning::waiting_for(const Scenario& scenario, std::size_t entry, const TrialBound& bound) {
  return SharedBeginning{with_entry_at(scenario, entry, kNotInTime), bound};
}

void SharedBeginning::advance(Stage& stage, Instant at) {
  ObserverList observers;
  observers.add(stage.lag);
  stage.run.observe(&observers);
  while (stage.run.next_at() < at && stage.run.step()) {
  }
  stage.run.observe(nullptr);
}

SharedBeginning::Stage SharedBeginning::before(Instant at) {
  const auto last = std::prev(stages_.upper_bound(at));
  if (last->first == at) return last->second;
  Stage stage = last->second;
  advance(stage, at);
  return stages_.emplace(at, std::move(stage)).first->second;
}

TriedRun SharedBeginning::without(std::size_t entry, Instant at, const Complaint& complaint) {
  Stage stage = before(at);
  auto quiet = std::make_shared<Scenario>(*scenario_);
  be_quiet(quiet->timeline[entry]);
  stage.run.change_entry(std::move(quiet), entry);
  return finish_run(stage.run, stage.lag, complaint, bound_);
}

TriedRun SharedBeginning::struck(std::size_t entry, Instant at, const Complaint& complaint) {
  Stage stage = before(at);
  stage.run.strike(with_entry_at(*scenario_, entry, at - kStart), entry);
  return finish_run(stage.run, stage.lag, complaint, bound_);
}

}  // namespace kafkasim::sim
