// States the value of a failed expectation in words.
#pragma once

#include <string>

#include "sim/record/result/result.hpp"
#include "sim/scenario/expression/expression.hpp"

namespace kafkasim::sim {

/// The first metric of an expression, or else its first operand.
const Expression& first_metric(const Expression& expression);

/// The first word of the metric's first argument, such as its client. It is empty without arguments.
std::string metric_subject(const Expression& metric);

/// Such as "Acknowledged, then lost (producer checkout): 280." It uses the summary's name of a figure only if that
/// figure has the same value.
std::string measured_text(const Result& result, const ExpectationResult& check);

}  // namespace kafkasim::sim
