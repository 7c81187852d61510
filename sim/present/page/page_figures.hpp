// The figures of a report's runs, and how the runs compare. The scripts only print them.
#pragma once

#include <cstddef>
#include <vector>

#include "sim/present/files/figure_lines.hpp"

namespace kafkasim::sim {

class JsonWriter;
struct PageRun;

/// Each run has its own page.json, so the runs can be compared only when the report is assembled.
class PageFigures {
 public:
  /// Reads the first `count` runs.
  PageFigures(const std::vector<PageRun>& runs, std::size_t count);

  /// Adds `figures`, `differing` and `changes` to the open object of a run. README.md describes them.
  void write(JsonWriter& json, std::size_t run) const;

 private:
  std::vector<std::vector<FigureValue>> values_;  // by run
  std::vector<FigureLine> lines_;
};

}  // namespace kafkasim::sim
