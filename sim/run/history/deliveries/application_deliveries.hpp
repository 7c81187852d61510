// Which records an application has missed, because another application of its group received them.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/id_map.hpp"
#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "sim/run/history/deliveries/record_id.hpp"
#include "sim/run/history/interval_set.hpp"
#include "sim/run/net/topology.hpp"

namespace kafkasim::sim {

struct ApplicationDeliveries {
  struct Records {
    IntervalSet received, missed;  // of RecordId; no record is in both
    IntervalSet while_stopped;     // these count as missed only if the application starts again
    friend bool operator==(const Records&, const Records&) = default;
    FIELDS(received, missed, while_stopped)
  };

  std::vector<HostIndex> members;
  std::vector<HostIndex> running;
  bool has_started = false;
  std::vector<TopicId> topics;  // it misses no record of another topic
  /// By partition. The ids with IdScheme::number are the same in all partitions, and are under an unknown one.
  IdMap<TopicPartition, Records> records;
  /// Where, when and to whom poll() returned records that the application had not received then.
  std::vector<TopicPartition> partitions;
  std::vector<HostIndex> receivers;
  Instant first = kNever, last{};

  /// A process of a member of the group has started or ended.
  void follow_process(HostIndex member, bool runs);
  /// poll() has returned these records to a member of the group.
  void add(HostIndex member, TopicPartition tp, const RecordSpan& span, Instant now);
  std::int64_t missed() const;
  friend bool operator==(const ApplicationDeliveries&, const ApplicationDeliveries&) = default;
  FIELDS(members, running, has_started, topics, records, partitions, receivers, first, last)
};

}  // namespace kafkasim::sim
