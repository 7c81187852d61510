// Searches for remedies. It first tries the changes that fit the cause. It then tries those for the client's waits and
// for the lesser causes, the usual fixes, the defaults of the settings, and pairs of changes, until it has a fix. The
// changes that weaken a guarantee come last.
#pragma once

#include <functional>
#include <vector>

#include "sim/commands/whatif/remedy.hpp"

namespace kafkasim::sim {

/// Gets the results of the changes that were just tested.
using RemedyListener = std::function<void(const std::vector<Remedy>&)>;

/// `before` is the result of the run without a change. `symptom` has its metric. If `finding` has no cause, a
/// setting whose default prevents the symptom becomes its cause.
std::vector<Remedy> find_remedies(const WhatIfPlan& plan, const Result& before, const Symptom& symptom,
                                  const Scenario& scenario, Finding& finding, const RemedyListener& listener = {});

}  // namespace kafkasim::sim
