// Compares the first rerun of a change, which has the original seed, with the original run.
#pragma once

#include "sim/advice/reruns/remedy.hpp"
#include "sim/advice/reruns/what_if_run.hpp"

namespace kafkasim::sim {

/// If the symptom is a failed expectation, the values of that expectation decide RemedyEffect::trend. Otherwise the
/// symptom's metric decides it.
RemedyEffect effect_of(const Proposal& proposal, const Symptom& symptom, const Result& before, const WhatIfRun& after);

}  // namespace kafkasim::sim
