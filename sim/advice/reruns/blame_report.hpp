// Turns the reruns without timeline entries into sentences, such as "Without the crash, the problem does not occur."
#pragma once

#include <vector>

#include "sim/advice/reruns/blame.hpp"

namespace kafkasim::sim {

/// The statements name first the entries that the symptom needs, then the effects of single entries, and then the
/// effects of several entries together.
///
/// A user would take a single named fault for the only cause. So if any entry gets a statement, each fault gets one.
/// For the same reason, there are no statements if the rerun without one of the faults did not finish.
Blame report_blame(const Scenario& scenario, const Symptom& symptom, const Finding& finding,
                   const std::vector<EntryEffect>& effects);

}  // namespace kafkasim::sim
