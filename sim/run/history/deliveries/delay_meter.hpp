// The periods in which records were late: they had waited for a second or more, and have arrived since.
#pragma once

#include <algorithm>
#include <vector>

#include "core/base/dense_map.hpp"
#include "core/base/fields.hpp"
#include "core/base/ids.hpp"
#include "core/base/time.hpp"

namespace kafkasim::sim {

/// Its memory grows with the number of periods, and not with the records.
class DelayMeter {
 public:
  static constexpr Duration kLate = 1s;

  /// Records of one partition that were late at the same time, or directly after each other.
  struct Period {
    Instant first_sent{}, last_arrived{};
    Instant sent{}, arrived{};  // of the slowest record
    friend bool operator==(const Period&, const Period&) = default;
    FIELDS(first_sent, last_arrived, sent, arrived)
  };

  /// The calls come in the order of `now`.
  void arrived(TopicPartition tp, Instant sent, Instant now) {
    if (now - sent >= kLate) [[unlikely]]
      keep(tp, {sent, now, sent, now});
  }
  const PartitionMap<std::vector<Period>>& periods() const { return periods_; }

  friend bool operator==(const DelayMeter&, const DelayMeter&) = default;
  FIELDS(periods_)

 private:
  [[gnu::noinline]] void keep(TopicPartition tp, Period next) {
    std::vector<Period>& periods = periods_[tp];
    for (; !periods.empty() && next.first_sent + kLate <= periods.back().last_arrived; periods.pop_back()) {
      const Period& last = periods.back();
      next.first_sent = std::min(next.first_sent, last.first_sent);
      if (last.arrived - last.sent < next.arrived - next.sent) continue;
      next.sent = last.sent;
      next.arrived = last.arrived;
    }
    periods.push_back(next);
  }

  PartitionMap<std::vector<Period>> periods_;
};

}  // namespace kafkasim::sim
