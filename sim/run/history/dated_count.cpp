#include "sim/run/history/dated_count.hpp"

namespace kafkasim::sim {

void DatedCount::add(Instant at, std::int64_t count) {
  if (count == 0) return;
  total_ += count;
  const auto begin = dates_.begin();
  auto here = dates_.end();  // the first one that is not before `at`
  for (int near = 8; near > 0 && here != begin && std::prev(here)->first >= at; --near) --here;
  if (here != begin && std::prev(here)->first >= at) here = dates_.lower_bound(at);
  if (here != dates_.end() && here->first == at)
    here->second += count;
  else
    dates_.emplace_hint(here, at, count);
}

void DatedCount::append_to(Dates::sequence_type& all) const { all.insert(all.end(), dates_.begin(), dates_.end()); }

DatedCount DatedCount::merged(Dates::sequence_type all) {
  DatedCount result;
  for (const auto& [at, count] : all) result.total_ += count;
  std::sort(all.begin(), all.end());
  auto last = all.begin();
  for (auto next = all.begin(); next != all.end(); ++next) {
    if (next == last) continue;
    if (next->first == last->first)
      last->second += next->second;
    else
      *++last = *next;
  }
  if (!all.empty()) all.erase(last + 1, all.end());
  result.dates_.adopt_sequence(boost::container::ordered_unique_range, std::move(all));
  return result;
}

}  // namespace kafkasim::sim
