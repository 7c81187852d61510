// The transactional state of a producer (Kafka's TransactionManager; P-60..P-66).
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/error_code.hpp"
#include "core/base/fields.hpp"
#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "core/protocol/message.hpp"

namespace kafkasim::core {

/// The consumer whose offsets a transaction commits (ConsumerGroupMetadata, KIP-447). The generation is unknown if the
/// consumer is not a group member.
struct GroupMembership {
  GroupId group;
  Generation generation;
  MemberId member;
  std::string instance_id{};  // group.instance.id
  friend bool operator==(const GroupMembership&, const GroupMembership&) = default;
  FIELDS(group, generation, member, instance_id)
};

/// Holds the transaction state and the queue of transactional requests, and interprets their responses. It is a value
/// and has no connections. It reports errors as codes; the application sees their exception_name().
class TransactionManager {
 public:
  enum class State : std::uint8_t {
    uninitialized,
    initializing,
    ready,
    in_transaction,
    committing,
    aborting,
    abortable_error,  // the application must abort
    fatal_error,      // the application can only close the producer
  };

  TransactionManager() = default;
  TransactionManager(TransactionalId id, Duration timeout, Duration retry_backoff)
      : id_{id}, timeout_{timeout}, retry_backoff_{retry_backoff} {}

  /// Whether the producer has a transactional.id.
  bool enabled() const { return id_.known(); }
  TransactionalId id() const { return id_; }
  State state() const { return state_; }
  ErrorCode last_error() const { return last_error_; }
  /// With transaction.version 2, the first batch adds a partition, and each transaction has its own epoch (KIP-890).
  bool version_2() const { return version_ >= 2; }
  void set_transaction_version(std::int32_t version) { version_ = version; }

  // --- the application's calls --------------------------------------------------------------------------------------

  enum class Operation : std::uint8_t { init, commit, abort, send_offsets };
  /// Starts initTransactions(), commitTransaction() or abortTransaction(), and returns the error that the call throws
  /// at once. After NONE, take_result() gives the outcome. After a timeout, the application may repeat the same call
  /// but may not make another one (P-60).
  ErrorCode start(Operation operation);
  /// Starts sendOffsetsToTransaction(). It reports errors as start() does, which must not be used for this operation.
  ErrorCode send_offsets(const std::vector<OffsetCommitRequest::Partition>& offsets, const GroupMembership& group);
  /// beginTransaction(), which does not block. Returns the error that it throws, or NONE.
  ErrorCode begin();
  /// Adds the partition of a record in send(). Returns the error that send() throws, or NONE.
  ErrorCode add(TopicPartition tp);
  /// The error that send() throws before it looks at the record, or NONE.
  ErrorCode send_error() const;
  /// Returns the result of the current call once, and marks it as seen by the application. Empty while the call runs.
  std::optional<ErrorCode> take_result();
  /// max.block.ms has expired. The application may repeat the call, but a send_offsets call is forgotten.
  void stop_waiting() {
    if (call_ && call_->operation == Operation::send_offsets) call_.reset();
  }

  // --- the network thread -------------------------------------------------------------------------------------------

  struct Identity {
    ProducerId producer_id;
    ProducerEpoch epoch;
    friend bool operator==(const Identity&, const Identity&) = default;
    FIELDS(producer_id, epoch)
  };
  const Identity& identity() const { return identity_; }
  /// Returns true once after the producer id or epoch has changed. The sequence numbers must then start again.
  bool take_reset() { return std::exchange(reset_, false); }
  bool may_send_to(TopicPartition tp) const { return state_ != State::fatal_error && partitions_.contains(tp); }
  /// Whether a commit or an abort is in progress.
  bool completing() const { return state_ == State::committing || state_ == State::aborting; }
  bool has_error() const { return state_ == State::abortable_error || state_ == State::fatal_error; }

  struct Next {
    Request request;
    BrokerId node;         // unknown: any broker
    Instant not_before = kEarliest;  // the backoff of a retry, which blocks the whole sender thread
    friend bool operator==(const Next&, const Next&) = default;
    FIELDS(request, node, not_before)
  };
  /// Returns the request to send now; all other requests wait for its response. If there is none, batches may be sent.
  /// `incomplete` says that some batches are not acknowledged yet, which delays EndTxn. Requires !busy().
  std::optional<Next> next(bool incomplete, Instant now);
  /// Whether a request from next() awaits on_response() or on_lost(). These two may be called only then.
  bool busy() const { return in_flight_.has_value(); }
  /// While busy(): the group whose coordinator the request needs. Unknown if it needs the transaction coordinator.
  GroupId awaited_group() const {
    const bool offsets =
        in_flight_ && (in_flight_->kind == Kind::commit_offsets || in_flight_->kind == Kind::find_group_coordinator);
    return offsets ? in_flight_->group.group : GroupId{};
  }
  /// The broker that the producer believes to be that coordinator. Unknown during the lookup.
  BrokerId awaited_coordinator() const { return awaited_group().known() ? group_coordinator_ : coordinator_; }
  /// The request from next() cannot be sent, or its connection is lost.
  void on_lost(Instant now);
  /// The connection for the request from next() has failed its authentication.
  void on_authentication_failed(ErrorCode error);
  void on_response(const Response& response, Instant now);

  /// A batch has failed for good. The transaction must be aborted, or the error is fatal.
  void on_batch_failed(ErrorCode error);
  /// Some sequence numbers are missing and will never be sent (P-41).
  void on_unresolved();
  /// Fails the current call, because the producer is closed without waiting.
  void give_up() { fail_call(ErrorCode::KAFKA_EXCEPTION); }

  friend bool operator==(const TransactionManager&, const TransactionManager&) = default;
  FIELDS(id_, timeout_, retry_backoff_, version_, state_, last_error_, identity_, reset_, started_, bump_wanted_,
         new_partitions_, pending_partitions_, partitions_, queue_, in_flight_, coordinator_, group_coordinator_, call_)

 private:
  /// The kinds of requests, highest priority first.
  enum class Kind : std::uint8_t {
    find_coordinator,
    find_group_coordinator,
    init,
    add_partitions,
    add_offsets,
    commit_offsets,
    end,
    bump_epoch,
  };
  struct QueuedRequest {
    Kind kind = Kind::init;
    Instant not_before = kEarliest;
    Identity identity{};  // at the time when the request was queued
    bool commit = false;  // Kind::end: commit, not abort
    std::vector<OffsetCommitRequest::Partition> offsets{};
    GroupMembership group{};
    friend bool operator==(const QueuedRequest&, const QueuedRequest&) = default;
    FIELDS(kind, not_before, identity, commit, offsets, group)
  };
  struct Call {
    Operation operation = Operation::init;
    std::optional<ErrorCode> result;
    bool seen = false;  // by the application
    friend bool operator==(const Call&, const Call&) = default;
    FIELDS(operation, result, seen)
  };

  bool is_valid_transition(State to) const;
  /// The error that a call throws in an error state; otherwise NONE.
  ErrorCode pending_error() const;
  void enqueue(QueuedRequest item);
  void enqueue_partitions();
  Request request_of(const QueuedRequest& item) const;
  void retry(Instant now, Duration wait);
  void look_up(Kind kind);
  void finish_call(ErrorCode result);
  void fail_call(ErrorCode error);
  void abortable(ErrorCode error);
  void abortable_with_bump(ErrorCode error);
  void fatal(ErrorCode error);
  void reset_transaction();
  void on_error(const QueuedRequest& item, ErrorCode error, Instant now);
  void on_partitions(const AddPartitionsToTxnResponse& response, Instant now);
  void on_identity(const QueuedRequest& item, ProducerId id, ProducerEpoch epoch);

  TransactionalId id_;
  Duration timeout_{};
  Duration retry_backoff_{};
  std::int32_t version_ = 0;
  State state_ = State::uninitialized;
  ErrorCode last_error_ = ErrorCode::NONE;
  Identity identity_;
  bool reset_ = false;        // see take_reset()
  bool started_ = false;      // the coordinator knows or will know this transaction, so it needs an EndTxn
  bool bump_wanted_ = false;  // before version 2: bump the epoch after the abort (KIP-360)
  std::set<TopicPartition> new_partitions_;      // not yet in an AddPartitionsToTxn
  std::set<TopicPartition> pending_partitions_;  // in an AddPartitionsToTxn
  std::set<TopicPartition> partitions_;          // in the transaction, so their batches may be sent
  std::vector<QueuedRequest> queue_;             // ordered by kind, then by arrival
  std::optional<QueuedRequest> in_flight_;       // at most one
  BrokerId coordinator_;
  BrokerId group_coordinator_;
  std::optional<Call> call_;
};

/// The name that Kafka's client prints, such as "IN_TRANSACTION".
std::string_view name(TransactionManager::State state);

}  // namespace kafkasim::core
