// Tracks a coordinator's internal topic on one broker: the partitions that are loading, and the writes that wait for
// the high watermark (R5.2-R5.4).
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <utility>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/ids.hpp"
#include "core/base/time.hpp"

namespace kafkasim::core {

/// The time that a coordinator needs to read a log of that size. The rate of 100 MB/s is an estimate (R5.3).
constexpr Duration load_time(std::int64_t bytes) { return Duration{bytes * 10}; }

/// Keeps only times and order. Its owner reads the log, appends to it and calls the coordinator. There is one for each
/// internal topic. The parameters `partition` are partition numbers in that topic.
class CoordinatorLog {
 public:
  CoordinatorLog() = default;
  explicit CoordinatorLog(TopicId topic) : topic_{topic} {}

  TopicId topic() const { return topic_; }
  bool owns(TopicPartition tp) const { return tp.topic == topic_; }
  TopicPartition partition(std::int32_t number) const { return {topic_, number}; }

  // --- loads -------------------------------------------------------------------------------------------------------

  struct Load {
    LeaderEpoch epoch;
    Instant done{};
    friend bool operator==(const Load&, const Load&) = default;
    FIELDS(epoch, done)
  };
  /// The broker leads the partition in `epoch`; reading its log takes until `done`.
  void begin_load(std::int32_t partition, LeaderEpoch epoch, Instant done);
  /// Removes and returns the finished loads, ordered by partition.
  std::vector<std::pair<std::int32_t, LeaderEpoch>> take_loaded(Instant now);
  /// The time when the next load finishes, or kNever.
  Instant next_load() const;

  // --- writes ------------------------------------------------------------------------------------------------------

  struct Waiting {
    Offset required_offset;   // the write is committed when the high watermark reaches this offset
    std::uint64_t token = 0;  // PendingWrite::token
    Instant deadline = kNever;
    friend bool operator==(const Waiting&, const Waiting&) = default;
    FIELDS(required_offset, token, deadline)
  };
  /// Registers a write that is in the leader's log. The writes of a partition must be registered in offset order.
  void wait(std::int32_t partition, const Waiting& write);
  /// Removes and returns the tokens of the committed writes, oldest first.
  std::vector<std::uint64_t> take_committed(std::int32_t partition, Offset high_watermark);
  /// Removes and returns the tokens of the writes that have timed out, by partition and oldest first.
  std::vector<std::uint64_t> take_expired(Instant now);
  /// The time when the next write times out, or kNever.
  Instant next_deadline() const;

  /// Forgets the load and the writes of a partition that the broker no longer leads.
  void resign(std::int32_t partition);

  friend bool operator==(const CoordinatorLog&, const CoordinatorLog&) = default;
  FIELDS(topic_, loads_, waiting_)

 private:
  TopicId topic_;
  std::map<std::int32_t, Load> loads_;                   // in progress, by partition
  std::map<std::int32_t, std::deque<Waiting>> waiting_;  // by partition, oldest first
};

}  // namespace kafkasim::core
