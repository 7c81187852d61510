// The producer's transactional calls, and how its sender thread sends their requests
// (Sender.maybeSendAndPollTransactionalRequest; P-62).
#include <algorithm>
#include <utility>

#include "core/base/invariant.hpp"
#include "core/client/librdkafka_producer/librdkafka_producer.hpp"
#include "core/client/producer.hpp"

namespace kafkasim::core {

// --- the application's thread ---------------------------------------------------------------------------------------

void Producer::call_transaction(TransactionManager::Operation operation, std::int32_t call, Turn& turn) {
  if (librdkafka_) return librdkafka_->call_transaction(operation, call, turn);
  enter_call(transactions_.start(operation), call, turn);
}

void Producer::send_offsets(const std::vector<OffsetCommitRequest::Partition>& offsets, const GroupMembership& group,
                            std::int32_t call, Turn& turn) {
  if (librdkafka_) return librdkafka_->send_offsets(offsets, group, call, turn);
  if (offsets.empty()) return turn.out.add(CallReturned{call, ErrorCode::NONE, ""});  // no request is needed
  enter_call(transactions_.send_offsets(offsets, group), call, turn);
}

void Producer::enter_call(ErrorCode thrown, std::int32_t call, Turn& turn) {
  INVARIANT(!blocked_ && !inside_, "the application's thread is inside another call");
  if (thrown != ErrorCode::NONE) return turn.out.add(CallReturned{call, thrown, exception_name(thrown)});
  inside_ = TransactionCall{call, later(turn.now, config_.max_block)};
  pass(turn);
}

void Producer::finish_call(Turn& turn) {
  if (!inside_) return;
  std::optional<ErrorCode> result = transactions_.take_result();
  if (!result && turn.now < inside_->deadline) return;
  if (!result) {
    transactions_.stop_waiting();
    result = ErrorCode::REQUEST_TIMED_OUT;
  }
  const std::int32_t call = std::exchange(inside_, std::nullopt)->call;
  turn.out.add(CallReturned{call, *result, *result == ErrorCode::NONE ? "" : exception_name(*result)});
}

// --- the network thread ---------------------------------------------------------------------------------------------

/// No batch is sent while a transactional request is in flight or waiting to be sent.
bool Producer::transaction_allows_sending(Turn& turn) {
  sequences_.resolve();
  if (sequences_.take_hole()) transactions_.on_unresolved();
  if (transactions_.state() == TransactionManager::State::fatal_error) {
    drop_batches(true, transactions_.last_error(), turn);
    return false;
  }
  while (!transactions_.busy()) {
    if (transactions_.state() == TransactionManager::State::abortable_error)
      drop_batches(false, transactions_.last_error(), turn);
    else if (transactions_.state() == TransactionManager::State::aborting)
      drop_batches(false, ErrorCode::TRANSACTION_ABORTED, turn);
    // A batch that has expired by delivery.timeout.ms is complete, even if its request is still in flight.
    const bool incomplete = !accumulator_.empty() || std::ranges::any_of(requests_, [](const SentRequest& sent) {
      return std::ranges::any_of(sent.batches, [](const ProducerBatch& batch) { return !batch.done; });
    });
    to_coordinator_ = transactions_.next(incomplete, turn.now);
    if (!to_coordinator_) return sequences_.has_producer_id();
  }
  if (!to_coordinator_ || send_to_coordinator(turn) || !is_coordinator_unreachable(turn.now)) return false;
  on_coordinator_lost(turn);
  return transaction_allows_sending(turn);
}

/// The sender waits for a connection for at most request.timeout.ms, and not for a reconnect backoff
/// (NetworkClientUtils.awaitReady). The attempt to connect goes on.
bool Producer::is_coordinator_unreachable(Instant now) const {
  const NodeId node = to_coordinator_->node;
  if (!node.known() || to_coordinator_->not_before > now || network_.can_send(node)) return false;
  const Instant next_attempt = network_.may_connect_at(node, now);
  return (next_attempt > now && next_attempt != kNever) || now >= coordinator_deadline();
}

bool Producer::send_to_coordinator(Turn& turn) {
  if (to_coordinator_->not_before > turn.now || metadata_.due(turn)) return false;
  if (!to_coordinator_->node.known()) {
    const std::optional<NodeId> node = network_.least_loaded(metadata_.nodes(), turn);
    if (!node) return false;
    if (!network_.ready(*node, turn)) return false;
    network_.send(*node, std::move(to_coordinator_->request), config_.client.request_timeout, kCoordinatorTag, turn);
  } else {
    if (!network_.ready(to_coordinator_->node, turn)) return false;
    network_.send(to_coordinator_->node, std::move(to_coordinator_->request), config_.client.request_timeout,
                  kCoordinatorTag, turn);
  }
  to_coordinator_.reset();
  return true;
}

void Producer::on_coordinator_lost(Turn& turn) {
  to_coordinator_.reset();
  transactions_.on_lost(turn.now);
}

void Producer::on_coordinator_response(const Response& response, Turn& turn) {
  transactions_.on_response(response, turn.now);
  if (!transactions_.take_reset()) return;
  const TransactionManager::Identity& identity = transactions_.identity();
  sequences_.begin_anew(identity.producer_id, identity.epoch);
  turn.out.note(ProducerIdentity{identity.producer_id, identity.epoch});
}

/// Fails the batches of a transaction that will not be committed. `including_sent` also fails those in flight.
void Producer::drop_batches(bool including_sent, ErrorCode error, Turn& turn) {
  for (ProducerBatch& batch : accumulator_.take_back(including_sent)) fail(batch, error, false, turn);
  if (!including_sent) return;
  for (SentRequest& request : requests_)
    for (ProducerBatch& batch : request.batches) {
      if (batch.done) continue;
      ProducerBatch failed = batch;
      failed.pool_bytes = 0;  // the buffer memory is released when the response arrives
      fail(failed, error, false, turn);
      batch.done = true;
    }
}

void Producer::close_hole(const ProducerBatch& batch) {
  if (!batch.has_sequence()) return;
  std::vector<ProducerBatch*> later_batches = accumulator_.sequenced(batch.partition);
  for (SentRequest& request : requests_)
    for (ProducerBatch& sent : request.batches)
      if (sent.partition == batch.partition && !sent.done) later_batches.push_back(&sent);
  sequences_.close_hole(batch, later_batches);
}

/// close() aborts an open transaction and waits for the abort.
bool Producer::transaction_over(Turn& turn) {
  using enum TransactionManager::State;
  if (!transactions_.enabled()) return true;
  const TransactionManager::State state = transactions_.state();
  if (state == in_transaction || state == abortable_error) {
    if (transactions_.start(TransactionManager::Operation::abort) != ErrorCode::NONE) return true;
    transaction_allows_sending(turn);
  }
  return !transactions_.completing();
}

}  // namespace kafkasim::core
