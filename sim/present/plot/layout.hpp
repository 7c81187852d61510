// Lays out a chart: a panel for each run, stacked vertically on one scale, with the marks of the timeline. The result
// is a set of data files that plots/panels.gp draws.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "sim/present/plot/axis.hpp"
#include "sim/present/plot/marks.hpp"

namespace kafkasim::sim {

/// The contents of the data files that a gnuplot script reads, by file name.
using DataFiles = std::map<std::string, std::string>;

/// A plot that is ready to be drawn. The script plots/NAME.gp produces NAME.svg and NAME.png.
struct Plot {
  std::string name;
  DataFiles data_files;
};

/// The coordinates of all shapes are in the units of the axes. The plot's script maps `kind` and `colour` (see Palette)
/// to a line style.
struct Curve {
  struct Point {
    double x = 0, y = 0;  // a NaN in y makes a gap in the curve
  };
  int kind = 1, colour = 1;
  std::vector<Point> points;
};

/// A vertical line segment.
struct Bar {
  double x = 0, from = 0, to = 0;
  int colour = 1;
};

struct Box {
  double left = 0, right = 0, bottom = 0, top = 0;
  int colour = 1;
};

struct TextLabel {
  double x = 0, y = 0;
  std::string text;
};

struct Panel {
  std::string title;  // may be empty
  std::vector<Mark> marks;
  std::vector<Curve> curves;
  std::vector<Bar> bars;
  std::vector<Box> boxes;
  std::vector<TextLabel> labels;
  std::vector<Tick> rows;  // labels of the panel's own vertical axis, from 0 at the top to `height`; empty for Chart::y
  double height = 0;       // in lines of text; panels with 0 share the remaining height
};

struct LegendEntry {
  int kind = 1, colour = 1;
  std::string text;
};

struct Chart {
  std::string heading, x_label, y_label;  // each may be empty
  std::string remark;                     // a small note, such as "the 10 longest"; may be empty
  std::vector<Panel> panels;
  std::vector<LegendEntry> legend;
  Axis x, y;
};

/// Returns the data files from which plots/panels.gp draws the chart.
DataFiles lay_out(const Chart& chart);

}  // namespace kafkasim::sim
