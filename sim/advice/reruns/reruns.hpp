// Runs the reruns for one symptom in a pool of threads, and keeps their results, so that each one runs at most once.
// A rerun repeats the original run with a difference, such as a changed setting or another seed.
//
// Two mechanisms use idle threads to save time. Neither changes a result.
// - Prefetching: a caller announces the reruns that it will probably ask for.
// - Speculative reruns: while the original run of a long scenario is still in progress, EarlyConfirmation predicts the
//   symptom, and starts a rerun for it in a Reruns object of its own. The object for the real symptom then adopts that
//   object, and reuses its results if the prediction was right.
#pragma once

#include <atomic>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "sim/advice/reruns/rerun_plan.hpp"
#include "sim/common/util/task_pool.hpp"

namespace kafkasim::sim {

/// Only one thread may use an object.
class Reruns {
 public:
  /// `original` is the result of the scenario `unchanged`, and must outlive the object.
  Reruns(WhatIfPlan initial_plan, std::shared_ptr<const Scenario> unchanged, const Result& original, Symptom asked);
  Reruns(const Reruns&) = delete;
  Reruns& operator=(const Reruns&) = delete;
  /// Cancels the prefetched and the speculative reruns that have not finished.
  ~Reruns();

  /// These two functions describe a rerun with the original seed. They do not start it.
  Rerun with(const Proposal& proposal) const {
    return {.change = proposal.change, .prerequisite = proposal.prerequisite, .seed = plan.seed};
  }
  Rerun without_change() const { return {.seed = plan.seed}; }

  /// Runs the reruns, charges their work to the search budget, and returns their results in the same order. A result is
  /// null if the scenario is invalid with that rerun's change. Throws RunStopped.
  std::vector<const WhatIfRun*> get_all(const std::vector<Rerun>& reruns);
  const WhatIfRun* get(const Rerun& rerun) { return get_all({rerun}).front(); }
  /// Prefetches: idle threads begin these reruns. The search budget is charged only when get_all() asks for them.
  void prefetch(const std::vector<Rerun>& reruns);
  /// Chooses the symptom's metric, using the rerun without a change. Each rerun measures all possible metrics, so other
  /// reruns can start before this choice.
  void choose_metric();
  /// Takes over speculative reruns, or cancels them if they measure another symptom. `speculative` may be null. Its
  /// scenario must be that of this object, and must have a duration. Call this function before the first rerun.
  void adopt(std::unique_ptr<Reruns> speculative);

  // A caller may change these members at any time. A rerun that has started keeps the values that it started with.
  WhatIfPlan plan;
  std::shared_ptr<const Scenario> scenario;  // without any change
  const Result* before;                      // the run that the reruns are compared with
  Symptom symptom;

 private:
  /// What a thread of the pool needs for one rerun. It has copies of the public members, because those can change.
  struct Job {
    Rerun rerun;
    RunBudget budget;
    WhatIfPlan plan;
    std::shared_ptr<const Scenario> unchanged;
    Symptom symptom;
  };
  struct StartedRerun {
    TaskPool::TaskPtr task{};
    std::uint64_t event_limit = 0;
    std::optional<WhatIfRun> run{};  // the task sets it, unless the scenario is invalid
    bool is_charged = false;         // the search budget has counted its work
  };

  RunBudget budget_of(const Rerun& rerun) const;
  /// Adds the rerun to the pool. If the rerun was added before, the call can only raise its urgency.
  void start(const Rerun& rerun, const RunBudget& budget, TaskPool::Urgency urgency);
  /// Runs in a thread of the pool. Returns nothing if the scenario is invalid with the change.
  std::optional<WhatIfRun> execute(const Job& job) const;
  /// Waits for a rerun that has started, and rethrows the exception of its task.
  StartedRerun& wait_for(const Rerun& rerun);
  void charge_search_budget(StartedRerun& started);
  void stop();

  bool measures_same_as(const Reruns& other) const;
  /// The adopting object calls this function on the speculative one. It waits for the rerun, and returns null if the
  /// rerun was never started or has no complete result.
  const WhatIfRun* wait_for_speculative_result(const Rerun& rerun);

  std::unique_ptr<Reruns> speculative_;  // null unless adopt() has accepted an object
  std::vector<RerunMetric> possible_metrics_;
  std::map<Rerun, StartedRerun> started_;
  std::atomic<bool> is_stopped_ = false;
  TaskPool pool_;  // the last member, so that its threads end first
};

}  // namespace kafkasim::sim
