// What the timeline did, as marks in a picture: bands and lines, and labels above that do not run over each other.
#pragma once

#include <string>
#include <vector>

#include "sim/present/plot/columns.hpp"

namespace kafkasim::sim {

struct Mark {
  double begin = 0, end = 0;  // seconds
  bool fault = false;         // a band; else a line at the beginning
  std::string label;
  friend bool operator==(const Mark&, const Mark&) = default;
};

/// Of series/faults.csv; what never ended ends with the run, at `last`.
std::vector<Mark> read_marks(const Csv& faults, double last);

/// A text beside a thin line that comes up from its mark.
struct MarkLabel {
  double at = 0;      // where the line stands: share of the picture's width
  int row = 0;        // of its first line; 0 is next to the curves
  bool left = false;  // the text ends at the line; else it begins there
  std::string text;
};

struct MarkLabels {
  std::vector<MarkLabel> labels;
  int rows = 0;
  std::size_t without = 0;  // marks for whose labels there is no room
};

/// `last`: seconds that the width shows; `width`: in ems of the labels' font. Faults get their labels first. The work
/// grows with the number of marks, not with its square.
MarkLabels place_labels(const std::vector<Mark>& marks, double last, double width, int rows);

}  // namespace kafkasim::sim
