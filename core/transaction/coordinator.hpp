// The transaction coordinator of one broker: the transactional ids whose `__transaction_state` partition it leads
// (R4.8). Single events in, replies, writes and markers out; a reply may come in a later turn.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "core/base/fields.hpp"
#include "core/coordinator/pending_write.hpp"
#include "core/coordinator/shards.hpp"
#include "core/protocol/catalogue.hpp"
#include "core/protocol/config.hpp"
#include "core/protocol/effects.hpp"
#include "core/transaction/transaction_metadata.hpp"

namespace kafkasim::core {

/// Where new producer ids come from (R4.1).
class ProducerIdSource {
 public:
  virtual InitProducerIdResponse claim(Turn& turn) = 0;

 protected:
  ~ProducerIdSource() = default;
};

/// Who is told what became of a write.
struct TransactionReply {
  enum class Api : std::uint8_t { none, init_producer_id, fenced_init, add_partitions, add_offsets, end_txn };
  Api api = Api::none;
  RequestToken to;
  std::uint64_t adding = 0;  // add_partitions: the request, which may name several transactions
  std::size_t place = 0;     // and which of them this is
  friend bool operator==(const TransactionReply&, const TransactionReply&) = default;
  FIELDS(api, to, adding, place)
};

/// A step of one transactional id on its way into the log; several for those that expire.
struct TransactionWrite {
  std::uint64_t token = 0;
  std::vector<TransactionRecord> records;
  TransactionReply reply;
  bool fences = false;     // an epoch was raised for it
  bool timed_out = false;  // transaction.timeout.ms
  friend bool operator==(const TransactionWrite&, const TransactionWrite&) = default;
  FIELDS(token, records, reply, fences, timed_out)
};

/// The transactional ids of one partition of `__transaction_state`.
struct TransactionShard {
  LeaderEpoch epoch;
  bool loading = true;
  std::map<TransactionalId, TransactionMetadata> transactions;
  std::vector<TransactionWrite> writes;                  // oldest first
  std::map<TransactionalId, TransactionRecord> endings;  // decided; logged as complete once all markers are written
  friend bool operator==(const TransactionShard&, const TransactionShard&) = default;
  FIELDS(epoch, loading, transactions, writes, endings)
};

/// A decided transaction: the marker to write to each of its partitions.
struct MarkerOrder {
  TransactionalId transactional_id;
  WriteTxnMarkersRequest::Marker marker;
  friend bool operator==(const MarkerOrder&, const MarkerOrder&) = default;
  FIELDS(transactional_id, marker)
};

class TransactionCoordinator {
 public:
  TransactionCoordinator() = default;
  TransactionCoordinator(CataloguePtr catalogue, const BrokerConfig& config);

  std::int32_t partition_for(TransactionalId id) const {
    return coordinator_partition(catalogue_->transactional_id(id), partitions_);
  }
  void set_partitions(std::int32_t count) { partitions_ = count; }

  // --- partitions of __transaction_state: as GroupCoordinator ------------------------------------------------------

  /// The process begins. `long_ago`: it has run for long, so the phases of its sweeps are drawn.
  void start(bool long_ago, Turn& turn);
  /// Also for a partition that is led already: its log is read again.
  void on_elected(std::int32_t partition, LeaderEpoch epoch, Turn& turn);
  /// Decided transactions are finished: their markers are due again.
  void load(std::int32_t partition, LeaderEpoch epoch, const std::vector<RecordContentsPtr>& log, Turn& turn,
            bool long_ago = false);
  void on_resigned(std::int32_t partition, Turn& turn);
  bool leads(std::int32_t partition) const;
  bool loading(std::int32_t partition) const;
  /// See Shards::opened().
  std::uint64_t opened() const { return shards_.opened(); }

  // --- requests: answered through turn.out.reply, now or later -----------------------------------------------------

  void on_init_producer_id(RequestToken from, const InitProducerIdRequest& request, ProducerIdSource& ids, Turn& turn);
  void on_add_partitions(RequestToken from, const AddPartitionsToTxnRequest& request, const MetadataImage& image,
                         Turn& turn);
  /// `offsets`: the group's partition of the offsets topic (R4.12).
  void on_add_offsets(RequestToken from, const AddOffsetsToTxnRequest& request, TopicPartition offsets, Turn& turn);
  void on_end_txn(RequestToken from, const EndTxnRequest& request, ProducerIdSource& ids, Turn& turn);
  /// TimerKey{TimerKind::transaction, 0}: open transactions that are too old, and ids that nobody uses (R4.16, R4.18).
  void on_timer(ProducerIdSource& ids, Turn& turn);

  // --- log and markers ---------------------------------------------------------------------------------------------

  /// As GroupCoordinator's.
  std::vector<PendingWrite> take_writes() { return std::exchange(writes_, {}); }
  bool has_writes() const { return !writes_.empty(); }
  void on_write_done(std::uint64_t token, ErrorCode error, Turn& turn);

  /// Markers that have become due, to be sent until each partition has answered.
  std::vector<MarkerOrder> take_markers() { return std::exchange(markers_, {}); }
  bool has_markers() const { return !markers_.empty(); }
  /// What one partition said. True: the marker is to be sent there again.
  bool on_marker(const MarkerOrder& order, TopicPartition partition, ErrorCode error, Turn& turn);
  /// The order is not overtaken by another coordinator, or another transaction.
  bool wants(const MarkerOrder& order) const;
  /// The ends of transactions that the log has refused, once more. Due whenever the sender of markers wakes.
  void log_endings_again(Turn& turn);
  bool has_unlogged_endings() const { return !unlogged_.empty(); }

  // --- views -------------------------------------------------------------------------------------------------------

  /// Null when this broker does not know the transactional id.
  const TransactionMetadata* transaction(TransactionalId id) const;

  friend bool operator==(const TransactionCoordinator&, const TransactionCoordinator&) = default;
  FIELDS(config_, shards_, adding_, writes_, markers_, unlogged_, partitions_, next_token_, next_adding_, abort_at_,
         expire_at_, armed_)
  NOT_STATE(catalogue_)

 private:
  using Route = Shards<TransactionShard>::Route;
  /// An AddPartitionsToTxn whose transactions are not all answered.
  struct Adding {
    RequestToken to;
    std::size_t open = 0;
    AddPartitionsToTxnResponse response;
    friend bool operator==(const Adding&, const Adding&) = default;
    FIELDS(to, open, response)
  };
  struct Identity {
    ProducerId id;
    ProducerEpoch epoch;
  };
  /// How an EndTxn relates to what is known of its producer.
  struct Ending {
    bool producer = false;  // the producer id is right
    bool valid_epoch = false;
    bool repeated = false;
  };

  Route route(TransactionalId id) { return shards_.route(partition_for(id)); }
  static Ending ending(const TransactionRecord& now, const EndTxnRequest& request);
  // None: the answer comes with the log.
  using Refusal = std::optional<ErrorCode>;
  Refusal init(TransactionalId id, Duration timeout, std::optional<Identity> expected, const TransactionReply& reply,
               ProducerIdSource& ids, Turn& turn);
  Refusal add(TransactionalId id, Identity producer, std::vector<TopicPartition> partitions, std::int32_t version,
              const TransactionReply& reply, Turn& turn);
  Refusal end(const EndTxnRequest& request, TransactionRecord& repeated, const TransactionReply& reply,
              ProducerIdSource& ids, Turn& turn);
  /// An open transaction that its producer does not end: it is fenced, then aborted.
  Refusal abort(const Route& at, TransactionMetadata& metadata, const TransactionReply& reply, bool timed_out,
                ProducerIdSource& ids, Turn& turn);
  void verify(const AddPartitionsToTxnRequest::Transaction& asked, AddPartitionsToTxnResponse::Transaction& answer);

  void write(const Route& at, TransactionWrite&& step, Turn& turn);
  void logged(const Route& at, const TransactionWrite& step, Turn& turn);
  void refused(const Route& at, const TransactionWrite& step, ErrorCode error, Turn& turn);
  /// `record`: whose producer id and epoch the client is told, if error == NONE.
  void answer(const TransactionReply& reply, ErrorCode error, const TransactionRecord& record, Turn& turn);
  void answer_part(const TransactionReply& reply, ErrorCode error, Turn& turn);
  void send_markers(TransactionShard& shard, TransactionMetadata& metadata, Turn& turn);
  void complete_if_marked(const Route& at, TransactionalId id, Turn& turn);
  void abort_timed_out(ProducerIdSource& ids, Turn& turn);
  void expire_unused(Turn& turn);
  void arm(Turn& turn);

  CataloguePtr catalogue_;
  BrokerConfig config_;
  Shards<TransactionShard> shards_;
  std::map<std::uint64_t, Adding> adding_;
  std::vector<PendingWrite> writes_;       // not taken yet; empty between turns
  std::vector<MarkerOrder> markers_;       // not taken yet
  std::vector<TransactionalId> unlogged_;  // all markers are written, the end is not logged
  std::int32_t partitions_ = 0;            // of __transaction_state
  std::uint64_t next_token_ = 1;
  std::uint64_t next_adding_ = 1;
  Instant abort_at_ = kNever;   // the next sweep for open transactions that are too old
  Instant expire_at_ = kNever;  // and for ids that nobody uses
  Instant armed_ = kNever;
};

}  // namespace kafkasim::core
