// The implementation of FactRecorder: the facts so far, and the state that links a decision to its consequences.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "core/base/dense_map.hpp"
#include "core/base/id_map.hpp"
#include "sim/record/control/control_recorder.hpp"
#include "sim/record/facts/facts.hpp"
#include "sim/record/recorder/impairment_tracker.hpp"
#include "sim/record/recorder/waits/wait_sampler.hpp"
#include "sim/run/history/interval_set.hpp"
#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim {

/// To record a kind of note, add an overload of on() for it; watches() detects the overloads. `origin` is the host that
/// wrote the note.
/// A process writes its notes at the end of a step. The world's state is therefore that after the whole step, and the
/// history has seen the note already.
class FactState {
 public:
  explicit FactState(const World& world);

  /// FactRecorder calls this before each other function.
  FactState& bind(const World& world) {
    world_ = &world;
    return *this;
  }
  /// Whether noted() needs the notes with this index in Note::Alternatives.
  bool watches(std::size_t note_kind) const;
  /// Call it before each event. It records the changes of the previous event that no note reported, samples the waits
  /// if a sample is due, and makes `event` the current event.
  void before(std::uint64_t number, const Event& event);
  /// Passes a note of the current event to its overload of on(), if there is one, and to the wait sampler.
  void noted(HostIndex origin, const Note& note);
  void call_began(HostIndex origin) { hosts_[origin].process.call_began = world().now(); }
  void call_returned(HostIndex origin, const CallReturned& returned);
  void poll_returned(HostIndex origin, const PollReturned& returned);
  /// Adds the facts about the end of the run, and returns all facts. Call it once, after the last event.
  Facts finish();

 private:
  /// The last error that a broker returned.
  struct BrokerError {
    ErrorCode error = ErrorCode::NONE;
    DecisionId rejection{};
    Instant at{};
  };
  /// The errors in a partition since the producer's last acknowledgement.
  struct SendError {
    PayloadId payload{};  // the batch that got `broker_error`
    BrokerError broker_error{};
    ImpairmentId impairment{};
    Instant until{};  // the errors delayed a batch until this time
  };
  /// The state of a client that ends with its process.
  struct Process {
    Instant call_began = kNever;
    bool failed_fatally = false;
    // State of a consumer. The decisions last until its next assignment.
    DecisionId member_reason{};             // its own reason to join
    Generation member_reason_generation{};  // an assignment of this generation does not end `member_reason`
    Instant rebootstrap = kNever;           // when it last discarded its metadata
    DecisionId eviction{};                  // the first decision that cost it its partitions
    DecisionId removal{};                   // the coordinator's decision to remove it
    DecisionId write_rejection{};           // the rejection of the coordinator's write for its last request
    BrokerError broker_error{};
    std::uint64_t poll_threw = 0;                 // the last event in which poll() threw
    std::int64_t polled = 0;                      // the records that its last poll() returned
    IdMap<TopicPartition, std::size_t> resets{};  // decisions that wait for a position
    std::vector<TopicPartition> paused{};         // partitions that were paused when they were revoked
    // State of a producer.
    std::pair<PayloadId, DecisionId> own_decision{};
    DecisionId coordinator_decision{};  // lasts until the next epoch
    IdMap<TopicPartition, SendError> send_errors{};
    IdMap<TopicId, std::int32_t> partition_counts{};
    IdMap<TopicPartition, BrokerId> leaders{};  // the last ones that the client has learned
  };
  struct HostState {
    bool up = false;
    bool needs_repair = false;  // it is frozen, or a server that is down or stopping; see Facts::repaired
    ProcessFact::Phase phase = ProcessFact::Phase::down;
    std::uint16_t generation = 0;                        // Host::generation: identifies the host's process
    std::optional<std::uint16_t> rejected_generation{};  // the last process whose registration was rejected
    std::size_t driver = 0;                              // in World::producers or World::consumers
    ProducerFacts* producer = nullptr;
    std::int64_t transaction_records = 0;
    DecisionId last_removal{};
    Process process{};
  };
  struct ConnectionLoss {
    Stamp stamp{};
    ImpairmentId impairment{};
  };
  /// The state of a timeline entry when the recorder last inspected it.
  struct EntrySnapshot {
    Instant applied_at = kNever, ended = kNever;
    bool done = false;
  };

  /// A leader's state of a partition. `stale` means that the controller has chosen another leader, or none.
  struct LeaderView {
    LeaderEpoch epoch{};
    std::int32_t isr = 0, min_isr = 0;
    bool stale = false;
    friend bool operator==(const LeaderView&, const LeaderView&) = default;
  };
  /// A leader moved its high watermark up to `end` while it had this view.
  struct Commit {
    HostIndex broker = 0;
    Offset end{};
    LeaderView view{};
  };
  /// A batch with one attempt and no error. It becomes a BatchTrail as soon as it is unusual.
  struct NormalBatch {
    PayloadId payload{};
    TopicPartition partition{};
    Stamp sent{}, done{};
    BatchTrail::Append append{};  // only `broker` is known before the append
    LeaderView view{};            // at the append
  };
  /// The batches that one leader appended to one segment.
  struct SegmentSpan {
    HostIndex broker = 0, last_producer = 0;
    Offset segment{}, first{}, end{};
    Instant first_at{}, last_at{};
  };
  struct PartitionState {
    PartitionFacts* facts = nullptr;
    BrokerId leader{};  // according to the controller
    Offset log_start{0};
    std::vector<Commit> commits{};
    /// Acknowledged batches that a log can still lose. The logs keep the same batches in memory.
    std::deque<NormalBatch> stored{};
    std::vector<SegmentSpan> spans{};
    std::map<std::pair<HostIndex, Offset>, std::size_t> rolls{};  // decisions by broker and new base offset
    IdMap<HostIndex, std::size_t> deletions{};                    // each broker's last decision
    IdMap<HostIndex, std::vector<std::size_t>> lagged{};          // each leader's last proposal
    IdMap<HostIndex, std::int64_t> removed{};     // by producer: removed records that are in a fact already
    std::map<std::int32_t, Offset> unread_end{};  // by group: deleted offsets below it are in a fact already
    PartitionRegistration initial{};              // at time 0; only if the scenario may delete a topic
  };
  /// A replica's log before an event that can destroy data.
  struct LogSnapshot {
    TopicPartition partition{};
    HostIndex broker = 0;
    Offset start{}, end{};
    LeaderEpoch last_epoch{};
  };

  /// The state of a group in one partition.
  struct Consumption {
    std::optional<HostIndex> last_consumer{};  // the member to which poll() last returned records
    std::optional<Handover> stop{};            // why `last_consumer` stopped
    bool closing = false;                      // `last_consumer` stopped because it was closing
    std::optional<HostIndex> owner{}, former_owner{};
    /// By member: the index of its PositionFact, and the offset below which that fact counts redeliveries.
    IdMap<HostIndex, std::pair<std::size_t, std::int64_t>> windows{};
    bool had_commit = false;
    bool has_new_group_id = false;   // until a process with that id has a position
    Instant other_commit = kNever;   // by a transaction or an admin client
    DecisionId lowered{}, erased{};  // the decisions that lowered and removed the committed offset
    Offset admin_offset{};           // set by an admin client; kept until a member reads from there
    DecisionId topic_deletion{};     // until the group has a position in a new topic with the same name
    IntervalSet reset_past{};        // the offsets that offset resets have skipped
    std::int64_t checked_terms = 0;  // PartitionHistory::terms at the last search for an undetected truncation
    std::uint64_t poll_event = 0;    // of the last poll() that returned records
    std::int64_t poll_start = 0;     // the first offset that it returned
  };
  struct GroupState {
    GroupId id{};
    std::size_t place = 0;  // in History::groups()
    DecisionId last_decision{};
    Generation epoch{};  // with `members`: as of the last change of its state
    std::int32_t members = 0;
    bool has_new_id = false;  // until its first rebalance
    PartitionMap<Consumption> partitions{};
    const GroupHistory* history(const World& world) const { return &world.history.groups().nth(place)->second; }
  };
  /// The last process that got a transactional id.
  struct IdOwner {
    HostIndex host = 0;
    std::uint16_t generation = 0;
    DecisionId pending{};  // the coordinator has not logged it yet
  };

  const World& world() const { return *world_; }
  View view() const { return View{*world_}; }
  const Host& host(HostIndex index) const { return world().hosts[index]; }
  HostIndex host_of(BrokerId broker) const { return view().broker_host(broker)->index; }
  const ProducerDriver& producer_driver(HostIndex index) const { return world().producers[hosts_[index].driver]; }
  const ConsumerDriver& consumer_driver(HostIndex index) const { return world().consumers[hosts_[index].driver]; }
  Decision decision_of(DecisionId id) const { return id ? facts_.decisions[*id].decided.decision : Decision::none; }
  /// Null if the facts omit the partition.
  PartitionState* partition(TopicPartition tp) {
    const auto found = partitions_.find(tp);
    return found == partitions_.end() ? nullptr : &found->second;
  }

  // fact_recorder.cpp
  template <class NoteType>
  static constexpr bool handles();
  void add_hosts();
  void after_event();
  std::optional<HostIndex> requester() const;

  // record_decisions.cpp
  void on(HostIndex origin, const Decided& decided);
  bool is_relevant(HostIndex origin, const Decided& decided);
  std::optional<HostIndex> subject_of(HostIndex origin, const Decided& decided) const;
  std::size_t add_decision(HostIndex origin, const Decided& decided);
  ImpairmentId impairment_of(const DecisionFact& fact) const;
  void record_rebootstrap(HostIndex member);
  bool follows_rebootstrap(HostIndex member) const;
  bool concerns_running_process(const DecisionFact& fact) const;

  // record_timeline.cpp
  void record_entries();
  void record_processes();
  void record_end_of_traffic();
  void record_scripted_poll(HostIndex origin, const PollReturned& returned);
  void on(HostIndex origin, const BrokerRegistered& note);
  void on(HostIndex origin, const LogDirFailed& note);
  void on(HostIndex origin, const BrokerStateChanged& note);
  void on(HostIndex origin, const PartitionWork& note);

  // record_partitions.cpp
  PartitionState* add_partition(TopicPartition tp, BrokerId leader);
  void follow_replica_decision(std::size_t id, const Decided& decided);
  void on(HostIndex origin, const BrokerFencing& note);
  void on(HostIndex origin, const PartitionChanged& note);
  void on(HostIndex origin, const BecameLeader& note);
  void on(HostIndex origin, const LogTruncated& note);
  void on(HostIndex origin, const DamageFound& note);
  void on(HostIndex origin, const ReplicaDeleted& note);
  void record_divergence(TopicPartition tp, BrokerId leader, BrokerId follower, Offset to);
  void check_fetched_records(HostIndex origin, const LogAppended& note);
  void record_final_divergences(TopicPartition tp);
  void follow_served_metadata();
  void snapshot_logs();
  void compare_logs();
  void add_loss(TopicPartition tp, const LogLoss& loss);

  // record_cleanup.cpp
  void on(HostIndex origin, const TopicDeleted& note);
  void on(HostIndex origin, const SegmentsDeleted& note);
  void on(HostIndex origin, const LogCompacted& note);
  void add_deletion(HostIndex origin, const SegmentsDeleted& note, PartitionState& state);
  void date_deletion(DeletionFact& fact, const SegmentsDeleted& note, const PartitionState& state) const;
  void count_removed(TopicPartition tp, IdMap<HostIndex, std::int64_t>& records);

  // record_producers.cpp
  static void extend_spans(PartitionState& state, const SegmentSpan& batch);
  void on(HostIndex origin, const BatchSent& note);
  void on(HostIndex origin, const LogAppended& note);
  void on(HostIndex origin, const HighWatermarkMoved& note);
  void on(HostIndex origin, const BatchAcked& note);
  void on(HostIndex origin, const BatchKnown& note);
  void on(HostIndex origin, const LeaderLearned& note);
  LeaderView view_of(HostIndex broker, TopicPartition tp, const PartitionState& state) const;
  void add_ack(HostIndex origin, const BatchAcked& note, const BatchTrail::Append& append,
               std::optional<LeaderView> leader_view);
  void complete_batch(IdMap<PayloadId, NormalBatch>::iterator batch, PartitionState& state);
  BatchTrail& keep_trail(const NormalBatch& batch);
  BatchTrail& trail(PayloadId payload);
  void keep_open_batches(HostIndex producer, std::optional<HostIndex> broker);
  void keep_lost_batches(TopicPartition tp, const LogLoss& loss);

  // record_failures.cpp
  void on(HostIndex origin, const ConnectionLost& note);
  void on(HostIndex origin, const BatchError& note);
  void on(HostIndex origin, const BatchFailed& note);
  void on(HostIndex origin, const RecordsRejected& note);
  void on(HostIndex origin, const ClientError& note);
  void on(HostIndex origin, const ConsumerException& note);
  void on(HostIndex origin, const ShareAcknowledgementsCompleted& note);
  ImpairmentId cause_of_reset(HostIndex client, HostIndex broker) const;
  void record_real_latency(HostIndex origin, const BatchAcked& note);
  ImpairmentId slow_follower(TopicPartition tp, HostIndex leader, Instant since, std::int32_t isr_then) const;
  ImpairmentId missing_follower(TopicPartition tp, HostIndex leader, Instant since) const;
  ImpairmentId offline_disk(HostIndex broker, Instant since) const;
  DecisionId take_own_decision(HostIndex origin, PayloadId payload);
  void record_failed_call(HostIndex origin, FailureFact failure);
  void record_unacknowledged(HostIndex producer);
  DecisionId rejection_of(const FailureFact& failure) const;
  void add_failure(FailureFact failure);
  void add_failure_part(std::size_t series, FailureFact failure);
  void mark_fatal_failures();

  // record_groups.cpp
  std::optional<std::size_t> group_of(GroupId id) const;
  void follow_new_group_id(std::size_t index);
  void follow_member_decision(std::size_t id, const Decided& decided);
  void follow_group_decision(std::size_t id);
  void follow_removal(std::size_t id);
  void on(HostIndex origin, const GroupStateChanged& note);
  void on(HostIndex origin, const PartitionsRevoked& note);
  void on(HostIndex origin, const PartitionsAssigned& note);
  Handover handover_of(HostIndex member, bool ended) const;
  void stop_consuming(HostIndex member, Consumption& consumption, bool ended) const;

  // record_positions.cpp
  void count_outdated_positions(std::size_t group);
  void record_undetected_truncation(HostIndex member, const PolledRecords& range, Consumption& consumption);
  void recount_skipped(std::size_t group);
  void follow_new_topic(HostIndex member, const PolledRecords& range, Consumption& consumption);
  void on(HostIndex origin, const PositionSet& note);
  void set_source(PositionFact& fact, PositionSet::Why reason, Consumption& consumption);
  PositionFact::Source source_of_seek(HostIndex member) const;
  void count_skipped(PositionFact& fact);
  std::optional<Handover> previous_handover(HostIndex member, const Consumption& consumption) const;
  void count_redelivered(HostIndex member, const PolledRecords& range, Consumption& consumption);
  std::int64_t processed_in(HostIndex member, TopicPartition tp, std::int64_t begin, std::int64_t end) const;
  Instant last_commit(std::size_t group, TopicPartition tp) const;
  void record_offset_reset(const OffsetCommitRequest& request);

  // record_transactions.cpp
  void follow_transaction_decision(std::size_t id);
  void on(HostIndex origin, const ProducerIdentity& note);
  void on(HostIndex origin, const TransactionStateChanged& note);
  void add_fencing(HostIndex producer, const AbortFact& cause, std::size_t decision);
  void add_abort(HostIndex producer, const AbortFact& abort);
  void record_admin_marker(HostIndex broker, const LogAppended& note);
  void record_transaction_commit(HostIndex member);

  // record_end_state.cpp
  std::vector<OffsetsFact> offsets_of(std::size_t group) const;
  void record_uncleaned(TopicPartition tp, PartitionFacts& facts) const;
  void record_missed_markers(TopicPartition tp);

  const World* world_;
  Facts facts_;
  ImpairmentTracker impairments_;
  ControlRecorder control_;
  WaitSampler waits_;
  std::uint64_t sampled_notes_ = 0;  // a bit for each kind that `waits_` watches

  // The current event.
  Stamp now_{kStart, 0};
  std::uint16_t event_kind_ = 0;
  bool broker_changed_ = false;  // a broker has reported a new state
  ConnectionId connection_ = 0;  // of its message; 0 if it has none
  std::optional<std::size_t> entry_;
  std::vector<LogSnapshot> logs_before_;
  std::map<Decision, std::int64_t> compacted_now_;  // records, for the LogCompacted that follows
  std::vector<std::size_t> failed_now_;             // in Facts::failures

  std::vector<HostState> hosts_;
  std::map<std::string, HostIndex> members_;  // by client id
  std::optional<HostIndex> admin_;
  std::optional<Request> admin_request_;  // the last one that a broker served
  std::vector<EntrySnapshot> entries_;
  PartitionMap<PartitionState> partitions_;
  std::vector<GroupState> groups_;
  IdMap<TransactionalId, IdOwner> id_owners_;
  IdMap<PayloadId, NormalBatch> open_batches_;  // not yet both appended and acknowledged
  DecisionId controller_decision_, completed_reassignment_;
  std::map<std::pair<HostIndex, HostIndex>, ConnectionLoss> connection_losses_;  // by client and broker
  std::map<std::tuple<HostIndex, Decision, TopicPartition, std::optional<HostIndex>, bool>, std::size_t>
      decision_series_;
  std::map<std::tuple<HostIndex, FailureFact::Source, std::string, ErrorCode, std::optional<BlockingCall>, Decision,
                      std::optional<HostIndex>>,
           std::size_t>
      failure_series_;
  // In FailureFact::parts, by the series, the leader, and the numbers of the faults that have begun and ended.
  std::map<std::tuple<std::size_t, BrokerId, std::size_t, std::ptrdiff_t>, std::size_t> failure_parts_;
};

}  // namespace kafkasim::sim
