#include "sim/experiments/sweep/statistics.hpp"

#include <algorithm>
#include <cmath>

#include <boost/math/distributions/students_t.hpp>
#include <boost/math/special_functions/beta.hpp>

#include "sim/common/util/median.hpp"

namespace kafkasim::sim {
namespace {

// The size of long double differs between processors.
using InDoubles = boost::math::policies::policy<boost::math::policies::promote_double<false>>;

// The probability at which at most `events` events have the chance `tail`.
double binomial_upper_bound(std::size_t events, std::size_t trials, double tail) {
  if (events == trials) return 1;
  return boost::math::ibetac_inv(static_cast<double>(events + 1), static_cast<double>(trials - events), tail,
                                 InDoubles{});
}

}  // namespace

double student_quantile(std::size_t degrees) {
  const boost::math::students_t_distribution<double, InDoubles> distribution{static_cast<double>(degrees)};
  // The rounding hides the differences between mathematical libraries.
  return std::round(boost::math::quantile(distribution, 0.975) * 1e6) / 1e6;
}

ConfidenceInterval binomial_interval(std::size_t events, std::size_t trials) {
  const double tail = events == 0 || events == trials ? 0.05 : 0.025;
  const auto rounded = [](double bound) { return std::round(bound * 1e8) / 1e8; };
  return {rounded(1 - binomial_upper_bound(trials - events, trials, tail)),
          rounded(binomial_upper_bound(events, trials, tail))};
}

SampleSummary summarize_sample(std::vector<double> values) {
  SampleSummary summary{values.size()};
  if (values.empty()) return summary;
  const double count = static_cast<double>(values.size());
  for (const double value : values) summary.mean += value;
  summary.mean /= count;
  double squares = 0;
  for (const double value : values) squares = std::fma(value - summary.mean, value - summary.mean, squares);
  std::ranges::sort(values);
  summary.min = values.front();
  summary.max = values.back();
  summary.median = median_of_sorted(values);
  if (summary.min == summary.max || summary.max == kNotRecoveredMillis) {
    summary.mean = summary.max;
    return summary;
  }
  // std::fma rounds once on every processor. A compiler may fuse a * b + c on some processors only.
  const double error = std::sqrt(squares / (count - 1) / count), quantile = student_quantile(values.size() - 1);
  summary.interval = {std::fma(-quantile, error, summary.mean), std::fma(quantile, error, summary.mean)};
  return summary;
}

}  // namespace kafkasim::sim
