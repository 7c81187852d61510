// What becomes of a batch: acknowledgement, retry, expiry and failure (L-10 to L-15, L-19, L-20, L-24).
#include <algorithm>
#include <utility>

#include "core/client/librdkafka_producer/librdkafka_producer.hpp"
#include "core/client/producer.hpp"

namespace kafkasim::core {
namespace {

// What the library does after an error of a produce request. `counts` says that the attempt uses up one of `retries`.
struct ErrorAction {
  bool retries = false;
  bool counts = false;
  bool refreshes = false;
};

ErrorAction action_for(ErrorCode error) {
  switch (error) {
    case ErrorCode::NOT_LEADER_OR_FOLLOWER:
    case ErrorCode::LEADER_NOT_AVAILABLE:
    case ErrorCode::REPLICA_NOT_AVAILABLE:
    case ErrorCode::UNKNOWN_TOPIC_OR_PARTITION:
    case ErrorCode::COORDINATOR_NOT_AVAILABLE:
    case ErrorCode::NOT_COORDINATOR:
    case ErrorCode::LOCAL_DESTROY_BROKER:
      return {.retries = true, .refreshes = true};
    case ErrorCode::LOCAL_TRANSPORT:
    case ErrorCode::KAFKA_STORAGE_ERROR:
      return {.retries = true, .counts = true, .refreshes = true};
    case ErrorCode::LOCAL_TIMED_OUT:
    case ErrorCode::REQUEST_TIMED_OUT:
    case ErrorCode::NOT_ENOUGH_REPLICAS:
    case ErrorCode::NOT_ENOUGH_REPLICAS_AFTER_APPEND:
    case ErrorCode::CORRUPT_MESSAGE:
    case ErrorCode::COORDINATOR_LOAD_IN_PROGRESS:
      return {.retries = true, .counts = true};
    default:
      return {};
  }
}

// L-11. librdkafka computes the power in 32 bits. After an overflow the retry does not wait.
Duration retry_backoff(const ClientConfig& config, std::int32_t retries, Turn& turn) {
  const std::uint32_t factor = 1U << (std::max(retries - 1, 0) % 32);
  const auto base = static_cast<std::int32_t>(factor * static_cast<std::uint32_t>(config.retry_backoff / 1ms));
  const auto percent = 80 + static_cast<std::int64_t>(turn.choices.below(Choice::backoff_jitter, 41));
  return std::clamp<Duration>(10us * (base * percent), Duration{}, config.retry_backoff_max);
}

ErrorCode error_of_loss(LossReason reason) {
  if (reason == LossReason::request_timed_out) return ErrorCode::LOCAL_TIMED_OUT;
  return reason == LossReason::idle ? ErrorCode::LOCAL_DESTROY_BROKER : ErrorCode::LOCAL_TRANSPORT;
}

}  // namespace

void LibrdkafkaProducer::on_lost(const Disconnection& lost, Turn& turn) {
  metadata_.on_disconnected(lost);
  bool coordinator_lost = to_coordinator_ && to_coordinator_->node == lost.node;
  for (const InFlight& request : lost.aborted) {
    if (request.tag == Producer::kCoordinatorTag)
      coordinator_lost = true;
    else if (request.is<InitProducerIdRequest>())
      on_producer_id({error_of_loss(lost.reason), {}, {}}, turn);
  }
  if (coordinator_lost) {
    to_coordinator_.reset();
    transactions_.on_lost(turn.now);
  }
  if (const auto found = brokers_.find(lost.node); found != brokers_.end()) {
    Broker& broker = found->second;
    while (!broker.built.empty()) put_back(take_request(broker.built));
    ProduceResponse::Partition result;
    result.error = error_of_loss(lost.reason);
    while (!broker.in_flight.empty()) on_error(take_request(broker.in_flight), result, turn);
  }
  expire(turn);
  schedule_all();
}

ProducerBatch LibrdkafkaProducer::take_request(RingBuffer<ProducerBatch>& requests) {
  ProducerBatch batch = std::move(requests.front());
  requests.pop_front();
  partitions_.at(batch.partition).outstanding -= batch.record_count;
  --outstanding_;
  return batch;
}

void LibrdkafkaProducer::on_result(NodeId node, const ProduceResponse::Partition& result, Turn& turn) {
  ProducerBatch batch = take_request(brokers_.at(node).in_flight);
  const TopicPartition tp = batch.partition;
  if (result.error == ErrorCode::NONE || result.error == ErrorCode::DUPLICATE_SEQUENCE_NUMBER)
    on_success(batch, result.error == ErrorCode::NONE ? result.base_offset : Offset{}, turn);
  else
    on_error(std::move(batch), result, turn);
  // L-24: the producer uses the new leader at once, but the retry still waits for its backoff.
  if (result.error == ErrorCode::NOT_LEADER_OR_FOLLOWER && config_.client.rules.leader_hints &&
      metadata_.apply_hint(tp, result.current_leader, turn)) {
    schedule_all();
  } else if (result.error == ErrorCode::TOPIC_AUTHORIZATION_FAILED) {  // produce() fails until the next scan (L-23)
    metadata_.deny(tp.topic, turn.now);
    assign_waiting(turn);
    schedule_all();
  } else {
    schedule(tp, partitions_.at(tp));
  }
}

void LibrdkafkaProducer::on_success(const ProducerBatch& batch, Offset base_offset, Turn& turn) {
  if (config_.enable_idempotence) {
    Partition& partition = partitions_.at(batch.partition);
    // L-20: the library assumes that a broker accepts no gap, so it reports all earlier records as delivered.
    while (!partition.queue.empty() && partition.queue.front().number < batch.number)
      acknowledge(partition.queue.take_head(), Offset{}, turn);
    partition.next_acknowledged = advance_sequence(batch.base_sequence, batch.record_count);
  }
  acknowledge(batch, base_offset, turn);
}

void LibrdkafkaProducer::on_error(ProducerBatch batch, const ProduceResponse::Partition& result, Turn& turn) {
  const ErrorCode error = result.error;
  ErrorAction action = action_for(error);
  if (config_.enable_idempotence && on_sequence_error(batch, error)) action.retries = true;
  if (action.refreshes) metadata_.query_leaders(turn.now);
  const bool exhausted = action.counts && batch.counted_retries >= config_.retries;
  if (exhausted)
    turn.out.note(decided_on(batch.partition, {Decision::retries_exhausted, config_.retries}, payload(batch)));
  if (error == ErrorCode::MESSAGE_TOO_LARGE && batch.record_count > 1)  // L-10
    turn.out.note(decided_on(batch.partition, {Decision::batch_not_split, config_.batch_size, batch.record_count},
                             payload(batch)));
  turn.out.note(BatchError{payload(batch), batch.partition, error, action.retries && !exhausted});
  if (!action.retries || exhausted) {
    fail(batch, error == ErrorCode::LOCAL_TIMED_OUT ? ErrorCode::LOCAL_MSG_TIMED_OUT : error, turn,
         result.record_errors);
    if (exhausted)
      fail_transaction(error);
    else if (config_.enable_idempotence)
      on_permanent_error(error);
    return;
  }
  if (action.counts) ++batch.counted_retries;
  batch.requeued(retry_backoff(config_.client, batch.counted_retries, turn), turn.now);
  if (config_.enable_idempotence) withdraw_built(batch.partition);
  put_back(std::move(batch));
}

// L-19. Returns whether the batch is retried with a new epoch.
bool LibrdkafkaProducer::on_sequence_error(const ProducerBatch& batch, ErrorCode error) {
  const std::int32_t expected = partitions_.at(batch.partition).next_acknowledged;
  bool recoverable = false;
  if (error == ErrorCode::OUT_OF_ORDER_SEQUENCE_NUMBER)
    recoverable = batch.base_sequence > expected;  // an earlier batch has failed
  else if (error == ErrorCode::UNKNOWN_PRODUCER_ID && !transactions_.enabled())
    recoverable = batch.counted_retries == 0;
  else
    return false;
  if (recoverable)
    request_bump(error);
  else
    fail_fatally(error);
  return recoverable;
}

// The failed batch leaves a gap in the sequence numbers.
void LibrdkafkaProducer::on_permanent_error(ErrorCode error) {
  if (transactions_.enabled() && error == ErrorCode::INVALID_PRODUCER_EPOCH)
    fail_fatally(ErrorCode::PRODUCER_FENCED);
  else if (!transactions_.enabled() && config_.librdkafka.gapless_guarantee)
    fail_fatally(ErrorCode::LOCAL_GAPLESS_GUARANTEE);
  else
    request_bump(error);
}

void LibrdkafkaProducer::put_back(ProducerBatch batch) {
  oldest_ = std::min(oldest_, batch.created);
  Partition& partition = partitions_.at(batch.partition);
  partition.draining = true;
  partition.queue.put_back(std::move(batch));
}

// With idempotence, a request that is built must not overtake a retry. At most one is built for each broker.
void LibrdkafkaProducer::withdraw_built(TopicPartition tp) {
  RingBuffer<ProducerBatch>& built = brokers_.at(partitions_.at(tp).destination).built;
  while (!built.empty() && built.front().partition == tp) put_back(take_request(built));
}

// L-15: fails the queued records that are older than message.timeout.ms.
void LibrdkafkaProducer::expire(Turn& turn) {
  if (turn.now < later(oldest_, config_.delivery_timeout)) return;
  const Instant limit = turn.now - config_.delivery_timeout;
  oldest_ = kNever;
  for (auto& [id, topic] : topics_) {
    fail_unassigned(topic, limit, ErrorCode::LOCAL_MSG_TIMED_OUT, turn);
    if (!topic.unassigned.empty()) oldest_ = std::min(oldest_, topic.unassigned.front().run.handed_over);
  }
  bool expired = false;
  for (auto& [tp, partition] : partitions_) {
    for (ProducerBatch& batch : partition.queue.take_expired(limit)) {
      close_batch(batch, turn);
      explain_failure(tp, payload(batch), ErrorCode::LOCAL_MSG_TIMED_OUT, turn);
      fail(batch, ErrorCode::LOCAL_MSG_TIMED_OUT, turn);
      expired = true;
    }
    if (!partition.queue.empty()) oldest_ = std::min(oldest_, partition.queue.front().created);
  }
  if (!expired) return;
  if (config_.enable_idempotence && identity_.producer_id.known()) request_bump(ErrorCode::LOCAL_MSG_TIMED_OUT);
  schedule_all();
}

// Fails all records that are not in flight.
void LibrdkafkaProducer::purge(ErrorCode error, Turn& turn) {
  if (records_ == 0) return;
  for (auto& [node, broker] : brokers_)
    while (!broker.built.empty()) put_back(take_request(broker.built));
  for (auto& [id, topic] : topics_) fail_unassigned(topic, kNever, error, turn);
  for (auto& [tp, partition] : partitions_)
    while (!partition.queue.empty()) {
      ProducerBatch batch = partition.queue.take_head();
      close_batch(batch, turn);
      explain_failure(tp, payload(batch), error, turn);
      fail(batch, error, turn);
      // The next transaction must not continue behind a gap in the sequence numbers.
      if (batch.has_sequence() && transactions_.enabled() && !transactions_.has_error()) transactions_.on_unresolved();
    }
  schedule_all();
}

void LibrdkafkaProducer::close_batch(ProducerBatch& batch, Turn& turn) {
  if (batch.serial != 0) return;
  batch.serial = next_serial_++;
  turn.out.note(closed_note(batch, payload(batch), config_));
}

void LibrdkafkaProducer::acknowledge(const ProducerBatch& batch, Offset base_offset, Turn& turn) {
  records_ -= batch.record_count;
  bytes_ -= batch.pool_bytes;
  turn.out.note(BatchAcked{payload(batch), batch.partition, base_offset});
}

void LibrdkafkaProducer::fail(ProducerBatch& batch, ErrorCode error, Turn& turn, const OffsetRunsPtr& invalid) {
  records_ -= batch.record_count;
  bytes_ -= batch.pool_bytes;
  turn.out.note(BatchFailed{payload(batch), batch.partition, error, invalid});
}

}  // namespace kafkasim::core
