// Records the periods in which an open transaction blocked read_committed consumers: the last stable offset was below
// the high watermark. The logs do not keep this information, so it is recorded during the run.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/base/id_map.hpp"
#include "core/protocol/notes.hpp"
#include "sim/run/net/topology.hpp"

namespace kafkasim::sim {
struct World;
class JsonWriter;
}  // namespace kafkasim::sim

namespace kafkasim::sim::page {

class LogTracker;

class OpenTransactionTracker {
 public:
  /// Takes a note of the partition's leader. update() examines the partition after the event.
  void on(const HighWatermarkMoved& note) { moved_.push_back(note.partition); }
  /// Examines the partitions whose high watermark has moved since the last call. `at` is the time of that event.
  void update(const World& world, Instant at);

  /// Writes the key `held`: the periods of at least a second, by partition.
  void write(JsonWriter& json, const World& world, const LogTracker& logs, Instant end) const;

 private:
  /// A period in which the records from `offset` on were replicated but not readable.
  struct Wait {
    Instant from{}, to = kNever;
    std::optional<HostIndex> producer{};  // empty if the transaction has ended and its marker is not yet replicated
    std::int64_t offset = 0;
  };
  struct Partition {
    std::optional<Wait> current{};
    std::vector<Wait> waits{};
  };

  std::vector<TopicPartition> moved_;
  IdMap<TopicPartition, Partition> partitions_;
};

}  // namespace kafkasim::sim::page
