// Searches for the changes that prevent a symptom. Each phase runs only if the earlier ones have left a need for it.
#pragma once

#include <vector>

#include "sim/advice/why/remedy_tests.hpp"

namespace kafkasim::sim {

/// Begins the reruns that each search needs: those without a change, without each fault, and with the changes for the
/// cause. It returns when the symptom has its metric, or false if the reruns have nothing to measure.
bool begin_reruns(Reruns& reruns, const Finding& finding);

/// If `finding` has no cause, a setting whose default prevents the symptom becomes its cause.
std::vector<Remedy> find_remedies(Reruns& reruns, Finding& finding, const RemedyListener& listener = {});

}  // namespace kafkasim::sim
