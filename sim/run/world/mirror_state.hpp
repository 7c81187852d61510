// The state of MirrorMaker 2, of the second cluster's logs, and of the clients that have failed over.
// The second cluster has no brokers: it is a set of logs that are always available.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/id_map.hpp"
#include "core/protocol/batch.hpp"
#include "sim/run/history/interval_set.hpp"
#include "sim/run/net/topology.hpp"
#include "sim/run/world/offset_syncs.hpp"
#include "sim/scenario/model/mirror_spec.hpp"

namespace kafkasim::sim {

/// Consecutive records of one batch in a log of the second cluster.
struct TargetRun {
  SharedBatch batch;      // of a replicated record, it has the offsets of the first cluster
  std::int32_t skip = 0;  // the offsets of the batch before the first record
  std::int32_t count = 0;
  std::int64_t offset = 0;  // of the first record in the second cluster
  Instant written{};
  bool duplicate = false;  // the mirror had written these records before

  std::int64_t source() const { return batch->base_offset.value() + skip; }
  friend bool operator==(const TargetRun&, const TargetRun&) = default;
  FIELDS(batch, skip, count, offset, written, duplicate)
};

/// A log of the second cluster. It starts at offset 0 and has no gaps.
struct TargetLog {
  std::vector<TargetRun> runs;
  std::int64_t end() const { return runs.empty() ? 0 : runs.back().offset + runs.back().count; }
  friend bool operator==(const TargetLog&, const TargetLog&) = default;
  FIELDS(runs)
};

/// The response to one fetch of the mirror.
struct MirrorFetch {
  std::vector<TargetRun> runs;
  std::int64_t next = 0;  // the source offset after it
  friend bool operator==(const MirrorFetch&, const MirrorFetch&) = default;
  FIELDS(runs, next)
};

struct MirroredPartition {
  TargetLog remote;          // the remote topic, which the mirror writes
  TargetLog local;           // the topic of the same name, which producers write after their failover
  bool failed_over = false;  // a client of the topic has failed over, so the checks read these two logs

  // Source offsets.
  std::int64_t position = 0;    // after the last record that the running process has written
  std::int64_t saved = 0;       // where a new process resumes
  std::int64_t replicated = 0;  // after the last record that any process has written
  LeaderEpoch epoch;            // of the last batch that the mirror has written
  std::optional<MirrorFetch> in_flight;
  Instant last_fetch = kStart;
  std::optional<HostIndex> leader;  // the broker that served that fetch
  std::vector<BrokerId> isr;        // as that broker knew it
  std::int64_t duplicates = 0;
  std::int64_t truncated = 0;  // records of `remote` that the source has lost
  IntervalSet skipped;  // source offsets below `replicated` that had no record when the mirror came to them

  OffsetSyncs syncs;
  std::optional<OffsetPair> last_written;  // by the running process
  std::int64_t last_synced = 0;            // the target offset of its latest regular sync

  friend bool operator==(const MirroredPartition&, const MirroredPartition&) = default;
  FIELDS(remote, local, failed_over, position, saved, replicated, epoch, in_flight, last_fetch, leader, duplicates, isr,
         truncated, skipped, syncs, last_written, last_synced)
};

/// A committed offset and its translation.
struct MirrorCheckpoint {
  OffsetPair offsets;
  Instant at{};  // when the mirror read the committed offset
  friend bool operator==(const MirrorCheckpoint&, const MirrorCheckpoint&) = default;
  FIELDS(offsets, at)
};
using MirrorCheckpoints = std::map<std::pair<std::string, TopicPartition>, MirrorCheckpoint>;  // by group

/// Why a group receives a record again in the second cluster.
enum class Redelivery : std::uint8_t { uncommitted, checkpoint_age, translation, start_offset, mirror_duplicate };
inline constexpr std::size_t kRedeliveries = 5;

/// One partition of a group that has failed over.
struct ResumedPartition {
  std::int64_t committed = -1;                 // in the first cluster; -1: none
  std::optional<MirrorCheckpoint> checkpoint;  // the one at which the group resumed
  bool reset = false;                          // auto.offset.reset chose the offset in the remote topic
  std::int64_t remote_start = 0, local_start = 0;
  std::int64_t remote_next = 0, local_next = 0;
  std::array<std::int64_t, kRedeliveries> redelivered{};
  friend bool operator==(const ResumedPartition&, const ResumedPartition&) = default;
  FIELDS(committed, checkpoint, reset, remote_start, local_start, remote_next, local_next, redelivered)
};

/// A producer instance or a consumer group in the second cluster.
struct MovedClient {
  std::vector<HostIndex> hosts;  // the producer, or the members
  std::size_t entry = 0;         // the `fail_over`
  Instant at{};
  Instant last_success{};          // its last acknowledgement or delivery in the first cluster
  Instant first_success = kNever;  // the first in the second cluster

  // Of a producer.
  PayloadId last_batch;

  // Of a group.
  FailoverOffsets offsets = FailoverOffsets::synced;
  Instant resumed = kNever;  // when it got its partitions
  IdMap<TopicPartition, ResumedPartition> partitions;
  std::vector<Instant> busy_until;  // for each member

  friend bool operator==(const MovedClient&, const MovedClient&) = default;
  FIELDS(hosts, entry, at, last_success, first_success, last_batch, offsets, resumed, partitions, busy_until)
};

struct MirrorState {
  HostIndex host = 0;
  IdMap<TopicPartition, MirroredPartition> partitions;
  std::map<std::pair<std::size_t, TopicPartition>, std::int64_t> commits;  // by group: those that members know of
  MirrorCheckpoints checkpoints;
  MirrorCheckpoints synced;  // the checkpoints that are committed in the second cluster
  Instant next_flush = kNever, next_checkpoint = kNever, next_sync = kNever;
  std::map<std::string, MovedClient, std::less<>> moved;  // by the name of the producer instance or group
  IdMap<HostIndex, std::string> moved_hosts;              // the key in `moved` of each process that has failed over

  /// Null if the client has not failed over.
  const MovedClient* find_moved(std::string_view name) const {
    const auto found = moved.find(name);
    return found == moved.end() ? nullptr : &found->second;
  }
  /// The records of the second cluster that a group has not received. It is 0 until the group has its partitions.
  std::int64_t unread(const MovedClient& group, TopicPartition tp) const {
    const auto found = group.partitions.find(tp);
    if (found == group.partitions.end() || group.resumed == kNever) return 0;
    const MirroredPartition& logs = partitions.at(tp);
    return logs.remote.end() - found->second.remote_next + logs.local.end() - found->second.local_next;
  }

  friend bool operator==(const MirrorState&, const MirrorState&) = default;
  FIELDS(host, partitions, commits, checkpoints, synced, next_flush, next_checkpoint, next_sync, moved, moved_hosts)
};

}  // namespace kafkasim::sim
