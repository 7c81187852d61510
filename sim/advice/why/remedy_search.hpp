// Searches for the changes that prevent a symptom. Each phase runs only if the earlier ones have left a need for it.
#pragma once

#include <vector>

#include "sim/advice/why/remedy_tests.hpp"

namespace kafkasim::sim {

/// Starts the reruns that each search needs: the one without a change, those without each fault, and those with the
/// changes for the finding's cause. Waits only until the metric that measures the symptom is chosen. Returns false if
/// the reruns have neither a metric nor an expectation to judge.
bool begin_reruns(Reruns& reruns, const Finding& finding);

/// Returns the tested changes that are worth reporting. Call begin_reruns() first. If `finding` has no cause, and the
/// default of a setting prevents the symptom, the search stores that setting in `finding` as its cause.
std::vector<Remedy> find_remedies(Reruns& reruns, Finding& finding, const RemedyListener& listener = {});

}  // namespace kafkasim::sim
