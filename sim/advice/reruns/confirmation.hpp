// The further reruns of a change that has helped: a longer run, other targets of the faults, and extra seeds.
#pragma once

#include <optional>
#include <vector>

#include "sim/advice/reruns/remedy.hpp"
#include "sim/advice/reruns/reruns.hpp"

namespace kafkasim::sim {

/// The runs without a change of the extra seeds that show the symptom. The first change that helps needs them.
using AffectedSeeds = std::optional<std::vector<const WhatIfRun*>>;

/// Gives each proposal its first verdict, and confirms those that help. Returns the remedies in the same order. The
/// calls for one symptom share `seeds`.
std::vector<Remedy> try_changes(Reruns& reruns, const std::vector<Proposal>& proposals, AffectedSeeds& seeds);

}  // namespace kafkasim::sim
