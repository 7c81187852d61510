// Searches for remedies. It first tries the changes that fit the cause. It then tries those for the client's waits and
// for the lesser causes, the usual fixes, the defaults of the settings, and pairs of changes, until it has a fix. A
// setting that helps in part gets its next usual value. The changes that weaken a guarantee come last.
#pragma once

#include <functional>
#include <vector>

#include "sim/advice/reruns/remedy.hpp"

namespace kafkasim::sim {

/// Gets the results of the changes that were just tested.
using RemedyListener = std::function<void(const std::vector<Remedy>&)>;

/// Begins the reruns that each search needs: those without a change, without each fault, and with the changes for the
/// cause. It returns when the symptom has its metric, or false if the reruns have nothing to measure.
bool begin_reruns(Reruns& reruns, const Finding& finding);

/// If `finding` has no cause, a setting whose default prevents the symptom becomes its cause.
std::vector<Remedy> find_remedies(Reruns& reruns, Finding& finding, const RemedyListener& listener = {});

}  // namespace kafkasim::sim
