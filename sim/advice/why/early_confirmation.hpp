// Uses an idle core during the first run of a long scenario, to shorten the wait for the answer.
//
// A fix of a long scenario is confirmed by a whole rerun, which has the full load and takes as long as the first run.
// This class starts a focused run, which leaves out the load while the cluster is healthy. The focused run ends much
// earlier and usually has the same symptom. The whole rerun with the most promising change can therefore begin before
// the first run has ended.
#pragma once

#include <atomic>
#include <functional>
#include <memory>
#include <optional>

#include "sim/advice/reruns/reruns.hpp"
#include "sim/common/util/thread.hpp"

namespace kafkasim::sim {

class EarlyConfirmation {
 public:
  /// Returns the symptom that the user asks about. The background thread calls this function.
  using SymptomChoice = std::function<std::optional<Symptom>(const Result&)>;

  /// Starts nothing if the plan has only one thread, or if the reruns of the scenario cannot be focused.
  EarlyConfirmation(WhatIfPlan plan, std::shared_ptr<const Scenario> scenario, SymptomChoice choose);
  EarlyConfirmation(const EarlyConfirmation&) = delete;
  EarlyConfirmation& operator=(const EarlyConfirmation&) = delete;
  ~EarlyConfirmation();

  /// Stops the focused run. Returns the reruns that have begun, for Reruns::adopt(), or null if none has. This object
  /// must outlive those reruns.
  std::unique_ptr<Reruns> take();

 private:
  /// Returns nothing if the run is stopped before its end.
  std::optional<Result> run_focused(const Scenario& scenario) const;
  void run_in_background(const WhatIfPlan& plan, const std::shared_ptr<const Scenario>& scenario,
                         const SymptomChoice& choose);

  std::atomic<bool> is_stopped_ = false;
  std::optional<Result> focused_result_;
  std::unique_ptr<Reruns> reruns_;
  std::optional<Thread> thread_;  // the last member, so that the thread ends before the other members do
};

}  // namespace kafkasim::sim
