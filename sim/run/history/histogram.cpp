#include "sim/run/history/histogram.hpp"

namespace kafkasim::sim {
std::int64_t LogLinearAxis::lower(std::int64_t index) {
  constexpr std::int64_t kLinear = std::int64_t{1} << (kBits + 1);  // below it every value has its bucket
  if (index < kLinear) return index;
  const std::int64_t shift = (index >> kBits) - 1;
  return (index - (shift << kBits)) << shift;
}

void LatencyHistogram::add_run(Duration first, Duration spacing, std::int64_t count) {
  if (count <= 0) return;
  if (count == 1 || spacing == Duration{}) return add(first, count);
  constexpr std::int64_t kShortRun = 16;  // a longer run is worth the pages that count_down() needs
  const std::int64_t top = nanoseconds(first), step = nanoseconds(spacing);
  INVARIANT(step > 0, "records follow each other");
  if (count <= kShortRun && !counts_.paged()) {
    for (std::int64_t i = 0; i < count; ++i) add(first - spacing * i);
    return;
  }
  if (top < 0 || static_cast<Wide>(step) * static_cast<Wide>(count - 1) > static_cast<Wide>(top)) {
    const std::int64_t regular = top < 0 ? 0 : top / step + 1;
    add(Duration{}, count - regular);  // what lies below zero counts as zero
    if (regular == 0) return;
    count = regular;
  }
  const std::int64_t last = top - (count - 1) * step;
  count_down(top, last, step);
  note(count, last, top, static_cast<Wide>(count) * (static_cast<Wide>(top) + static_cast<Wide>(last)) / 2);
}

// Counts `value`, value - step, ..., `last`, which is not below zero.
void LatencyHistogram::count_down(std::int64_t value, const std::int64_t last, const std::int64_t step) {
  constexpr std::int64_t kManyTogether = 4;  // so many values of a run in one bucket are worth a division
  while (value >= last) {
    const LogLinearAxis::Page page = LogLinearAxis::page_of(value);
    std::int64_t* const counts = counts_.page(page.number);
    // In here by their distance from the least value of the page.
    const std::int64_t end = std::max(last - page.begin, std::int64_t{0});
    std::int64_t at = value - page.begin;
    if (step > (std::int64_t{1} << page.shift) / kManyTogether) {
      for (; at >= end; at -= step) ++counts[at >> page.shift];
    } else {
      while (at >= end) {
        const std::int64_t bucket = at >> page.shift;
        const std::int64_t alike = (at - std::max(end, bucket << page.shift)) / step + 1;
        counts[bucket] += alike;
        at -= alike * step;
      }
    }
    value = page.begin + at;
  }
}

void LatencyHistogram::merge(const LatencyHistogram& other) {
  if (other.count_ == 0) return;
  other.counts_.each([this](std::size_t bucket, std::int64_t count) {
    counts_.add(bucket / PagedCounts::kPage, bucket % PagedCounts::kPage, count);
    return true;
  });
  note(other.count_, other.min_, other.max_, other.sum_);
}

// The running total is rounded, so the counts add up, and the highest value of the sample always has a copy.
[[gnu::cold]] void LatencyHistogram::add_copies(const LatencyHistogram& sample, std::int64_t count) {
  if (count == 0) return;
  INVARIANT(count > 0 && sample.count_ > 0, "there is something to copy");
  std::int64_t seen = 0, added = 0;
  sample.counts_.each([&](std::size_t bucket, std::int64_t own) {
    seen += own;
    const std::int64_t copies = multiply_divide(seen, count, sample.count_) - added;
    if (copies > 0) counts_.add(bucket / PagedCounts::kPage, bucket % PagedCounts::kPage, copies);
    added += copies;
    return true;
  });
  note(count, sample.min_, sample.max_, sample.sum_ * static_cast<Wide>(count) / static_cast<Wide>(sample.count_));
}

[[gnu::cold]] LatencyHistogram LatencyHistogram::since(const LatencyHistogram& earlier) const {
  LatencyHistogram added;
  const auto before = earlier.buckets();
  auto known = before.begin();
  for (auto [top, count] : buckets()) {
    if (known != before.end() && known->first == top) count -= (known++)->second;
    if (count > 0) added.add(std::min(top, max()), count);
  }
  INVARIANT(added.count_ == count_ - earlier.count_, "a histogram only grows");
  added.sum_ = sum_ - earlier.sum_;
  return added;
}

Duration LatencyHistogram::mean() const {
  return count_ == 0 ? Duration{} : Duration{static_cast<std::int64_t>(sum_ / static_cast<Wide>(count_))};
}

Duration LatencyHistogram::percentile(std::int64_t numerator, std::int64_t denominator) const {
  if (count_ == 0) return {};
  // Rank of the value: the smallest one with at least numerator/denominator of all at or below it.
  const auto wanted = static_cast<Wide>(count_) * static_cast<Wide>(numerator);
  const auto rank =
      static_cast<std::int64_t>((wanted + static_cast<Wide>(denominator) - 1) / static_cast<Wide>(denominator));
  std::int64_t seen = 0;
  Duration found = max();
  counts_.each([&](std::size_t bucket, std::int64_t count) {
    seen += count;
    if (seen < rank) return true;
    found = std::min(found, Duration{LogLinearAxis::upper(static_cast<std::int64_t>(bucket))});
    return false;
  });
  return found;
}

std::vector<std::pair<Duration, std::int64_t>> LatencyHistogram::buckets() const {
  std::vector<std::pair<Duration, std::int64_t>> result;
  counts_.each([&](std::size_t bucket, std::int64_t count) {
    result.emplace_back(Duration{LogLinearAxis::upper(static_cast<std::int64_t>(bucket))}, count);
    return true;
  });
  return result;
}

}  // namespace kafkasim::sim
