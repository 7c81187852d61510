// `kafkasim shrink`: prints a small scenario that fails in the same way as a given run.
#pragma once

#include <cstddef>

#include "sim/cli/command_line.hpp"

namespace kafkasim::sim {

struct ShrinkOptions {
  WhyOptions run;  // selects the run; `of` names the expectation
  std::size_t max_runs = 2000;
};

/// After Ctrl-C or the timeout, it prints the smallest scenario so far and then throws RunStopped.
int shrink_command(const ShrinkOptions& options, const Terminal& terminal);

}  // namespace kafkasim::sim
