#include "sim/run/history/dated_count.hpp"

#include <algorithm>

namespace kafkasim::sim {

void DatedCount::add(Instant at, std::int64_t count) {
  if (count == 0) return;
  total_ += count;
  const auto begin = dates_.begin();
  auto here = dates_.end();  // becomes the first entry that is not before `at`
  for (int near = 8; near > 0 && here != begin && std::prev(here)->first >= at; --near) --here;
  if (here != begin && std::prev(here)->first >= at) here = dates_.lower_bound(at);
  if (here != dates_.end() && here->first == at)
    here->second += count;
  else
    dates_.emplace_hint(here, at, count);
}

void DatedCount::append_to(Dates::sequence_type& entries) const {
  entries.insert(entries.end(), dates_.begin(), dates_.end());
}

DatedCount DatedCount::merged(Dates::sequence_type entries) {
  DatedCount result;
  for (const auto& [at, count] : entries) result.total_ += count;
  std::ranges::sort(entries);
  auto last = entries.begin();
  for (auto next = entries.begin(); next != entries.end(); ++next) {
    if (next == last) continue;
    if (next->first == last->first)
      last->second += next->second;
    else
      *++last = *next;
  }
  if (!entries.empty()) entries.erase(last + 1, entries.end());
  result.dates_.adopt_sequence(boost::container::ordered_unique_range, std::move(entries));
  return result;
}

}  // namespace kafkasim::sim
