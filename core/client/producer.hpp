// Kafka's Java producer: KafkaProducer, Sender and the client below them.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "core/base/boxed.hpp"
#include "core/base/dense_map.hpp"
#include "core/base/fields.hpp"
#include "core/base/ring_buffer.hpp"
#include "core/base/special_members.hpp"
#include "core/client/client_metadata.hpp"
#include "core/client/producer/accumulator.hpp"
#include "core/client/producer/leader_lookup.hpp"
#include "core/client/producer/partition_choice.hpp"
#include "core/client/producer/producer_batch.hpp"
#include "core/client/producer/sequences.hpp"
#include "core/client/producer/transaction_manager.hpp"
#include "core/network/network_client.hpp"
#include "core/protocol/config.hpp"
#include "core/protocol/effects.hpp"

namespace kafkasim::core {

class LibrdkafkaProducer;

/// A client process. The world plays its application thread: it calls `send` and hears SendUnblocked and ClientClosed.
/// What became of records is told in notes (BatchClosed, BatchSent, BatchAcked, BatchFailed, BatchError,
/// RecordsRejected). Value. With `client: librdkafka`, it passes every call on to a LibrdkafkaProducer.
class Producer {
 public:
  SPECIAL_MEMBERS(Producer);

  /// Tag of the requests of its transactions; those of produce requests count from 1.
  static constexpr std::int64_t kCoordinatorTag = -3;
  /// `self` is the node id: PayloadId.client of its batches. `bootstrap` is not empty.
  Producer(NodeId self, const ProducerConfig& config, std::vector<NodeId> bootstrap);

  // --- the application's thread ------------------------------------------------------------------------------------
  /// send() for the records of a run, in order; all were handed over at or before now. Returns how many the producer
  /// took; each of those was appended, rejected (RecordsRejected) or, at most the last one, is the record in whose
  /// send() the application is now blocked (`blocked()`): no metadata (P-2) or no memory (P-11). SendUnblocked tells
  /// that this last record was appended, or rejected after max.block.ms; the rest of the run is then handed over
  /// again, as new send() calls of that later instant. Never call it while blocked or after on_shutdown.
  ///
  /// Cost per batch, not per record, for a keyless run. Linger, delivery time and latency count from the hand-over of
  /// each record, so the caller may be late with records that do nothing visible: see records_until_event. Before it
  /// delivers anything else to this producer it hands over every record that is due by then.
  ///
  /// `more`: the application calls send() again before the network thread gets to look, so that what it hands over
  /// meanwhile leaves together; it must do so at this instant (or at once when it is unblocked).
  std::int32_t send(const RecordRun& run, TopicId topic, PartitionChoice choice, Turn& turn, bool more = false);
  /// Takes the next step towards the state of a producer that has written to the topic: it asks for the metadata, and
  /// then connects to the leaders.
  void prepare(TopicId topic, Turn& turn);
  /// A serializer has timed out inside send(). The Java producer then can only abort its transaction.
  void on_serializer_timeout();
  /// flush(): whatever is queued may leave at once; ends with CallReturned when every record handed over so far has its
  /// answer. It never fails.
  void flush(std::int32_t call, Turn& turn);
  /// initTransactions(), commitTransaction(), abortTransaction(): ends with CallReturned, after max.block.ms at the
  /// latest. One call at a time, and none while a send() is blocked.
  void call_transaction(TransactionManager::Operation operation, std::int32_t call, Turn& turn);
  /// beginTransaction() asks nobody: what it throws, or NONE.
  ErrorCode begin_transaction();
  /// sendOffsetsToTransaction(): as call_transaction().
  void send_offsets(const std::vector<OffsetCommitRequest::Partition>& offsets, const GroupMembership& group,
                    std::int32_t call, Turn& turn);
  /// How many further keyless records like `next`, as far apart, may be handed over late: they start no batch, fill
  /// none and switch no partition. The one after them should come at its own instant. Ask again after every step of
  /// this producer.
  std::int64_t records_until_event(const RecordRun& next, TopicId topic) const;
  /// They may be later still than an answer that brings nothing but success: it makes nothing leave that they belong
  /// to.
  bool only_lingers(TopicId topic, Instant now) const {
    return !librdkafka_ && !blocked_ && !hurried() && !transactions_.enabled() && accumulator_.only_lingers(topic, now);
  }
  bool blocked() const { return blocked_ || (librdkafka_ && waits_for_space()); }
  /// ... because it does not know the topic's partitions (P-2), not for want of memory.
  bool waits_for_metadata() const { return blocked_ && !blocked_->for_memory; }

  // --- the host -----------------------------------------------------------------------------------------------------
  void on_start(Turn& turn);
  void on_connected(ChannelId channel, Turn& turn);
  void on_disconnected(ChannelId channel, bool refused, Turn& turn);
  void on_response(ChannelId channel, Correlation correlation, Response&& response, Turn& turn);
  void on_written(ChannelId channel, Correlation correlation, Turn& turn);
  /// See NetworkClient::on_throttle(). The host calls it with the time 0 for a timer of TimerKind::throttle.
  void on_throttle(ChannelId channel, Duration time, Turn& turn);
  void on_timer(TimerKey key, Turn& turn);
  /// close(): sends what is queued, waits for what is in flight (delivery.timeout.ms bounds both), then ClientClosed.
  void on_shutdown(Turn& turn);

  // --- questions ----------------------------------------------------------------------------------------------------
  const ProducerConfig& config() const { return config_; }
  /// Unknown without idempotence, and before the first InitProducerId reply.
  ProducerId producer_id() const;
  ProducerEpoch producer_epoch() const;
  ClientMetadata::Leader believed_leader(TopicPartition tp) const;
  /// What partitionsFor() would return at once; 0: it would wait for metadata.
  std::int32_t partitions_for(TopicId topic) const;
  /// Records without an answer that no batch has taken to a broker yet: visit(partition, run), per partition in their
  /// order, then the one in whose send() the application is blocked (partition -1).
  template <class Visit>
  void each_unsent(Visit&& visit) const {
    for (const auto& [tp, run] : librdkafka_unsent()) visit(tp, run);
    accumulator_.each_batch([&](const ProducerBatch& batch) {
      if (batch.serial != 0) return;
      for (const RecordRun& run : batch.runs) visit(batch.partition, run);
    });
    if (blocked_) visit(TopicPartition{blocked_->topic, -1}, blocked_->record);
  }
  /// The partition's next batch that is not in flight, or null.
  const ProducerBatch* head(TopicPartition tp) const;
  /// Records in queues, those waiting for a retry included.
  std::int64_t unsent_records() const { return accumulator_.records(); }
  /// Produce requests written and not answered.
  std::int32_t in_flight() const { return static_cast<std::int32_t>(requests_.size()); }
  std::int64_t available_memory() const { return accumulator_.available_memory(); }
  /// Nothing is in flight, no send() is blocked, and nothing is queued except records for which send() threw (P-67).
  bool quiescent() const;
  bool closed() const;
  /// Only with `refusals_use_retries`: the partition's records fail without a request, even if it has a leader.
  bool is_breaker_open(TopicPartition tp, Instant now) const;
  const Sequences& sequences() const { return sequences_; }
  const TransactionManager& transactions() const;
  const NetworkClient& network() const;
  /// Null for the Java producer. The accessors of its batches, requests, sequences and memory describe only that one.
  const LibrdkafkaProducer* librdkafka() const { return librdkafka_.get(); }
  const Accumulator& accumulator() const { return accumulator_; }

  friend bool operator==(const Producer&, const Producer&) = default;
  struct Blocked {
    RecordRun record;  // count 1
    TopicId topic;
    PartitionChoice choice;
    Instant deadline{};  // max.block.ms after send() was called: metadata and memory share it (P-2)
    bool for_memory = false;
    friend bool operator==(const Blocked&, const Blocked&) = default;
    FIELDS(record, topic, choice, deadline, for_memory)
  };
  struct SentRequest {
    std::int64_t tag = 0;
    NodeId node;
    std::vector<ProducerBatch> batches;
    friend bool operator==(const SentRequest&, const SentRequest&) = default;
    FIELDS(tag, node, batches)
  };
  /// The application's thread is inside a transactional call.
  struct TransactionCall {
    std::int32_t call = 0;
    Instant deadline{};
    friend bool operator==(const TransactionCall&, const TransactionCall&) = default;
    FIELDS(call, deadline)
  };
  struct Flush {
    std::int32_t call = 0;
    std::uint64_t up_to = 0;  // number of the last batch it waits for
    friend bool operator==(const Flush&, const Flush&) = default;
    FIELDS(call, up_to)
  };
  /// Produce requests in flight, in the order in which they were written.
  const RingBuffer<SentRequest>& requests() const { return requests_; }
  const std::optional<Blocked>& blocked_send() const { return blocked_; }
  FIELDS(self_, config_, network_, metadata_, accumulator_, sequences_, requests_, next_tag_, next_serial_, blocked_,
         more_to_come_, flushes_, init_dropped_, init_in_flight_, init_not_before_, init_error_, transactions_,
         to_coordinator_, inside_, closing_, closed_, last_wake_, poll_after_expiry_, armed_, block_armed_, librdkafka_,
         refusing_, lookups_, next_lookup_attempt_, lookup_wake_)
  NOT_STATE(oldest_in_flight_, rest_)  // a bound on requests_; what a pass would find

 private:
  // producer.cpp: the host, life cycle
  bool waits_for_space() const;
  std::vector<std::pair<TopicPartition, RecordRun>> librdkafka_unsent() const;
  /// True: it brought nothing but successes of produce requests.
  bool handle(const InFlight& answered, Response& response, Turn& turn);
  void finish_closing(Turn& turn);

  // producer/send.cpp: the application's thread
  bool metadata_known(TopicId topic, PartitionChoice choice) const;
  ErrorCode never_fits(const RecordRun& record) const;
  PartitionChoice effective(PartitionChoice choice) const;
  void block(const RecordRun& record, TopicId topic, PartitionChoice choice, Instant deadline, Turn& turn);
  void try_unblock(Turn& turn);
  bool outside_transaction() const;
  void append_refused(const RecordRun& run, TopicId topic, PartitionChoice choice, Instant earliest, Turn& turn);
  void unblock(Turn& turn);
  void finish_flushes(Turn& turn);
  /// flush(), a transactional call and close() end when they wait for nothing more.
  void end_calls(Turn& turn) {
    if (flushes_.empty() && !inside_ && !closing_) return;
    finish_flushes(turn);
    finish_call(turn);
    finish_closing(turn);
  }
  void reject(const RecordRun& run, TopicId topic, PartitionChoice choice, ErrorCode error, Turn& turn);

  // producer/sender.cpp, wake.cpp: the loop of the network thread
  void pass(Turn& turn);
  /// The process stood still past the thread's timer, which comes at this instant: until then the thread only reads.
  bool overslept(Instant now) const { return armed_ < now; }
  bool send_produce_data(Turn& turn, const Accumulator::Ready*& seen);
  /// A further pass would do nothing, and leave the timer as it is, as long as it only hears of successes: all that is
  /// queued lingers, and everything else that could come up does so later.
  bool at_rest(Instant now) const {
    return now < rest_.until && rest_.until <= std::min(network_.rests_until(), metadata_.rests_until());
  }
  Instant rests_until(const Accumulator::Ready* seen) const;
  /// Nothing lingers: close(), flush() or the end of a transaction waits.
  bool hurried() const { return closing_ || !flushes_.empty() || transactions_.completing(); }
  void send_request(NodeId node, std::vector<ProducerBatch> batches, Turn& turn);
  bool has_identity() const { return !config_.enable_idempotence || sequences_.has_producer_id(); }
  bool identity_ready(Turn& turn);
  void renumber();
  bool expire_batches(Turn& turn);
  /// With a backlog, each send() wakes the sender (P-1). After an expiry, the sender can then find a ready batch.
  bool send_ends_poll() const { return poll_after_expiry_.has_value() && accumulator_.backlog(); }
  /// No batch can have run into delivery.timeout.ms yet.
  bool all_young(Instant now) const {
    return now < later(std::min(accumulator_.oldest(), oldest_in_flight_.created), config_.delivery_timeout);
  }
  void arm(Turn& turn, const Accumulator::Ready* seen = nullptr);
  Instant ready_at(const Accumulator::Ready& ready, Instant now) const;
  Instant next_wake(Instant now) const;
  Instant coordinator_wake(Instant now) const;
  Instant next_flight_expiry(Instant horizon = kNever) const;

  // producer/transactional_requests.cpp: what a transaction asks of the loop
  bool transaction_allows_sending(Turn& turn);
  bool send_to_coordinator(Turn& turn);
  bool is_coordinator_unreachable(Instant now) const;
  Instant coordinator_deadline() const { return later(to_coordinator_->not_before, config_.client.request_timeout); }
  void on_coordinator_lost(Turn& turn);
  void on_coordinator_response(const Response& response, Turn& turn);
  void drop_batches(bool including_sent, ErrorCode error, Turn& turn);
  void finish_call(Turn& turn);
  void enter_call(ErrorCode thrown, std::int32_t call, Turn& turn);
  /// False: close() waits for the end of a transaction.
  bool transaction_over(Turn& turn);
  void close_hole(const ProducerBatch& batch);

  // producer/leader_lookup.cpp
  bool looks_up_leaders() const {
    return config_.refusals_use_retries && !config_.client.rules.simplified.skips_leader_lookup;
  }
  bool reaches_no_broker() const;
  void connect_to_all(bool also_refusing, Turn& turn);
  void fail_first(TopicPartition tp, Decision decision, bool whole_batch, Turn& turn);
  Instant advance_lookup(TopicPartition tp, LeaderLookup& lookup, Turn& turn);
  void look_up_leaders(Turn& turn);

  // producer/completion.cpp: what became of requests and batches
  void on_lost(const Disconnection& lost, Turn& turn);
  void on_refused(NodeId node, Turn& turn);
  /// True: every batch was stored.
  bool on_produce_response(std::int64_t tag, const ProduceResponse& response, Turn& turn);
  void on_written(const InFlight& request, Turn& turn);
  void on_authentication_failed(NodeId node, ErrorCode error, Turn& turn);
  void on_init_response(const InitProducerIdResponse& response, Turn& turn);
  SentRequest take_request(std::int64_t tag);
  void complete(ProducerBatch& batch, const ProduceResponse::Partition& reply, Turn& turn);
  void split(ProducerBatch& batch, Turn& turn);
  void requeue(ProducerBatch& batch, Turn& turn);
  void succeed(const ProducerBatch& batch, Offset base_offset, Turn& turn);
  void fail(ProducerBatch& batch, ErrorCode error, bool adjust_sequences, Turn& turn,
            const OffsetRunsPtr& invalid = {});
  bool may_retry(const ProducerBatch& batch, const ProduceResponse::Partition& reply, Instant now);
  void close_batch(ProducerBatch& batch, Turn& turn);
  PayloadId payload(const ProducerBatch& batch) const { return PayloadId{self_.value(), batch.serial}; }
  Sequences* sequencing() { return config_.enable_idempotence ? &sequences_ : nullptr; }

  /// In flight, in the order of writing. They leave in much the same order.
  using Requests = RingBuffer<SentRequest>;
  /// No state: no batch in flight without an answer was created before.
  struct OldestInFlight {
    Instant created = kNever;
    friend bool operator==(OldestInFlight, OldestInFlight) { return true; }
  };
  /// No state: see at_rest().
  struct Rest {
    Instant until = Instant::min();
    friend bool operator==(Rest, Rest) { return true; }
  };

  Boxed<LibrdkafkaProducer> librdkafka_;
  NodeId self_;
  ProducerConfig config_;
  NetworkClient network_;
  ClientMetadata metadata_;
  Accumulator accumulator_;
  Sequences sequences_;
  Requests requests_;
  mutable OldestInFlight oldest_in_flight_;
  Rest rest_;
  std::int64_t next_tag_ = 1;
  std::uint32_t next_serial_ = 1;
  std::optional<Blocked> blocked_;
  bool more_to_come_ = false;  // the application's next send() comes before the network thread looks
  std::vector<Flush> flushes_;
  bool init_in_flight_ = false;
  bool init_dropped_ = false;  // a failed authentication has discarded InitProducerId, so no batch is ever sent
  Instant init_not_before_ = kEarliest;
  ErrorCode init_error_ = ErrorCode::NONE;  // of InitProducerId: the next pass fails the queued batches with it
  TransactionManager transactions_;
  std::optional<TransactionManager::Next> to_coordinator_;  // waits for a connection, or for its time
  std::optional<TransactionCall> inside_;
  bool closing_ = false;
  bool closed_ = false;
  std::optional<Instant> poll_after_expiry_;  // the end of the sender's poll, if its last pass ended with an expiry
  Instant last_wake_{};           // last pass of the sender's loop (S-42)
  Instant armed_ = kNever;        // what TimerKind::sender 0 is set to
  Instant block_armed_ = kNever;  // TimerKind::sender 1: max.block.ms of a blocked send()
  // Only with `refusals_use_retries`.
  std::vector<NodeId> refusing_;  // the nodes that have refused the last connection attempt
  PartitionMap<LeaderLookup> lookups_;
  Instant next_lookup_attempt_ = kEarliest;
  Instant lookup_wake_ = kNever;
};

}  // namespace kafkasim::core
