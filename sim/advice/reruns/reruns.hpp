// The reruns for one symptom. They run side by side on a queue, and each one runs at most once.
#pragma once

#include <atomic>
#include <condition_variable>
#include <deque>
#include <exception>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <vector>

#include "sim/advice/reruns/what_if_run.hpp"
#include "sim/common/util/thread.hpp"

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

  /// The rerun with the original seed.
  Rerun with(const ConfigChange& change) const { return {change.set, change.prerequisite, plan.seed}; }
  /// Uses the results of the reruns that `guess` has begun, or stops them if they measure something else. That changes
  /// no result. `guess` has the same scenario, which has a duration. Call it before the first rerun.
  void adopt(std::unique_ptr<Reruns> guess);
  /// Lets idle threads begin reruns that will probably be needed. That changes no result and spends no budget.
  void expect(const std::vector<Rerun>& reruns);
  /// Waits for the results. One is null if the scenario is invalid with its change. Throws RunStopped.
  std::vector<const WhatIfRun*> get(const std::vector<Rerun>& reruns);
  /// Gives the symptom its metric, from the rerun without a change. Each rerun measures all possible metrics, so the
  /// others need not wait for this one.
  void choose_metric();

  WhatIfPlan plan;
  std::shared_ptr<const Scenario> scenario;
  const Result* before;
  Symptom symptom;

 private:
  struct Task {
    std::function<std::optional<WhatIfRun>()> work{};  // empty once a thread has taken it
    std::uint64_t most_events = 0;
    std::optional<WhatIfRun> run{};
    std::exception_ptr error{};
    bool is_done = false, is_paid = false;
  };

  Task& enqueue(const Rerun& rerun, bool is_needed);
  void take_tasks();
  void stop();
  /// Waits for a rerun that is on the queue. Null if it is not, or if it has no result. Any thread may call it.
  const WhatIfRun* finished(const Rerun& rerun);

  std::unique_ptr<Reruns> guess_;
  std::vector<std::string> metrics_;
  std::mutex mutex_;
  std::condition_variable changed_;
  std::map<Rerun, Task> tasks_;
  std::deque<Task*> needed_, expected_;
  std::atomic<bool> is_stopped_ = false;
  std::list<Thread> threads_;  // the last member, so that they end first
};

}  // namespace kafkasim::sim
