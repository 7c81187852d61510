// `review --fix`: searches for the fewest changes with which a design meets its goals.
//
// A failure is a goal that one run fails. A row is one fault of the review, with a run for each seed. The phases are:
// 1. Repair: add a change for the most serious failure, until all known failures are repaired. If no change helps, give
//    up that goal of that row.
// 2. Second attempt: return to phase 1 once for each goal that was given up, because the changes added since then
//    may help.
// 3. Drop each change that no known failure needs.
// 4. Confirm: review the changed design. All rows get the original seeds and some new ones. The rows that recover
//    slowly also get the following seeds, which are called further seeds. A new failure leads back to phase 1.
//
// All decisions depend only on the results of the runs, and not on the order in which the runs finish.
#pragma once

#include "sim/advice/review/fix/design_trials.hpp"
#include "sim/advice/review/fix/review_fix.hpp"

namespace kafkasim::sim {

/// `review` must have one design, whose rows have been run with `seeds`.
ReviewFix find_fix(Review& review, SeedRange seeds, const FixRunner& runner);

}  // namespace kafkasim::sim
