// The counters of a histogram: many buckets, few of them in use.
#pragma once

#include <algorithm>
#include <array>
#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <boost/smart_ptr/intrusive_ref_counter.hpp>
#include <cstddef>
#include <cstdint>

namespace kafkasim::sim {

/// Holds only pages in which something was counted, so that a histogram over all of time costs what it holds. Copies
/// share a page until one of them counts in it; they belong to one thread.
class PagedCounts {
 public:
  static constexpr int kPageBits = 10;
  static constexpr std::size_t kPage = std::size_t{1} << kPageBits;
  static constexpr std::size_t kPages = 54;  // one for each power of two, and one for all that is less than a page

  /// The counters of page `number`, in which something is about to be counted.
  std::int64_t* page(std::size_t number) {
    if (pages_[number] == nullptr || pages_[number]->use_count() != 1) own(number);
    return pages_[number]->counts.data();
  }
  /// visit(bucket, count) for the buckets that are not empty, ascending, until one visit returns false.
  template <class Visit>
  void each(Visit&& visit) const {
    for (std::size_t number = 0; number < pages_.size(); ++number) {
      if (pages_[number] == nullptr) continue;
      const auto& counts = pages_[number]->counts;
      for (std::size_t i = 0; i < kPage; ++i)
        if (counts[i] != 0 && !visit((number << kPageBits) + i, counts[i])) return;
    }
  }

  friend bool operator==(const PagedCounts& a, const PagedCounts& b) {
    return std::equal(a.pages_.begin(), a.pages_.end(), b.pages_.begin(), [](const PagePtr& one, const PagePtr& other) {
      return one == other || (one != nullptr && other != nullptr && one->counts == other->counts);
    });
  }

 private:
  struct Page : boost::intrusive_ref_counter<Page, boost::thread_unsafe_counter> {
    std::array<std::int64_t, kPage> counts{};
  };
  using PagePtr = boost::intrusive_ptr<Page>;

  [[gnu::noinline]] void own(std::size_t number) {
    pages_[number] = pages_[number] == nullptr ? new Page : new Page{*pages_[number]};
  }

  std::array<PagePtr, kPages> pages_;
};

}  // namespace kafkasim::sim
