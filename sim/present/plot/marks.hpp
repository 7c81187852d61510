// Reads the timeline entries of a run, which the plots over time show as bands and lines.
#pragma once

#include <string>
#include <vector>

#include "sim/present/plot/columns.hpp"

namespace kafkasim::sim {

struct Mark {
  double begin = 0, end = 0;  // seconds
  bool fault = false;         // a fault is drawn as a band, any other entry as a line at `begin`
  std::string label;
  std::string short_label{};  // may be empty
  std::string verb{};
  std::vector<std::string> hosts{};
  friend bool operator==(const Mark&, const Mark&) = default;
};

/// Reads series/faults.csv. An entry without an end lasts until `last`, the end of the run. A rolling restart
/// gives a mark for each process.
std::vector<Mark> read_marks(const Csv& faults, double last);

}  // namespace kafkasim::sim
