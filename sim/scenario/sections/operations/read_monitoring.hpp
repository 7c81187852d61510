// Reads the section `monitoring`.
#pragma once

#include "sim/scenario/sections/section.hpp"

namespace kafkasim::sim {

/// Call it after the topics have been read. `top` is the top level of the file.
void read_monitoring(Context& context, const SectionReader& top, Scenario& scenario);

}  // namespace kafkasim::sim
