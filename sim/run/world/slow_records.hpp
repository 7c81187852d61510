// Decides which records are slow to process (the key `slow.records`), and keeps each slow attempt for the analysis.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/id_map.hpp"
#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "sim/run/kernel/distribution.hpp"
#include "sim/run/net/topology.hpp"
#include "sim/scenario/model/processing_spec.hpp"

namespace kafkasim::sim {

struct World;

/// The properties by which a scenario selects a record or a message. They are the same for all of its copies.
struct RecordIdentity {
  std::string source;       // the name of its producer, or of the partition in which it was preloaded
  std::int64_t number = 0;  // its index at that source
  std::optional<std::string> key;
  TopicPartition partition{};  // where it was first consumed; unknown for the message of a queue
  Offset offset{};
  friend bool operator==(const RecordIdentity&, const RecordIdentity&) = default;
  FIELDS(source, number, key, partition, offset)
};

/// One attempt to process a slow record.
struct SlowAttempt {
  RecordIdentity record;
  Instant begin{};
  Duration time{};          // the processing time; a crash can end the attempt earlier
  Duration usual{};         // the time that the record would have taken otherwise
  std::uint64_t event = 0;  // the event in which it began
  Instant end() const { return begin + time; }
  friend bool operator==(const SlowAttempt&, const SlowAttempt&) = default;
  FIELDS(record, begin, time, usual, event)
};

struct SlowRecords {
  struct Consumer {
    std::vector<SlowAttempt> attempts;  // in the order of `begin`
    Duration longest{};                 // the longest `time` of these attempts
    friend bool operator==(const Consumer&, const Consumer&) = default;
    FIELDS(attempts, longest)
  };
  struct Group {
    Distribution process;              // its `slow.records.process`
    std::vector<HostIndex> consumers;  // the members that have an attempt
    /// The attempts so far, by the source and number of the record. They are counted only for `slow.records.times`.
    std::map<std::pair<std::string, std::int64_t>, std::int64_t> attempts;
    friend bool operator==(const Group&, const Group&) = default;
    FIELDS(process, consumers, attempts)
  };
  IdMap<HostIndex, Consumer> consumers;
  std::map<std::string, Group> groups;
  friend bool operator==(const SlowRecords&, const SlowRecords&) = default;
  FIELDS(consumers, groups)
};

/// Whether `selection` contains the record now. It ignores `times`, which the caller counts. `stream_name` names the
/// random stream that selects the share.
bool selects(const World& world, const RecordSelection& selection, const RecordIdentity& record,
             const std::string& stream_name);

/// Call this once when `consumer`, a member of `group`, begins an attempt to process a record. Returns the processing
/// time, which is `usual` unless `slow` selects the record. Keeps the attempt if it takes longer than `usual`.
Duration attempt_time(World& world, const SlowRecordSpec& slow, const std::string& group, HostIndex consumer,
                      RecordIdentity record, Duration usual);

}  // namespace kafkasim::sim
