// Finds the problems that are due to compression, from the CPU time that the processes spent on it.
#pragma once

#include "sim/analysis/causes/analyzer.hpp"

namespace kafkasim::sim {

/// The samples of waits cannot tell the time of a codec from transport or from other work of a broker. This replaces
/// such a cause if the measured time of a codec explains the finding.
void explain_by_compression(const Analyzer& analyzer, Finding& finding);

}  // namespace kafkasim::sim
