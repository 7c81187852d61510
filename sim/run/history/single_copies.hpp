// The acknowledged records that only one broker has. They are lost if that broker fails.
#pragma once

#include <cstdint>

#include "core/base/fields.hpp"
#include "core/base/id_map.hpp"
#include "core/base/ids.hpp"
#include "sim/run/net/topology.hpp"

namespace kafkasim::sim {

class SingleCopies {
 public:
  /// The leader has acknowledged the producer's batch at these offsets, and no follower has it.
  void acknowledged(TopicPartition tp, BrokerId leader, Offset first, std::int64_t records, HostIndex producer);
  /// A follower has copied the leader's log up to `end`.
  void copied(TopicPartition tp, BrokerId leader, Offset end);
  /// The broker no longer has its records from this offset on.
  void removed(TopicPartition tp, BrokerId broker, Offset from);

  bool has_any(TopicPartition tp) const { return !batches_.empty() && batches_.contains(tp); }
  /// The most records of the producer that had a single copy at the same time.
  std::int64_t peak(HostIndex producer) const;

  friend bool operator==(const SingleCopies&, const SingleCopies&) = default;
  FIELDS(batches_, counts_)

 private:
  struct Uncopied {
    HostIndex producer = 0;
    std::int64_t records = 0;
    friend bool operator==(const Uncopied&, const Uncopied&) = default;
    FIELDS(producer, records)
  };
  struct Count {
    std::int64_t now = 0, peak = 0;
    friend bool operator==(const Count&, const Count&) = default;
    FIELDS(now, peak)
  };

  void forget(TopicPartition tp, BrokerId broker, Offset from, Offset to);

  IdMap<TopicPartition, IdMap<BrokerId, IdMap<Offset, Uncopied>>> batches_;  // by their first offsets
  IdMap<HostIndex, Count> counts_;
};

}  // namespace kafkasim::sim
