// Finds the problems that are due to compression, from the CPU time that the processes spent on it.
#pragma once

#include "sim/analysis/causes/analyzer.hpp"

namespace kafkasim::sim {

/// The samples of waits cannot tell the time of a codec from transport or from other work of a broker. This replaces
/// such a cause if the measured time of a codec explains the finding.
void explain_by_compression(const Analyzer& analyzer, Finding& finding);

/// Blames recompression for a wait in the request queue of a broker whose I/O threads spend much of their time on it.
/// The batches can belong to any producer.
void explain_queue_by_recompression(const Analyzer& analyzer, const WaitChain& chain, Explanation& explanation);

}  // namespace kafkasim::sim
