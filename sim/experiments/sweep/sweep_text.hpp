// The terminal output of `sweep` and `merge`.
#pragma once

#include <string>

#include "sim/experiments/sweep/sweep_summary.hpp"
#include "sim/present/terminal/terminal.hpp"

namespace kafkasim::sim {

/// The title, the size of the sweep and its axes.
std::string plan_text(const SweepDefinition& sweep, const Terminal& terminal);

/// The cells that have no runs, with their reasons. The text is empty if all cells are valid.
std::string invalid_cells_text(const SweepDefinition& sweep, const Terminal& terminal);

/// A table for each line of `show`, the figures, and the outcome of the expectations. With `all_rows`, each row of the
/// summary gets a table too. `scenario` is the file and its --set options, quoted for a shell.
std::string statistics_text(const SweepDefinition& sweep, const SweepSummary& summary, const std::string& scenario,
                            bool all_rows, const Terminal& terminal);

/// The warnings and the runs that did not finish, with the command that repeats the first run of each kind.
std::string run_diagnostics_text(const SweepDefinition& sweep, const SweepSummary& summary,
                                 const std::string& scenario);

/// A command that can be pasted into a shell, wrapped and indented.
std::string command_lines(const std::string& command, const Terminal& terminal);

}  // namespace kafkasim::sim
