// What clients did and saw, and what processes said of themselves. It is the evidence of the checks and the store of
// the metrics. Clients, brokers and faults depend only on which records a batch holds (runs_of(), producer_of()).
#pragma once

#include <algorithm>
#include <boost/container/flat_map.hpp>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

#include "core/base/dense_map.hpp"
#include "core/base/id_map.hpp"
#include "core/base/special_members.hpp"
#include "core/protocol/batch.hpp"
#include "core/protocol/catalogue.hpp"
#include "core/protocol/effects.hpp"
#include "core/protocol/metadata_records.hpp"
#include "core/protocol/notes.hpp"
#include "sim/run/history/append_times.hpp"
#include "sim/run/history/burrow_window.hpp"
#include "sim/run/history/compression_work.hpp"
#include "sim/run/history/dated_count.hpp"
#include "sim/run/history/deliveries/application_deliveries.hpp"
#include "sim/run/history/deliveries/delivered_partition.hpp"
#include "sim/run/history/deliveries/key_order.hpp"
#include "sim/run/history/deliveries/lineage_set.hpp"
#include "sim/run/history/deliveries/record_latency.hpp"
#include "sim/run/history/gap_meter.hpp"
#include "sim/run/history/histogram.hpp"
#include "sim/run/history/interval_set.hpp"
#include "sim/run/history/log_copies.hpp"
#include "sim/run/history/log_summary.hpp"
#include "sim/run/history/pipeline_inputs.hpp"
#include "sim/run/history/processing_state.hpp"
#include "sim/run/history/producer_history.hpp"
#include "sim/run/history/rebalance_history.hpp"
#include "sim/run/net/topology.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::core {
class Log;
}

namespace kafkasim::sim {

/// Where a group stands in a partition.
struct Standing {
  std::int64_t next = 0;  // offset of the next record it will be handed
  bool known = false;     // a member has had a position; else it is where one would begin
  friend bool operator==(const Standing&, const Standing&) = default;
  FIELDS(next, known)
};

/// A reset, a seek or a committed offset moved a group's position forward.
struct PositionJump {
  std::int64_t from = 0, to = 0;
  Instant at{};
  friend bool operator==(const PositionJump&, const PositionJump&) = default;
  FIELDS(from, to, at)
};

/// How far a group has come in one log.
struct Reading {
  bool has_started = false;
  bool reads_all = false;       // before its start: it will begin at the start of the log
  std::int64_t began = 0;       // see GroupHistory::began
  AppendNumber began_after = 0;  // the latest append at that time
  std::int64_t position = 0;
  std::vector<PositionJump> jumps;
  IntervalSet filtered;  // see GroupHistory::filtered
  friend bool operator==(const Reading&, const Reading&) = default;
  FIELDS(has_started, reads_all, began, began_after, position, jumps, filtered)
};

/// The forgotten records that a group had not received when a log lost their offsets.
struct UnreceivedRecords {
  std::int64_t expected = 0, filtered = 0;  // `filtered`: aborted or compacted
  friend bool operator==(const UnreceivedRecords&, const UnreceivedRecords&) = default;
  FIELDS(expected, filtered)
};

/// A record range that poll() returned: enough to tell values, order and times afterwards.
struct Delivery {
  HostIndex member = 0;
  TopicPartition partition;
  Offset first;
  std::int32_t count = 0;
  std::int32_t skip = 0;  // offsets of the batch before the first
  PayloadId payload;
  Instant at{};
  friend bool operator==(const Delivery&, const Delivery&) = default;
  FIELDS(member, partition, first, count, skip, payload, at)
};

/// From the first sign of a rebalance to the moment the group is stable again. In the consumer protocol, it begins when
/// the epoch of a stable or empty group rises, and it includes all further epochs until the group is stable or empty.
struct Rebalance {
  struct Pause {
    TopicPartition partition;
    Instant begin{};  // it was revoked, or its owner stopped or entered a listener
    Instant end = kNever;
    Duration on_assigned{};  // the part that only the owner's onPartitionsAssigned adds
    friend bool operator==(const Pause&, const Pause&) = default;
    FIELDS(partition, begin, end, on_assigned)
  };
  Instant begin{};
  Instant end = kNever;
  GroupStateChanged::Reason reason = GroupStateChanged::Reason::none;
  Generation generation;
  std::int32_t members = 0;
  std::int64_t moved = 0;  // partitions that got another owner than before
  std::vector<Pause> pauses;
  Generation first_epoch{};  // known in the consumer protocol, where `generation` is the last group epoch
  std::vector<Pause> listener_pauses{};  // the owner was in a listener; they can begin after `end`

  /// Whether the rebalance led to this generation or group epoch.
  bool led_to(std::int64_t number) const {
    return number <= generation.value() && number >= (first_epoch.known() ? first_epoch : generation).value();
  }
  friend bool operator==(const Rebalance&, const Rebalance&) = default;
  FIELDS(begin, end, reason, generation, members, moved, pauses, first_epoch, listener_pauses)
};

/// What one member went through.
struct MemberHistory {
  std::int64_t assigned = 0, revoked = 0, lost = 0;  // calls of its rebalance listener
  std::int64_t delivered = 0;                        // records that poll() returned
  std::map<ErrorCode, std::int64_t> errors;
  std::map<std::string, std::int64_t> exceptions;
  std::vector<JoinStepChange> joins;
  std::vector<Instant> removals;          // when a coordinator removed or replaced it
  std::vector<Instant> protocol_changes;  // when a process started with the other group.protocol; classic comes first
  std::size_t listener_rebalance = 0;     // the index of the rebalance that called its latest listener
  bool listener_assigns = false;          // that listener is onPartitionsAssigned
  /// Whether its latest process at that time had group.protocol=consumer.
  bool uses_consumer_protocol(Instant at = kNever) const;
  friend bool operator==(const MemberHistory&, const MemberHistory&) = default;
  FIELDS(assigned, revoked, lost, delivered, errors, exceptions, joins, removals, protocol_changes, listener_rebalance,
         listener_assigns)
};

/// Committed records that nobody will work through.
struct Unworked {
  TopicPartition partition;
  std::int64_t records = 0;
  HostIndex member = 0;  // whose process ended
  Instant at{};
};

/// What an application did with a record that it looked at by itself. again: worked through a second time. overtaken:
/// after a later one of its key. known: it knew it already and did nothing. dead_lettered_again: sent to a dead letter
/// topic where it lay already.
enum class WorkAct : std::uint8_t {
  failed,
  retried,
  given_up,
  sent_on,
  dead_lettered,
  crashed,
  closed,
  known,
  again,
  overtaken,
  dead_lettered_again,
  // The record was first processed after a later one of its key and producer, which was stored:
  after_other_topic,
  after_other_partition,
  after_lower_offset,
  after_higher_offset
};

/// Whether the application has finished the record without processing it.
constexpr bool dismisses_record(WorkAct act) {
  return act == WorkAct::given_up || act == WorkAct::sent_on || act == WorkAct::dead_lettered || act == WorkAct::known;
}

/// How often it did so in one partition, and the first time.
struct WorkIncident {
  std::int64_t records = 0;   // a record counts each time
  std::int64_t distinct = 0;  // a record counts once (sent_on: once per topic); only of records handled one by one
  Instant first{}, last{};
  std::uint64_t event = 0;
  HostIndex member = 0;
  Offset offset;
  std::optional<std::string> key;
  TopicId to;  // sent_on, dead_lettered
  friend bool operator==(const WorkIncident&, const WorkIncident&) = default;
  FIELDS(records, distinct, first, last, event, member, offset, key, to)
};

/// A record that an application looks at, as the history is told of it.
struct WorkedRecord {
  const UnprocessedRecord& record;
  std::optional<std::string> key;
  TopicId to{};  // where it is sent
};

/// Returns the key of a record, or nullopt for a null key.
using KeyLookup = std::function<std::optional<std::string>(const RecordOrigin&)>;
/// Returns the log of the records, or null if no broker has it.
using LogLookup = std::function<const core::Log*()>;
/// Returns the lineage of a member's record with this index, or nullopt if it forwards no other record.
using LineageLookup = std::function<std::optional<RecordLineage>(HostIndex sender, std::int64_t number)>;

struct PartitionHistory;

struct GroupHistory {
  std::string name;
  std::int64_t delivered = 0;
  std::int64_t processed = 0;
  std::int64_t redelivered = 0;
  std::int64_t bytes_between_racks = 0;  // of answers to its fetches
  PartitionMap<DeliveredPartition> partitions;
  std::vector<Delivery> deliveries;  // kept if somebody asks for values or first offsets
  LatencyHistogram end_to_end;       // of each delivery
  std::optional<LatencyHistogram> end_to_end_from_due;  // it begins as a copy of that when a send is first late
  RecordLatency first_delivery, time_to_processed;
  // It begins as a copy of `time_to_processed` when the group first processes a forwarded record.
  std::optional<RecordLatency> along_chain;
  ReceivedRecords numbered;  // the records with IdScheme::number, in all partitions
  KeyOrder key_order;
  std::vector<ApplicationDeliveries> applications;  // as in GroupSpec; empty unless several share the group
  DatedCount out_of_key_order;  // it has the right dates only if the history keeps the deliveries
  bool deduplicates_by_id = false;
  bool has_keys = false;        // the group has processed a record with a key
  GapMeter gap;
  std::map<ErrorCode, std::int64_t> errors;
  std::map<std::string, std::int64_t> exceptions;
  std::vector<Rebalance> rebalances;  // [0] is the first formation
  IdMap<TopicPartition, Instant> ownerless_since;  // or the owner is unreachable
  IdMap<TopicPartition, Instant> in_listener_since;  // the owner is in a rebalance listener
  IdMap<HostIndex, std::vector<TopicPartition>> owned;
  IdMap<HostIndex, Instant> frozen_since;  // members that stand still
  IdMap<TopicPartition, HostIndex> last_owner;
  IdMap<HostIndex, MemberHistory> members;
  PartitionMap<GapMeter> gap_by_partition;
  GroupStateChanged::State state = GroupStateChanged::State::empty;
  Generation epoch{};              // the generation or group epoch of the last change of `state`
  std::int32_t size = 0;           // the number of members at that change
  bool consumer_protocol = false;  // the group's type at that change
  std::vector<AssigningPeriod> assigning;
  std::vector<Takeover> takeovers;
  IdMap<TopicPartition, std::size_t> behind;  // the latest takeover of each whose reader has not caught up
  IdMap<TopicPartition, Offset> committed;    // as members were told
  IdMap<TopicPartition, CommitWindow> commits;  // as Burrow has read them
  PartitionMap<Standing> standing;
  IdMap<TopicPartition, std::int64_t> began;     // what lay below when the group came is none of its business
  IdMap<TopicPartition, AppendNumber> began_after;  // the latest append at that time
  std::map<std::pair<TopicPartition, AppendNumber>, Reading> in_deleted_topics;  // by LogOutline::last
  IdMap<TopicPartition, UnreceivedRecords> unreceived;
  IdMap<TopicPartition, IntervalSet> own_copies;  // the part of PartitionHistory::forgotten that the group forwarded
  IdMap<TopicPartition, std::int64_t> replaced_from;  // the lowest offset below `began` that has a newer record
  Instant reads_since = kNever;                  // its first assignment
  bool failed_over = false;                      // it reads from the second cluster
  Instant last_delivery = kStart;
  std::map<std::pair<WorkAct, TopicPartition>, WorkIncident> work;
  LineageSet done;  // the processed records that were forwarded, or that an application looked at by itself
  LineageSet repeated_lineages;  // the forwarded records that were processed more than once
  // The records that each act has concerned, by the topic to which they were sent, if any.
  std::map<std::pair<WorkAct, TopicId>, LineageSet> acted_on;
  IdMap<TopicPartition, std::vector<PositionJump>> jumps;  // in order of time
  // The place of the last processed record of each key.
  std::map<std::pair<TopicPartition, std::string>, std::pair<LeaderEpoch, Offset>> latest_done;
  IdMap<TopicPartition, std::int64_t>
      unread_at_deletion;                       // records that it had not read when the topic was last deleted
  std::set<HostIndex> read_committed_members;   // by the isolation level of each member's latest process
  bool has_read_uncommitted = false;            // some member has or had that isolation level
  IdMap<TopicPartition, IntervalSet> filtered;  // the offsets that read_committed members have passed
  std::map<std::pair<TopicId, TopicPartition>, PipelineInputs> inputs;  // by output topic and input partition
  /// The time from the first send() of a record's lineage until the group first processes the record.
  const RecordLatency& time_from_first_send() const { return along_chain ? *along_chain : time_to_processed; }
  /// `kind` is not GroupLatency::end_to_end, which has only a histogram.
  const RecordLatency& latency(GroupLatency kind) const;
  /// The latencies, counted from the times at which the records were due.
  const LatencyHistogram& latency_from_due(GroupLatency kind) const;
  /// The sets to which this id of a record of `partition` belongs.
  const ReceivedRecords& records_like(const DeliveredPartition& partition, RecordId id) const {
    return id_scheme(id) == IdScheme::number ? numbered : partition.records;
  }
  ReceivedRecords& records_like(DeliveredPartition& partition, RecordId id) {
    return id_scheme(id) == IdScheme::number ? numbered : partition.records;
  }
  /// Whether the partition's last owner uses read_committed. Without an owner, all members must use it.
  bool reads_committed(TopicPartition tp) const {
    return !has_read_uncommitted || (last_owner.contains(tp) && read_committed_members.contains(last_owner.at(tp)));
  }
  /// The offsets of [from, to) at which a leader appended a record that poll() can return to the group. An aborted
  /// record is hidden if a read_committed member has passed it, or will pass it.
  IntervalSet visible_offsets(const PartitionHistory& partition, TopicPartition tp, std::int64_t from,
                              std::int64_t to) const;
  /// The visible offsets without those whose records compaction removed from any replica.
  IntervalSet expected_offsets(const PartitionHistory& partition, TopicPartition tp, std::int64_t from,
                               std::int64_t to) const;
  /// The offsets of `span` that poll() has returned, if it has also returned their records.
  IntervalSet received(TopicPartition tp, const RecordSpan& span) const;
  /// The offsets of an entry of `dropped` whose records no member has finished.
  IntervalSet unfinished(const DeliveredPartition& partition, std::int64_t first) const;
  /// Distinct records that poll() returned and whose transaction was aborted.
  std::int64_t aborted_reads() const;
  /// Its state in the current log, with `standing` as the position.
  Reading reading(TopicPartition tp) const;
  /// The first jump that passed this offset; null if none did.
  const PositionJump* jump_over(TopicPartition tp, std::int64_t offset) const;
  friend bool operator==(const GroupHistory&, const GroupHistory&) = default;
  FIELDS(name, unread_at_deletion, delivered, processed, redelivered, partitions, deliveries, end_to_end, gap, errors,
         exceptions, rebalances, ownerless_since, in_listener_since, owned, frozen_since, last_owner, members,
         gap_by_partition, state, takeovers, behind, committed, commits, standing, began, reads_since, failed_over,
         last_delivery, work, done, acted_on, inputs, jumps, latest_done, bytes_between_racks, epoch, size,
         consumer_protocol, assigning, first_delivery, time_to_processed, numbered, key_order, out_of_key_order,
         has_keys, replaced_from, applications, read_committed_members, has_read_uncommitted, filtered, began_after,
         in_deleted_topics, unreceived, own_copies, deduplicates_by_id, end_to_end_from_due, along_chain,
         repeated_lineages)
};

/// A time in which no process served a partition; at first the controller does not know it.
struct DeadTime {
  Instant begin{};
  Instant noticed = kNever;  // the controller gave the leader up; kNever: it never did
  Instant end = kNever;
  friend bool operator==(const DeadTime&, const DeadTime&) = default;
  FIELDS(begin, noticed, end)
};

struct EmptiedBatch {
  PayloadId payload;
  Offset base_offset;
  friend bool operator==(const EmptiedBatch&, const EmptiedBatch&) = default;
  FIELDS(payload, base_offset)
};

struct PartitionHistory {
  std::int64_t elections_clean = 0;
  std::int64_t elections_unclean = 0;
  std::int64_t isr_shrinks = 0;
  std::int64_t isr_expands = 0;
  GapMeter unavailable;  // over all producers
  Instant created = kStart;
  std::int64_t log_end = 0;                      // its leader's
  LogEndSamples ends;                            // the same, now and then
  AppendTimes appended;                          // kept where transactions can be open
  DenseMap<std::int32_t, std::uint32_t> latest;  // by client: the greatest serial that a leader has appended
  bool overtaken = false;                        // a smaller one came behind it
  std::int64_t preloaded = 0;          // records that lay there at time 0: the first ones of its log, as far as not cut
  std::int64_t preloaded_removed = 0;  // of them: by retention
  IntervalSet preloaded_compacted;     // of them: by compaction, by offset
  BrokerId believed;                   // the controller's leader
  std::set<HostIndex> leading;         // brokers whose process leads it, as they think
  std::pair<LeaderEpoch, HostIndex> newest_leader;  // the broker that has begun the highest leader epoch
  std::int64_t terms = 0;                           // how often a broker has become that leader
  Offset term_start;                                // its log end offset at that time
  ReusedOffsets reused;
  std::vector<DeadTime> dead;          // no process served it
  IdMap<HostIndex, std::vector<Offset>> truncations;  // log ends after each cut
  Duration under_replicated{}, under_min_isr{}, offline{};
  Instant under_replicated_since = kNever, under_min_isr_since = kNever, offline_since = kNever;
  // Replicas can disagree on these, because each one compacts by itself and can miss a marker.
  IntervalSet compacted;                           // offsets that compaction removed from any replica
  IdMap<ProducerId, OffsetsByEpoch> undecided;     // records of transactions that have no marker yet
  OffsetsByEpoch aborted;                          // records for which a leader appended an abort marker
  IntervalSet read_and_lost;                       // offsets that poll() returned and that a new leader lacked
  DatedCount read_and_lost_dates;                  // the same, dated by the election
  IdMap<PayloadId, Offset> deleted_batches;  // the batches of deleted topics with this name, and their base offsets
  std::int64_t preloaded_deleted = 0;  // preloaded records that were deleted with the topic, or had gone before
  // The batches whose records compaction has all removed from the leader's log, until forget_compacted() takes them.
  std::vector<EmptiedBatch> emptied;
  bool was_deleted = false;  // an earlier topic had this name
  OffsetsByEpoch markers;    // transaction markers; kept only if a group or a mirror can read them
  // The leader epochs of the newest leader's log, including its deleted part.
  std::vector<EpochStart> epoch_starts;
  // The epochs of each replica that has offsets which a later leader lacked, until it truncates them.
  IdMap<HostIndex, std::vector<EpochStart>> diverged_epochs;
  // The batches that some replica has or had, and that the newest leader's log lacks. Such a batch is lost, also if
  // that replica deletes or compacts it later.
  IdMap<PayloadId, Offset> diverged;
  std::int64_t written = 0;  // the preloaded records, and all that leaders have appended for clients
  std::int64_t preloaded_at_start = 0;
  AppendNumber appends = 0, appends_to_deleted = 0;  // the latest one, and the latest to a deleted topic
  std::vector<EpochRestart> restarts;
  std::vector<LogOutline> deleted_logs;
  // The offsets of the batches that the history has forgotten; kept only if there is a group. Each of these batches has
  // no other copy, and no other batch has had its offsets.
  IntervalSet forgotten;
  /// Of the current log, if it ends at `end`.
  LogOutline outline(std::int64_t end) const;
  /// The newest leader's log has this epoch from `offset` on.
  void start_epoch(LeaderEpoch epoch, Offset offset);
  /// A leader has kept its epoch, but has lost the offsets from `from` on.
  void forget_transactions(LeaderEpoch epoch, Offset from);
  /// The offsets of [from, to) at which the newest leader's log never had a transaction marker.
  IntervalSet data_offsets(std::int64_t from, std::int64_t to) const;
  bool has_aborted(LeaderEpoch epoch, Offset offset) const;
  friend bool operator==(const PartitionHistory&, const PartitionHistory&) = default;
  FIELDS(emptied, deleted_batches, preloaded_deleted, elections_clean, elections_unclean, isr_shrinks, isr_expands,
         unavailable, created, log_end, ends, appended, latest, overtaken, preloaded, preloaded_removed,
         preloaded_compacted, believed, leading, dead, truncations, under_replicated, under_min_isr, offline,
         under_replicated_since, under_min_isr_since, offline_since, compacted, undecided, aborted, read_and_lost,
         read_and_lost_dates, was_deleted, markers, newest_leader, terms, term_start, reused, epoch_starts,
         diverged_epochs, diverged, written, preloaded_at_start, appends, appends_to_deleted, restarts, deleted_logs,
         forgotten)
};

class History {
 public:
  SPECIAL_MEMBERS(History);

  /// Both are known from the beginning: none moves while the run lasts.
  using Producers = DenseMap<HostIndex, ProducerHistory>;
  using Groups = boost::container::flat_map<std::string, GroupHistory, std::less<>>;

  History() = default;
  /// `keep_deliveries`: somebody asks for values or offsets in order of delivery.
  History(const Scenario& scenario, CataloguePtr names, std::vector<std::string> hosts, bool keep_deliveries = false);

  // --- fed by the world -------------------------------------------------------------------------------------------
  /// A client's process has started: batches of node `node` are this host's from now on.
  void process_started(HostIndex who, NodeId node, Instant now);
  void process_ended(HostIndex who, Instant now);
  void process_frozen(HostIndex who, bool frozen, Instant now);
  /// A network fault has stopped the owner. The pause lasts until it consumes again, or the partition is assigned.
  void unreachable(HostIndex member, TopicPartition tp, Instant since);
  /// The owner is reachable again and has nothing to fetch, which ends such a pause too.
  void reachable(HostIndex member, TopicPartition tp, Instant now);
  /// The member was processing records of the partition until this time. No pause of the partition begins earlier.
  void worked_on(HostIndex member, TopicPartition tp, Instant until);
  /// Call it before the producer sends a record. ProducerHistory describes the values.
  void describe_producer(HostIndex producer, bool may_resend, bool keeps_keys_together);
  /// Time 0 of a warm start. Owners, positions and offsets stay, and each group has formed now.
  void forget_warm_up();
  /// A partition that is there at time 0: who leads it, and where its log ends.
  void from_the_start(TopicPartition tp, BrokerId leader, Offset log_end);
  /// Adding the partitions of time 0 in ascending order is much faster than in the order in which brokers lead them.
  void add_partition(TopicPartition tp) { partitions_[tp]; }
  /// send() was called for these records (their hand-over instants are in the run; sizes too).
  void handed_over(HostIndex producer, TopicId topic, const RecordRun& run, Instant now);
  /// The application is about to send a record again that has no result yet.
  void sent_while_pending(HostIndex producer, std::int64_t index);
  /// A real application has sent so many records for the first time.
  void first_sent(HostIndex application, TopicPartition tp, std::int64_t count, Instant now);
  void supersede(HostIndex application, PayloadId id) { producers_.at(application).payloads.at(id).superseded = true; }
  /// The rest of a run that send() did not take: it comes again later.
  void not_handed_over(HostIndex producer, TopicId topic, const RecordRun& run);
  /// These lay in the buffer of a process that is about to end.
  void lost_in_buffer(HostIndex producer, TopicPartition tp, const RecordRun& run, Instant now);
  /// The application never came to send() with these: a call before it had thrown.
  void given_up(HostIndex producer, const RecordRun& run);
  /// Records that were due and that send() never took.
  void not_taken(HostIndex producer, std::int64_t count);
  /// send() returned after it had waited that long, for metadata or memory.
  void send_waited(HostIndex producer, Duration span);
  LateSends& late_sends(HostIndex producer) { return producers_.at(producer).late; }
  /// A call of a member's application, other than poll(), threw.
  void threw(HostIndex member, std::string_view exception);
  /// The same of a producer's, other than send().
  void call_threw(HostIndex producer, ErrorCode error);
  /// `what`: a note, by its own type. The records of a BatchClosed are taken over.
  template <class What>
  void note(HostIndex who, What& what, Instant now) {
    on(who, what, now);
  }
  bool has_transactions() const { return has_transactions_; }
  /// Empty unless the scenario uses compression.
  const IdMap<HostIndex, CompressionWork>& compression() const { return compression_; }
  CompressionWork& compression_of(HostIndex host) { return compression_[host]; }
  /// Adds the latencies of `count` records that `--focus` has left out. A group has one sample for each GroupLatency up
  /// to `time_to_processed`.
  void add_omitted(HostIndex producer, const LatencyHistogram& sample, std::int64_t count);
  void add_omitted(GroupId id, const std::vector<LatencyHistogram>& samples, std::int64_t count);
  /// This batch is in a log of a deleted topic. Its records count as removed, and not as lost.
  void batch_deleted(TopicPartition tp, const Batch& batch);
  /// Whether poll() returned these records from a topic that has been deleted.
  bool is_deleted(const PolledRecords& range) const;
  /// A leader has appended this batch. Only transactional records and markers matter.
  void leader_appended(TopicPartition tp, const Batch& batch, Instant now);
  /// The high watermark of a leader of __consumer_offsets has moved. Burrow reads the commits below it (M-4).
  void read_commits(TopicPartition tp, const core::Log& log, Offset high_watermark, Instant now);
  /// Returns whether the group had already received or passed any of the records.
  bool polled(HostIndex member, const PollReturned& returned, Instant now);
  /// A share group has no position. Its `standing` is the offset after the highest record that was delivered or is
  /// complete, and this raises it to `next`.
  void share_group_reached(std::string_view name, TopicPartition tp, std::int64_t next, Instant now);
  /// The group has left the first cluster, so it no longer waits for the records and partitions there.
  void group_failed_over(std::string_view name, Instant now);
  /// The member has finished the first of these records at `first_done`, and the others `spacing` apart. `first`
  /// may be null, and gets those that count for `time_to_processed`.
  void processed(HostIndex member, const PolledRecords& range, Instant first_done, Duration spacing,
                 const KeyLookup& key_of, const LogLookup& log_of, const LineageLookup& lineage_of,
                 std::vector<TimedRecords>* first = nullptr);
  /// The same of one that the application looked at by itself.
  void worked_through(HostIndex member, const WorkedRecord& record, Instant now, std::uint64_t event,
                      std::vector<TimedRecords>* first = nullptr);
  void acted(HostIndex member, WorkAct act, const WorkedRecord& record, Instant now, std::uint64_t event);
  /// The member's new process uses the consumer protocol, or the classic one.
  void member_started(HostIndex member, bool consumer_protocol, Instant now);
  /// The isolation level of the member's new process. A share group has one level for all members.
  void set_isolation(HostIndex member, bool read_committed);
  /// A broker has become the leader with a higher epoch than all before. `logs` has the log of each replica.
  void compare_logs(TopicPartition tp, HostIndex elected, const IdMap<HostIndex, const core::Log*>& logs);
  /// The log of a new leader has these epochs. Call it for each epoch in ascending order.
  void leader_has_epoch(TopicPartition tp, LeaderEpoch epoch, Offset start) {
    partitions_[tp].start_epoch(epoch, start);
  }
  /// The member's new process has a new group id. That group has no state and no committed offsets yet.
  void group_id_renewed(HostIndex member, Instant now);
  /// From now on the member waits for that.
  void joins(HostIndex member, core::consumer::JoinStep step, Instant now);
  /// Some partition that it took over is still behind.
  bool catches_up(HostIndex member) const;
  /// It has read that one to the end that a broker has last told it.
  void caught_up(HostIndex member, TopicPartition tp, Instant now);
  /// Call it after each change of the committed metadata. No note reports a change of min.insync.replicas.
  void follow_min_isr(const MetadataImage& metadata, Instant now);
  /// A broker in another rack answers a fetch.
  void fetched_between_racks(HostIndex member, std::int64_t bytes);
  /// Its process ended with these in its hands.
  void dropped(HostIndex member, TopicPartition tp, const RecordSpan& records, Instant now);
  /// Payload::way of a batch of that producer, for the parts of latency to keep.
  std::optional<std::uint32_t>& way_of(HostIndex producer, PayloadId id) {
    return producers_.at(producer).payloads.at(id).split_slot;
  }

  /// The judge reads this batch now, as the next of its partition's log: it is durable on every replica and behind
  /// every reader. Its payload is forgotten unless a further copy may turn up. `opens`: see LogSummary::add_batch().
  /// `overtook`: an earlier one of its producer lies behind it; its records are told apart at the end. The same holds
  /// for outputs of a pipeline that the check of effects needs.
  void retire(TopicPartition tp, const Batch& batch, bool opens, bool overtook);
  /// That batch will be read soon.
  [[gnu::always_inline]] void look_ahead(PayloadId id) const {
    if (const auto host = producer_of(id)) producers_.at(*host).payloads.look_ahead(id);
  }
  /// Retention took from every replica what lies below these offsets. `held`: batches of it that are still on their way
  /// to an application. `polled`: batches that an application has not finished.
  void forget_removed(const IdMap<TopicPartition, Offset>& gone, const std::set<PayloadId>& held,
                      const std::set<PayloadId>& polled);
  /// Forgets PartitionHistory::emptied, except for the batches in `remaining`. No log or message holds the others.
  void forget_compacted(TopicPartition tp, std::vector<EmptiedBatch> remaining);
  /// The inputs in partition `from` that this member's group turns into records of topic `to`.
  PipelineInputs& inputs_of(HostIndex member, TopicId to, TopicPartition from) {
    return group_of(member)->inputs[{to, from}];
  }

  // --- read by the judge ------------------------------------------------------------------------------------------
  /// Null when the host is no producer.
  const ProducerHistory* producer(HostIndex host) const;
  /// By group name; null when there is none.
  const GroupHistory* group(std::string_view name) const;
  /// The group must be one of the scenario.
  const GroupHistory& group(GroupId id) const {
    return groups_.nth(group_places_[static_cast<std::size_t>(id.value())])->second;
  }
  const Producers& producers() const { return producers_; }
  const Groups& groups() const { return groups_; }
  const PartitionHistory& partition(TopicPartition tp) const;
  const PartitionMap<PartitionHistory>& partitions() const { return partitions_; }
  /// A follower has become the leader. What it has deleted by itself is now removed from the leader's log.
  void leader_starts_at(TopicPartition tp, Offset log_start);
  /// Whose batch that is; null for preloaded and brokers' own ones.
  const Payload* payload(PayloadId id) const;
  /// The records of a producer's batch that a log or a message can hold; null for preloaded batches.
  const RecordRuns* runs_of(PayloadId id) const;
  /// Identifies `count` records of a stored batch, from `skip` above its base offset on.
  RecordSpans identify(const Batch& batch, std::int32_t skip, std::int32_t count) const;
  RecordSpans identify(const PolledRecords& range) const { return identify(*range.batch, range.skip, range.count); }
  /// The same for all records of a batch that is known, at one of its offsets.
  RecordSpans identify(HostIndex producer, const Payload& payload, std::int64_t offset) const;
  /// Whether a record of the partition can have a second copy, or be out of order.
  bool may_have_duplicates(TopicPartition tp) const;
  /// Whether the member's own group has sent these records to a retry or dead letter topic.
  bool is_own_copy(HostIndex member, const PolledRecords& range) const;
  /// Whether the span has records of another group's member, such as the outputs of a pipeline or dead letters.
  bool is_from_other_member(const GroupHistory& group, const RecordSpan& span) const {
    if (span.runs == nullptr) return false;
    const ProducerHistory& producer = producers_.at(span.producer);
    return producer.runs_in_member && producer.forwards_for != group.name;
  }
  /// The committed records that processes of the group held when they ended, and that no member has finished.
  std::vector<Unworked> unworked(const GroupHistory& group) const;
  /// The offsets of `range` that are redeliveries if poll() returns it to the group now.
  IntervalSet redeliveries(const GroupHistory& group, const PolledRecords& range) const;
  std::optional<HostIndex> producer_of(PayloadId id) const {
    const auto found = nodes_.find(id.client);
    return found == nodes_.end() ? std::nullopt : std::optional{found->second};
  }
  /// What the retired part of a log held; its end() is 0 when there is none.
  const LogSummary& retired(TopicPartition tp) const;
  /// The registrations that the controller has rejected, by broker id and error.
  const IdMap<HostIndex, std::map<ErrorCode, std::int64_t>>& rejected_registrations() const { return rejected_; }
  const std::string& host_name(HostIndex host) const { return hosts_.at(host); }
  /// The record `delta` above the base offset of its batch: its index with its producer, and when it was handed over.
  static std::pair<std::int64_t, Instant> record(const Payload& payload, std::int32_t delta);

  friend bool operator==(const History&, const History&) = default;
  FIELDS(hosts_, group_by_host_, producers_, groups_, partitions_, nodes_, min_isr_, from_beginning_, idle_, lacks_dir_,
         compression_, rejected_, retired_, keep_deliveries_, has_transactions_, has_mirror_, min_isr_metadata_end_,
         burrow_positions_)
  NOT_STATE(group_places_, readers_, names_)

 private:
  // history_producers.cpp
  Payload& answered(ProducerHistory& at, PayloadId id, Payload::State state, Instant now);
  void on(HostIndex who, BatchClosed& note, Instant now);
  void on(HostIndex who, const BatchSent& note, Instant now);
  void on(HostIndex who, const BatchAcked& note, Instant now);
  void on(HostIndex who, const BatchFailed& note, Instant now);
  void on(HostIndex who, const BatchError& note, Instant now);
  void on(HostIndex who, const RecordsRejected& note, Instant now);
  void on(HostIndex who, const ProducerIdentity& note, Instant now);
  void on(HostIndex who, const SegmentsDeleted& note, Instant now);
  void on(HostIndex who, const LogCompacted& note, Instant now);
  /// Whether the broker removes its copy of a batch that the newest leader's log lacks.
  bool is_diverged(HostIndex broker, TopicPartition tp, PayloadId id) const;
  /// The records of a known batch that remove_records() has not counted.
  std::int64_t records_left(PayloadId id) const;
  /// Compaction or DeleteRecords has removed a part of a batch. Returns the number of newly counted records.
  std::int64_t remove_records(TopicPartition tp, const CompactedRecords& taken, bool leader);
  // history_copies.cpp
  void record_copy(HostIndex broker, const LogAppended& note);
  /// Whether the checks can do without this batch, as far as its copies are concerned.
  bool can_forget(const ProducerHistory& producer, PayloadId id, const Payload& payload) const;
  /// Whether some group has received a record of this batch, and has not finished it.
  bool is_unfinished(HostIndex producer, const Payload& payload) const;
  /// Keeps what the checks need of a batch for which can_forget() holds, and erases it.
  void forget(ProducerHistory& producer, PayloadId id, const Payload& payload);
  /// The offsets from `from` on will get other records.
  void count_unreceived(TopicPartition tp, std::int64_t from);
  // history_groups.cpp
  void on(HostIndex who, const PartitionsAssigned& note, Instant now);
  void on(HostIndex who, const PartitionsRevoked& note, Instant now);
  void on(HostIndex who, const OffsetsCommitted& note, Instant now);
  void on(HostIndex who, const ClientError& note, Instant now);
  void on(HostIndex who, const ConsumerException& note, Instant now);
  void on(HostIndex who, const GroupStateChanged& note, Instant now);
  void on(HostIndex who, const PositionSet& note, Instant now);
  void on(HostIndex who, const Decided& note, Instant now);
  // history_deliveries.cpp
  void deliver(GroupHistory& group, HostIndex member, const PolledRecords& range, Instant now);
  /// Counts the first processing of these records. `lineage` is null, or belongs to the only record.
  void add_processing_time(GroupHistory& group, const TimedRecords& records, const RecordLineage* lineage,
                           std::vector<TimedRecords>* first) const;
  bool follows_earlier_records(const ReceivedRecords& records, RecordId id, HostIndex producer) const;
  void check_key_order(GroupHistory& group, HostIndex member, const RecordOrigin& record, const std::string& key,
                       Instant done) const;
  /// The records of `span` that the group first processes now, after a higher offset of their key.
  std::vector<Offset> overtaken_offsets(GroupHistory& group, const PolledRecords& range, const RecordSpan& span,
                                        const KeyLookup& key_of, const core::Log* log) const;
  void record_reuse(const LogAppended& note, bool is_outdated);
  // history_deletions.cpp
  void on(HostIndex who, const TopicDeleted& note, Instant now);
  /// Whether the application got this offset from a topic that has been deleted since.
  bool was_deleted(const DeliveredPartition& delivered, TopicPartition tp, Offset offset) const;
  // history_partitions.cpp
  void on(HostIndex broker, const LogAppended& note, Instant now);
  void on(HostIndex broker, const BecameLeader& note, Instant now);
  void on(HostIndex broker, const BecameFollower& note, Instant now);
  void on(HostIndex broker, const BrokerStateChanged& note, Instant now);
  void on(HostIndex who, const PartitionChanged& note, Instant now);
  void on(HostIndex broker, const LogDirFailed& note, Instant now);
  void on(HostIndex broker, const LogTruncated& note, Instant now);
  // history.cpp
  void on(HostIndex who, const BrokerRegistered& note, Instant now);
  template <class Other>
  void on(HostIndex, const Other&, Instant) {
    static_assert(!std::is_same_v<Other, BatchClosed>, "its records are taken over");
  }

  const GroupHistory* group_of(HostIndex member) const {
    const auto found = group_by_host_.find(member);
    return found == group_by_host_.end() ? nullptr : &groups_.nth(found->second)->second;
  }
  GroupHistory* group_of(HostIndex member) {
    return const_cast<GroupHistory*>(static_cast<const History*>(this)->group_of(member));
  }
  /// Creates the entry in `group.standing` if it is missing.
  Standing& standing_in(GroupHistory& group, TopicPartition tp);
  void give_up(GroupHistory& group, HostIndex member, Instant now);
  /// Pauses the member's partitions if the change of its assignment has called a listener. `added` is null for a
  /// revocation. A null `rebalance` stands for the latest one.
  void begin_listener_pauses(GroupHistory& group, HostIndex member, const Rebalance* rebalance,
                             const std::vector<TopicPartition>* added, Instant now);
  void lower_positions(TopicPartition tp, std::int64_t log_end);
  void log_ends_at(TopicPartition tp, std::int64_t end, Instant now);
  void await_readers(TopicPartition tp, Instant now);
  void follow_service(PartitionHistory& partition, Instant now) const;

  CataloguePtr names_;
  std::vector<std::string> hosts_;
  DenseMap<HostIndex, std::size_t> group_by_host_;  // its place in groups_
  Producers producers_;
  IdMap<HostIndex, CompressionWork> compression_;
  Groups groups_;
  std::vector<std::size_t> group_places_;           // in groups_, by group id
  PartitionMap<std::vector<std::size_t>> readers_;  // the places in groups_ of those that have a `standing` there
  PartitionMap<PartitionHistory> partitions_;
  DenseMap<std::int32_t, HostIndex> nodes_;  // client node id -> producer
  IdMap<TopicId, std::int32_t> min_isr_;     // the effective min.insync.replicas
  std::int64_t min_isr_metadata_end_ = -1;   // the end of the metadata that min_isr_ comes from
  IdMap<TopicPartition, std::vector<std::string>> from_beginning_;     // groups that begin there; -1: whole topics
  std::set<HostIndex> idle_;                                           // brokers that are down, starting or frozen
  std::set<HostIndex> lacks_dir_;                                      // brokers that gave up a log directory
  IdMap<HostIndex, std::map<ErrorCode, std::int64_t>> rejected_;
  PartitionMap<LogSummary> retired_;
  IdMap<TopicPartition, Offset> burrow_positions_;  // in __consumer_offsets
  bool keep_deliveries_ = false;
  bool has_transactions_ = false;
  bool has_mirror_ = false;
};

}  // namespace kafkasim::sim
