#include "sim/advice/review/peak_load.hpp"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <iterator>
#include <numeric>
#include <optional>
#include <set>

#include "core/base/invariant.hpp"

namespace kafkasim::sim {
namespace {

constexpr double kPeakSeconds = std::chrono::duration<double>{kLeastPeakLength}.count();
// The top of a smooth curve is a little above the lasting level, and no burst.
constexpr double kLeastBurstFactor = 1.05;
constexpr double kLongestBurst = 3 * kPeakSeconds;  // with the bursts that follow it closely
constexpr double kRateOfIdleProducer = 1;
constexpr double kLowestRate = 1e-4;  // a scenario has whole records per 1,000 s
constexpr double kShortestStep = 1e-3;

struct TimeSpan {
  double begin = 0, end = 0;
  double length() const { return end - begin; }
  friend bool operator==(const TimeSpan&, const TimeSpan&) = default;
};

double rate_in(const LoadStep& step, double time) {
  return step.from + (step.to - step.from) * (time - step.begin) / (step.end - step.begin);
}

// The part of the profile in this span, which has no border of a step inside.
LoadStep part_of(const LoadProfile& profile, TimeSpan span) {
  const double middle = (span.begin + span.end) / 2;
  const auto step =
      std::ranges::partition_point(profile, [&](const LoadStep& earlier) { return earlier.end <= middle; });
  if (step == profile.end() || step->begin > middle) return {span.begin, span.end, 0, 0};
  return {span.begin, span.end, rate_in(*step, span.begin), rate_in(*step, span.end)};
}

LoadProfile sum_of(std::span<const LoadProfile> profiles) {
  std::set<double> borders;
  for (const LoadProfile& profile : profiles)
    for (const LoadStep& step : profile) borders.insert({step.begin, step.end});
  LoadProfile sum;
  for (auto end = std::next(borders.begin()); end != borders.end(); ++end) {
    LoadStep& total = sum.emplace_back(LoadStep{*std::prev(end), *end});
    for (const LoadProfile& profile : profiles) {
      const LoadStep part = part_of(profile, {total.begin, total.end});
      total.from += part.from;
      total.to += part.to;
    }
  }
  return sum;
}

LoadProfile clipped(const LoadProfile& profile, TimeSpan span) {
  LoadProfile parts;
  for (const LoadStep& step : profile)
    if (const TimeSpan common{std::max(step.begin, span.begin), std::min(step.end, span.end)};
        common.length() >= kShortestStep)
      parts.push_back({common.begin, common.end, rate_in(step, common.begin), rate_in(step, common.end)});
  return parts;
}

// The times in which the rate is at least `level`. Two are one if at most `gap` lies between them.
std::vector<TimeSpan> spans_at_least(const LoadProfile& profile, double level, double gap) {
  std::vector<TimeSpan> spans;
  for (const LoadStep& step : profile) {
    if (std::max(step.from, step.to) < level) continue;
    TimeSpan span{step.begin, step.end};
    if (std::min(step.from, step.to) < level)
      (step.from < level ? span.begin : span.end) =
          step.begin + (step.end - step.begin) * (level - step.from) / (step.to - step.from);
    if (!spans.empty() && span.begin - spans.back().end <= gap)
      spans.back().end = span.end;
    else
      spans.push_back(span);
  }
  return spans;
}

double records_in(const LoadProfile& profile) {
  double records = 0;
  for (const LoadStep& step : profile) records += (step.from + step.to) / 2 * (step.end - step.begin);
  return records;
}

double top_of(const LoadStep& step) { return std::max(step.from, step.to); }

const LoadStep& highest_step(const LoadProfile& profile) {
  return *std::ranges::max_element(profile, [](const LoadStep& a, const LoadStep& b) { return top_of(a) < top_of(b); });
}

double mean_rate(const LoadProfile& profile) {
  return records_in(profile) / (profile.back().end - profile.front().begin);
}

// The time in which the sum is at its highest lasting level. A short profile must keep that level all the time.
TimeSpan lasting_peak(const LoadProfile& sum) {
  constexpr int kHalvings = 50;
  TimeSpan best{sum.front().begin, sum.back().end};
  const double needed = std::min(kPeakSeconds, best.length()) - kShortestStep / 2;
  double low = 0, high = top_of(highest_step(sum));
  for (int i = 0; i < kHalvings; ++i) {
    const double level = (low + high) / 2;
    const std::vector<TimeSpan> spans = spans_at_least(sum, level, 0);
    const auto lasting = std::ranges::find_if(spans, [&](TimeSpan span) { return span.length() >= needed; });
    (lasting == spans.end() ? high : low) = level;
    if (lasting != spans.end()) best = *lasting;
  }
  return best;
}

// If no level above 0 lasts, the producers have their mean rates.
std::vector<double> lasting_rates(std::span<const LoadProfile> profiles, const LoadProfile& sum) {
  const LoadProfile peak = clipped(sum, lasting_peak(sum));
  const auto bottom_of = [](const LoadStep& step) { return std::min(step.from, step.to); };
  const auto lowest =
      std::ranges::min_element(peak, [&](const LoadStep& a, const LoadStep& b) { return bottom_of(a) < bottom_of(b); });
  const bool has_level = lowest != peak.end() && bottom_of(*lowest) >= kLowestRate * top_of(highest_step(sum));
  std::vector<double> rates;
  for (const LoadProfile& profile : profiles) {
    double rate = mean_rate(profile);
    if (has_level) {
      const LoadStep part = part_of(profile, {lowest->begin, lowest->end});
      const double at_peak = lowest->from <= lowest->to ? part.from : part.to;
      rate = at_peak >= kLowestRate ? at_peak : std::min(rate, kRateOfIdleProducer);
    }
    rates.push_back(rate);
  }
  return rates;
}

std::vector<TimeSpan> worst_bursts(const LoadProfile& sum, double level) {
  std::optional<TimeSpan> largest, highest;
  double most_records = 0, highest_rate = 0;
  for (TimeSpan span : spans_at_least(sum, level * kLeastBurstFactor, kPeakSeconds)) {
    if (clipped(sum, span).empty()) continue;
    const LoadStep top = highest_step(clipped(sum, span));
    if (span.length() > kLongestBurst) {
      const double at = top.from >= top.to ? top.begin : top.end;
      span = {std::max(span.begin, at - kLongestBurst / 2), std::min(span.end, at + kLongestBurst / 2)};
    }
    if (const double records = records_in(clipped(sum, span)) - level * span.length();
        !largest || records > most_records) {
      most_records = records;
      largest = span;
    }
    if (top_of(top) > highest_rate) {
      highest_rate = top_of(top);
      highest = span;
    }
  }
  std::vector<TimeSpan> spans;
  if (largest) spans.push_back(*largest);
  if (highest && highest != largest) spans.push_back(*highest);
  return spans;
}

// The steps cover the whole span, and begin at 0.
LoadProfile excerpt(const LoadProfile& profile, TimeSpan span) {
  LoadProfile padded = profile;
  if (span.begin < profile.front().begin) padded.insert(padded.begin(), {span.begin, profile.front().begin, 0, 0});
  if (span.end > profile.back().end) padded.push_back({profile.back().end, span.end, 0, 0});
  LoadProfile steps = clipped(padded, span);
  for (LoadStep& step : steps) step = {step.begin - span.begin, step.end - span.begin, step.from, step.to};
  return steps;
}

}  // namespace

PeakLoad peak_load(std::span<const LoadProfile> profiles, const std::set<std::set<std::size_t>>& readers) {
  INVARIANT(!profiles.empty() && !profiles.front().empty(), "a load has steps");
  const LoadProfile sum = sum_of(profiles);
  PeakLoad peak{lasting_rates(profiles, sum), {}};
  std::vector<TimeSpan> spans = worst_bursts(sum, std::accumulate(peak.rates.begin(), peak.rates.end(), 0.0));
  for (const std::set<std::size_t>& reader : readers) {
    std::vector<LoadProfile> own;
    double level = 0;
    for (const std::size_t i : reader) {
      own.push_back(profiles[i]);
      level += peak.rates[i];
    }
    for (const TimeSpan span : own.empty() ? std::vector<TimeSpan>{} : worst_bursts(sum_of(own), level)) {
      const auto covers = [&](TimeSpan known) { return known.begin <= span.begin && span.end <= known.end; };
      if (std::ranges::none_of(spans, covers)) spans.push_back(span);
    }
  }
  for (const TimeSpan span : spans) {
    std::vector<LoadProfile>& burst = peak.bursts.emplace_back();
    for (const LoadProfile& profile : profiles) burst.push_back(excerpt(profile, span));
  }
  return peak;
}

}  // namespace kafkasim::sim
