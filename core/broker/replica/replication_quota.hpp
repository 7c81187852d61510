// The byte rate that a broker measures for its throttled replicas, as leader or as follower (R2.8, KIP-73).
#pragma once

#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "core/base/fields.hpp"
#include "core/protocol/config.hpp"

namespace kafkasim::core {

/// A rate over the last replication.quota.window.num samples (OP-8). Every function takes the broker's settings.
class ReplicationQuota {
 public:
  /// Bytes per second. `in_sync` is the part of `total` that in-sync replicas caused.
  struct Rates {
    std::int64_t total = 0, in_sync = 0;
  };

  /// Fills the window with empty samples, as requests without throttled bytes do.
  void assume_idle(Instant now, const BrokerConfig& config);
  void record(std::int64_t bytes, std::int64_t in_sync_bytes, Instant now, const BrokerConfig& config);
  /// Also resets the samples that have expired.
  Rates measure(Instant now, const BrokerConfig& config);
  /// Returns true at most once in 10 s for a replica, so that the reports of its throttling stay few.
  bool report_due(TopicPartition tp, BrokerId follower, Instant now);

  friend bool operator==(const ReplicationQuota&, const ReplicationQuota&) = default;
  FIELDS(samples_, current_, reported_)

 private:
  struct Sample {
    Instant start{}, last_event{};
    std::int64_t bytes = 0, in_sync_bytes = 0;
    friend bool operator==(const Sample&, const Sample&) = default;
    FIELDS(start, last_event, bytes, in_sync_bytes)
  };

  std::vector<Sample> samples_;  // a ring with one more slot than the window has samples
  std::size_t current_ = 0;
  std::map<std::pair<TopicPartition, BrokerId>, Instant> reported_;
};

}  // namespace kafkasim::core
