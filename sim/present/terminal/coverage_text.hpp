// The part of a summary that says what a stopped or focused run does not cover.
#pragma once

#include <string>
#include <vector>

#include "sim/present/terminal/summary_text.hpp"

namespace kafkasim::sim {

/// Empty if each run has covered its whole scenario.
std::string coverage_text(const std::vector<Result>& variants, const TextOptions& options);

}  // namespace kafkasim::sim
