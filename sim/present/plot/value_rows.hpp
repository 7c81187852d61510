// Draws the values of a scenario's lines in the overview: numbers that can be compared as bars, and lists as rows of
// boxes.
#pragma once

#include <string>
#include <vector>

#include "sim/present/plot/layout.hpp"
#include "sim/present/plot/run_data.hpp"

namespace kafkasim::sim {

/// A line that all runs have. It has either a number or a list for each run.
struct ValueRow {
  std::string label;
  std::string unit{};
  std::vector<double> numbers{};  // NaN for a run without a value
  std::string scale{};            // rows with the same name here share their scale and their colour
  std::vector<std::vector<std::string>> lists{};
};

/// Returns as many rows as fit a slide. A number of `show` gets a row if it differs between the runs, or if another
/// one has the same scale. A list gets a row if it is a line of `show`, or if `expect` lists records.
std::vector<ValueRow> value_rows(const std::vector<RunData>& runs);

/// Adds a panel with these rows to each column of the chart. Adds nothing if there are no rows.
void add_value_rows(const std::vector<ValueRow>& rows, Chart& chart);

}  // namespace kafkasim::sim
