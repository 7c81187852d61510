#include "sim/advice/review/design/load_profile.hpp"

#include <iterator>
#include <set>

namespace kafkasim::sim {
namespace {

LoadStep step_without_load(LoadSpan span) { return {.begin = span.begin, .end = span.end}; }

}  // namespace

LoadStep load_during(const LoadProfile& profile, LoadSpan span) {
  const double middle = (span.begin + span.end) / 2;
  const auto step =
      std::ranges::partition_point(profile, [&](const LoadStep& earlier) { return earlier.end <= middle; });
  if (step == profile.end() || step->begin > middle) return step_without_load(span);
  return step->part(span);
}

LoadProfile load_excerpt(const LoadProfile& profile, LoadSpan span) {
  LoadProfile parts;
  for (const LoadStep& step : profile) {
    const LoadSpan common{std::max(step.begin, span.begin), std::min(step.end, span.end)};
    if (common.length() >= kShortestLoadStep) parts.push_back(step.part(common));
  }
  return parts;
}

LoadProfile load_excerpt_from_zero(const LoadProfile& profile, LoadSpan span) {
  LoadProfile padded = profile;
  if (span.begin < profile.front().begin)
    padded.insert(padded.begin(), step_without_load({span.begin, profile.front().begin}));
  if (span.end > profile.back().end) padded.push_back(step_without_load({profile.back().end, span.end}));
  LoadProfile steps = load_excerpt(padded, span);
  for (LoadStep& step : steps) {
    step.begin -= span.begin;
    step.end -= span.begin;
  }
  return steps;
}

LoadProfile summed_load(std::span<const LoadProfile> profiles) {
  std::set<double> borders;
  for (const LoadProfile& profile : profiles)
    for (const LoadStep& step : profile) borders.insert({step.begin, step.end});
  LoadProfile sum;
  for (auto end = std::next(borders.begin()); end != borders.end(); ++end) {
    LoadStep total = step_without_load({*std::prev(end), *end});
    for (const LoadProfile& profile : profiles) {
      const LoadStep part = load_during(profile, total.span());
      total.begin_rate += part.begin_rate;
      total.end_rate += part.end_rate;
    }
    sum.push_back(total);
  }
  return sum;
}

std::vector<LoadSpan> spans_with_load(const LoadProfile& profile, double level, double max_gap) {
  std::vector<LoadSpan> spans;
  for (const LoadStep& step : profile) {
    if (step.highest_rate() < level) continue;
    LoadSpan span = step.span();
    if (step.begin_rate < level) span.begin = step.time_of_rate(level);
    if (step.end_rate < level) span.end = step.time_of_rate(level);
    if (!spans.empty() && span.begin - spans.back().end <= max_gap)
      spans.back().end = span.end;
    else
      spans.push_back(span);
  }
  return spans;
}

double records_of_load(const LoadProfile& profile) {
  double records = 0;
  for (const LoadStep& step : profile) records += (step.begin_rate + step.end_rate) / 2 * step.length();
  return records;
}

double mean_load(const LoadProfile& profile) {
  return records_of_load(profile) / (profile.back().end - profile.front().begin);
}

const LoadStep& highest_load_step(const LoadProfile& profile) {
  return *std::ranges::max_element(profile, {}, &LoadStep::highest_rate);
}

}  // namespace kafkasim::sim
