// The log of one kind of coordinator on its broker: what is being loaded, what waits for the high watermark
// (R5.2-R5.4).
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

/// Keeps the times and the order; whoever holds it reads, appends and calls the coordinator. One for each topic.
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
  /// Takes out those that are done, by partition.
  std::vector<std::pair<std::int32_t, LeaderEpoch>> take_loaded(Instant now);
  /// When the next one is done; kNever: none is under way.
  Instant next_load() const;

  // --- writes ------------------------------------------------------------------------------------------------------

  struct Waiting {
    Offset required_offset;
    std::uint64_t token = 0;
    Instant deadline = kNever;
    friend bool operator==(const Waiting&, const Waiting&) = default;
    FIELDS(required_offset, token, deadline)
  };
  /// A write is in the leader's log and ends below `required_offset`.
  void wait(std::int32_t partition, const Waiting& write);
  /// Takes out the tokens of writes that are committed, oldest first.
  std::vector<std::uint64_t> take_committed(std::int32_t partition, Offset high_watermark);
  /// Takes out the tokens of writes whose time is over; by partition, oldest first.
  std::vector<std::uint64_t> take_expired(Instant now);
  Instant next_deadline() const;

  /// The leadership is gone: nobody asks for its loads and tokens any more.
  void resign(std::int32_t partition);

  friend bool operator==(const CoordinatorLog&, const CoordinatorLog&) = default;
  FIELDS(topic_, loads_, waiting_)

 private:
  TopicId topic_;
  std::map<std::int32_t, Load> loads_;                   // under way
  std::map<std::int32_t, std::deque<Waiting>> waiting_;  // by partition, oldest first
};

}  // namespace kafkasim::core
