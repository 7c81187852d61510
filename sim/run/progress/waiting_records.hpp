// Finds the oldest record that a producer or a group has not finished.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "core/protocol/batch.hpp"

namespace kafkasim::core {
class Log;
}

namespace kafkasim::sim {

class GroupProgress;
class View;
struct MovedClient;
struct ProducerDriver;

/// Records for which a producer has no result yet.
struct UnansweredRecords {
  TopicPartition partition;  // the partition is -1 if the producer has not chosen it
  Instant sent{};            // when the oldest one was due
  PayloadId batch{};         // only if `is_closed`
  bool is_closed = false;    // a log can have them already
};

/// Follows the unacknowledged records of one producer instance.
class ProducerWaits {
 public:
  /// Returns the oldest due time, or kNever. `records` gets at least the oldest records of each partition.
  Instant oldest(const View& view, const ProducerDriver& driver, std::vector<UnansweredRecords>& records);

 private:
  std::vector<PayloadId> open_;  // the closed batches without a result, at the last call
  PayloadId newest_{};           // the latest batch that was examined
};

/// Follows the records that one group has yet to process for the first time. A record does not wait if it is lost, or
/// if the group has skipped it. A record that a member has polled and abandoned waits until a commit passes it. The
/// input of a transactional pipeline waits until its offset is committed.
class GroupWaits {
 public:
  GroupWaits(const View& view, GroupId group);

  /// The oldest due time of such a record, or kNever. `in_producers` has the records of all producers, sorted by
  /// topic. A preloaded record counts from time 0.
  Instant oldest(const View& view, const std::vector<UnansweredRecords>& in_producers);
  /// Whether a member was processing records at the last call. The result can then change without an event.
  bool is_busy() const { return is_busy_; }

 private:
  // A batch that is behind records which were sent much later.
  struct LateBatch {
    Offset offset;
    Instant sent{};
  };

  struct Partition {
    TopicPartition id;
    std::int64_t terms = 0;         // as in PartitionHistory, when the next members were valid
    std::int64_t finished = 0;      // no record waits below this offset
    std::int64_t held = 0;          // the lowest unfinished offset that a member has received
    std::int64_t committed = 0;     // the last committed offset that a coordinator had
    std::int64_t examined = 0;      // `late` covers the log up to here
    Instant newest = kEarliest;     // the latest send time in that part
    std::vector<LateBatch> late{};  // the offsets and the times ascend
    // The offsets that members have processed in their current poll. The history does not have them as processed yet.
    std::int64_t unreported_from = 0, unreported_to = 0;
  };

  Partition* find(TopicPartition tp);
  void list_partitions(const GroupProgress& progress);
  void find_held_records(const View& view, const GroupProgress& progress);
  Instant oldest_in_log(const View& view, const GroupProgress& progress, Partition& partition) const;
  std::int64_t first_abandoned(const View& view, const GroupProgress& progress, const core::Log& log,
                               const Partition& partition, std::int64_t end) const;
  Instant oldest_late_record(const View& view, const core::Log& log, Partition& partition) const;
  Instant oldest_in_batch(const View& view, const Partition& partition, const Batch& batch, std::int64_t& from) const;
  Instant oldest_in_producers(const View& view, const std::vector<UnansweredRecords>& records);
  Instant oldest_in_second_cluster(const View& view, const MovedClient& group) const;

  GroupId id_;
  bool awaits_commits_ = false;
  bool is_busy_ = false;
  std::int64_t metadata_end_ = -1;     // for which `partitions_` was listed
  std::vector<Partition> partitions_;  // ascending
  Instant oldest_ = kNever;
};

}  // namespace kafkasim::sim
