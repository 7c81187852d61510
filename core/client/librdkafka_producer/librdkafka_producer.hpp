// librdkafka's producer (L-3 to L-25). core::Producer passes its calls on to this class and documents them.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/id_map.hpp"
#include "core/base/ring_buffer.hpp"
#include "core/client/librdkafka_producer/partition_queue.hpp"
#include "core/client/librdkafka_producer/producer_metadata.hpp"
#include "core/client/producer/partition_choice.hpp"
#include "core/client/producer/transaction_manager.hpp"
#include "core/network/network_client.hpp"
#include "core/protocol/config.hpp"
#include "core/protocol/effects.hpp"

namespace kafkasim::core {

/// A record passes through these stages: the queue of its topic while the topic is unknown, the queue of its partition,
/// a request that is built for a broker, and a request in flight. Each request carries one batch (L-7).
/// The application serves its delivery reports at once, so a record leaves the queue's count with its result.
class LibrdkafkaProducer {
 public:
  using Operation = TransactionManager::Operation;

  LibrdkafkaProducer(NodeId self, const ProducerConfig& config, std::vector<NodeId> bootstrap);

  // --- the application's thread -------------------------------------------------------------------------------------
  /// produce() never blocks. The application is blocked() while it waits to repeat a call that returned _QUEUE_FULL.
  std::int32_t produce(RecordRun run, TopicId topic, PartitionChoice choice, Turn& turn, bool more);
  void prepare(TopicId topic, Turn& turn);
  void flush(std::int32_t call, Turn& turn);
  ErrorCode begin_transaction() { return reported(transactions_.begin()); }
  void call_transaction(Operation operation, std::int32_t call, Turn& turn);
  void send_offsets(const std::vector<OffsetCommitRequest::Partition>& offsets, const GroupMembership& group,
                    std::int32_t call, Turn& turn);
  std::int64_t records_until_event(const RecordRun& next, TopicId topic) const;
  bool blocked() const { return blocked_.has_value(); }

  // --- the host -----------------------------------------------------------------------------------------------------
  void on_start(Turn& turn);
  void on_connected(ChannelId channel, Turn& turn);
  void on_disconnected(ChannelId channel, bool refused, Turn& turn);
  void on_response(ChannelId channel, Correlation correlation, const Response& response, Turn& turn);
  void on_written(ChannelId channel, Correlation correlation, Turn& turn);
  void on_timer(Turn& turn);
  /// The application flushes and destroys the producer. An open transaction stays open.
  void on_shutdown(Turn& turn);

  // --- state --------------------------------------------------------------------------------------------------------
  /// Records that have no partition yet.
  struct Unassigned {
    RecordRun run;
    TopicId topic;
    PartitionChoice choice;
    friend bool operator==(const Unassigned&, const Unassigned&) = default;
    FIELDS(run, topic, choice)
  };
  struct Topic {
    RingBuffer<Unassigned> unassigned;  // while the topic is unknown (L-3)
    std::int32_t sticky_partition = -1;
    Instant sticky_until = Instant::min();
    friend bool operator==(const Topic&, const Topic&) = default;
    FIELDS(unassigned, sticky_partition, sticky_until)
  };
  struct Partition {
    librdkafka::PartitionQueue queue;
    Instant scheduled = kNever;             // its key in `schedule_`
    bool listed = false;                    // it is in the `due` list of a broker
    std::int64_t outstanding = 0;           // records in requests that are built or in flight
    NodeId destination;                     // of the last request
    bool draining = false;                  // a retry waits until nothing is outstanding (L-19)
    TransactionManager::Identity identity;  // to which the sequence numbers belong
    std::int32_t next_sequence = 0;
    std::int32_t next_acknowledged = 0;  // the sequence number after the last acknowledged one
    friend bool operator==(const Partition&, const Partition&) = default;
    FIELDS(queue, scheduled, listed, outstanding, destination, draining, identity, next_sequence, next_acknowledged)
  };
  struct Broker {
    RingBuffer<TopicPartition> due;       // partitions that wait for their turn
    RingBuffer<ProducerBatch> built;      // requests that the connection has not taken yet (L-13)
    RingBuffer<ProducerBatch> in_flight;  // oldest first
    bool wanted = false;                  // records wait for a connection to it
    friend bool operator==(const Broker&, const Broker&) = default;
    FIELDS(due, built, in_flight, wanted)
  };
  /// The application's thread is inside a transactional call.
  struct Call {
    std::int32_t number = 0;
    Instant deadline = kNever;
    std::optional<Operation> after_flush{};  // the commit or abort that starts when all records have their results
    friend bool operator==(const Call&, const Call&) = default;
    FIELDS(number, deadline, after_flush)
  };

  const IdMap<TopicId, Topic>& topics() const { return topics_; }
  const IdMap<TopicPartition, Partition>& partitions() const { return partitions_; }
  const IdMap<NodeId, Broker>& brokers() const { return brokers_; }
  const librdkafka::ProducerMetadata& metadata() const { return metadata_; }
  const NetworkClient& network() const { return network_; }
  const TransactionManager& transactions() const { return transactions_; }
  const TransactionManager::Identity& identity() const { return identity_; }
  /// Records that no request has taken to a broker yet. The partition is -1 if it has not been chosen.
  std::vector<std::pair<TopicPartition, RecordRun>> unsent() const;
  /// The next batch of the partition that is not in flight, or null.
  const ProducerBatch* head(TopicPartition tp) const;
  /// Whether idempotence keeps the partition from sending until outstanding requests have their responses (L-18, L-19).
  bool awaits_responses(TopicPartition tp) const;
  bool quiescent() const { return records_ == 0 && !blocked_; }
  bool closed() const { return closed_; }

  friend bool operator==(const LibrdkafkaProducer&, const LibrdkafkaProducer&) = default;
  FIELDS(self_, config_, network_, metadata_, topics_, partitions_, brokers_, schedule_, records_, bytes_, outstanding_,
         oldest_, next_serial_, blocked_, rejecting_, flushes_, identity_, identity_at_, bump_due_, fatal_error_,
         transactions_, to_coordinator_, transaction_error_, call_, closing_, closed_, scan_at_, armed_)

 private:
  // produce.cpp: the application's thread
  ErrorCode refusal(const RecordRun& run, TopicId topic, PartitionChoice choice) const;
  std::int64_t free_space_for(const RecordRun& run) const;
  void accept(const Unassigned& records, Turn& turn);
  void assign(Unassigned records, Instant earliest, Turn& turn);
  std::optional<std::int32_t> fixed_partition(TopicId topic, PartitionChoice choice) const;
  std::int32_t random_partition(TopicId topic, Turn& turn) const;
  void enqueue(TopicPartition tp, const RecordRun& run);
  void fail_removed_partitions(Turn& turn);
  void assign_waiting(Turn& turn);
  void try_unblock(Turn& turn);
  void reject(const Unassigned& records, ErrorCode error, Turn& turn);
  void fail_unassigned(Topic& topic, Instant limit, ErrorCode error, Turn& turn);
  void explain_failure(TopicPartition tp, PayloadId payload, ErrorCode error, Turn& turn) const;

  // librdkafka_producer.cpp: the loop of the library's threads
  void pass(Turn& turn);
  void on_metadata(NodeId from, const MetadataResponse& response, Turn& turn);
  bool awaits_broker() const;
  void scan(Turn& turn);
  Instant next_scan(Instant earliest) const;
  void end_calls(Turn& turn);
  void arm(Turn& turn);

  // requests.cpp: from the queues to the connections
  bool flushing() const { return closing_ || !flushes_.empty() || (call_ && call_->after_flush); }
  bool may_send(TopicPartition tp) const;
  void schedule(TopicPartition tp, Partition& partition);
  void schedule_all();
  void list_due(Instant now);
  bool serve(NodeId node, Broker& broker, Turn& turn);
  void build_request(NodeId node, Broker& broker, Partition& partition);
  void write_request(NodeId node, Broker& broker, Turn& turn);

  // results.cpp: what becomes of batches
  void on_lost(const Disconnection& lost, Turn& turn);
  ProducerBatch take_request(RingBuffer<ProducerBatch>& requests);
  void on_result(NodeId node, const ProduceResponse::Partition& result, Turn& turn);
  void on_success(const ProducerBatch& batch, Offset base_offset, Turn& turn);
  void on_error(ProducerBatch batch, const ProduceResponse::Partition& result, Turn& turn);
  bool on_sequence_error(const ProducerBatch& batch, ErrorCode error);
  void on_permanent_error(ErrorCode error);
  void put_back(ProducerBatch batch);
  void withdraw_built(TopicPartition tp);
  void expire(Turn& turn);
  void purge(ErrorCode error, Turn& turn);
  void close_batch(ProducerBatch& batch, Turn& turn);
  void acknowledge(const ProducerBatch& batch, Offset base_offset, Turn& turn);
  void fail(ProducerBatch& batch, ErrorCode error, Turn& turn, const OffsetRunsPtr& invalid = {});
  PayloadId payload(const ProducerBatch& batch) const { return PayloadId{self_.value(), batch.serial}; }

  // identity.cpp: the producer id, its epoch and transactions
  void serve_identity(Turn& turn);
  void on_producer_id(const InitProducerIdResponse& response, Turn& turn);
  void set_identity(TransactionManager::Identity identity, Turn& turn);
  void request_bump(ErrorCode error);
  void fail_transaction(ErrorCode error);
  void fail_fatally(ErrorCode error);
  void serve_transaction(Turn& turn);
  void send_to_coordinator(Turn& turn);
  void on_coordinator_response(const Response& response, Turn& turn);
  void enter_call(ErrorCode error, Call call, Turn& turn);
  void finish_call(Turn& turn);
  ErrorCode reported(ErrorCode error) const;

  NodeId self_;
  ProducerConfig config_;
  NetworkClient network_;
  librdkafka::ProducerMetadata metadata_;
  IdMap<TopicId, Topic> topics_;
  IdMap<TopicPartition, Partition> partitions_;
  IdMap<NodeId, Broker> brokers_;
  std::set<std::pair<Instant, TopicPartition>> schedule_;  // when the partitions that may send are due
  std::int64_t records_ = 0;                               // accepted and without a result (L-5)
  std::int64_t bytes_ = 0;                                 // their payload
  std::int64_t outstanding_ = 0;                           // requests that are built or in flight
  Instant oldest_ = kNever;                                // no queued record was passed to produce() before
  std::uint32_t next_serial_ = 1;
  std::optional<Unassigned> blocked_;  // the record for which the application waits for free space
  bool rejecting_ = false;             // the last produce() failed with _QUEUE_FULL
  std::vector<std::int32_t> flushes_;
  TransactionManager::Identity identity_;
  Instant identity_at_ = kNever;  // the next attempt to get a producer id; kNever while a request is in flight
  bool bump_due_ = false;         // the epoch is raised when no request is outstanding
  ErrorCode fatal_error_ = ErrorCode::NONE;
  TransactionManager transactions_;
  std::optional<TransactionManager::Next> to_coordinator_;  // waits for a connection or for its backoff
  ErrorCode transaction_error_ = ErrorCode::NONE;           // the first error of the current transaction
  std::optional<Call> call_;
  bool closing_ = false;
  bool closed_ = false;
  Instant scan_at_{};  // the next tick of the library's timer of one second
  Instant armed_ = kNever;
};

}  // namespace kafkasim::core
