// The warnings of runs on the terminal. The runs are the variants or the seeds of one scenario, and a warning that
// several of them have is shown once.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "sim/present/terminal/summary_text.hpp"

namespace kafkasim::sim {

struct ShownWarning {
  Place place;
  std::string text;
};

std::vector<ShownWarning> shown_warnings(std::span<const Result> runs);

/// For the summary, in the layout of its expectations.
std::string warnings_text(const std::vector<ShownWarning>& warnings, const TextOptions& options);

/// For standard error: a line "FILE:LINE: warning: TEXT" for each.
std::string warning_lines(const std::vector<ShownWarning>& warnings);

}  // namespace kafkasim::sim
