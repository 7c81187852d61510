// `review --fix`: searches for the fewest changes with which a design meets its goals.
//
// The search repairs the most serious failure, and repeats that until the failed runs that it knows pass. It then drops
// each change that these runs do not need. A whole review and one with new seeds follow. Each new failure starts
// the search again. All decisions depend only on the results of runs, and not on their order in time.
#pragma once

#include "sim/advice/review/fix/design_trials.hpp"
#include "sim/advice/review/fix/review_fix.hpp"

namespace kafkasim::sim {

/// `review` has one design, and its rows have the runs of these seeds.
ReviewFix find_fix(Review& review, SeedRange seeds, const FixRunner& runner);

}  // namespace kafkasim::sim
