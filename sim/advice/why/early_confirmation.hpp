// Uses an idle core during the first run of a long scenario. A focused run ends much earlier, and usually has the same
// problem. The whole run that confirms the first change can then begin before the first run has ended.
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
  /// Returns the symptom that the user asks about. Another thread calls it.
  using SymptomChoice = std::function<std::optional<Symptom>(const Result&)>;

  /// It begins nothing if the plan has only one thread, or if the reruns of the scenario cannot be focused.
  EarlyConfirmation(WhatIfPlan plan, std::shared_ptr<const Scenario> scenario, SymptomChoice choose);
  EarlyConfirmation(const EarlyConfirmation&) = delete;
  EarlyConfirmation& operator=(const EarlyConfirmation&) = delete;
  ~EarlyConfirmation();

  /// Stops the focused run. Returns the reruns that it has led to, or null. They are for Reruns::adopt(), and this
  /// object must outlive them.
  std::unique_ptr<Reruns> take();

 private:
  void guess(const WhatIfPlan& plan, const std::shared_ptr<const Scenario>& scenario, const SymptomChoice& choose);

  std::atomic<bool> is_stopped_ = false;
  std::optional<Result> focused_;
  std::unique_ptr<Reruns> reruns_;
  std::optional<Thread> thread_;  // the last member, so that it ends first
};

}  // namespace kafkasim::sim
