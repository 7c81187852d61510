// Turns the reruns without timeline entries into sentences, such as "Without the crash, the problem does not occur."
#pragma once

#include <vector>

#include "sim/advice/reruns/blame.hpp"

namespace kafkasim::sim {

/// The statements name first the entries that the symptom needs, then the effects of single entries, and then the
/// effects of several entries together. One fault alone would be read as the only cause. So if any entry gets a
/// statement, each fault gets one, and there are no statements if the rerun without a fault did not finish.
Blame report_blame(const Scenario& scenario, const Symptom& symptom, const Finding& finding,
                   const std::vector<EntryEffect>& effects);

}  // namespace kafkasim::sim
