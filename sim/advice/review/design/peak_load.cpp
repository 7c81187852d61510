// The steps are: add up the profiles, find the time in which the sum is at its lasting level, read the rate of each
// producer at that time, and select the worst bursts above these rates.
#include "sim/advice/review/design/peak_load.hpp"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <functional>
#include <set>

#include "core/base/invariant.hpp"

namespace kafkasim::sim {
namespace {

constexpr double kPeakSeconds = std::chrono::duration<double>{kLeastPeakLength}.count();

// Finds the lasting level by bisection, and returns the first span with that level. If the whole profile is shorter
// than kPeakSeconds, the level must last for the whole profile.
LoadSpan span_of_lasting_level(const LoadProfile& sum) {
  constexpr int kBisectionSteps = 50;
  constexpr double kRoundingTolerance = kShortestLoadStep / 2;
  const LoadSpan whole{sum.front().begin, sum.back().end};
  const double needed_length = std::min(kPeakSeconds, whole.length()) - kRoundingTolerance;

  LoadSpan best = whole;
  double low = 0;
  double high = highest_load_step(sum).highest_rate();
  for (int i = 0; i < kBisectionSteps; ++i) {
    const double level = (low + high) / 2;
    const std::vector<LoadSpan> spans = spans_with_load(sum, level, /*max_gap=*/0);
    const auto lasting = std::ranges::find_if(spans, [&](LoadSpan span) { return span.length() >= needed_length; });
    if (lasting == spans.end()) {
      high = level;
    } else {
      low = level;
      best = *lasting;
    }
  }
  return best;
}

// The rate of one producer at the lower end of `step_of_sum`, or a low rate if the producer is idle there.
double share_of_lasting_level(const LoadProfile& profile, const LoadStep& step_of_sum) {
  constexpr double kLeastActiveRate = 1e-4;  // a scenario has whole records per 1,000 s, so a lower rate means 0
  constexpr double kRateOfIdleProducer = 1;
  const LoadStep own = load_during(profile, step_of_sum.span());
  const bool is_lowest_at_begin = step_of_sum.begin_rate <= step_of_sum.end_rate;
  const double rate = is_lowest_at_begin ? own.begin_rate : own.end_rate;
  if (rate >= kLeastActiveRate) return rate;
  return std::min(mean_load(profile), kRateOfIdleProducer);
}

// The rate of each producer at the lasting level. If only a negligible level lasts, the producers get their mean rates.
std::vector<double> lasting_rates(std::span<const LoadProfile> profiles, const LoadProfile& sum) {
  constexpr double kNegligibleShareOfTop = 1e-4;
  const double negligible_level = kNegligibleShareOfTop * highest_load_step(sum).highest_rate();
  // The sum is at or above the lasting level in this excerpt, so its lowest point is at that level.
  const LoadProfile peak = load_excerpt(sum, span_of_lasting_level(sum));
  const auto lowest = std::ranges::min_element(peak, {}, &LoadStep::lowest_rate);
  const bool has_lasting_level = lowest != peak.end() && lowest->lowest_rate() >= negligible_level;

  std::vector<double> rates;
  for (const LoadProfile& profile : profiles)
    rates.push_back(has_lasting_level ? share_of_lasting_level(profile, *lowest) : mean_load(profile));
  return rates;
}

struct MeasuredBurst {
  LoadSpan span;
  double extra_records = 0;  // in addition to those of the lasting level
  double highest_rate = 0;
};

// Bursts that follow each other closely count as one, so a burst can be long. Such a burst is cut to the time around
// its highest rate. `top` is the step with that rate.
LoadSpan shortened_burst(LoadSpan span, const LoadStep& top) {
  constexpr double kLongestBurst = 3 * kPeakSeconds;
  if (span.length() <= kLongestBurst) return span;
  const double time_of_top = top.begin_rate >= top.end_rate ? top.begin : top.end;
  return {std::max(span.begin, time_of_top - kLongestBurst / 2), std::min(span.end, time_of_top + kLongestBurst / 2)};
}

std::vector<MeasuredBurst> bursts_above(const LoadProfile& load, double level) {
  // The top of a smooth curve is a little above the lasting level, and is not a burst.
  constexpr double kLeastBurstFactor = 1.05;
  std::vector<MeasuredBurst> bursts;
  for (const LoadSpan whole : spans_with_load(load, level * kLeastBurstFactor, /*max_gap=*/kPeakSeconds)) {
    const LoadProfile steps = load_excerpt(load, whole);
    if (steps.empty()) continue;
    const LoadStep& top = highest_load_step(steps);
    const LoadSpan span = shortened_burst(whole, top);
    bursts.push_back({.span = span,
                      .extra_records = records_of_load(load_excerpt(load, span)) - level * span.length(),
                      .highest_rate = top.highest_rate()});
  }
  return bursts;
}

// Returns the burst with the most extra records, and then the burst with the highest rate if that is another one.
std::vector<LoadSpan> worst_bursts(const LoadProfile& load, double level) {
  const std::vector<MeasuredBurst> bursts = bursts_above(load, level);
  if (bursts.empty()) return {};
  const MeasuredBurst& largest = *std::ranges::max_element(bursts, {}, &MeasuredBurst::extra_records);
  const MeasuredBurst& highest = *std::ranges::max_element(bursts, {}, &MeasuredBurst::highest_rate);
  std::vector<LoadSpan> spans{largest.span};
  if (highest.highest_rate > 0 && highest.span != largest.span) spans.push_back(highest.span);
  return spans;
}

// The worst bursts in the input of one consumer group. `rates` has the lasting rate of each profile.
std::vector<LoadSpan> worst_bursts_of_group(const ProducersOfGroup& producers, std::span<const LoadProfile> profiles,
                                            std::span<const double> rates) {
  if (producers.empty()) return {};
  std::vector<LoadProfile> inputs;
  double level = 0;
  for (const std::size_t producer : producers) {
    inputs.push_back(profiles[producer]);
    level += rates[producer];
  }
  return worst_bursts(summed_load(inputs), level);
}

}  // namespace

PeakLoad peak_load(std::span<const LoadProfile> profiles, const std::set<ProducersOfGroup>& groups) {
  INVARIANT(!profiles.empty() && !profiles.front().empty(), "a load has steps");
  const LoadProfile sum = summed_load(profiles);
  PeakLoad peak{.rates = lasting_rates(profiles, sum), .bursts = {}};

  const double total_level = std::ranges::fold_left(peak.rates, 0.0, std::plus{});
  std::vector<LoadSpan> burst_spans = worst_bursts(sum, total_level);
  for (const ProducersOfGroup& producers : groups)
    for (const LoadSpan span : worst_bursts_of_group(producers, profiles, peak.rates)) {
      const bool is_covered = std::ranges::any_of(burst_spans, [&](LoadSpan known) { return known.covers(span); });
      if (!is_covered) burst_spans.push_back(span);
    }

  for (const LoadSpan span : burst_spans) {
    LoadBurst& burst = peak.bursts.emplace_back();
    for (const LoadProfile& profile : profiles) burst.push_back(load_excerpt_from_zero(profile, span));
  }
  return peak;
}

}  // namespace kafkasim::sim
