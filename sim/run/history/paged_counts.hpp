// The counters of a histogram: many buckets, few of them in use.
#pragma once

#include <array>
#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <boost/smart_ptr/intrusive_ref_counter.hpp>
#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

namespace kafkasim::sim {

/// Additions are kept in a list, so a histogram with few values is small. A full list is counted in pages, of which
/// only those in use exist. The pages are rarely in the CPU cache, and the processor overlaps the misses of one list.
/// Copies share a page until one of them counts in it. A reader may sort the list.
/// An object and its copies therefore belong to one thread.
class PagedCounts {
 public:
  static constexpr int kPageBits = 10;
  static constexpr std::size_t kPage = std::size_t{1} << kPageBits;
  static constexpr std::size_t kPages = 54;  // one for each power of two, and one for all that is less than a page

  void add(std::size_t number, std::size_t slot, std::int64_t times) {
    if (list_.size() < (paged() ? kPagedList : kFirstList) && times <= kLargestAddition)
      list_.push_back({static_cast<std::uint16_t>((number << kPageBits) + slot), static_cast<std::uint16_t>(times)});
    else
      add_to_pages(number, slot, times);
  }
  /// Counts in bucket 0, which needs neither the list nor a page.
  void add_zeros(std::int64_t times) { zeros_ += times; }
  /// Whether the counts use pages.
  bool paged() const { return !pages_.empty(); }
  /// The counters of page `number`, in which the caller is about to count.
  std::int64_t* page(std::size_t number) {
    if (!paged() || pages_[number] == nullptr || pages_[number]->use_count() != 1) own(number);
    return pages_[number]->counts.data();
  }
  /// visit(bucket, count) for the buckets that are not empty, ascending, until one visit returns false.
  template <class Visit>
  void each(Visit&& visit) const {
    std::size_t bucket = 0;
    std::int64_t sum = zeros_;
    // A bucket can have several counts. It is visited when the next bucket begins.
    const auto take = [&](std::size_t next, std::int64_t count) {
      if (next != bucket && sum != 0 && !visit(bucket, std::exchange(sum, 0))) return false;
      bucket = next;
      sum += count;
      return true;
    };
    sort_list();
    auto listed = list_.begin();
    const auto take_listed = [&](std::size_t end) {
      for (; listed != list_.end() && listed->bucket < end; ++listed)
        if (!take(listed->bucket, listed->times)) return false;
      return true;
    };
    for (std::size_t number = 0; number < pages_.size(); ++number) {
      if (pages_[number] == nullptr) continue;
      const auto& counts = pages_[number]->counts;
      for (std::size_t i = 0, next = number << kPageBits; i < kPage; ++i, ++next)
        if (counts[i] != 0 && !(take_listed(next) && take(next, counts[i]))) return;
    }
    if (!take_listed(kPages * kPage)) return;
    if (sum != 0) visit(bucket, sum);
  }

  /// Compares the counts, however they are stored.
  bool operator==(const PagedCounts& other) const;

 private:
  struct Page : boost::intrusive_ref_counter<Page, boost::thread_unsafe_counter> {
    std::array<std::int64_t, kPage> counts{};
  };
  using PagePtr = boost::intrusive_ptr<Page>;

  struct Addition {
    std::uint16_t bucket, times;
  };

  static constexpr std::size_t kFirstList = 4096;  // as large as two pages
  static constexpr std::size_t kPagedList = 128;
  static constexpr std::int64_t kLargestAddition = 0xffff;
  static_assert(kPages * kPage <= 0xffff);

  [[gnu::noinline]] void own(std::size_t number);
  [[gnu::noinline]] void add_to_pages(std::size_t number, std::size_t slot, std::int64_t times);
  void sort_list() const;

  std::vector<PagePtr> pages_;          // none, or kPages
  mutable std::vector<Addition> list_;  // not yet counted in the pages
  mutable std::uint32_t sorted_ = 0;    // the length of the sorted beginning of `list_`
  std::int64_t zeros_ = 0;
};

}  // namespace kafkasim::sim
