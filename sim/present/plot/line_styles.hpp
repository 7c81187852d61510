// Turns the lines of a plot into curves, and keeps the legend of the whole picture.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "sim/present/plot/plot_table.hpp"

namespace kafkasim::sim {

/// Each label has one colour in all panels, and no other label has that colour.
class Legend {
 public:
  /// Returns the colour of the label, and adds the label if it is new. `preferred` is 0 for any colour.
  int colour_of(const std::string& label, int kind, int preferred);
  /// A label that needs dashes in one panel gets them in the others too, unless its line lies below another one.
  void apply_dashes(Panel& panel) const;
  const std::vector<LegendEntry>& entries() const { return entries_; }

 private:
  std::vector<LegendEntry> entries_;
};

/// Returns the vertical axis that all panels of the row share.
Axis value_axis(const PlotRow& row);

/// Moves the latencies 0 and HUGE_VAL to the ends of a logarithmic axis.
Points within_axis(Points points, const Axis& y);
/// A line that turns more often than a picture can show would fill an area. Only its peaks remain.
Points without_dense_turns(const Points& points);
/// The points as dots that no line joins.
Curve dots(const Points& points, int kind, int colour);
/// Adds the entry unless the legend has one with its kind and colour.
void add_once(const LegendEntry& entry, std::vector<LegendEntry>& legend);
/// Adds the curve, and a dot for each of its parts that is at most `shortest` long.
void add_curve(Curve curve, double shortest, Panel& panel);
/// Fills the space between two lines that have the same gaps.
void add_band(const Points& lower, const Points& upper, const Area& style, Panel& panel);

/// Adds `lines[index]` of the row to a panel that has its vertical axis. `preferred` is a colour, or 0 for any.
void draw_line(const std::vector<const DataLine*>& lines, std::size_t index, const PlotRow& row,
               const std::string& label, int preferred, Legend& legend, Panel& panel);

}  // namespace kafkasim::sim
