// A set of records by their lineage.
#pragma once

#include <cstdint>
#include <map>
#include <utility>

#include "sim/run/history/interval_set.hpp"
#include "sim/run/history/processing_state.hpp"

namespace kafkasim::sim {

/// Consecutive records of one source that took the same route need one interval.
class LineageSet {
 public:
  /// Returns false if the set had the record already.
  bool insert(const RecordLineage& record) {
    return numbers_[{record.source, record.route}].insert(record.number, record.number + 1) == 0;
  }
  bool contains(const RecordLineage& record) const {
    const auto found = numbers_.find({record.source, record.route});
    return found != numbers_.end() && found->second.contains(record.number);
  }
  std::int64_t size() const {
    std::int64_t records = 0;
    for (const auto& [route, numbers] : numbers_) records += numbers.size();
    return records;
  }

  friend bool operator==(const LineageSet&, const LineageSet&) = default;
  FIELDS(numbers_)

 private:
  std::map<std::pair<RecordSource, std::uint64_t>, IntervalSet> numbers_;
};

}  // namespace kafkasim::sim
