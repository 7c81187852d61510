// Latencies as a histogram over an integer log-linear axis (HdrHistogram's idea): exact on every platform.
#pragma once

#include <algorithm>
#include <bit>
#include <cstdint>
#include <utility>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/invariant.hpp"
#include "core/base/time.hpp"
#include "sim/run/history/paged_counts.hpp"
#include "sim/run/kernel/wide.hpp"

namespace kafkasim::sim {

/// Buckets of nanoseconds: exact below 2^11, then 1024 buckets per power of two (relative width below 0.1 %).
class LogLinearAxis {
 public:
  static constexpr int kBits = PagedCounts::kPageBits;

  /// Values that are counted in one page: those below 2^kBits, or of one power of two.
  struct Page {
    std::size_t number;
    std::int64_t begin;  // the least of them
    int shift;           // the bits of a value that its bucket does not show
  };
  /// `value` is not below zero.
  static Page page_of(std::int64_t value) {
    constexpr std::uint64_t kFirst = PagedCounts::kPage - 1;
    const int number = static_cast<int>(std::bit_width(static_cast<std::uint64_t>(value) | kFirst)) - kBits;
    if (number == 0) return {0, 0, 0};
    return {static_cast<std::size_t>(number), std::int64_t{1} << (kBits + number - 1), number - 1};
  }
  /// Least and greatest value of a bucket.
  static std::int64_t lower(std::int64_t index);
  static std::int64_t upper(std::int64_t index) { return lower(index + 1) - 1; }
};

/// A value: copyable, comparable, printable by its counts.
class LatencyHistogram {
 public:
  void add(Duration value, std::int64_t times = 1) {
    INVARIANT(times > 0, "something is added");
    if (value <= Duration{}) return add_zeros(times);
    const std::int64_t ns = nanoseconds(value);
    const LogLinearAxis::Page page = LogLinearAxis::page_of(ns);
    counts_.add(page.number, static_cast<std::size_t>((ns - page.begin) >> page.shift), times);
    note(times, ns, ns, static_cast<Wide>(ns) * static_cast<Wide>(times));
  }
  /// `count` values first, first - spacing, ...: records handed over at equal distances and answered together.
  void add_run(Duration first, Duration spacing, std::int64_t count);
  /// Adds all values of another histogram.
  void merge(const LatencyHistogram& other);
  /// Adds `count` values with the distribution of `sample`, which is not empty unless `count` is 0.
  void add_copies(const LatencyHistogram& sample, std::int64_t count);
  /// The values that were added since it was equal to `earlier`. Their extremes have the precision of a bucket.
  LatencyHistogram since(const LatencyHistogram& earlier) const;

  std::int64_t count() const { return count_; }
  Duration min() const { return count_ == 0 ? Duration{} : Duration{min_}; }
  Duration max() const { return Duration{max_}; }
  /// Exact: the sum is kept (rounded down to a nanosecond).
  Duration mean() const;
  /// The value below or at which `numerator/denominator` of all lie: the top of its bucket, never above max().
  Duration percentile(std::int64_t numerator, std::int64_t denominator) const;
  /// (top of bucket, count) of buckets that are not empty, ascending.
  std::vector<std::pair<Duration, std::int64_t>> buckets() const;
  /// The same without a copy: visit(index on the LogLinearAxis, count), until one visit returns false.
  template <class Visit>
  void each_bucket(Visit&& visit) const {
    counts_.each(visit);
  }

  friend bool operator==(const LatencyHistogram&, const LatencyHistogram&) = default;
  NOT_STATE(counts_, sum_)  // the buckets and both parts of the sum show it
  template <class Visitor>
  void each_field(Visitor&& visit) const {
    constexpr Wide kSecond = 1'000'000'000;
    visit("buckets", buckets());
    visit("count", count_);
    visit("min", min_);
    visit("max", max_);
    visit("sum_high", static_cast<std::int64_t>(sum_ / kSecond));
    visit("sum_low", static_cast<std::int64_t>(sum_ % kSecond));
  }

 private:
  // Values that are counted together: how many, the least and the greatest of them, their sum.
  void note(std::int64_t count, std::int64_t least, std::int64_t greatest, Wide sum) {
    min_ = count_ == 0 ? least : std::min(min_, least);
    max_ = std::max(max_, greatest);
    count_ += count;
    sum_ += sum;
  }
  // Parts of a way that took no time, as most do.
  void add_zeros(std::int64_t times) {
    counts_.add_zeros(times);
    min_ = 0;
    count_ += times;
  }
  void count_down(std::int64_t value, std::int64_t last, std::int64_t step);

  PagedCounts counts_;
  std::int64_t count_ = 0;
  std::int64_t min_ = 0;
  std::int64_t max_ = 0;
  Wide sum_ = 0;
};

}  // namespace kafkasim::sim
