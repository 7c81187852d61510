// The rate of a producer as a piecewise linear function of time. Rates are in records per second, and times in seconds.
#pragma once

#include <algorithm>
#include <span>
#include <vector>

namespace kafkasim::sim {

/// An excerpt of a profile omits the steps that are shorter than this.
inline constexpr double kShortestLoadStep = 1e-3;

struct LoadSpan {
  double begin = 0, end = 0;

  double length() const { return end - begin; }
  bool covers(LoadSpan other) const { return begin <= other.begin && other.end <= end; }
  friend bool operator==(const LoadSpan&, const LoadSpan&) = default;
};

/// A time in which the rate changes linearly.
struct LoadStep {
  double begin = 0, end = 0;
  double begin_rate = 0, end_rate = 0;

  LoadSpan span() const { return {begin, end}; }
  double length() const { return end - begin; }
  double lowest_rate() const { return std::min(begin_rate, end_rate); }
  double highest_rate() const { return std::max(begin_rate, end_rate); }
  double rate_at(double time) const { return begin_rate + (end_rate - begin_rate) * (time - begin) / length(); }
  /// The step must be a ramp, and not a constant rate.
  double time_of_rate(double rate) const { return begin + length() * (rate - begin_rate) / (end_rate - begin_rate); }
  /// `inner` must be within the step.
  LoadStep part(LoadSpan inner) const {
    return {.begin = inner.begin, .end = inner.end, .begin_rate = rate_at(inner.begin), .end_rate = rate_at(inner.end)};
  }
};

/// Consecutive steps. The rate is 0 before and after them.
using LoadProfile = std::vector<LoadStep>;

/// The load during `span` as a single step. No step of the profile may begin or end inside the span.
LoadStep load_during(const LoadProfile& profile, LoadSpan span);
/// The parts of the steps that are within `span`.
LoadProfile load_excerpt(const LoadProfile& profile, LoadSpan span);
/// An excerpt that covers the whole span, with steps of rate 0 where needed. Its times count from the span's beginning.
LoadProfile load_excerpt_from_zero(const LoadProfile& profile, LoadSpan span);
/// The sum of the rates. A step of the sum ends wherever a step of any profile begins or ends.
LoadProfile summed_load(std::span<const LoadProfile> profiles);

/// The spans in which the rate is at least `level`. Two spans are merged if the gap between them is at most `max_gap`.
std::vector<LoadSpan> spans_with_load(const LoadProfile& profile, double level, double max_gap);

double records_of_load(const LoadProfile& profile);
/// The profile must have a step.
double mean_load(const LoadProfile& profile);
/// The first step that reaches the highest rate. The profile must have a step.
const LoadStep& highest_load_step(const LoadProfile& profile);

}  // namespace kafkasim::sim
