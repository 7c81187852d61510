// Shows the timeline entries in a plot as bands and lines, and places their labels above the panel without overlaps.
#pragma once

#include <string>
#include <vector>

#include "sim/present/plot/columns.hpp"

namespace kafkasim::sim {

struct Mark {
  double begin = 0, end = 0;  // seconds
  bool fault = false;         // a fault is drawn as a band, any other entry as a line at `begin`
  std::string label;
  friend bool operator==(const Mark&, const Mark&) = default;
};

/// Reads series/faults.csv. An entry without an end lasts until `last`, the end of the run.
std::vector<Mark> read_marks(const Csv& faults, double last);

/// A text next to a thin vertical line that rises from its mark.
struct MarkLabel {
  double at = 0;      // position of the line as a fraction of the panel's width
  int row = 0;        // row of the first line of text; row 0 is next to the curves
  bool left = false;  // the text is left of the line instead of right of it
  std::string text;
};

struct MarkLabels {
  std::vector<MarkLabel> labels;
  int rows = 0;
  std::size_t unlabelled = 0;  // marks whose labels do not fit
};

/// Places the labels in at most `rows` rows, those of faults first. The panel shows `last` seconds and is `width` ems
/// of the label font wide. The time is linear in the number of marks.
MarkLabels place_labels(const std::vector<Mark>& marks, double last, double width, int rows);

}  // namespace kafkasim::sim
