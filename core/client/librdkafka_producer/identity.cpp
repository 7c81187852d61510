// The producer id, its epoch, fatal errors and transactions (L-17, L-19, L-25).
#include <utility>

#include "core/base/invariant.hpp"
#include "core/client/librdkafka_producer/librdkafka_producer.hpp"
#include "core/client/producer.hpp"

namespace kafkasim::core {
namespace {

constexpr Duration kProducerIdRetry = 500ms;
constexpr std::int64_t kProducerIdRequestTag = -2;
constexpr std::int32_t kEpochs = 1 << 15;

using ClientState = TransactionManager::State;

ErrorCode coordinator_error(const Response& response) {
  if (const auto* added = get_if<AddPartitionsToTxnResponse>(&response))
    for (const auto& partition : added->transactions.front().partitions)
      if (partition.error != ErrorCode::NONE && partition.error != ErrorCode::OPERATION_NOT_ATTEMPTED)
        return partition.error;
  if (const auto* initialized = get_if<InitProducerIdResponse>(&response)) return initialized->error;
  if (const auto* offsets = get_if<AddOffsetsToTxnResponse>(&response)) return offsets->error;
  if (const auto* committed = get_if<TxnOffsetCommitResponse>(&response)) return committed->error;
  if (const auto* ended = get_if<EndTxnResponse>(&response)) return ended->error;
  return ErrorCode::NONE;
}

}  // namespace

// --- idempotence without transactions -------------------------------------------------------------------------------

void LibrdkafkaProducer::serve_identity(Turn& turn) {
  if (bump_due_ && outstanding_ == 0 && fatal_error_ == ErrorCode::NONE) {
    bump_due_ = false;
    const auto epoch = static_cast<std::int16_t>((identity_.epoch.value() + 1) % kEpochs);
    set_identity({identity_.producer_id, ProducerEpoch{epoch}}, turn);
  }
  if (turn.now < identity_at_) return;
  const std::optional<NodeId> node = metadata_.usable_broker(network_, turn);
  identity_at_ = node ? kNever : turn.now + kProducerIdRetry;
  if (node) network_.send(*node, InitProducerIdRequest{}, config_.client.request_timeout, kProducerIdRequestTag, turn);
}

void LibrdkafkaProducer::on_producer_id(const InitProducerIdResponse& response, Turn& turn) {
  if (response.error == ErrorCode::NONE) return set_identity({response.producer_id, response.producer_epoch}, turn);
  turn.out.note(ClientError{"InitProducerId", response.error});
  if (response.error == ErrorCode::CLUSTER_AUTHORIZATION_FAILED)
    fail_fatally(response.error);
  else
    identity_at_ = turn.now + kProducerIdRetry;
}

void LibrdkafkaProducer::set_identity(TransactionManager::Identity identity, Turn& turn) {
  identity_ = identity;
  turn.out.note(ProducerIdentity{identity.producer_id, identity.epoch});
  schedule_all();
}

// A transactional producer gets its new epoch from the coordinator, after the application has aborted.
void LibrdkafkaProducer::request_bump(ErrorCode error) {
  if (transactions_.enabled())
    fail_transaction(error);
  else
    bump_due_ = true;
}

void LibrdkafkaProducer::fail_fatally(ErrorCode error) {
  if (fatal_error_ != ErrorCode::NONE) return;
  fatal_error_ = error;
  if (transactions_.enabled())
    transactions_.on_batch_failed(error == ErrorCode::PRODUCER_FENCED ? error : ErrorCode::ILLEGAL_STATE);
}

// --- transactions ---------------------------------------------------------------------------------------------------

void LibrdkafkaProducer::fail_transaction(ErrorCode error) {
  if (!transactions_.enabled() || fatal_error_ != ErrorCode::NONE) return;
  if (transaction_error_ != ErrorCode::NONE) return transactions_.on_unresolved();
  transaction_error_ = error;
  transactions_.on_batch_failed(error);
}

// The application passes no timeout. librdkafka then waits without a limit for a commit or an abort, for twice
// transaction.timeout.ms in init_transactions(), and for that timeout in send_offsets_to_transaction().
void LibrdkafkaProducer::call_transaction(Operation operation, std::int32_t call, Turn& turn) {
  const ClientState state = transactions_.state();
  if (operation == Operation::init) {
    enter_call(transactions_.start(operation), {call, later(turn.now, 2 * config_.transaction_timeout)}, turn);
  } else if (state == ClientState::in_transaction ||
             (state == ClientState::abortable_error && operation == Operation::abort)) {
    enter_call(ErrorCode::NONE, {call, kNever, operation}, turn);
  } else {
    enter_call(transactions_.start(operation), {call}, turn);
  }
}

void LibrdkafkaProducer::send_offsets(const std::vector<OffsetCommitRequest::Partition>& offsets,
                                      const GroupMembership& group, std::int32_t call, Turn& turn) {
  if (offsets.empty()) return turn.out.add(CallReturned{call, ErrorCode::NONE, {}});
  enter_call(transactions_.send_offsets(offsets, group), {call, later(turn.now, config_.transaction_timeout)}, turn);
}

void LibrdkafkaProducer::enter_call(ErrorCode error, Call call, Turn& turn) {
  INVARIANT(!blocked_ && !call_, "the application's thread is inside another call");
  if (error != ErrorCode::NONE)
    return turn.out.add(CallReturned{call.number, reported(error), librdkafka_name(reported(error))});
  call_ = call;
  if (call.after_flush) schedule_all();
  pass(turn);
}

void LibrdkafkaProducer::finish_call(Turn& turn) {
  std::optional<ErrorCode> result;
  if (!call_->after_flush) {
    result = transactions_.take_result();
  } else if (records_ == 0) {
    const ErrorCode error = transactions_.start(*std::exchange(call_->after_flush, std::nullopt));
    if (error != ErrorCode::NONE) result = error;
  }
  if (!result && turn.now >= call_->deadline) {
    transactions_.stop_waiting();
    result = ErrorCode::LOCAL_TIMED_OUT;
  }
  if (!result) return;
  const ErrorCode error = reported(*result);
  turn.out.add(CallReturned{std::exchange(call_, std::nullopt)->number, error, librdkafka_name(error)});
}

// A call fails with the error that has ended the transaction. Java wraps that error in another exception.
ErrorCode LibrdkafkaProducer::reported(ErrorCode error) const {
  if (error == ErrorCode::NONE) return error;
  if (fatal_error_ != ErrorCode::NONE) return fatal_error_;
  if (error == ErrorCode::ILLEGAL_STATE) return ErrorCode::LOCAL_STATE;
  if (error == ErrorCode::LOCAL_TIMED_OUT || transaction_error_ == ErrorCode::NONE) return error;
  // After a timeout of the call itself the application repeats the call. Here it must abort.
  return is_call_timeout(transaction_error_) ? ErrorCode::LOCAL_MSG_TIMED_OUT : transaction_error_;
}

// Batches of the partitions that are in the transaction are sent while a request to the coordinator is in flight.
void LibrdkafkaProducer::serve_transaction(Turn& turn) {
  if (call_ && call_->after_flush == Operation::abort && transaction_error_ == ErrorCode::NONE)
    purge(ErrorCode::TRANSACTION_ABORTED, turn);
  else if (transactions_.has_error())
    purge(ErrorCode::LOCAL_PURGE_QUEUE, turn);
  if (call_) finish_call(turn);
  if (!transactions_.busy()) to_coordinator_ = transactions_.next(false, turn.now);
  if (to_coordinator_) send_to_coordinator(turn);
  if (call_) finish_call(turn);
  if (transactions_.state() == ClientState::ready) transaction_error_ = ErrorCode::NONE;
}

void LibrdkafkaProducer::send_to_coordinator(Turn& turn) {
  if (to_coordinator_->not_before > turn.now) return;
  std::optional<NodeId> node = to_coordinator_->node;
  if (!node->known()) node = metadata_.usable_broker(network_, turn);
  if (!node || !network_.ready(*node, turn)) return;
  network_.send(*node, std::move(to_coordinator_->request), config_.client.request_timeout, Producer::kCoordinatorTag,
                turn);
  to_coordinator_.reset();
}

void LibrdkafkaProducer::on_coordinator_response(const Response& response, Turn& turn) {
  const bool had_error = transactions_.has_error();
  transactions_.on_response(response, turn.now);
  // Unlike Java, librdkafka also treats a denied InitProducerId as fatal.
  const bool denied = transactions_.last_error() == ErrorCode::TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
  if ((denied || transactions_.state() == ClientState::fatal_error) && fatal_error_ == ErrorCode::NONE) {
    const bool fenced = transactions_.last_error() == ErrorCode::PRODUCER_FENCED;
    const ErrorCode error = fenced ? ErrorCode::PRODUCER_FENCED : coordinator_error(response);
    fatal_error_ = error == ErrorCode::NONE ? ErrorCode::LOCAL_FATAL : error;
  } else if (transactions_.has_error() && !had_error) {
    transaction_error_ = coordinator_error(response);
  }
  if (transactions_.take_reset())
    set_identity(transactions_.identity(), turn);
  else
    schedule_all();
}

}  // namespace kafkasim::core
