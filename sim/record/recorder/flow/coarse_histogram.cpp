#include "sim/record/recorder/flow/coarse_histogram.hpp"

#include <algorithm>
#include <bit>
#include <utility>

#include "core/base/invariant.hpp"
#include "sim/run/kernel/wide.hpp"

namespace kafkasim::sim {
namespace {

constexpr int kCoarseBits = 5;  // 32 buckets for each power of two
constexpr int kCoarseUnit = 8;  // the lowest buckets are 256 ns wide

std::int64_t coarse_bucket(std::int64_t value) {
  const auto units = static_cast<std::uint64_t>(value) >> kCoarseUnit;
  const int shift = std::max(0, static_cast<int>(std::bit_width(units)) - kCoarseBits - 1);
  return (std::int64_t{shift} << kCoarseBits) + static_cast<std::int64_t>(units >> shift);
}

std::int64_t coarse_lower_end(std::int64_t bucket) {
  const std::int64_t shift = std::max<std::int64_t>(0, (bucket >> kCoarseBits) - 1);
  return (bucket - (shift << kCoarseBits)) << (shift + kCoarseUnit);
}

}  // namespace

std::int64_t& CoarseHistogram::bucket(std::int64_t number) {
  constexpr std::int64_t kSpare = 32;  // the values of a run fall, so the next ones need lower buckets
  if (counts_.empty()) first_ = number + 1;
  if (number < first_) {
    const std::int64_t first = std::max<std::int64_t>(0, number - kSpare);
    counts_.insert(counts_.begin(), static_cast<std::size_t>(first_ - first), 0);
    first_ = first;
  }
  const auto index = static_cast<std::size_t>(number - first_);
  if (index >= counts_.size()) counts_.resize(index + 1);
  return counts_[index];
}

void CoarseHistogram::add_run(Duration first, Duration spacing, std::int64_t count) {
  const std::int64_t step = spacing.count();
  std::int64_t value = std::max<std::int64_t>(0, first.count());
  count_ += count;
  max_ = std::max(max_, value);
  min_ = std::min(min_, std::max<std::int64_t>(0, value - step * (count - 1)));
  while (count > 0) {
    const std::int64_t number = coarse_bucket(value), room = value - coarse_lower_end(number);
    const std::int64_t alike = step == 0 || value == 0 ? count : room < step ? 1 : std::min(count, room / step + 1);
    bucket(number) += alike;
    count -= alike;
    value = std::max<std::int64_t>(0, value - alike * step);
  }
}

void CoarseHistogram::merge(const CoarseHistogram& other) { add_copies(other, other.count_); }

// The running total is rounded, so the counts add up.
void CoarseHistogram::add_copies(const CoarseHistogram& sample, std::int64_t count) {
  std::int64_t seen = 0, added = 0;
  for (std::size_t i = 0; i < sample.counts_.size(); ++i) {
    if (sample.counts_[i] == 0) continue;
    seen += sample.counts_[i];
    const std::int64_t total = count == sample.count_ ? seen : multiply_divide(seen, count, sample.count_);
    bucket(sample.first_ + static_cast<std::int64_t>(i)) += total - std::exchange(added, total);
  }
  count_ += count;
  min_ = std::min(min_, sample.min_);
  max_ = std::max(max_, sample.max_);
}

Duration CoarseHistogram::at_rank(std::int64_t rank) const {
  INVARIANT(rank >= 1 && rank <= count_, "the histogram has a value with this rank");
  if (rank == count_) return max();
  std::int64_t above = first_;
  for (std::size_t i = 0; rank > 0; ++i, ++above) rank -= counts_[i];
  return Duration{std::clamp((coarse_lower_end(above - 1) + coarse_lower_end(above)) / 2, min_, max_)};
}

}  // namespace kafkasim::sim
