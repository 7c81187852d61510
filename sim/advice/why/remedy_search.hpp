// Searches for the changes that prevent a symptom. The search begins with the changes for the symptom's cause, and
// tries more general changes only if it has no good fix yet.
#pragma once

#include <vector>

#include "sim/advice/why/remedy_tests.hpp"

namespace kafkasim::sim {

/// Starts the reruns that each search needs: the one without a change, those without each fault, and those with the
/// changes for the finding's cause. Waits only until the metric that measures the symptom is chosen. Returns false if
/// the symptom has neither a metric nor an expectation, so that no rerun could show an improvement.
bool begin_reruns_and_choose_metric(Reruns& reruns, const Finding& finding);

/// Returns the tested changes that are worth reporting. Call begin_reruns_and_choose_metric() first. If `finding` has
/// no cause, and the default of a setting prevents the symptom, the search stores that setting in `finding` as its
/// cause.
std::vector<Remedy> find_remedies(Reruns& reruns, Finding& finding, const RemedyListener& listener = {});

}  // namespace kafkasim::sim
