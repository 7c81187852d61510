// Compares the first rerun of a change, which has the original seed, with the original run.
#pragma once

#include "sim/advice/reruns/remedy.hpp"
#include "sim/advice/reruns/what_if_run.hpp"

namespace kafkasim::sim {

/// The trend is that of the expectation, if the symptom has one.
RemedyEffect effect_of(const Proposal& proposal, const Symptom& symptom, const Result& before, const WhatIfRun& after);

}  // namespace kafkasim::sim
