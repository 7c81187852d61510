// Confidence intervals at the 95 % level. The unit of every sample is a run.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "sim/common/text/number_format.hpp"

namespace kafkasim::sim {

/// A recovery time that was not reached, in milliseconds like the other times of a sweep.
inline constexpr double kNotRecoveredMillis = static_cast<double>(kNotRecoveredTime / 1ms);

struct ConfidenceInterval {
  double low = 0, high = 0;
};

struct SampleSummary {
  std::size_t count = 0;  // the other members have a meaning only if this is above 0
  double mean = 0, min = 0, median = 0, max = 0;
  /// Of the mean. A sample whose values are all equal has none, because it gives no estimate of the variance.
  std::optional<ConfidenceInterval> interval{};
};

/// Sums the values in the given order, and uses Student's t distribution.
/// With one value of kNotRecoveredMillis, the mean has that value too, and no interval.
SampleSummary summarize_sample(std::vector<double> values);

/// The 97.5 % quantile of Student's t distribution, rounded to six decimals. `degrees` is at least 1.
double student_quantile(std::size_t degrees);

/// The exact (Clopper-Pearson) interval of a probability, from 0 to 1. It is one-sided if the event occurred in no
/// trial or in all trials. `trials` is at least 1.
ConfidenceInterval binomial_interval(std::size_t events, std::size_t trials);

}  // namespace kafkasim::sim
