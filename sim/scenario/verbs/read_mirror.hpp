// Reads the section `mirror`, and checks the timeline entries that concern the mirror or the second cluster.
#pragma once

#include "sim/scenario/sections/context.hpp"

namespace kafkasim::sim {

/// Call it after the topics and clients are read, and before the timeline. `node` is null without a mirror.
void read_mirror(Context& context, const Node* node, Scenario& scenario);
/// Call it after the timeline and `show` are read. It also adds the mirror's rows of the summary to `show`.
void complete_mirror(Context& context, Scenario& scenario);

}  // namespace kafkasim::sim
