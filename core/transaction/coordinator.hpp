// The transaction coordinator of one broker. It manages the transactional ids whose `__transaction_state` partition the
// broker leads (R4.8). It takes one event at a time and produces replies, log writes and markers. A reply may come in a
// later turn.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/id_map.hpp"
#include "core/coordinator/pending_write.hpp"
#include "core/coordinator/shards.hpp"
#include "core/protocol/catalogue.hpp"
#include "core/protocol/config.hpp"
#include "core/protocol/effects.hpp"
#include "core/transaction/transaction_metadata.hpp"

namespace kafkasim::core {

/// The source of new producer ids (R4.1).
class ProducerIdSource {
 public:
  /// Returns an unused producer id, or an error if none is available now.
  virtual InitProducerIdResponse claim(Turn& turn) = 0;

 protected:
  ~ProducerIdSource() = default;
};

/// The request to respond to when a write completes.
struct TransactionReply {
  /// `none`: no client waits. `init_after_abort`: an InitProducerId found an open transaction and aborts it. The client
  /// then gets CONCURRENT_TRANSACTIONS and must retry.
  enum class Api : std::uint8_t { none, init_producer_id, init_after_abort, add_partitions, add_offsets, end_txn };
  Api api = Api::none;
  RequestToken to;
  std::uint64_t add_number = 0;  // add_partitions: the key of the request in `pending_adds_`
  std::size_t index = 0;         // add_partitions: the index of this transaction in the request
  friend bool operator==(const TransactionReply&, const TransactionReply&) = default;
  FIELDS(api, to, add_number, index)
};

/// A state transition that is being written to the log. It has one record, or several when transactional ids expire.
struct TransactionWrite {
  std::uint64_t token = 0;  // PendingWrite::token
  std::vector<TransactionRecord> records;
  TransactionReply reply;
  bool fences = false;     // the epoch was bumped before the write, to fence the producer
  bool timed_out = false;  // transaction.timeout.ms caused it
  friend bool operator==(const TransactionWrite&, const TransactionWrite&) = default;
  FIELDS(token, records, reply, fences, timed_out)
};

/// The transactional ids of one partition of `__transaction_state`.
struct TransactionShard {
  LeaderEpoch epoch;
  bool loading = true;
  IdMap<TransactionalId, TransactionMetadata> transactions;
  std::vector<TransactionWrite> writes;  // oldest first
  /// The CompleteCommit and CompleteAbort records to write after all markers of their transactions are written.
  IdMap<TransactionalId, TransactionRecord> completions;
  friend bool operator==(const TransactionShard&, const TransactionShard&) = default;
  FIELDS(epoch, loading, transactions, writes, completions)
};

/// A decided transaction: the marker to write to each of its partitions.
struct PendingMarker {
  TransactionalId transactional_id;
  WriteTxnMarkersRequest::Marker marker;
  Instant refused_since = kNever;  // the first response with a retriable error
  friend bool operator==(const PendingMarker&, const PendingMarker&) = default;
  FIELDS(transactional_id, marker, refused_since)
};

class TransactionCoordinator {
 public:
  TransactionCoordinator() = default;
  TransactionCoordinator(CataloguePtr catalogue, const BrokerConfig& config);

  std::int32_t partition_for(TransactionalId id) const {
    return coordinator_partition(catalogue_->transactional_id(id), partitions_);
  }
  /// Sets the number of partitions of `__transaction_state`, which partition_for() depends on.
  void set_partitions(std::int32_t count) { partitions_ = count; }

  // --- partitions of __transaction_state: as GroupCoordinator ------------------------------------------------------

  /// Starts the periodic checks. If the process started before the run, their phases are random.
  void start(bool started_before_run, Turn& turn);
  /// The broker has become the leader of the partition. Requests get COORDINATOR_LOAD_IN_PROGRESS until load() is
  /// called with this epoch. If the broker was the leader already, it drops the state and must load the log again.
  void on_elected(std::int32_t partition, LeaderEpoch epoch, Turn& turn);
  /// Loads the partition's log, and sends the markers of prepared transactions again. It does nothing if `epoch` is not
  /// that of the latest on_elected(). The last parameter is ignored; it exists so that CoordinatorHost can call
  /// GroupCoordinator::load() and this function in the same way.
  void load(std::int32_t partition, LeaderEpoch epoch, const std::vector<RecordContentsPtr>& log, Turn& turn,
            bool /*started_before_run*/ = false);
  /// Drops the partition's state. Requests that wait for a write get NOT_COORDINATOR.
  void on_resigned(std::int32_t partition, Turn& turn);
  bool leads(std::int32_t partition) const;
  bool loading(std::int32_t partition) const;
  /// See Shards::version().
  std::uint64_t version() const { return shards_.version(); }

  // --- requests: answered through turn.out.reply, now or later -----------------------------------------------------

  void on_init_producer_id(RequestToken from, const InitProducerIdRequest& request, ProducerIdSource& ids, Turn& turn);
  void on_add_partitions(RequestToken from, const AddPartitionsToTxnRequest& request, const MetadataImage& image,
                         Turn& turn);
  /// `offsets` is the group's partition of the offsets topic (R4.12).
  void on_add_offsets(RequestToken from, const AddOffsetsToTxnRequest& request, TopicPartition offsets, Turn& turn);
  void on_end_txn(RequestToken from, const EndTxnRequest& request, ProducerIdSource& ids, Turn& turn);
  /// Handles TimerKey{TimerKind::transaction, 0}: aborts timed-out transactions and expires unused ids (R4.16, R4.18).
  void on_timer(ProducerIdSource& ids, Turn& turn);

  // --- log and markers ---------------------------------------------------------------------------------------------

  /// Returns the batches that the broker must append. The broker reports each result to on_write_done().
  std::vector<PendingWrite> take_writes() { return std::exchange(writes_, {}); }
  bool has_writes() const { return !writes_.empty(); }
  void on_write_done(std::uint64_t token, ErrorCode error, Turn& turn);

  /// Returns the new markers. The caller sends them until each partition has responded.
  std::vector<PendingMarker> take_markers() { return std::exchange(markers_, {}); }
  bool has_markers() const { return !markers_.empty(); }
  /// Handles the response of one partition. Returns true if the marker must be sent there again.
  bool on_marker(const PendingMarker& marker, TopicPartition partition, ErrorCode error, Turn& turn);
  /// Whether the marker is still needed. A newer coordinator or a newer transaction makes it obsolete.
  bool needs_marker(const PendingMarker& marker) const;
  /// Retries the failed writes of Complete records. The marker sender calls it whenever it wakes.
  void retry_completions(Turn& turn);
  bool has_unlogged_completions() const { return !unlogged_.empty(); }

  // --- views -------------------------------------------------------------------------------------------------------

  /// Null when this broker does not know the transactional id.
  const TransactionMetadata* transaction(TransactionalId id) const;

  friend bool operator==(const TransactionCoordinator&, const TransactionCoordinator&) = default;
  FIELDS(config_, shards_, pending_adds_, writes_, markers_, unlogged_, partitions_, next_token_, next_add_number_,
         abort_at_, expire_at_, armed_)
  NOT_STATE(catalogue_)

 private:
  using Route = Shards<TransactionShard>::Route;
  /// An AddPartitionsToTxn request that still waits for the result of some transactions.
  struct PendingAdd {
    RequestToken to;
    std::size_t open = 0;  // the number of transactions without a result
    AddPartitionsToTxnResponse response;
    friend bool operator==(const PendingAdd&, const PendingAdd&) = default;
    FIELDS(to, open, response)
  };
  struct Identity {
    ProducerId id;
    ProducerEpoch epoch;
  };
  /// The result of comparing an EndTxn request with the producer's current state.
  struct EndTxnCheck {
    bool producer = false;  // the producer id matches
    bool valid_epoch = false;
    bool repeated = false;  // the request is a retry of the EndTxn that bumped the epoch
  };

  Route route(TransactionalId id) { return shards_.route(partition_for(id)); }
  static EndTxnCheck check_end_txn(const TransactionRecord& current, const EndTxnRequest& request);
  // The error code to respond with at once, which may be NONE. Empty: the response follows the write to the log.
  using ImmediateResult = std::optional<ErrorCode>;
  ImmediateResult init(TransactionalId id, Duration timeout, std::optional<Identity> expected,
                       const TransactionReply& reply, ProducerIdSource& ids, Turn& turn);
  ImmediateResult add(TransactionalId id, Identity producer, std::vector<TopicPartition> partitions,
                      std::int32_t version, const TransactionReply& reply, Turn& turn);
  /// If the request is a retry that needs the bumped epoch in its response, `repeated` gets the current record.
  ImmediateResult end(const EndTxnRequest& request, TransactionRecord& repeated, const TransactionReply& reply,
                      ProducerIdSource& ids, Turn& turn);
  /// Fences the producer of an open transaction and aborts the transaction.
  ImmediateResult abort(const Route& target, TransactionMetadata& metadata, const TransactionReply& reply,
                        bool timed_out, ProducerIdSource& ids, Turn& turn);
  void verify(const AddPartitionsToTxnRequest::Transaction& transaction,
              AddPartitionsToTxnResponse::Transaction& result);

  void write(const Route& target, TransactionWrite&& transition, Turn& turn);
  void on_write_succeeded(const Route& target, const TransactionWrite& transition, Turn& turn);
  void on_write_failed(const Route& target, const TransactionWrite& transition, ErrorCode error, Turn& turn);
  /// If error == NONE, the client gets the producer id and epoch of `record`.
  void respond(const TransactionReply& reply, ErrorCode error, const TransactionRecord& record, Turn& turn);
  void respond_for_transaction(const TransactionReply& reply, ErrorCode error, Turn& turn);
  void send_markers(TransactionShard& shard, TransactionMetadata& metadata, Turn& turn);
  void complete_if_markers_written(const Route& target, TransactionalId id, Turn& turn);
  void abort_timed_out(ProducerIdSource& ids, Turn& turn);
  void expire_unused(Turn& turn);
  void arm(Turn& turn);

  CataloguePtr catalogue_;
  BrokerConfig config_;
  Shards<TransactionShard> shards_;
  std::map<std::uint64_t, PendingAdd> pending_adds_;
  std::vector<PendingWrite> writes_;       // not taken yet; empty between turns
  std::vector<PendingMarker> markers_;     // not taken yet
  std::vector<TransactionalId> unlogged_;  // all markers are written, but the Complete record is not
  std::int32_t partitions_ = 0;            // of __transaction_state
  std::uint64_t next_token_ = 1;
  std::uint64_t next_add_number_ = 1;
  Instant abort_at_ = kNever;   // the next check for timed-out transactions
  Instant expire_at_ = kNever;  // the next check for expired transactional ids
  Instant armed_ = kNever;      // the time that the timer is set to
};

}  // namespace kafkasim::core
