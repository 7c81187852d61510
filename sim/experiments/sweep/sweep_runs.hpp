// Simulates the runs of a sweep, and takes their metrics. It records no facts and no events.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <vector>

#include "sim/experiments/sweep/grid.hpp"
#include "sim/experiments/sweep/run_store.hpp"

namespace kafkasim::sim {

/// The numeric lines of `show`. Each other line gets a warning.
std::vector<SweepMetric> metrics_of(const Scenario& scenario, Diagnostics& diagnostics);
/// The figures that the summary can have. With a numeric line of `show`, they are only the harms to records.
std::vector<SweepMetric> figure_metrics_of(const Scenario& scenario);

/// Runs the scenario with a seed. The caller sets the cell of the record. Throws RunStopped for Ctrl-C, --timeout and
/// --max-events.
RunRecord simulate_run(const Scenario& scenario, std::uint64_t seed);

/// The numbers of the selected tasks. A task of one run is left out if that run is stored.
std::vector<std::uint32_t> open_tasks(const SweepDefinition& sweep,
                                      const std::function<bool(std::size_t task)>& selected,
                                      const std::function<bool(std::size_t run)>& stored);

/// Simulates the runs of the selected tasks that the store lacks, on `jobs` threads, and adds each as soon as it ends.
/// A terminal gets a progress bar. Throws RunStopped like simulate_run().
void simulate_missing_runs(const SweepGrid& grid, const std::function<bool(std::size_t task)>& selected,
                           std::size_t jobs, RunStore& store, const Terminal& terminal);

}  // namespace kafkasim::sim
