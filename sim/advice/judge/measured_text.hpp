// States the value of a failed expectation in words.
#pragma once

#include <string>

#include "sim/record/result/result.hpp"
#include "sim/scenario/expression/expression.hpp"

namespace kafkasim::sim {

/// The leftmost operand of an expression, which is usually a metric. For `max(lag(billing))`, it is `lag(billing)`.
const Expression& leftmost_operand(const Expression& expression);

/// The first word of the metric's first argument, such as its client. The word is empty if there are no arguments.
std::string metric_subject(const Expression& metric);

/// A sentence with the measured value, such as "Acknowledged, then lost (producer checkout): 280." The sentence uses
/// the label of a figure in the run's summary only if that figure has the same value as the check.
std::string measured_text(const Result& result, const ExpectationResult& check);

}  // namespace kafkasim::sim
