// Reads the results of releases that stored neither `reactions` nor the `type` of a finding. It derives both from the
// ids of the stored messages, which no other code of the plots may read. Those ids are fixed, so a new kind of reaction
// needs no change here.
#pragma once

#include <vector>

#include "sim/present/plot/reactions.hpp"
#include "sim/present/plot/run_data.hpp"
#include "sim/record/result/finding_type.hpp"

namespace kafkasim::sim {

/// The changes of leaders come first, in the order of time.
std::vector<Reaction> reactions_of_older_result(const RunData& run);
/// It is `none` for the types that no plot draws.
FindingType type_of_older_finding(const JsonValue& finding);

}  // namespace kafkasim::sim
