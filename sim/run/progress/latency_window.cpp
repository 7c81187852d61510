#include "sim/run/progress/latency_window.hpp"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "sim/run/history/histogram.hpp"

namespace kafkasim::sim {

// Each sample of a series calls it, and a histogram has thousands of buckets. So it updates `all_` in place.
[[gnu::flatten]] void LatencyWindow::advance(const LatencyHistogram& histogram) {
  added_.clear();
  count_ = histogram.count() - std::exchange(total_, histogram.count());
  if (count_ == 0) return;
  max_ = histogram.max();
  std::vector<Bucket> fresh;
  auto known = all_.begin();
  histogram.each_bucket([&](std::size_t bucket, std::int64_t count) {
    const auto index = static_cast<std::int64_t>(bucket);
    const bool is_known = known != all_.end() && known->index == index;
    const std::int64_t before = is_known ? std::exchange((known++)->count, count) : 0;
    if (!is_known) fresh.push_back({index, count});
    if (count > before) added_.push_back({index, count - before});
    return true;
  });
  const auto middle = all_.insert_range(all_.end(), fresh);
  std::ranges::inplace_merge(all_, middle, {}, &Bucket::index);
}

std::optional<Duration> LatencyWindow::percentile(std::int64_t percent) const {
  return at_rank((count_ * percent + 99) / 100);
}

std::optional<Duration> LatencyWindow::at_rank(std::int64_t rank) const {
  for (const auto& [index, count] : added_) {
    rank -= count;
    if (rank <= 0) return std::min(Duration{LogLinearAxis::upper(index)}, max_);
  }
  return std::nullopt;
}

}  // namespace kafkasim::sim
