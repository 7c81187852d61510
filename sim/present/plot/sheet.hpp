// A picture, laid out: a panel for each run, one below the other, on one scale, with the timeline's marks through all
// of it. plots/panels.gp draws it from columns.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "sim/present/plot/axis.hpp"
#include "sim/present/plot/marks.hpp"

namespace kafkasim::sim {

/// Files that a script reads, by name.
using Sheet = std::map<std::string, std::string>;

/// A picture to draw: plots/NAME.gp makes NAME.svg and NAME.png of it.
struct Picture {
  std::string name;
  Sheet sheet;
};

/// `kind` and `colour` are numbers that the picture's script gives a look.
struct Curve {
  struct Point {
    double x = 0, y = 0;  // y NaN: the curve is interrupted
  };
  int kind = 1, colour = 1;
  std::vector<Point> points;
};

/// An upright stroke.
struct Bar {
  double x = 0, from = 0, to = 0;
  int colour = 1;
};

struct Box {
  double left = 0, right = 0, bottom = 0, top = 0;
  int colour = 1;
};

struct Word {
  double x = 0, y = 0;
  std::string text;
};

struct Panel {
  std::string title;  // "" = none
  std::vector<Mark> marks;
  std::vector<Curve> curves;
  std::vector<Bar> bars;
  std::vector<Box> boxes;
  std::vector<Word> words;
  std::vector<Tick> rows;  // names on a vertical axis of its own from 0 (top) to `height`, instead of the common one
  double height = 0;       // lines of text; 0: what is left
};

struct LegendEntry {
  int kind = 1, colour = 1;
  std::string text;
};

struct Chart {
  std::string heading, horizontal, vertical, remark;  // "" = none
  std::vector<Panel> panels;
  std::vector<LegendEntry> legend;
  Axis x, y;
};

Sheet lay_out(const Chart& chart);

}  // namespace kafkasim::sim
