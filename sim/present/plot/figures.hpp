// Words the figures above a panel, such as "lag, peak: 1,200".
#pragma once

#include <string>
#include <vector>

#include "sim/present/plot/plot_table.hpp"

namespace kafkasim::sim {

/// What distinguishes the lines of a row within a run.
struct LineVariety {
  bool clients = false, quantities = false;

  explicit LineVariety(const PlotRow& row) {
    for (const DataLine& a : row.lines)
      for (const DataLine& b : row.lines) {
        quantities = quantities || (a.quantity != b.quantity && !a.secondary && !b.secondary);
        clients = clients ||
                  (a.run == b.run && (a.quantity == b.quantity || row.shape == Shape::total) && a.client != b.client);
      }
  }
};

/// Returns the end of the start-up that the figure of the line leaves out, or 0.
double omitted_start_up(const PlotRow& row, const DataLine& line, const RunData& run);
/// Returns the number that a reader would look for on the line, or "". `has_columns`: the row has several panels.
std::string figure_of(const PlotRow& row, const DataLine& line, const RunData& run, bool has_columns);
/// Joins the items with semicolons, in lines of at most `width` ems. An item that is too long breaks between its words.
std::vector<std::string> wrapped_items(const std::vector<std::string>& items, double width);
/// Joins the figures of a panel in lines of at most `width` ems.
std::vector<std::string> figure_notes(std::vector<std::string> figures, double width);

}  // namespace kafkasim::sim
