// Turns the outcome of a scale model's run into estimates, and finds the verdicts that the model could get wrong.
#pragma once

#include <cstddef>
#include <vector>

#include "sim/advice/review/design/design.hpp"
#include "sim/advice/review/reviewed_run.hpp"

namespace kafkasim::sim {

/// Multiplies the counts of records, marks all figures as estimates, and removes those that the model cannot estimate,
/// such as the latencies.
void estimate_full_size(const ScaleModel& model, FaultRun& run);

/// The doubts about a judged run of a scale model. `scenario` is the one that ran.
std::vector<ModelDoubt> doubts_about(const Design& design, const ReviewFault& fault, const Scenario& scenario,
                                     const ReviewedRun& run);

}  // namespace kafkasim::sim
