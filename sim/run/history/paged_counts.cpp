#include "sim/run/history/paged_counts.hpp"

#include <algorithm>

namespace kafkasim::sim {

void PagedCounts::add_to_pages(std::size_t number, std::size_t slot, std::int64_t times) {
  page(number)[slot] += times;
  for (const Addition addition : list_) page(addition.bucket / kPage)[addition.bucket % kPage] += addition.times;
  if (list_.capacity() > kPagedList) list_ = std::vector<Addition>{};
  list_.clear();
  sorted_ = 0;
}

void PagedCounts::own(std::size_t number) {
  pages_.resize(kPages);
  pages_[number] = pages_[number] == nullptr ? new Page : new Page{*pages_[number]};
}

void PagedCounts::sort_list() const {
  if (sorted_ == list_.size()) return;
  const auto by_bucket = [](Addition a, Addition b) { return a.bucket < b.bucket; };
  std::sort(list_.begin() + sorted_, list_.end(), by_bucket);
  std::inplace_merge(list_.begin(), list_.begin() + sorted_, list_.end(), by_bucket);
  sorted_ = static_cast<std::uint32_t>(list_.size());
}

bool PagedCounts::operator==(const PagedCounts& other) const {
  const auto listed = [](const PagedCounts& counts) {
    std::vector<std::pair<std::size_t, std::int64_t>> buckets;
    counts.each([&](std::size_t bucket, std::int64_t count) {
      buckets.emplace_back(bucket, count);
      return true;
    });
    return buckets;
  };
  return listed(*this) == listed(other);
}

}  // namespace kafkasim::sim
