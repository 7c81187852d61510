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
  std::string words{};   // the label as it is drawn
  bool records = false;  // the lists have the values of records, so a repeated value is marked
};

/// Returns as many rows as fit a slide. A number of `show` gets a row if it differs between the runs, or if another
/// one has the same scale. A list gets a row if it is a line of `show`, or if `expect` lists records.
/// If the rows are `alone` on the slide, more of them fit, and every number gets one.
std::vector<ValueRow> value_rows(const std::vector<RunData>& runs, bool alone = false);

/// Adds a panel with these rows to each column of the chart. Adds nothing if there are no rows. `pitch` is
/// the distance between rows in lines, or 0 for the least that is readable. `pitch` is
/// the distance between rows in lines, or 0 for the least that is readable. `pitch` is
/// the distance between rows in lines, or 0 for the least that is readable.
void add_value_rows(const std::vector<ValueRow>& rows, Chart& chart, double pitch = 0);

}  // namespace kafkasim::sim
