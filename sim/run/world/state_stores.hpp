// The state stores of pipelines, as in Kafka Streams. Each store counts the input records of each key.
// sim/run/workload/store_tasks.hpp has the code that acts on this state.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/id_map.hpp"
#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "sim/run/net/topology.hpp"

namespace kafkasim::sim {

/// The content of the store of one partition. It includes all changelog records below `offset`.
struct StoreContent {
  std::map<std::string, std::int64_t> counts;
  std::int64_t offset = 0;
  friend bool operator==(const StoreContent&, const StoreContent&) = default;
  FIELDS(counts, offset)
};

/// One restore of an active task, from the assignment of its partition until it may process records.
struct StoreRestore {
  /// What the instance had when the restore began. `wiped`: a store that may have held uncommitted updates.
  enum class Source : std::uint8_t { nothing, checkpoint, standby, wiped };
  HostIndex member = 0;
  TopicPartition changelog;
  Source source = Source::nothing;
  std::int64_t from = 0;     // the first changelog offset that the store lacked
  std::int64_t records = 0;  // applied so far
  Instant begin{};
  Instant end = kNever;
  std::uint64_t event = 0;  // the event that began it
  bool completed = false;   // false at `end` if the task was closed first
  friend bool operator==(const StoreRestore&, const StoreRestore&) = default;
  FIELDS(member, changelog, source, from, records, begin, end, event, completed)
};

/// The work of one instance on one input partition and the changelog partition with the same number.
struct StoreTask {
  /// `finding_end`: it looks up the end offset of the changelog. `restored`: its input partition is still paused.
  enum class Phase : std::uint8_t { closed, standby, finding_end, restoring, restored, running };
  Phase phase = Phase::closed;
  bool repositions = false;  // the restore consumer has not followed the last change of phase yet
  bool uncommitted = false;  // the store has updates of a transaction that is not committed
  bool wiped = false;        // the last close deleted the store
  StoreContent store;
  std::optional<StoreContent> checkpoint;  // it survives the process
  std::int64_t end = 0;                    // the changelog offset at which the restore ends
  std::size_t restore = 0;                 // in StateStores::restores, while the task is active
  bool active() const { return phase >= Phase::finding_end; }
  bool restores() const { return phase == Phase::finding_end || phase == Phase::restoring; }
  /// Whether its input partition is paused for the restore.
  bool holds_input() const { return active() && phase != Phase::running; }
  friend bool operator==(const StoreTask&, const StoreTask&) = default;
  FIELDS(phase, repositions, uncommitted, wiped, store, checkpoint, end, restore)
};

/// Consecutive changelog records that the restore consumer has polled, and that are not in the store yet.
struct PolledUpdates {
  std::int32_t partition = 0;
  std::int64_t records = 0;
  StoreContent content;  // their counts, and the offset after them
  friend bool operator==(const PolledUpdates&, const PolledUpdates&) = default;
  FIELDS(partition, records, content)
};

struct StoreInstance {
  std::string pipeline;
  HostIndex member = 0;
  HostIndex restorer = 0;  // the restore consumer in the member's process
  TopicId input, changelog;
  std::vector<StoreTask> tasks;  // by partition
  bool restorer_busy = false;    // it polls, applies records or has an event scheduled
  std::vector<PolledUpdates> polled;
  std::map<std::int64_t, std::int32_t> unacknowledged;  // the partitions of changelog records, by the producer's index
  friend bool operator==(const StoreInstance&, const StoreInstance&) = default;
  FIELDS(pipeline, member, restorer, input, changelog, tasks, restorer_busy, polled, unacknowledged)
};

struct StateStores {
  struct KeyInputs {
    std::int64_t retired = 0;  // the number of further inputs, which are below all positions
    std::set<std::int64_t> offsets;
    friend bool operator==(const KeyInputs&, const KeyInputs&) = default;
    FIELDS(retired, offsets)
  };
  using OffsetsByKey = std::map<std::string, KeyInputs>;
  IdMap<HostIndex, StoreInstance> instances;     // by member
  std::vector<StoreRestore> restores;            // in the order of their start
  /// The input records that poll() has returned, by pipeline and partition. They define the correct counts.
  std::map<std::string, std::map<std::int32_t, OffsetsByKey>> inputs;

  /// Null unless the member has a task whose restore holds up this input partition.
  const StoreTask* holding_up(HostIndex member, TopicPartition input) const {
    const auto found = instances.find(member);
    if (found == instances.end() || found->second.input != input.topic) return nullptr;
    const StoreTask& task = found->second.tasks.at(static_cast<std::size_t>(input.partition));
    return task.holds_input() ? &task : nullptr;
  }
  friend bool operator==(const StateStores&, const StateStores&) = default;
  FIELDS(instances, restores, inputs)
};

}  // namespace kafkasim::sim
