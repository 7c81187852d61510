// Tests proposed changes with reruns, in these steps:
// 1. Each change gets a rerun with the original seed, which gives its first verdict.
// 2. A change that helps gets a longer run if it raises a limit, and runs in which the faults strike other targets.
// 3. A change that still helps gets runs with extra seeds, which are seeds other than the original one.
// Steps 2 and 3 can only lower the outcome.
#pragma once

#include <optional>
#include <vector>

#include "sim/advice/reruns/remedy.hpp"
#include "sim/advice/reruns/reruns.hpp"

namespace kafkasim::sim {

/// An affected seed is an extra seed with which the unchanged scenario also shows the symptom. This is the unchanged
/// run of each such seed. It has no value until a change helps, because only then are the seeds searched for.
using AffectedSeeds = std::optional<std::vector<const WhatIfRun*>>;

/// Returns one remedy for each proposal, in the same order. All calls for one symptom should get the same `seeds`, so
/// that the search for them runs only once.
std::vector<Remedy> try_changes(Reruns& reruns, const std::vector<Proposal>& proposals, AffectedSeeds& seeds);

}  // namespace kafkasim::sim
