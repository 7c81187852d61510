// Gives a change its outcome from its first rerun, which has the original seed. confirmation.hpp can lower it later.
#pragma once

#include "sim/advice/reruns/remedy.hpp"
#include "sim/advice/reruns/what_if_run.hpp"

namespace kafkasim::sim {

/// `before` is the original run, and `after` is the rerun with the change.
/// `after` is null if the change was not run, or if the scenario is invalid with it.
Remedy first_verdict(const Proposal& proposal, const Symptom& symptom, const Result& before, const WhatIfRun* after);

}  // namespace kafkasim::sim
