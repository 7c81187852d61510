// Selects the figures that a sweep reports, and gives them the labels and the number format of the summary of a run.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "sim/experiments/sweep/sweep_summary.hpp"
#include "sim/present/terminal/table_lines.hpp"

namespace kafkasim::sim {

struct FigureSelection {
  std::vector<std::size_t> rows;   // indexes of metrics, in the order of the summary
  std::vector<std::string> notes;  // sentences that name the other rows of the summary
};

/// The rows of the summary that differ between the cells or that count a harm. With `show`, they are the harms that
/// differ and that no line of `show` has. With `all_rows`, they are all rows that the summary has in some run.
FigureSelection select_figures(const SweepDefinition& sweep, const SweepSummary& summary, bool all_rows = false);

/// The metrics that get a table of their own, which are usually the lines of `show`.
bool has_own_table(const SweepMetric& metric);

/// The label of a figure, with its client if several have the figure. Any other metric has only its name.
std::string metric_label(const SweepDefinition& sweep, const SweepMetric& metric);
/// A figure has its unit. Any other metric has only the number.
std::string metric_value_text(const SweepMetric& metric, double value);

/// A table with the mean of each of these metrics in each cell. `plain` is as for measurement_data().
PrintedTable table_of_means(const SweepDefinition& sweep, const SweepSummary& summary,
                            const std::vector<std::size_t>& metrics, bool plain);

/// The table of `--table`: the lines of `show`, the share of failed runs, and the figures.
PrintedTable exported_sweep_table(const SweepDefinition& sweep, const SweepSummary& summary, bool all_rows, bool plain);

}  // namespace kafkasim::sim
