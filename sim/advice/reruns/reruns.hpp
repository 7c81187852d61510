// The reruns for one symptom. They run side by side, and each one runs at most once.
#pragma once

#include <atomic>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "sim/advice/reruns/rerun_plan.hpp"
#include "sim/common/util/task_pool.hpp"

namespace kafkasim::sim {

/// Only one thread may use an object. A rerun copies the public members when it is first named, so they can change.
class Reruns {
 public:
  /// `run` is the result of `unchanged`, and must outlive the object.
  Reruns(WhatIfPlan effort, std::shared_ptr<const Scenario> unchanged, const Result& run, Symptom asked);
  Reruns(const Reruns&) = delete;
  Reruns& operator=(const Reruns&) = delete;
  /// Stops the reruns that were only expected.
  ~Reruns();

  /// The reruns with the original seed.
  Rerun with(const Proposal& proposal) const { return {proposal.change, proposal.prerequisite, plan.seed}; }
  Rerun without_change() const { return {.seed = plan.seed}; }

  /// Waits for the results. One is null if the scenario is invalid with its change. Throws RunStopped.
  std::vector<const WhatIfRun*> get_all(const std::vector<Rerun>& reruns);
  const WhatIfRun* get(const Rerun& rerun) { return get_all({rerun}).front(); }
  /// Lets idle threads begin reruns that will probably be needed. That changes no result and spends no budget.
  void expect(const std::vector<Rerun>& reruns);
  /// Gives the symptom its metric, from the rerun without a change. Each rerun measures all possible metrics, so the
  /// others need not wait for this one.
  void choose_metric();
  /// Uses the results of the reruns that `guess` has begun, or stops them if they measure something else. That changes
  /// no result. `guess` has the same scenario, which has a duration. Call it before the first rerun.
  void adopt(std::unique_ptr<Reruns> guess);

  WhatIfPlan plan;
  std::shared_ptr<const Scenario> scenario;
  const Result* before;
  Symptom symptom;

 private:
  struct StartedRerun {
    TaskPool::TaskPtr task{};
    std::uint64_t most_events = 0;
    std::optional<WhatIfRun> run{};  // the task sets it, unless the scenario is invalid
    bool is_paid = false;            // the budget has counted its work
  };

  void start(const Rerun& rerun, TaskPool::Urgency urgency);
  RunBudget budget_of(const Rerun& rerun) const;
  void stop();
  /// For the guess: waits for a rerun that it has started. It is null if there is none, or if that one has no result.
  const WhatIfRun* finished(const Rerun& rerun);

  std::unique_ptr<Reruns> guess_;
  std::vector<RerunMetric> metrics_;
  std::map<Rerun, StartedRerun> started_;
  std::atomic<bool> is_stopped_ = false;
  TaskPool pool_;  // the last member, so that its threads end first
};

}  // namespace kafkasim::sim
