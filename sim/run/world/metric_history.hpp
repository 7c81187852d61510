// The past values of the metrics that expressions ask for. sim/run/expect/recorder.hpp records and reads them.
#pragma once

#include <concepts>
#include <cstddef>
#include <memory>
#include <vector>

#include "sim/run/world/domains.hpp"
#include "sim/run/world/series.hpp"

namespace kafkasim::sim {

struct WatchList;

/// It is empty unless an expression refers to an earlier time.
struct MetricHistory {
  /// The values just before a timeline entry was applied or (`end`) reverted. Earlier events may have the same time.
  struct BeforeEntry {
    std::size_t entry = 0;
    bool end = false;
    std::vector<Value> values;  // one for each series
    friend bool operator==(const BeforeEntry&, const BeforeEntry&) = default;
    FIELDS(entry, end, values)
  };

  std::shared_ptr<const WatchList> watched;  // the recorded metrics; copies of a run share the list
  std::vector<Series> series;                // one for each watched metric
  std::vector<BeforeEntry> before_entries;
  Domains domains = 0;           // the parts of the state that can change a watched metric
  bool grows = false;            // a watched metric, such as an age, grows between events
  Instant grown_until = kStart;  // the time up to which that growth is recorded
  std::int64_t stored_items = 0;  // in the series that list records

  template <std::same_as<MetricHistory> Self>  // a template, so that only the tests that compare compile it
  friend bool operator==(const Self& a, const Self& b) {
    return a.series == b.series && a.before_entries == b.before_entries && a.grown_until == b.grown_until &&
           a.stored_items == b.stored_items;
  }
  FIELDS(series, before_entries, grown_until, stored_items)
  NOT_STATE(watched, domains, grows)  // they follow from the scenario
};

}  // namespace kafkasim::sim
