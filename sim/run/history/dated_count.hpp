// A count with the instants at which it grew.
#pragma once

#include <algorithm>
#include <boost/container/flat_map.hpp>
#include <cstdint>
#include <iterator>
#include <utility>

#include "core/base/fields.hpp"
#include "core/base/time.hpp"

namespace kafkasim::sim {

/// A count with the instants at which it grew (by acknowledgement, by append, by hand-out).
class DatedCount {
 public:
  using Dates = boost::container::flat_map<Instant, std::int64_t>;

  /// Mostly they come in much the order of time: few lie behind `at`.
  void add(Instant at, std::int64_t count);
  /// The sum of what `each(visit)` shows, in any order.
  template <class Each>
  static DatedCount sum(Each&& each) {
    Dates::sequence_type all;
    each([&](const DatedCount& part) { part.append_to(all); });
    return merged(std::move(all));
  }
  std::int64_t total() const { return total_; }
  const Dates& dates() const { return dates_; }

  friend bool operator==(const DatedCount&, const DatedCount&) = default;
  FIELDS(total_, dates_)

 private:
  void append_to(Dates::sequence_type& entries) const;
  static DatedCount merged(Dates::sequence_type entries);

  std::int64_t total_ = 0;
  Dates dates_;
};

}  // namespace kafkasim::sim
