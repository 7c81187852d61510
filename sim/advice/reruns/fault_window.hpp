// Finds the window of injection times in which a fault causes a symptom, by moving the fault earlier and later.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/advice/reruns/rerun_plan.hpp"

namespace kafkasim::sim {

struct FaultWindow {
  std::string fault;        // as entry_text() names it
  Instant original_time{};  // the injection time in the scenario
  Instant from{}, to{};     // the fault causes the symptom if it is injected in this interval
};

/// The window of the last fault with a fixed time that the symptom depends on. Returns nothing if there is no such
/// fault or the search did not finish. `before` is the result of the original run. `needed` names the entries
/// without which the symptom does not occur. If it is empty, any fault qualifies.
std::optional<FaultWindow> find_fault_window(const WhatIfPlan& plan, const Result& before, const Symptom& symptom,
                                             const std::vector<std::string>& needed, Instant symptom_time);

}  // namespace kafkasim::sim
