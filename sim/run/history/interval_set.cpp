#include "sim/run/history/interval_set.hpp"

#include <algorithm>

#include "core/base/invariant.hpp"

namespace kafkasim::sim {

std::int64_t IntervalSet::insert(std::int64_t begin, std::int64_t end) {
  INVARIANT(begin <= end, "an interval runs upwards");
  if (begin == end) return 0;
  if (const auto last = intervals_.rbegin(); last == intervals_.rend() || last->second <= begin) {
    // Mostly they come in order.
    if (last != intervals_.rend() && last->second == begin)
      last->second = end;
    else
      intervals_.emplace_hint(intervals_.end(), begin, end);
    size_ += end - begin;
    return 0;
  }
  auto at = intervals_.upper_bound(begin);
  // The interval that `begin` belongs to from now on: mostly the one before grows.
  const bool follows = at != intervals_.begin() && std::prev(at)->second >= begin;
  std::int64_t& to = (follows ? std::prev(at) : intervals_.emplace_hint(at, begin, begin))->second;
  std::int64_t known = std::min(to, end) - begin;
  to = std::max(to, end);
  for (; at != intervals_.end() && at->first <= end; at = intervals_.erase(at)) {
    known += std::min(at->second, end) - at->first;
    to = std::max(to, at->second);
  }
  size_ += end - begin - known;
  return known;
}

std::int64_t IntervalSet::erase(std::int64_t begin, std::int64_t end) {
  INVARIANT(begin <= end, "an interval runs upwards");
  if (begin == end) return 0;  // nothing to take out, and nothing to split
  std::int64_t taken = 0;
  auto at = intervals_.upper_bound(begin);
  if (at != intervals_.begin() && std::prev(at)->second > begin) --at;
  while (at != intervals_.end() && at->first < end) {
    const auto [from, to] = *at;
    at = intervals_.erase(at);
    if (from < begin) intervals_.emplace(from, begin);
    if (to > end) intervals_.emplace(end, to);
    taken += std::min(to, end) - std::max(from, begin);
  }
  size_ -= taken;
  return taken;
}

bool IntervalSet::contains(std::int64_t value) const { return count(value, value + 1) == 1; }

std::int64_t IntervalSet::count(std::int64_t begin, std::int64_t end) const {
  std::int64_t missing = 0;
  each_gap(*this, begin, end, [&](std::int64_t from, std::int64_t to) { missing += to - from; });
  return end - begin - missing;
}

}  // namespace kafkasim::sim
