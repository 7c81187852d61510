// What became of requests and their batches: Sender.completeBatch and its company (P-23..P-26, P-30, P-34, P-38..P-42).
#include <algorithm>
#include <utility>
#include <vector>

#include "core/base/invariant.hpp"
#include "core/client/producer.hpp"

namespace kafkasim::core {

/// A connection ended. Its requests come back one by one, oldest first, each batch to the head of its queue: without
/// sequences their order is reversed (P-26).
void Producer::on_lost(const Disconnection& lost, Turn& turn) {
  for (const InFlight& request : lost.aborted) {
    if (request.tag == kCoordinatorTag) {
      on_coordinator_lost(turn);
    } else if (request.is<InitProducerIdRequest>()) {
      init_in_flight_ = false;
      init_not_before_ = later(turn.now, config_.client.retry_backoff);
    }
    if (!request.is<ProduceRequest>()) continue;
    SentRequest sent = take_request(request.tag);
    for (ProducerBatch& batch : sent.batches) {
      ProduceResponse::Partition reply;
      reply.partition = batch.partition;
      reply.error = lost.error();
      complete(batch, reply, turn);
    }
  }
  // A request that waits for this connection looks for its coordinator again (maybeSendAndPollTransactionalRequest).
  if (to_coordinator_ && to_coordinator_->node == lost.node) on_coordinator_lost(turn);
  metadata_.on_disconnected(lost, turn);
  std::erase(refusing_, lost.node);
}

/// The request is in flight no more.
Producer::SentRequest Producer::take_request(std::int64_t tag) {
  auto at = requests_.begin();  // mostly there, or near
  while (at != requests_.end() && at->tag != tag) ++at;
  INVARIANT(at != requests_.end(), "a produce request in flight has its batches");
  SentRequest taken = std::move(*at);
  requests_.erase(at.index());
  return taken;
}

bool Producer::on_produce_response(std::int64_t tag, const ProduceResponse& response, Turn& turn) {
  SentRequest sent = take_request(tag);
  bool stored = true;
  for (ProducerBatch& batch : sent.batches) {
    const auto reply = std::find_if(response.partitions.begin(), response.partitions.end(),
                                    [&](const auto& partition) { return partition.partition == batch.partition; });
    INVARIANT(reply != response.partitions.end(), "a produce reply answers every partition of its request");
    stored = stored && reply->error == ErrorCode::NONE;
    complete(batch, *reply, turn);
  }
  if (stored) return true;
  // P-48, after the retries were queued: a newer leader epoch then ends their back-off.
  for (const ProduceResponse::Partition& partition : response.partitions)
    if (partition.error == ErrorCode::NOT_LEADER_OR_FOLLOWER || partition.error == ErrorCode::FENCED_LEADER_EPOCH)
      metadata_.apply_hint(partition.partition, partition.current_leader, turn);
  return false;
}

/// acks=0: complete once written (P-35).
void Producer::on_written(const InFlight& request, Turn& turn) {
  const SentRequest sent = take_request(request.tag);
  for (const ProducerBatch& batch : sent.batches) {
    accumulator_.unmute(batch.partition);
    succeed(batch, Offset{}, turn);
  }
}

/// The sender thread loses the request for which it was connecting (Sender.runOnce). Queued batches stay queued.
void Producer::on_authentication_failed(NodeId node, ErrorCode error, Turn& turn) {
  metadata_.report(error);
  if (!transactions_.enabled() && !has_identity() && !init_in_flight_) init_dropped_ = true;
  if (to_coordinator_ && (!to_coordinator_->node.known() || to_coordinator_->node == node)) {
    to_coordinator_.reset();
    transactions_.on_authentication_failed(error);
  }
  if (const std::optional<Disconnection> lost = network_.close(node, turn)) on_lost(*lost, turn);
  pass(turn);
}

void Producer::on_init_response(const InitProducerIdResponse& response, Turn& turn) {
  init_in_flight_ = false;
  if (response.error != ErrorCode::NONE) {
    init_not_before_ = later(turn.now, config_.client.retry_backoff);
    if (response.error == ErrorCode::CLUSTER_AUTHORIZATION_FAILED) init_error_ = response.error;
    turn.out.note(ClientError{"InitProducerId", response.error});
    return;
  }
  sequences_.set_identity(response.producer_id, response.producer_epoch);
  turn.out.note(ProducerIdentity{response.producer_id, response.producer_epoch});
  renumber();
}

bool Producer::may_retry(const ProducerBatch& batch, const ProduceResponse::Partition& reply, Instant now) {
  if (batch.done || batch.used_retries() >= config_.retries) return false;
  if (batch.expired(config_.delivery_timeout, now)) return false;
  return config_.enable_idempotence ? sequences_.can_retry(batch, reply) : retriable(reply.error);
}

void Producer::complete(ProducerBatch& batch, const ProduceResponse::Partition& reply, Turn& turn) {
  const ErrorCode error = reply.error;
  accumulator_.unmute(batch.partition);
  if (error == ErrorCode::NONE || error == ErrorCode::DUPLICATE_SEQUENCE_NUMBER) {
    succeed(batch, error == ErrorCode::NONE ? reply.base_offset : Offset{}, turn);
    return;
  }
  const bool divisible =
      error == ErrorCode::MESSAGE_TOO_LARGE && batch.record_count > 1 && !batch.done && !batch.refused;
  const bool splits = divisible && config_.client.rules.producer_splits_batches;
  const bool retried = !splits && may_retry(batch, reply, turn.now);
  LocalDecision ruling;
  if (splits)
    ruling = {Decision::batch_split, config_.batch_size, batch.wire_bytes()};
  else if (divisible)
    ruling = {Decision::batch_not_split, config_.batch_size, batch.record_count};
  else if (!retried && !batch.done && retriable(error) && batch.used_retries() >= config_.retries)
    ruling = {Decision::retries_exhausted, config_.retries};
  else if (!retried && !batch.done && retriable(error) && batch.expired(config_.delivery_timeout, turn.now))
    ruling = {Decision::batch_expired, nanoseconds(config_.delivery_timeout)};
  if (ruling) turn.out.note(decided_on(batch.partition, ruling, payload(batch)));
  turn.out.note(BatchError{payload(batch), batch.partition, error, splits || retried});
  if (splits) {
    split(batch, turn);
  } else if (retried) {
    requeue(batch, turn);
  } else {
    const bool adjust = batch.used_retries() < config_.retries;  // else the sequence may have been used (P-42)
    // The code tells for which reason a record was refused only when it is one alone.
    const OffsetRunsPtr& invalid = reply.record_errors;
    const bool several = invalid && (invalid->size() > 1 || invalid->front().count > 1);
    const bool open = transactions_.enabled() && !batch.done;
    fail(batch, several ? ErrorCode::INVALID_RECORD : error, adjust, turn, invalid);
    if (open) {
      transactions_.on_batch_failed(error);
      if (adjust && error != ErrorCode::OUT_OF_ORDER_SEQUENCE_NUMBER) close_hole(batch);
    }
  }
  if (invalidates_metadata(error)) metadata_.request_update();
}

/// P-23. The parts take the place of the batch at the head of its queue; no retry is counted.
void Producer::split(ProducerBatch& batch, Turn& turn) {
  std::int32_t target = config_.batch_size;
  if (batch.split) target = std::max(largest_record(batch), batch.wire_bytes() / 2);
  if (batch.has_sequence()) sequences_.untrack(batch);
  std::vector<ProducerBatch> parts = split_batch(batch, target, accumulator_.reset_estimate(batch));
  for (ProducerBatch& part : parts) {
    part.compress(config_);
    close_batch(part, turn);
  }
  for (auto part = parts.rbegin(); part != parts.rend(); ++part) {
    if (part->has_sequence()) sequences_.track(*part);
    accumulator_.requeue(std::move(*part));
  }
  accumulator_.release(batch.pool_bytes);
}

void Producer::requeue(ProducerBatch& batch, Turn& turn) {
  const ExponentialBackoff backoff{config_.client.retry_backoff, config_.client.retry_backoff_max};
  batch.requeued(backoff.draw(batch.attempts, turn), turn.now);
  accumulator_.requeue(std::move(batch));
}

void Producer::succeed(const ProducerBatch& batch, Offset base_offset, Turn& turn) {
  if (batch.has_sequence()) sequences_.acked(batch, base_offset);
  accumulator_.release(batch.pool_bytes);
  if (batch.done || batch.refused) return;  // its records have failed already (P-30, P-67)
  turn.out.note(BatchAcked{payload(batch), batch.partition, base_offset});
}

/// The batch's futures fail. `adjust_sequences`: see Sequences::failed. `invalid`: see BatchFailed.
void Producer::fail(ProducerBatch& batch, ErrorCode error, bool adjust_sequences, Turn& turn,
                    const OffsetRunsPtr& invalid) {
  accumulator_.release(batch.pool_bytes);
  if (batch.done) return;  // expired before: a late error changes nothing, not even the epoch
  sequences_.failed(batch, error, adjust_sequences);
  close_batch(batch, turn);
  if (!batch.refused) turn.out.note(BatchFailed{payload(batch), batch.partition, error, invalid});
}

/// From here on the batch's records are fixed: it gets its serial.
void Producer::close_batch(ProducerBatch& batch, Turn& turn) {
  if (batch.serial != 0) return;
  batch.serial = next_serial_++;
  turn.out.note(closed_note(batch, payload(batch), config_));
}

}  // namespace kafkasim::core
