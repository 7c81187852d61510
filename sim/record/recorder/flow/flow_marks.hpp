// Names the records of a flow that did not simply arrive once.
#pragma once

#include "sim/record/recorder/flow/flow_counts.hpp"

namespace kafkasim::sim {

struct Verdict;

/// Classifies the records that have not arrived and are neither lost nor failed, and adds all marks to the flow.
void add_flow_marks(const View& view, const Verdict& verdict, const FlowGrid& grid, FlowCounts& client);

}  // namespace kafkasim::sim
