// Notes: what a process says about itself for the history. The judge, the measures and the story are made of them;
// no process ever reads one. The world adds time, actor and cause.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/error_code.hpp"
#include "core/base/fields.hpp"
#include "core/base/ids.hpp"
#include "core/base/tagged_union.hpp"
#include "core/protocol/batch.hpp"
#include "core/protocol/consumer_group_records.hpp"
#include "core/protocol/decision.hpp"
#include "core/protocol/metadata_records.hpp"
#include "core/protocol/quorum_notes.hpp"
#include "core/protocol/record_run.hpp"
#include "core/protocol/share_notes.hpp"
#include "core/protocol/zookeeper_notes.hpp"

namespace kafkasim {

// --- producer -------------------------------------------------------------------------------------------------

/// A batch left the accumulator for the first time (or failed before): its records are fixed from now on.
struct BatchClosed {
  PayloadId payload;
  TopicPartition partition;
  std::int32_t size_bytes = 0;
  RecordRuns runs;
  std::int32_t uncompressed_bytes = 0;  // 0 unless the producer ran a codec
  Duration compression_time{};
  friend bool operator==(const BatchClosed&, const BatchClosed&) = default;
  FIELDS(payload, partition, size_bytes, runs, uncompressed_bytes, compression_time)
};
/// A request with this batch was written to a connection; attempt 0 = first.
struct BatchSent {
  PayloadId payload;
  TopicPartition partition;
  BrokerId broker;
  std::int32_t attempt = 0;
  friend bool operator==(const BatchSent&, const BatchSent&) = default;
  FIELDS(payload, partition, broker, attempt)
};
/// The application's futures completed. Offset unknown with acks=0.
struct BatchAcked {
  PayloadId payload;
  TopicPartition partition;
  Offset base_offset;
  friend bool operator==(const BatchAcked&, const BatchAcked&) = default;
  FIELDS(payload, partition, base_offset)
};
/// The application's futures failed with exception_name(error). If the broker named the invalid records, only those
/// fail with it, and the other records of the batch fail with a plain KafkaException (KIP-467).
struct BatchFailed {
  PayloadId payload;
  TopicPartition partition;
  ErrorCode error = ErrorCode::NONE;
  OffsetRunsPtr invalid{};

  /// Calls use(first, count, error) for all `records` of the batch, in their order.
  template <class Use>
  void each_outcome(std::int32_t records, Use&& use) const {
    if (!invalid) return use(0, records, error);
    std::int32_t next = 0;
    for (const OffsetRun& run : *invalid) {
      if (next < run.first) use(next, run.first - next, ErrorCode::KAFKA_EXCEPTION);
      use(run.first, run.count, error);
      next = run.end();
    }
    if (next < records) use(next, records - next, ErrorCode::KAFKA_EXCEPTION);
  }
  friend bool operator==(const BatchFailed&, const BatchFailed&) = default;
  FIELDS(payload, partition, error, invalid)
};
/// An error for one batch: in a reply that the client read, or made by the client itself
/// (NETWORK_EXCEPTION, REQUEST_TIMED_OUT).
struct BatchError {
  PayloadId payload;
  TopicPartition partition;
  ErrorCode error = ErrorCode::NONE;
  bool retried = false;
  friend bool operator==(const BatchError&, const BatchError&) = default;
  FIELDS(payload, partition, error, retried)
};
/// send() itself failed for these records (too large, no memory in max.block.ms, no metadata).
struct RecordsRejected {
  TopicPartition partition;  // partition may be -1: not chosen yet
  RecordRun run;
  ErrorCode error = ErrorCode::NONE;
  friend bool operator==(const RecordsRejected&, const RecordsRejected&) = default;
  FIELDS(partition, run, error)
};
/// Producer id obtained, or epoch raised (P-40).
struct ProducerIdentity {
  ProducerId producer_id;
  ProducerEpoch epoch;
  friend bool operator==(const ProducerIdentity&, const ProducerIdentity&) = default;
  FIELDS(producer_id, epoch)
};

// --- any client (brokers' fetchers and controller channels included) -----------------------------------------------

struct ConnectionLost {
  BrokerId peer;
  std::int32_t in_flight = 0;
  bool timed_out = false;  // we closed it: a request ran into request.timeout.ms
  bool refused = false;    // it was never established
  friend bool operator==(const ConnectionLost&, const ConnectionLost&) = default;
  FIELDS(peer, in_flight, timed_out, refused)
};
/// What a client believes of a partition's leader, when that changes.
struct LeaderLearned {
  TopicPartition partition;
  BrokerId leader;
  LeaderEpoch epoch;
  friend bool operator==(const LeaderLearned&, const LeaderLearned&) = default;
  FIELDS(partition, leader, epoch)
};

// --- consumer -------------------------------------------------------------------------------------------------

/// onPartitionsAssigned: a member got these, and has kept others while it joined (KIP-429).
struct PartitionsAssigned {
  Generation generation;
  std::vector<TopicPartition> partitions;
  std::vector<TopicPartition> kept{};
  friend bool operator==(const PartitionsAssigned&, const PartitionsAssigned&) = default;
  FIELDS(generation, partitions, kept)
};
struct PartitionsRevoked {
  std::vector<TopicPartition> partitions;
  bool lost = false;  // onPartitionsLost
  friend bool operator==(const PartitionsRevoked&, const PartitionsRevoked&) = default;
  FIELDS(partitions, lost)
};
struct PositionSet {
  TopicPartition partition;
  Offset position;
  enum class Why : std::uint8_t {
    committed,
    reset_earliest,
    reset_latest,
    truncated,
    seek,
    reset_by_duration
  } why = Why::committed;
  friend bool operator==(const PositionSet&, const PositionSet&) = default;
  FIELDS(partition, position, why)
};
/// A commit request was answered with success.
struct OffsetsCommitted {
  std::vector<std::pair<TopicPartition, Offset>> offsets;
  friend bool operator==(const OffsetsCommitted&, const OffsetsCommitted&) = default;
  FIELDS(offsets)
};
/// An error code in a reply the member read outside of produce.
struct ClientError {
  std::string_view api;
  ErrorCode error = ErrorCode::NONE;
  friend bool operator==(const ClientError&, const ClientError&) = default;
  FIELDS(api, error)
};
/// poll() threw (e.g. OffsetOutOfRangeException with auto.offset.reset=none).
struct ConsumerException {
  ErrorCode error = ErrorCode::NONE;  // NONE: an exception without a code of the protocol
  std::string_view exception{};       // "NoOffsetForPartitionException"
  friend bool operator==(const ConsumerException&, const ConsumerException&) = default;
  FIELDS(error, exception)
};

// --- broker ---------------------------------------------------------------------------------------------------

struct BecameLeader {
  TopicPartition partition;
  LeaderEpoch epoch;
  Offset epoch_start;
  friend bool operator==(const BecameLeader&, const BecameLeader&) = default;
  FIELDS(partition, epoch, epoch_start)
};
struct BecameFollower {
  TopicPartition partition;
  LeaderEpoch epoch;
  BrokerId leader;
  friend bool operator==(const BecameFollower&, const BecameFollower&) = default;
  FIELDS(partition, epoch, leader)
};
/// A replica's log grew from one log end to another: on a leader by that batch, on a follower by what it fetched.
struct LogAppended {
  TopicPartition partition;
  Offset from;
  Offset to;
  PayloadId payload;  // unknown on a follower
  friend bool operator==(const LogAppended&, const LogAppended&) = default;
  FIELDS(partition, from, to, payload)
};
/// A leader got a batch that it has, and knows it by its sequence number (R4.2 a): nothing was written.
struct BatchKnown {
  TopicPartition partition;
  Offset from;  // where it is stored
  PayloadId payload;
  friend bool operator==(const BatchKnown&, const BatchKnown&) = default;
  FIELDS(partition, from, payload)
};
struct LogTruncated {
  TopicPartition partition;
  Offset from;  // log end before
  Offset to;
  LeaderEpoch last_epoch{};        // of the last batch before
  bool to_high_watermark = false;  // its own; it did not compare its log with the leader's (R2.35)
  friend bool operator==(const LogTruncated&, const LogTruncated&) = default;
  FIELDS(partition, from, to, last_epoch, to_high_watermark)
};
/// Old segments are gone (R1.14-R1.19): the log begins at `log_start` now. `batches`: client batches that were in them.
struct SegmentsDeleted {
  TopicPartition partition;
  Offset log_start;
  bool leader = false;
  std::vector<PayloadId> batches;
  std::vector<CompactedRecords> partial{};  // DeleteRecords: the deleted records of the batch that spans `log_start`
  friend bool operator==(const SegmentsDeleted&, const SegmentsDeleted&) = default;
  FIELDS(partition, log_start, leader, batches, partial)
};
/// A cleaner has written segments anew, the last of which ends at `upto` (R1.26). `records`: what this log has no more.
struct LogCompacted {
  TopicPartition partition;
  Offset upto;
  bool leader = false;
  std::vector<CompactedRecords> records;
  friend bool operator==(const LogCompacted&, const LogCompacted&) = default;
  FIELDS(partition, upto, leader, records)
};
/// A log directory went offline (R6.5); numbered from 0.
struct LogDirFailed {
  std::int32_t dir = 0;
  friend bool operator==(const LogDirFailed&, const LogDirFailed&) = default;
  FIELDS(dir)
};
/// A starting broker found invalid bytes in a log. It truncated the log, or it halts (R1.34, R1.39).
struct DamageFound {
  TopicPartition partition;
  Offset from;  // the log end offset before
  Offset to;
  LeaderEpoch last_epoch{};  // of the last batch before
  bool fatal = false;
  friend bool operator==(const DamageFound&, const DamageFound&) = default;
  FIELDS(partition, from, to, last_epoch, fatal)
};
/// A broker begins to load many logs, or to apply a metadata change to its replicas (R3.60).
struct PartitionWork {
  enum class Kind : std::uint8_t { loading, applying } kind = Kind::loading;
  std::int64_t partitions = 0;  // loading: its logs; applying: the changed partitions in the cluster
  Duration time{};              // loading: in addition to the fixed time of a small cluster
  friend bool operator==(const PartitionWork&, const PartitionWork&) = default;
  FIELDS(kind, partitions, time)
};
/// The partition has other replicas now, or its topic was deleted: this one's log is deleted.
struct ReplicaDeleted {
  TopicPartition partition;
  Offset log_start{}, log_end{};
  LeaderEpoch last_epoch{};  // of its last batch
  bool topic_deleted = false;
  friend bool operator==(const ReplicaDeleted&, const ReplicaDeleted&) = default;
  FIELDS(partition, log_start, log_end, last_epoch, topic_deleted)
};
struct HighWatermarkMoved {
  TopicPartition partition;
  Offset to;
  friend bool operator==(const HighWatermarkMoved&, const HighWatermarkMoved&) = default;
  FIELDS(partition, to)
};
struct BrokerStateChanged {
  enum class State : std::uint8_t { starting, recovery, running, pending_shutdown, stopped } state = State::starting;
  friend bool operator==(const BrokerStateChanged&, const BrokerStateChanged&) = default;
  FIELDS(state)
};
/// The type of a group, or the protocol of a member. A consumer group can have members of the classic protocol.
enum class GroupType : std::uint8_t { classic, consumer };
/// The coordinator began or ended a rebalance (state names as Kafka prints them). A consumer group also reports each
/// new group epoch. One heartbeat can take it through Assigning, Reconciling and Stable, with one note for each.
struct GroupStateChanged {
  GroupId group;
  Generation generation;  // or the group epoch
  enum class State : std::uint8_t {
    empty,
    preparing_rebalance,
    completing_rebalance,
    stable,
    dead,
    assigning,    // consumer group: the target assignment is older than the group epoch
    reconciling,  // consumer group: a member has not reached its target assignment
  } state = State::empty;
  enum class Reason : std::uint8_t {
    none,
    join,
    leave,
    expired,
    rejoin,
    subscription,
    metadata,
    pending_sync
  } reason = Reason::none;
  std::int32_t members = 0;
  std::string protocol;  // or the server-side assignor
  GroupType type = GroupType::classic;
  friend bool operator==(const GroupStateChanged&, const GroupStateChanged&) = default;
  FIELDS(group, generation, state, reason, members, protocol, type)
};
/// The coordinator ran the server-side assignor of a consumer group.
struct TargetAssignmentComputed {
  GroupId group;
  std::int32_t epoch = 0;
  std::string assignor;
  std::int32_t members = 0;
  std::int32_t partitions = 0;
  std::int32_t moved = 0;  // partitions that were not in the previous target of their member
  friend bool operator==(const TargetAssignmentComputed&, const TargetAssignmentComputed&) = default;
  FIELDS(group, epoch, assignor, members, partitions, moved)
};
/// The coordinator changed the epoch, the state or the partitions of a member of a consumer group.
struct MemberReconciled {
  GroupId group;
  std::string member;  // the client id
  std::int32_t epoch = 0;
  MemberState state = MemberState::stable;
  Assignment added;     // the member gets these partitions
  Assignment revoking;  // the member must revoke these
  Assignment released;  // the member has revoked these, so other members can get them
  friend bool operator==(const MemberReconciled&, const MemberReconciled&) = default;
  FIELDS(group, member, epoch, state, added, revoking, released)
};

/// A transaction coordinator has logged a step of a transactional id (R4.9).
struct TransactionStateChanged {
  TransactionalId transactional_id;
  ProducerId producer_id;
  ProducerEpoch producer_epoch;
  TransactionState state = TransactionState::empty;
  std::int32_t partitions = 0;
  bool timed_out = false;  // nobody asked for it: transaction.timeout.ms is over
  friend bool operator==(const TransactionStateChanged&, const TransactionStateChanged&) = default;
  FIELDS(transactional_id, producer_id, producer_epoch, state, partitions, timed_out)
};

// --- controller -----------------------------------------------------------------------------------------------

struct BrokerFencing {
  BrokerId broker;
  bool fenced = false;
  friend bool operator==(const BrokerFencing&, const BrokerFencing&) = default;
  FIELDS(broker, fenced)
};
struct BrokerRegistered {
  BrokerId broker;
  ErrorCode error = ErrorCode::NONE;  // DUPLICATE_BROKER_REGISTRATION: refused
  friend bool operator==(const BrokerRegistered&, const BrokerRegistered&) = default;
  FIELDS(broker, error)
};
/// A partition change became part of the committed metadata.
struct PartitionChanged {
  TopicPartition partition;
  PartitionRegistration before;
  PartitionRegistration after;
  bool unclean = false;
  friend bool operator==(const PartitionChanged&, const PartitionChanged&) = default;
  FIELDS(partition, before, after, unclean)
};

/// The deletion of a topic became part of the committed metadata. The brokers still have its logs.
struct TopicDeleted {
  TopicId topic;
  std::int32_t partitions = 0;
  friend bool operator==(const TopicDeleted&, const TopicDeleted&) = default;
  FIELDS(topic, partitions)
};

struct Note
    : UnionStorage<BatchClosed, BatchSent, BatchAcked, BatchFailed, BatchError, RecordsRejected, ProducerIdentity,
                   ConnectionLost, LeaderLearned, PartitionsAssigned, PartitionsRevoked, PositionSet, OffsetsCommitted,
                   ClientError, ConsumerException, BecameLeader, BecameFollower, LogAppended, LogTruncated,
                   HighWatermarkMoved, BrokerStateChanged, GroupStateChanged, BrokerFencing, BrokerRegistered,
                   PartitionChanged, SegmentsDeleted, LogDirFailed, TransactionStateChanged, ReplicaDeleted,
                   LogCompacted, BatchKnown, Decided, ShareRecordsChanged, ShareStateLoaded, ShareStateStored,
                   ShareGroupChanged, ShareAssignmentChanged, ShareAcknowledgementsCompleted, TargetAssignmentComputed,
                   MemberReconciled, TopicDeleted, ControllerChanged, QuorumRoleChanged, MetadataCommitted,
                   MetadataTruncated, ZooKeeperEvent, DamageFound, PartitionWork> {
  LARGE_UNION(Note);
};

}  // namespace kafkasim
