// The results of `sweep --boundary`: the band over the seeds, and boundary.csv. Between two tried values with the same
// outcome, a seed is assumed to have that outcome too.
#pragma once

#include <iosfwd>
#include <string>

#include "sim/experiments/sweep/sweep_summary.hpp"
#include "sim/present/terminal/terminal.hpp"

namespace kafkasim::sim {

// The store must have the runs of all searches. Otherwise these functions throw OutputError.

/// Fills only the statuses. A run counts as failed only if the expectation of the search fails.
SweepSummary summarize_boundary(const RunStore& store);
/// `scenario` is the file and its --set options, quoted for a shell, for the suggested commands.
std::string boundary_text(const RunStore& store, const std::string& scenario, const Terminal& terminal);
void write_boundary_csv(std::ostream& out, const RunStore& store);

}  // namespace kafkasim::sim
