// Chooses the headline of an answer, which is its first sentence, and the causes that belong to that sentence.
//
// The headline states the first of these that applies:
// 1. The failed expectation that the symptom stands for.
// 2. The records at risk, if the symptom is the figure `at_risk`.
// 3. The harm: what has happened to the client, such as the loss of 12 records.
#pragma once

#include "sim/advice/why/answer.hpp"

namespace kafkasim::sim {

/// Sets the answer's `headline`, `harm`, `problem` and `reasons`. For records at risk, the function also sets the cause
/// of Answer::finding. The answer must already have its `symptom`, `amount`, `figure` and `finding`. The argument
/// `finding` points into `result`, or is null if no finding explains the symptom.
void set_headline_and_causes(const Result& result, const Finding* finding, Answer& answer);

}  // namespace kafkasim::sim
