// Finds the problem that an answer explains.
//
// Result::problems lists the problems that the summary of a run prints. A problem is either a sum, such as all lost
// records of a producer, or a wait. Each part of a wait is one episode, such as one outage, and the longest is first.
#pragma once

#include <optional>

#include "sim/advice/symptoms/symptom.hpp"

namespace kafkasim::sim {

/// The entry of Result::problems that stands for the symptom or for its finding, or null. `finding` may be null.
const Problem* listed_problem(const Result& result, const Symptom& symptom, const Finding* finding);

/// The problem as the answer states it: a wait keeps only the explained episode. `listed` comes from listed_problem().
/// A finding that belongs to no entry, such as a percentile, becomes a problem of its own. Returns nothing if both
/// pointers are null.
std::optional<Problem> explained_problem(const Result& result, const Problem* listed, const Finding* finding);

}  // namespace kafkasim::sim
