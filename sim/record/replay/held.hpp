// What open transactions keep from readers of committed records, seen while the run goes on: logs forget.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "core/protocol/notes.hpp"
#include "sim/run/net/topology.hpp"

namespace kafkasim::sim {
struct World;
class JsonWriter;
}  // namespace kafkasim::sim

namespace kafkasim::sim::page {

class Logs;

class Held {
 public:
  /// Of the partition's leader: looked at when the event is over.
  void on(const HighWatermarkMoved& note) { moved_.push_back(note.partition); }
  void look(const World& world, Instant at);

  /// Key `held`: partitions whose readers have waited for a transaction.
  void write(JsonWriter& json, const World& world, const Logs& logs, Instant end) const;

 private:
  /// Records at `offset` and above were there, and could not be read.
  struct Wait {
    Instant from{}, to = kNever;
    std::optional<HostIndex> who{};  // of the transaction; none: its marker is on its way to the followers
    std::int64_t offset = 0;
  };
  struct Partition {
    std::optional<Wait> now{};
    std::vector<Wait> waits{};
  };

  std::vector<TopicPartition> moved_;
  std::map<TopicPartition, Partition> partitions_;
};

}  // namespace kafkasim::sim::page
