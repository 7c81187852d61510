// A run's folder as pictures need it: read once, whichever release wrote it.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "sim/present/plot/columns.hpp"
#include "sim/present/plot/marks.hpp"

namespace kafkasim::sim {

/// A latency distribution (latency/*.hgrm).
struct LatencyCurve {
  struct Point {
    double rank = 0;     // 1 / (1 - percentile)
    double seconds = 0;  // so long at most
  };
  std::string who;
  bool end_to_end = false;  // else from the hand-over to the acknowledgement
  std::vector<Point> points;
};

struct RunData {
  std::string scenario, variant;  // names
  std::string version;            // of the program that wrote it; "" = before they said
  std::string folder;             // relative to what is plotted; "" = itself
  bool told = true;               // its result.json, if it has one, can be read
  double last = 0;                // seconds
  std::vector<Mark> marks;
  Csv lag, throughput, latency, availability, split, pauses;
  std::vector<LatencyCurve> distributions;
};

/// Throws OutputError when it cannot be read.
RunData read_run(const std::filesystem::path& directory, const std::string& folder);

}  // namespace kafkasim::sim
