// Finds the possible causes of a bug. One bug can follow from several errors, and the requests tell them apart.
#pragma once

#include <string>
#include <vector>

#include "sim/apptest/outputs.hpp"
#include "sim/apptest/schedules.hpp"

namespace kafkasim::sim::apptest {

/// Each text states a cause and its cure. The lists begin with the most specific one.
struct Causes {
  std::vector<std::string> shown{};     // the requests of this run or of the runs without faults show these
  std::vector<std::string> possible{};  // these fit the fault, and count only if they fit each run with the bug
  std::string general{};                // it follows from the bug and the client's settings, or it names no cause
};

/// `bug` is one of bug_ids(), and `output` belongs to the application that has it.
Causes causes_of(const std::string& bug, const Output& output, const Schedule& schedule, const Observed& run,
                 const Baseline& baseline);

}  // namespace kafkasim::sim::apptest
