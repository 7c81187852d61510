// The facts of a run: its events, with the reasons that its components reported. The analysis reads them together with
// the history, the verdict and the metrics. Every list is in the order of time. Facts hold no sentences.
// In all facts, `stamp` is the first occurrence and `last` the time of the latest one. A group is an index into
// Scenario::consumers, and an entry an index into Scenario::timeline.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/base/dense_map.hpp"
#include "core/base/id_map.hpp"
#include "core/protocol/decision.hpp"
#include "core/protocol/notes.hpp"
#include "sim/record/facts/impairment.hpp"
#include "sim/record/facts/outdated_metadata.hpp"
#include "sim/record/facts/waits.hpp"

namespace kafkasim::sim {

struct ControlFacts;  // control_facts.hpp

/// A host of the run.
struct HostFact {
  /// A `sender` and a `worker` are the producer and the consumer of a queue that is not Kafka. The order is that of
  /// Role.
  enum class Kind : std::uint8_t {
    broker,
    controller,
    producer,
    consumer,
    admin,
    queue,
    sender,
    worker,
    zookeeper,
    registry,
    restorer,
    mirror,
    outside,
  };
  Kind kind = Kind::broker;
  std::string name;        // "broker 1", "checkout", "billing/2"
  std::string principal;
  BrokerId broker{};       // of a broker
  std::int32_t spec = -1;  // in Scenario::producers, or for a consumer its group in Scenario::consumers
  HostIndex process = 0;   // the host whose process runs it: a consumer for the producer inside it, else itself
  std::optional<HostIndex> instance{};  // of a pipeline's consumer: its producer, which has the instance's name

  /// Whether the host is a Kafka broker, a controller or a ZooKeeper server.
  bool is_server() const { return kind == Kind::broker || kind == Kind::controller || kind == Kind::zookeeper; }
};

/// A decision, or a series of equal ones (same host, decision, partition and subject) less than 10 s apart. Only
/// decisions about batches, segment rolls, compaction and rejected clients form series.
struct DecisionFact {
  Stamp stamp{};
  HostIndex host = 0;  // the component that decided
  Decided decided{};   // the first of a series
  /// The member, producer, follower or broker that the decision is about.
  std::optional<HostIndex> subject{};
  std::optional<HostIndex> other{};  // Decided::other, the client behind producer_replaced, or a refusing broker
  /// For an expired session, a lagging follower and similar decisions: the fault that kept `subject` from reaching
  /// `host` during the time that the limit covers. Empty if there was none.
  ImpairmentId impairment{};
  /// For a member that is removed or misses its poll interval: the activity of its application (processing,
  /// retrying_record, between_polls, listener, committing) and its start. Empty if the member was in poll() or did not
  /// run.
  std::optional<Wait> activity{};
  Instant activity_since{};
  std::int64_t count = 1;  // decisions in the series
  Instant last{};
  /// For rejoin_for_metadata: the consumer had discarded its metadata, because it reached no broker.
  bool after_rebootstrap = false;
  /// For member_session_expired: the member has `heartbeats: between_records`, and `activity` kept it from sending one.
  bool silent_while_busy = false;
};

/// An index into Facts::decisions.
using DecisionId = std::optional<std::size_t>;

// --- The timeline and processes --------------------------------------------------------------------------------------

/// The first time that a timeline entry took effect, or the time that it ended.
struct ActionFact {
  Stamp stamp{};
  std::size_t entry = 0;
  bool ended = false;
  bool is_reaction = false;  // the event made a condition true, which triggered the entry
  std::vector<HostIndex> hosts{};  // of an entry that repeats: its targets at that time
};

/// The records that a poll() of the timeline returned.
struct PollFact {
  struct Range {
    TopicPartition partition{};
    std::int64_t first = 0, end = 0;
  };
  std::int64_t records = 0;
  std::vector<std::string> values{};  // all of them if there are at most 6, else none
  std::vector<Range> ranges{};
  Instant returned{};
};

/// A process began to run. The first process of a host counts only if it does not run from time 0.
struct StartFact {
  Stamp stamp{};
  HostIndex host = 0;
  Duration log_recovery{};  // of a broker after an unclean shutdown
};

/// The process of a host entered a phase. Every host begins as `down`. An impairment says why a process ended.
struct ProcessFact {
  enum class Phase : std::uint8_t {
    down,
    starting,
    running,
    stopping
  };  // a broker is starting until it serves clients
  Stamp stamp{};
  HostIndex host = 0;
  Phase phase = Phase::down;
};

/// A broker began work that took longer because of many partitions.
struct PartitionWorkFact {
  Stamp stamp{};
  HostIndex broker = 0;
  bool loading = false;  // it loads its logs at a start; else it applies a metadata change
  std::int64_t partitions = 0;
  Duration time{};
};

/// The controller rejected a broker's registration because its previous session had not expired. Only the first
/// rejection of a process is kept.
struct RegistrationFact {
  Stamp stamp{};
  HostIndex broker = 0;
  Duration session_timeout{};
};

// --- Partitions ------------------------------------------------------------------------------------------------------

/// The controller fenced or unfenced a broker.
struct FencingFact {
  Stamp stamp{};
  HostIndex broker = 0;
  bool fenced = false;
  DecisionId decision{};
};

/// The controller changed a partition's leader, ISR or replicas.
struct PartitionFact {
  Stamp stamp{};
  PartitionChanged change{};  // `before` has no replicas if it creates the partition
  /// The controller's decision. For an ISR shrink that the leader asked for, the leader's follower_lagged decisions.
  std::vector<std::size_t> decisions{};
  BrokerId joined{};        // a follower that the change adds to the ISR
  Offset joined_log_end{};  // of that follower then
  std::int32_t min_isr = 0;  // the effective min.insync.replicas; 0 without a running leader
  bool allows_unclean_election = false;  // unclean.leader.election.enable of the topic at that time
};

/// A broker began to act as leader. The leaders at time 0 have a term too.
struct LeaderTerm {
  Stamp stamp{};
  HostIndex broker = 0;
  LeaderEpoch epoch{};
  Offset log_end{};          // of its log then
  LeaderEpoch last_epoch{};  // of its last batch then; unknown if it had none, and for the leaders at time 0
};

/// A replica lost the offsets [from, to).
struct LogLoss {
  enum class Kind : std::uint8_t { truncated, power_lost, data_lost, replica_deleted, damaged } kind = Kind::truncated;
  Stamp stamp{};
  HostIndex broker = 0;
  Offset from{}, to{};
  LeaderEpoch last_epoch{};        // of the last lost batch
  BrokerId leader{};               // truncated: the leader that it follows
  ImpairmentId impairment{};       // power_lost, data_lost, damaged
  bool to_high_watermark = false;  // truncated: to its own, without a comparison with the leader's log
};

/// A follower completed its truncation, and still had other records than its leader at offsets in [first, end). It is
/// recorded only in releases before 2.1.
struct DivergenceFact {
  /// The follower's last truncation.
  enum class Truncation : std::uint8_t { to_high_watermark, to_epoch_end } truncation = Truncation::to_epoch_end;
  Stamp stamp{};
  HostIndex leader = 0, follower = 0;
  Offset first{}, end{};
  LeaderEpoch leader_epoch{}, follower_epoch{};  // of their records at `first`
  LeaderEpoch truncated_in{};                    // the leader epoch that the follower knew at its last truncation
};

/// A leader moved its log start offset, a new leader had already deleted more than the last one, or the topic was
/// deleted.
struct DeletionFact {
  Stamp stamp{};
  HostIndex broker = 0;
  Offset from{}, to{};
  DecisionId decision{};         // deleted_by_age, deleted_by_size, deleted_by_request or topic_deleted
  Duration stored_for{};         // the simulated time since the newest deleted record was appended; negative if unknown
  DecisionId roll{};             // the roll that closed the newest deleted segment, if time decided it
  Duration oldest_stored_for{};  // like stored_for, for the oldest deleted record
  ImpairmentId clock{};          // a wrong clock of this broker, or of the producer of the newest deleted record
  IdMap<HostIndex, std::int64_t> records{};       // by producer, as the metric `removed` counts them
  std::map<std::int32_t, std::int64_t> unread{};  // by group that has a position: deleted records at or above it
};

/// The records that compaction removed from the leader's log, over the whole run.
struct CompactionFact {
  Stamp stamp{};
  Instant last{};
  std::int64_t superseded = 0, aborted = 0, tombstones = 0, keyless = 0;
  IdMap<HostIndex, std::int64_t> records{};       // by producer
  std::map<std::int32_t, std::int64_t> unread{};  // by group that has a position
};

/// Records that are still in the leader's log at the end, although the cleanup policy applies to them: they are older
/// than retention.ms, or their key has a later record.
struct UncleanedFact {
  enum class Reason : std::uint8_t {
    active_segment,      // limit: the age at which it rolls
    newer_in_segment,    // limit: retention.ms. A newer record keeps the segment.
    check_interval,      // limit: log.retention.check.interval.ms or log.cleaner.backoff.ms
    dirty_ratio,         // limit: min.cleanable.dirty.ratio in thousandths
    min_compaction_lag,  // limit: min.compaction.lag.ms
    open_transaction,
    high_watermark,    // their segment is not completely replicated
    cleaner_disabled,  // log.cleaner.enable is false
    future_timestamp,  // limit: how far a timestamp in their segment or an earlier one is ahead of the broker's clock
    damaged_log,
  } reason = Reason::active_segment;
  bool compaction = false;              // else retention
  std::int64_t records = 0, limit = 0;  // `reason` is the one that keeps the most records
  std::int64_t total = 0;               // for all reasons
  bool estimated = false;  // the run no longer holds all of these batches, so their timestamps are interpolated
};

struct PartitionFacts {
  std::vector<PartitionFact> changes;
  std::vector<LeaderTerm> terms;
  std::vector<LogLoss> losses;
  std::vector<DivergenceFact> divergences;
  std::vector<DeletionFact> deletions;
  std::optional<CompactionFact> compaction;
  std::optional<UncleanedFact> uncleaned;
  /// At the end, a new replica has all batches of the leader, but has not reached the leader's log end offset.
  bool follower_lacks_batch = false;
};

// --- Producers -------------------------------------------------------------------------------------------------------

/// Consecutive acknowledgements for one partition that agree in all fields except the times.
struct AckSpan {
  Stamp first{};
  Instant last{};
  HostIndex broker = 0;  // the broker that the acknowledged attempt was sent to
  std::int32_t acks = -1;
  LeaderEpoch epoch{};       // the epoch in which `broker` appended; unknown with acks=0
  std::int32_t isr = 0;      // the size of the ISR that `broker` knew at the acknowledgement
  std::int32_t min_isr = 0;  // the effective min.insync.replicas
  bool stale = false;        // the controller had already chosen another leader, or none
};

/// The attempts and appends of a batch, kept only if the batch was unusual: sent twice, failed, never appended, or
/// without a response. With acks=0 every batch that was not appended is kept, and so is every batch that a LogLoss
/// removed from the broker that appended it.
struct BatchTrail {
  struct Attempt {
    Stamp sent{};
    HostIndex broker = 0;
    ErrorCode error = ErrorCode::NONE;  // the outcome that the producer saw or made
    DecisionId rejection{};             // the broker's reason for `error`
    /// For a timeout or a lost connection, and with acks=0 for a batch that was not appended: the fault between the
    /// producer and the broker, or of the broker.
    ImpairmentId impairment{};
    bool is_injected = false;  // `reject` has made the error
  };
  struct Append {
    Stamp stamp{};
    HostIndex broker = 0;
    Offset offset{};
    LeaderEpoch epoch{};
  };
  std::vector<Attempt> attempts;  // the first 4 and the last one
  std::vector<Append> appends;
  Stamp done{};       // acknowledged or failed
  Append mistaken{};  // a leader took it for a retry of the batch at this offset, which has other records
};

/// Records or calls of one client that failed in the same way, less than 10 s apart (send(): 2 min).
struct FailureFact {
  enum class Source : std::uint8_t {
    batch,    // the futures of records failed; `count` records
    send,     // send() threw; `count` records
    buffer,   // the process ended with records that had no response; `count` records, `impairment`
    retried,  // a broker rejected batches with `broker_error`; the producer retries or splits them; `count` batches
    call,     // another call of a producer or consumer threw; `count` calls
    commit,   // the coordinator rejected OffsetCommit with `broker_error`; `count` requests
  } source = Source::batch;
  Stamp stamp{};
  Instant last{};
  HostIndex host = 0;
  ErrorCode error = ErrorCode::NONE;  // the code behind the exception, if it has one
  std::string exception{};
  ErrorCode broker_error = ErrorCode::NONE;  // the last error that a broker returned for these records or this call
  std::optional<BlockingCall> call{};        // of a producer
  std::vector<TopicPartition> partitions{};
  std::int64_t count = 0;
  Instant since{};  // the first record was passed to send(), or the first call began
  /// The client's own decision: batch_expired, retries_exhausted, request_too_large and so on.
  DecisionId decision{};
  /// The server's reason for `broker_error`: not_enough_replicas, batch_too_large, transaction_timeout_too_large,
  /// transactional_id_expired, transaction_timed_out, or the decision that removed, replaced or rejected the member.
  DecisionId rejection{};
  ImpairmentId impairment{};
  bool fatal = false;  // the application stopped because of it
  bool permanent = false;  // the client cannot recover from it, and the application keeps running
  /// Only of `batch` and `send`: the same failures, divided by their leader and by the faults during their waits.
  std::vector<FailureFact> parts{};

  /// Extends the series by other failures of its kind.
  void add(const FailureFact& other) {
    last = std::max(last, other.last);
    count += other.count;
    since = std::min(since, other.since);
    if (!rejection) rejection = other.rejection;
    if (!impairment) impairment = other.impairment;
    for (const TopicPartition tp : other.partitions) {
      const auto position = std::ranges::lower_bound(partitions, tp);
      if (position == partitions.end() || *position != tp) partitions.insert(position, tp);
    }
  }
  /// Whether the producer gave up on `count` records.
  bool drops_records() const { return source == Source::batch || source == Source::send || source == Source::buffer; }
};

/// An exception from commitSync() ended a consumer's application (`on.commit.error`).
struct CommitExitFact {
  Stamp stamp{};
  HostIndex member = 0;
  std::string exception{};
};

/// A producer lost its epoch.
struct ProducerFencing {
  enum class By : std::uint8_t { successor, timeout, admin } by = By::successor;
  Stamp stamp{};
  HostIndex successor = 0;
};

/// Retried batches that a leader recognized by their sequence numbers and did not append again.
struct DeduplicationFact {
  Stamp stamp{};
  Instant last{};
  std::int64_t records = 0;
};

/// Transactions of one producer that were aborted for the same reason, over the whole run.
struct AbortFact {
  enum class By : std::uint8_t { producer, successor, timeout, admin_fence, admin_marker } by = By::producer;
  Stamp stamp{};
  Instant last{};
  HostIndex successor = 0;
  std::int64_t transactions = 0, records = 0;
  TopicPartition partition{};  // admin_marker
  Duration timeout{};
};

/// The producer learned that a topic has more partitions.
struct PartitionGrowthFact {
  Stamp stamp{};
  TopicId topic{};
  std::int32_t partitions = 0;
};

/// An acknowledged batch of a real application, and the longest part of its latency.
struct RealBatchFact {
  enum class Part : std::uint8_t { earlier_attempts, request, broker, replication, response } part = Part::request;
  PayloadId payload;
  TopicPartition partition;
  Instant first_sent{};
  Stamp done{};
  HostIndex broker = 0;  // of the last attempt
  Duration longest{};
  ImpairmentId impairment{};  // in force during that part

  Duration latency() const { return done.at - first_sent; }
};

struct ProducerFacts {
  std::map<int, RealBatchFact>
      real_batches;  // the slowest one in each range of latency; a range spans an eighth at most
  PartitionMap<std::vector<AckSpan>> acks;
  IdMap<PayloadId, BatchTrail> trails;
  std::vector<ProducerFencing> fencings;
  std::vector<AbortFact> aborts;
  std::optional<DeduplicationFact> deduplicated;
  std::vector<PartitionGrowthFact> growths;
};

/// A client lost a connection to a broker. Further losses to the same broker within 10 s are omitted.
struct DisconnectFact {
  Stamp stamp{};
  HostIndex client = 0, broker = 0;
  Duration request_timeout{};  // not zero: the client closed it because a request timed out
  ImpairmentId impairment{};
};

/// A producer, or the consumer that has a partition, learned of another leader.
struct LeaderSwitchFact {
  Stamp stamp{};
  HostIndex client = 0, broker = 0;
  TopicPartition partition{};
};

// --- Consumer groups -------------------------------------------------------------------------------------------------

/// A rebalance, from PreparingRebalance or a new group epoch until the group is stable or empty.
struct RebalanceFact {
  Stamp begin{}, end{};  // end is unknown if the run ended first
  Generation generation{};
  std::int32_t members = 0;
  bool was_empty = false;
  bool is_of_new_id = false;  // the first rebalance after the member has taken a new group id
  bool cooperative = false;  // the group chose a cooperative assignor
  DecisionId trigger{};      // the coordinator's decision
  /// The member's own decision behind `trigger`: poll_interval_exceeded, or one of rejoin_*.
  DecisionId member_reason{};
  std::vector<std::size_t> removed{};         // decisions that removed members during it
  bool consumer_protocol = false;             // `generation` is the last group epoch
  std::vector<std::size_t> later_triggers{};  // decisions that raised the group epoch again, apart from removals
};

/// The group's coordinator changed its state.
struct GroupStateFact {
  Instant at{};
  GroupStateChanged::State state = GroupStateChanged::State::empty;
  Generation generation{};
  std::int32_t members = 0;
  bool consumer_protocol = false;
};

/// The reason why the member that last consumed a partition stopped doing so.
struct Handover {
  HostIndex member = 0;
  Stamp stamp{};
  ImpairmentId impairment{};  // its process ended
  /// Its process still ran: poll_interval_exceeded, member_session_expired, member_rejoin_timed_out, member_replaced.
  /// With neither, a rebalance revoked the partition from a member that stayed in the group.
  DecisionId decision{};
};

/// A member got a position in a partition that repeats or skips records, or that auto.offset.reset chose.
struct PositionFact {
  enum class Source : std::uint8_t {
    committed,           // the group's committed offset
    lowered_commit,      // the committed offset, which `decision` had moved back; no later commit passed the old offset
    admin_reset,         // the committed offset, which an admin client had set
    seek,                // by the timeline
    seek_after_failure,  // the application went back to a failed record, or after an aborted transaction
    own_offsets,         // the application keeps its offsets outside Kafka
    truncation,          // the log had been truncated below its position
    out_of_range,        // auto.offset.reset; `decision` has the offset
    never_committed,     // auto.offset.reset, and the group had never committed for this partition
    offsets_expired,     // auto.offset.reset after `decision`
    offsets_deleted,     // auto.offset.reset after `decision`
    offsets_lost,        // auto.offset.reset: a commit had been acknowledged, and the coordinator's log lost it
    new_group_id,        // auto.offset.reset, because the process had taken a new group id
    deleted_topic,       // the member kept its position in a deleted topic, and read a new topic from there
    undetected_truncation,  // the member kept its position although the records below it had been replaced
    truncation_in_epoch,    // an undetected truncation whose new records have the leader epoch of the old ones
  } source = Source::committed;
  enum class Reset : std::uint8_t { none, earliest, latest, by_duration } reset = Reset::none;
  Stamp stamp{};
  HostIndex member = 0;
  TopicPartition partition{};
  Offset to{};
  Offset log_start{};
  bool first = false;            // the group had no position here before
  std::int64_t redelivered = 0;  // records that poll() had returned and then returned again
  std::int64_t processed = 0;    // redelivered records that had been processed
  std::int64_t deleted = 0;      // records between its old position and the log start offset; if `first`, all below it
  std::int64_t skipped = 0;      // records in the log that the member skips
  std::int64_t backlog = 0;      // records that the member has to read
  Instant last_commit = kNever;  // the group's last successful commit for the partition
  DecisionId decision{};
  std::optional<Handover> previous{};
  DecisionId topic_deletion{};  // the first position since the topic was deleted and created again
};

/// A member that had been removed kept consuming partitions that had a new owner. Without `removal`, two members
/// assigned themselves the same partition.
struct StaleReadFact {
  Stamp stamp{};
  HostIndex member = 0;
  std::int64_t redelivered = 0;  // records that no PositionFact counts
  DecisionId removal{};
};

/// A rebalance gave a member partitions back that it had paused, and they are no longer paused.
struct UnpausedFact {
  Stamp stamp{};
  HostIndex member = 0;
  std::vector<TopicPartition> partitions{};
};

/// A group's offsets in a partition.
struct OffsetsFact {
  TopicPartition partition{};
  std::int64_t high_watermark = 0;
  std::int64_t position = -1, committed = -1;  // -1: none
  std::int64_t unread = 0;       // records from the position to the high watermark that poll() would return
  std::int64_t uncommitted = 0;  // records from the committed offset to the position that poll() returned
  std::int64_t markers = 0;      // offsets from the committed offset on that hold markers or filtered aborted records
  Instant last_commit = kNever;
};

/// A replica that serves the records of an aborted transaction as committed, because it lacks the abort marker.
struct MissedMarkerFact {
  TopicPartition partition{};
  HostIndex broker = 0;
  bool compacted = false;
};

struct GroupFacts {
  TopicPartition offsets_partition{};  // of __consumer_offsets
  std::vector<GroupStateFact> states;
  std::vector<RebalanceFact> rebalances;
  std::vector<PositionFact> positions;
  std::vector<StaleReadFact> stale_reads;
  std::vector<UnpausedFact> unpaused;
  std::vector<OffsetsFact> at_end_of_traffic, at_end;
};

/// All facts of one run.
struct Facts {
  std::vector<HostFact> hosts;  // by HostIndex
  std::vector<Impairment> impairments;
  std::vector<DecisionFact> decisions;
  std::vector<ActionFact> actions;
  std::map<std::size_t, PollFact> polls;  // by timeline entry
  std::vector<StartFact> starts;
  std::vector<ProcessFact> processes;
  std::vector<PartitionWorkFact> partition_work;
  std::vector<RegistrationFact> registrations;
  std::vector<FencingFact> fencings;
  std::vector<OutdatedMetadata> outdated_metadata;
  /// Topics of clients, and the partitions of internal topics that a group or a transactional id of the scenario uses.
  IdMap<TopicPartition, PartitionFacts> partitions;
  IdMap<HostIndex, ProducerFacts> producers;
  IdMap<HostIndex, TopicPartition> transaction_partitions;  // of __transaction_state, by producer
  std::vector<FailureFact> failures;
  std::vector<CommitExitFact> commit_exits;
  std::vector<DisconnectFact> disconnects;
  std::vector<LeaderSwitchFact> leader_switches;
  std::vector<GroupFacts> groups;  // as in Scenario::consumers
  std::vector<MissedMarkerFact> missed_markers;
  Stamp traffic_end{};
  std::vector<HostIndex> repaired;  // hosts that were started or thawed when the traffic ended
  Stamp end{};
  WaitFacts waits;
  std::shared_ptr<const ControlFacts> control;  // never null in the facts of a finished run
};

}  // namespace kafkasim::sim
