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
#include "sim/record/facts/facts.hpp"
#include "sim/record/recorder/impairment_tracker.hpp"
#include "sim/record/recorder/wait_sampler.hpp"
#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim {

/// A process writes its notes at the end of a step. The world's state is therefore that after the whole step, and the
/// history has seen the note already.
class Recording {
 public:
  explicit Recording(const World& world);

  /// Each call from the run begins with this one.
  Recording& of(const World& world) {
    world_ = &world;
    return *this;
  }
  bool watches(std::size_t note_kind) const;
  void before(std::uint64_t number, const Event& event);
  void noted(HostIndex who, const Note& note);
  void call_began(HostIndex who) { hosts_[who].process.call_began = world().now(); }
  void call_returned(HostIndex who, const CallReturned& returned);
  void poll_returned(HostIndex who, const PollReturned& returned);
  Facts finish();

 private:
  /// The last error that a broker returned.
  struct Answer {
    ErrorCode error = ErrorCode::NONE;
    DecisionId rejection{};
    Instant at{};
  };
  /// What went wrong in a partition since the producer's last acknowledgement.
  struct Trouble {
    PayloadId payload{};  // that got `answer`
    Answer answer{};
    ImpairmentId impairment{};
    Instant until{};  // it held up a batch until then
  };
  /// The state of a client that ends with its process.
  struct Process {
    Instant call_began = kNever;
    bool gave_up = false;
    // Of a consumer. The decisions last until its next assignment.
    DecisionId motive{};             // its own reason to join
    Generation motive_generation{};  // an assignment of this generation does not end `motive`
    DecisionId expulsion{};          // the first decision that cost it its partitions
    DecisionId removal{};            // the coordinator's
    DecisionId write_rejection{};    // of the coordinator's write for its last request
    Answer answer{};
    std::uint64_t poll_threw = 0;                    // the event
    std::map<TopicPartition, std::size_t> resets{};  // decisions that wait for a position
    std::vector<TopicPartition> paused{};            // when they were revoked
    // Of a producer.
    std::pair<PayloadId, DecisionId> own_decision{};
    DecisionId coordinator_decision{};  // it lasts until the next epoch
    std::map<TopicPartition, Trouble> troubles{};
    std::map<TopicId, std::int32_t> partition_counts{};
  };
  struct HostState {
    bool up = false;
    bool needs_repair = false;
    std::uint16_t generation = 0;
    std::optional<std::uint16_t> rejected_generation{};
    std::size_t driver = 0;  // in World::producers or World::consumers
    ProducerFacts* producer = nullptr;
    std::int64_t transaction_records = 0;
    DecisionId last_removal{};
    Process process{};
  };
  struct ConnectionLoss {
    Stamp stamp{};
    ImpairmentId impairment{};
  };
  struct EntrySeen {
    Instant struck = kNever, ended = kNever;
    bool done = false;
  };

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
  struct UsualBatch {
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
    BrokerId leader{};  // the controller's
    Offset log_start{0};
    std::vector<Commit> commits{};
    /// Acknowledged batches that a log can still lose. The logs keep the same batches in memory.
    std::deque<UsualBatch> stored{};
    std::vector<SegmentSpan> spans{};
    std::map<std::pair<HostIndex, Offset>, std::size_t> rolls{};  // decisions by broker and new base offset
    std::map<HostIndex, std::size_t> deletions{};                 // each broker's last decision
    std::map<HostIndex, std::vector<std::size_t>> lagged{};       // each leader's last proposal
    std::map<HostIndex, std::int64_t> removed{};                  // by producer, as far as facts count them
    std::map<std::int32_t, Offset> unread_end{};                  // by group, as far as facts count them
  };
  struct LogBefore {
    TopicPartition partition{};
    HostIndex broker = 0;
    Offset start{}, end{};
    LeaderEpoch last_epoch{};
  };

  /// A group in one partition.
  struct Reading {
    std::optional<HostIndex> reader{};  // poll() last returned records to it
    std::optional<Handover> stop{};     // of `reader`
    bool closing = false;               // `reader` stopped because it was closing
    std::optional<HostIndex> owner{}, former_owner{};
    /// By member: its PositionFact, which accounts for redeliveries below the offset.
    std::map<HostIndex, std::pair<std::size_t, std::int64_t>> windows{};
    bool had_commit = false;
    Instant other_commit = kNever;  // by a transaction or an admin client
    DecisionId lowered{}, erased{};
    Offset admin_offset{};  // until a member reads from there
  };
  struct GroupState {
    GroupId id{};
    std::size_t place = 0;  // in History::groups()
    DecisionId last_decision{};
    PartitionMap<Reading> readings{};
    const GroupHistory* history(const World& world) const { return &world.history.groups().nth(place)->second; }
  };
  /// The last process that got a transactional id.
  struct Holder {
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
  /// Null if the facts leave the partition out.
  PartitionState* partition(TopicPartition tp) {
    const auto found = partitions_.find(tp);
    return found == partitions_.end() ? nullptr : &found->second;
  }

  // fact_recorder.cpp
  template <class What>
  static constexpr bool handles();
  void add_nodes();
  void after_event();
  std::optional<HostIndex> requester() const;

  // record_decisions.cpp
  void on(HostIndex who, const Decided& decided);
  bool is_relevant(HostIndex who, const Decided& decided);
  std::optional<HostIndex> subject_of(HostIndex who, const Decided& decided) const;
  std::size_t add_decision(HostIndex who, const Decided& decided);
  ImpairmentId impairment_of(const DecisionFact& fact) const;
  bool concerns_running_process(const DecisionFact& fact) const;

  // record_timeline.cpp
  void record_entries();
  void record_processes();
  void record_end_of_traffic();
  void record_scripted_poll(HostIndex who, const PollReturned& returned);
  void on(HostIndex who, const BrokerRegistered& note);
  void on(HostIndex who, const LogDirFailed& note);

  // record_partitions.cpp
  PartitionState* add_partition(TopicPartition tp, BrokerId leader);
  void follow_replica_decision(std::size_t id, const Decided& decided);
  void on(HostIndex who, const BrokerFencing& note);
  void on(HostIndex who, const PartitionChanged& note);
  void on(HostIndex who, const BecameLeader& note);
  void on(HostIndex who, const LogTruncated& note);
  void on(HostIndex who, const ReplicaDeleted& note);
  void remember_logs();
  void compare_logs();
  void add_loss(TopicPartition tp, const LogLoss& loss);

  // record_cleanup.cpp
  static void extend_spans(PartitionState& state, const SegmentSpan& batch);
  void on(HostIndex who, const SegmentsDeleted& note);
  void on(HostIndex who, const LogCompacted& note);
  void add_deletion(HostIndex who, const SegmentsDeleted& note, PartitionState& state);
  void date_deletion(DeletionFact& fact, const SegmentsDeleted& note, const PartitionState& state) const;
  void count_removed(TopicPartition tp, std::map<HostIndex, std::int64_t>& records);

  // record_producers.cpp
  void on(HostIndex who, const BatchSent& note);
  void on(HostIndex who, const LogAppended& note);
  void on(HostIndex who, const HighWatermarkMoved& note);
  void on(HostIndex who, const BatchAcked& note);
  void on(HostIndex who, const BatchKnown& note);
  void on(HostIndex who, const LeaderLearned& note);
  LeaderView view_of(HostIndex broker, TopicPartition tp, const PartitionState& state) const;
  void add_ack(HostIndex who, TopicPartition tp, const BatchTrail::Append& append, std::optional<LeaderView> seen);
  void settle(std::map<PayloadId, UsualBatch>::iterator batch, PartitionState& state);
  BatchTrail& keep_trail(const UsualBatch& batch);
  BatchTrail& trail(PayloadId payload);
  void keep_open_batches(HostIndex producer, std::optional<HostIndex> broker);
  void keep_lost_batches(TopicPartition tp, const LogLoss& loss);

  // record_failures.cpp
  void on(HostIndex who, const ConnectionLost& note);
  void on(HostIndex who, const BatchError& note);
  void on(HostIndex who, const BatchFailed& note);
  void on(HostIndex who, const RecordsRejected& note);
  void on(HostIndex who, const ClientError& note);
  void on(HostIndex who, const ConsumerException& note);
  ImpairmentId cause_of_reset(HostIndex client, HostIndex broker) const;
  ImpairmentId offline_disk(HostIndex broker, Instant since) const;
  DecisionId take_own_decision(HostIndex who, PayloadId payload);
  void record_failed_call(HostIndex who, FailureFact failure);
  void record_unanswered(HostIndex producer);
  DecisionId rejection_of(const FailureFact& failure) const;
  void add_failure(FailureFact failure);
  void mark_fatal_failures();

  // record_groups.cpp
  std::optional<std::size_t> group_of(GroupId id) const;
  void follow_member_decision(std::size_t id, const Decided& decided);
  void follow_group_decision(std::size_t id);
  void follow_removal(std::size_t id);
  void on(HostIndex who, const GroupStateChanged& note);
  void on(HostIndex who, const PartitionsRevoked& note);
  void on(HostIndex who, const PartitionsAssigned& note);
  Handover handover_of(HostIndex member, bool ended) const;
  void stop_reading(HostIndex member, Reading& reading, bool ended) const;

  // record_positions.cpp
  void on(HostIndex who, const PositionSet& note);
  void name_source(PositionFact& fact, PositionSet::Why why, Reading& reading);
  PositionFact::Source source_of_seek(HostIndex member) const;
  void count_passed(PositionFact& fact) const;
  std::optional<Handover> previous_reader(HostIndex member, const Reading& reading) const;
  void count_redelivered(HostIndex member, const PolledRecords& range, Reading& reading);
  std::int64_t processed_in(HostIndex member, TopicPartition tp, std::int64_t begin, std::int64_t end) const;
  Instant last_commit(std::size_t group, TopicPartition tp) const;
  void record_offset_reset(const OffsetCommitRequest& request);

  // record_transactions.cpp
  void follow_transaction_decision(std::size_t id);
  void on(HostIndex who, const ProducerIdentity& note);
  void on(HostIndex who, const TransactionStateChanged& note);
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
  WaitSampler waits_;
  std::uint64_t sampled_notes_ = 0;  // a bit for each kind that `waits_` watches

  // The current event.
  Stamp now_{kStart, 0};
  std::uint16_t event_kind_ = 0;
  ConnectionId connection_ = 0;  // of its message; 0 if it has none
  std::optional<std::size_t> entry_;
  std::vector<LogBefore> logs_before_;
  std::map<Decision, std::int64_t> compacted_now_;  // records, for the LogCompacted that follows
  std::vector<std::size_t> failed_now_;             // in Facts::failures

  std::vector<HostState> hosts_;
  std::map<std::string, HostIndex> members_;  // by client id
  std::optional<HostIndex> admin_;
  std::optional<Request> admin_request_;  // the last one that a broker served
  std::vector<EntrySeen> entries_;
  PartitionMap<PartitionState> partitions_;
  std::vector<GroupState> groups_;
  std::map<TransactionalId, Holder> holders_;
  std::map<PayloadId, UsualBatch> open_batches_;  // not yet both appended and acknowledged
  DecisionId controller_decision_, completed_reassignment_;
  std::map<std::pair<HostIndex, HostIndex>, ConnectionLoss> connection_losses_;  // by client and broker
  std::map<std::tuple<HostIndex, Decision, TopicPartition, std::optional<HostIndex>>, std::size_t> decision_series_;
  std::map<std::tuple<HostIndex, FailureFact::Source, std::string, ErrorCode, std::optional<BlockingCall>, Decision>,
           std::size_t>
      failure_series_;
};

}  // namespace kafkasim::sim
