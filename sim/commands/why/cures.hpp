// What would have prevented a harm, found by trying: first what fits its cause, then what the file sets by itself.
#pragma once

#include <string>
#include <vector>

#include "sim/commands/whatif/trials.hpp"

namespace kafkasim::sim {

struct Cures {
  std::vector<Trial> trials;
  std::vector<std::string> needed;  // entries of the timeline without which the harm does not come
};

/// If the finding has no cause, a setting whose default prevents the harm becomes its cause.
Cures find_cures(const TrialPlan& plan, const Result& before, const Complaint& complaint, const Scenario& scenario,
                 Finding& finding);

}  // namespace kafkasim::sim
