// If the user names no subject, an answer explains only the worst problem of a run. The answer then mentions some other
// problems, each with the subject that would explain it, such as "lost" in `why lost`.
#pragma once

#include <vector>

#include "sim/advice/why/answer.hpp"
#include "sim/advice/why/variant_results.hpp"

namespace kafkasim::sim {

/// The other outages or pauses of the explained client, followed by a few problems of other kinds. `result` is the
/// element of `variants` that `answer` explains. The list is empty if a finding explains a failed expectation.
std::vector<OtherProblem> problems_besides(const VariantResults& variants, const Result& result, const Answer& answer);

}  // namespace kafkasim::sim
