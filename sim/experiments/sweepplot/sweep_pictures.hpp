// Selects the pictures of a sweep from its axes and results, and names and orders them.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/experiments/sweepplot/sweep_charts.hpp"

namespace kafkasim::sim {

inline constexpr std::size_t kMaxSweepPictures = 60;

struct SweepPictures {
  std::optional<Slide> overview;   // a boundary search and a sweep of one cell have none
  std::vector<SweepChart> charts;  // the main result first
  std::vector<std::string> notes;  // for the user: what has no picture, and why
};

SweepPictures pictures_of(const SweepEstimates& estimates);

}  // namespace kafkasim::sim
