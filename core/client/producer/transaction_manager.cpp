#include "core/client/producer/transaction_manager.hpp"

#include <algorithm>
#include <utility>

#include "core/base/invariant.hpp"

namespace kafkasim::core {

namespace {

constexpr Duration kFirstPartitionsBackoff = 20ms;  // the previous transaction is still completing (P-63)

bool fenced(ErrorCode error) {
  return error == ErrorCode::INVALID_PRODUCER_EPOCH || error == ErrorCode::PRODUCER_FENCED;
}
bool coordinator_moved(ErrorCode error) {
  return error == ErrorCode::COORDINATOR_NOT_AVAILABLE || error == ErrorCode::NOT_COORDINATOR;
}

}  // namespace

std::string_view name(TransactionManager::State state) {
  constexpr std::string_view kNames[] = {
      "UNINITIALIZED",          "INITIALIZING",         "READY",           "IN_TRANSACTION",
      "COMMITTING_TRANSACTION", "ABORTING_TRANSACTION", "ABORTABLE_ERROR", "FATAL_ERROR"};
  return kNames[static_cast<std::size_t>(state)];
}

bool TransactionManager::is_valid_transition(State to) const {
  using enum State;
  switch (to) {
    case initializing:
      return state_ == uninitialized || completing();
    case ready:
      return state_ == initializing || completing();
    case in_transaction:
      return state_ == ready;
    case committing:
      return state_ == in_transaction;
    case aborting:
      return state_ == in_transaction || state_ == abortable_error;
    default:
      return true;
  }
}

// --- the application's calls -----------------------------------------------------------------------------------------

ErrorCode TransactionManager::pending_error() const {
  if (!has_error()) return ErrorCode::NONE;
  const bool thrown_unwrapped = last_error_ == ErrorCode::PRODUCER_FENCED ||
                                last_error_ == ErrorCode::INVALID_PRODUCER_EPOCH ||
                                last_error_ == ErrorCode::ILLEGAL_STATE;
  return thrown_unwrapped ? last_error_ : ErrorCode::KAFKA_EXCEPTION;
}

ErrorCode TransactionManager::start(Operation operation) {
  if (operation == Operation::init)  // also if the first call failed after its timeout
    if (const ErrorCode error = pending_error(); error != ErrorCode::NONE) return error;
  if (call_ && call_->seen) call_.reset();
  if (call_) return call_->operation == operation ? ErrorCode::NONE : ErrorCode::ILLEGAL_STATE;
  const bool abort = operation == Operation::abort;
  if (!abort || state_ != State::abortable_error)
    if (const ErrorCode error = pending_error(); error != ErrorCode::NONE) return error;
  const State to = operation == Operation::init ? State::initializing : abort ? State::aborting : State::committing;
  if (!is_valid_transition(to)) return ErrorCode::ILLEGAL_STATE;
  state_ = to;
  last_error_ = ErrorCode::NONE;
  call_ = Call{operation, std::nullopt, false};
  if (operation == Operation::init) {
    enqueue({.kind = Kind::init});
    return ErrorCode::NONE;
  }
  if (abort) new_partitions_.clear();
  enqueue_partitions();
  enqueue({.kind = Kind::end, .identity = identity_, .commit = !abort});
  if (bump_wanted_) enqueue({.kind = Kind::bump_epoch, .identity = identity_});
  return ErrorCode::NONE;
}

ErrorCode TransactionManager::begin() {
  if (call_ && !call_->seen) return ErrorCode::ILLEGAL_STATE;
  call_.reset();
  if (const ErrorCode error = pending_error(); error != ErrorCode::NONE) return error;
  if (!is_valid_transition(State::in_transaction)) return ErrorCode::ILLEGAL_STATE;
  state_ = State::in_transaction;
  return ErrorCode::NONE;
}

ErrorCode TransactionManager::send_error() const {
  if (const ErrorCode error = pending_error(); error != ErrorCode::NONE) return error;
  const bool waits = call_ && !call_->seen;
  return waits || state_ != State::in_transaction ? ErrorCode::ILLEGAL_STATE : ErrorCode::NONE;
}

ErrorCode TransactionManager::add(TopicPartition tp) {
  if (const ErrorCode error = send_error(); error != ErrorCode::NONE) return error;
  if (version_2()) {
    partitions_.insert(tp);
    started_ = true;
  } else if (!partitions_.contains(tp) && !pending_partitions_.contains(tp)) {
    new_partitions_.insert(tp);
  }
  return ErrorCode::NONE;
}

ErrorCode TransactionManager::send_offsets(const std::vector<OffsetCommitRequest::Partition>& offsets,
                                           const GroupMembership& group) {
  if (call_ && !call_->seen) return ErrorCode::ILLEGAL_STATE;
  if (const ErrorCode error = send_error(); error != ErrorCode::NONE) return error;
  call_ = Call{Operation::send_offsets, std::nullopt, false};
  if (version_2()) started_ = true;
  enqueue({.kind = version_2() ? Kind::commit_offsets : Kind::add_offsets,
           .identity = identity_,
           .offsets = offsets,
           .group = group});
  return ErrorCode::NONE;
}

std::optional<ErrorCode> TransactionManager::take_result() {
  if (!call_ || !call_->result || call_->seen) return std::nullopt;
  call_->seen = true;
  return call_->result;
}

// --- the network thread ---------------------------------------------------------------------------------------------

void TransactionManager::enqueue(QueuedRequest item) {
  const auto after = std::ranges::upper_bound(queue_, item.kind, {}, &QueuedRequest::kind);
  queue_.insert(after, std::move(item));
}

void TransactionManager::enqueue_partitions() {
  if (new_partitions_.empty()) return;
  pending_partitions_.insert_range(new_partitions_);
  new_partitions_.clear();
  enqueue({.kind = Kind::add_partitions, .identity = identity_});
}

std::optional<TransactionManager::Next> TransactionManager::next(bool incomplete, Instant now) {
  INVARIANT(!in_flight_, "one transactional request at a time (P-62)");
  // After a denied InitProducerId the application may call initTransactions() again (Sender.runOnce).
  if (state_ == State::abortable_error && last_error_ == ErrorCode::TRANSACTIONAL_ID_AUTHORIZATION_FAILED) {
    state_ = State::uninitialized;
    last_error_ = ErrorCode::NONE;
  }
  enqueue_partitions();
  while (!queue_.empty()) {
    const Kind kind = queue_.front().kind;
    if (kind == Kind::end && incomplete) return std::nullopt;
    QueuedRequest item = std::move(queue_.front());
    queue_.erase(queue_.begin());
    const bool looks_up = kind == Kind::find_coordinator || kind == Kind::find_group_coordinator;
    if (has_error() && !(state_ == State::abortable_error && looks_up)) {
      // A call fails only with the request that it waits for. A commit fails when its own EndTxn is dropped.
      const bool offsets_wanted = call_ && call_->operation == Operation::send_offsets;
      const bool for_offsets = kind == Kind::add_offsets || kind == Kind::commit_offsets;
      if (offsets_wanted ? !for_offsets : kind != Kind::init && kind < Kind::end) continue;
      fail_call(last_error_);
      return std::nullopt;
    }
    if (kind == Kind::end && !started_) {  // nothing was sent, so the coordinator needs no EndTxn
      reset_transaction();
      if (state_ == State::ready) finish_call(ErrorCode::NONE);
      continue;
    }
    const bool to_group_coordinator = kind == Kind::commit_offsets;
    const BrokerId node = looks_up ? BrokerId{} : to_group_coordinator ? group_coordinator_ : coordinator_;
    if (!looks_up && !node.known()) {
      queue_.insert(queue_.begin(), std::move(item));
      look_up(to_group_coordinator ? Kind::find_group_coordinator : Kind::find_coordinator);
      continue;
    }
    Next next{request_of(item), node, std::max(item.not_before, now)};
    in_flight_ = std::move(item);
    return next;
  }
  return std::nullopt;
}

Request TransactionManager::request_of(const QueuedRequest& item) const {
  const ProducerId id = item.identity.producer_id;
  const ProducerEpoch epoch = item.identity.epoch;
  switch (item.kind) {
    case Kind::find_coordinator:
      return FindCoordinatorRequest{GroupId{}, id_};
    case Kind::find_group_coordinator:
      return FindCoordinatorRequest{item.group.group, TransactionalId{}};
    case Kind::init:
    case Kind::bump_epoch:
      return InitProducerIdRequest{id_, timeout_, id, epoch};
    case Kind::add_partitions:
      return AddPartitionsToTxnRequest{
          {{id_, id, epoch, false, {pending_partitions_.begin(), pending_partitions_.end()}}}, false};
    case Kind::add_offsets:
      return AddOffsetsToTxnRequest{id_, id, epoch, item.group.group};
    case Kind::commit_offsets:
      return TxnOffsetCommitRequest{id_,          item.group.group,      id,
                                    epoch,        item.group.generation, item.group.member,
                                    item.offsets, version_2(),           item.group.instance_id};
    case Kind::end:
      break;
  }
  return EndTxnRequest{id_, id, epoch, item.commit, version_2()};
}

// Queues a FindCoordinator request, which goes before all requests that need the coordinator.
void TransactionManager::look_up(Kind kind) {
  (kind == Kind::find_coordinator ? coordinator_ : group_coordinator_) = BrokerId{};
  QueuedRequest item{.kind = kind};
  for (const QueuedRequest& waiting : queue_)
    if (waiting.kind == Kind::commit_offsets) item.group = waiting.group;
  enqueue(std::move(item));
}

void TransactionManager::retry(Instant now, Duration wait) {
  QueuedRequest item = std::move(*in_flight_);
  in_flight_.reset();
  item.not_before = later(now, wait);
  enqueue(std::move(item));
}

void TransactionManager::on_lost(Instant now) {
  INVARIANT(in_flight_, "what is lost was on its way");
  const Kind kind = in_flight_->kind;
  retry(now, retry_backoff_);
  if (kind == Kind::find_coordinator || kind == Kind::find_group_coordinator) return;
  look_up(kind == Kind::commit_offsets ? Kind::find_group_coordinator : Kind::find_coordinator);
}

void TransactionManager::on_authentication_failed(ErrorCode error) {
  in_flight_.reset();
  fatal(error);
}

void TransactionManager::on_response(const Response& response, Instant now) {
  INVARIANT(in_flight_, "an answer belongs to a request");
  if (const auto* added = get_if<AddPartitionsToTxnResponse>(&response)) return on_partitions(*added, now);
  const QueuedRequest item = *in_flight_;
  const auto succeeded = [&](ErrorCode error) {
    if (error != ErrorCode::NONE) {
      on_error(item, error, now);
      return false;
    }
    in_flight_.reset();
    return true;
  };
  if (const auto* found = get_if<FindCoordinatorResponse>(&response)) {
    if (succeeded(found->error))
      (item.kind == Kind::find_coordinator ? coordinator_ : group_coordinator_) = found->node;
  } else if (const auto* initialized = get_if<InitProducerIdResponse>(&response)) {
    if (succeeded(initialized->error)) on_identity(item, initialized->producer_id, initialized->producer_epoch);
  } else if (const auto* offsets = get_if<AddOffsetsToTxnResponse>(&response)) {
    if (!succeeded(offsets->error)) return;
    started_ = true;
    QueuedRequest commit = item;
    commit.kind = Kind::commit_offsets;
    commit.not_before = kEarliest;
    enqueue(std::move(commit));
  } else if (const auto* committed = get_if<TxnOffsetCommitResponse>(&response)) {
    if (!succeeded(committed->error)) return;
    if (call_ && call_->operation == Operation::send_offsets) finish_call(ErrorCode::NONE);  // unless it timed out
  } else {
    const auto& ended = get<EndTxnResponse>(response);
    if (!succeeded(ended.error)) return;
    if (ended.producer_id.known()) {
      identity_ = {ended.producer_id, ended.producer_epoch};
      reset_ = true;
    }
    reset_transaction();
    if (state_ == State::ready) finish_call(ErrorCode::NONE);  // otherwise it finishes after the epoch bump
  }
}

void TransactionManager::on_identity(const QueuedRequest& item, ProducerId id, ProducerEpoch epoch) {
  identity_ = {id, epoch};
  state_ = State::ready;
  last_error_ = ErrorCode::NONE;
  reset_ = true;
  INVARIANT(item.kind == Kind::init || item.kind == Kind::bump_epoch, "an identity is asked for");
  finish_call(ErrorCode::NONE);
}

void TransactionManager::on_partitions(const AddPartitionsToTxnResponse& response, Instant now) {
  const QueuedRequest item = *in_flight_;
  ErrorCode failure = ErrorCode::NONE;
  for (const auto& part : response.transactions.front().partitions) {
    const ErrorCode error = part.error;
    if (error == ErrorCode::NONE) continue;
    const bool known = coordinator_moved(error) || retriable(error) || fenced(error) ||
                       error == ErrorCode::INVALID_TXN_STATE || error == ErrorCode::INVALID_PRODUCER_ID_MAPPING ||
                       error == ErrorCode::TRANSACTION_ABORTABLE || error == ErrorCode::UNKNOWN_PRODUCER_ID ||
                       error == ErrorCode::TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
    if (known) return on_error(item, error, now);
    if (failure != ErrorCode::TOPIC_AUTHORIZATION_FAILED)
      failure = error == ErrorCode::TOPIC_AUTHORIZATION_FAILED ? error : ErrorCode::KAFKA_EXCEPTION;
  }
  in_flight_.reset();
  const auto& results = response.transactions.front().partitions;
  for (const auto& part : results) pending_partitions_.erase(part.partition);  // others may have been added meanwhile
  if (failure != ErrorCode::NONE) return abortable(failure);
  for (const auto& part : results) partitions_.insert(part.partition);
  started_ = true;
}

void TransactionManager::on_error(const QueuedRequest& item, ErrorCode error, Instant now) {
  const bool commits_offsets = item.kind == Kind::commit_offsets;
  const bool looks_up = item.kind == Kind::find_coordinator || item.kind == Kind::find_group_coordinator;
  if (!looks_up && (coordinator_moved(error) || (commits_offsets && error == ErrorCode::REQUEST_TIMED_OUT))) {
    retry(now, retry_backoff_);
    return look_up(commits_offsets ? Kind::find_group_coordinator : Kind::find_coordinator);
  }
  if (retriable(error)) {
    const bool first =
        item.kind == Kind::add_partitions && error == ErrorCode::CONCURRENT_TRANSACTIONS && partitions_.empty();
    return retry(now, first ? std::min(retry_backoff_, kFirstPartitionsBackoff) : retry_backoff_);
  }
  in_flight_.reset();
  if (fenced(error) && !looks_up) return fatal(ErrorCode::PRODUCER_FENCED);
  // A call fails only with the response that it waits for. An abort continues despite errors for partitions or offsets.
  const bool waits_for_offsets = call_ && call_->operation == Operation::send_offsets;
  const bool awaited = waits_for_offsets ? commits_offsets || item.kind == Kind::add_offsets
                                         : item.kind == Kind::init || item.kind >= Kind::end;
  const auto require_abort = [&](ErrorCode cause) {
    if (awaited) fail_call(cause);
    abortable(cause);
  };
  if (error == ErrorCode::GROUP_AUTHORIZATION_FAILED) return require_abort(error);
  if (error == ErrorCode::TRANSACTIONAL_ID_AUTHORIZATION_FAILED)
    return item.kind == Kind::init || item.kind == Kind::bump_epoch ? require_abort(error) : fatal(error);
  if (error == ErrorCode::TRANSACTION_ABORTABLE) {
    const bool aborts = item.kind == Kind::end && !item.commit;  // aborting again would not help
    return aborts ? fatal(ErrorCode::KAFKA_EXCEPTION) : require_abort(error);
  }
  if (commits_offsets) {
    if (error == ErrorCode::FENCED_INSTANCE_ID) return require_abort(error);
    if (error == ErrorCode::UNKNOWN_MEMBER_ID || error == ErrorCode::ILLEGAL_GENERATION)
      return require_abort(ErrorCode::COMMIT_FAILED);
    return fatal(ErrorCode::KAFKA_EXCEPTION);
  }
  const bool updates_transaction =
      item.kind == Kind::add_partitions || item.kind == Kind::add_offsets || item.kind == Kind::end;
  if (updates_transaction && (error == ErrorCode::INVALID_TXN_STATE || error == ErrorCode::INVALID_PRODUCER_ID_MAPPING))
    return fatal(error);
  if (updates_transaction && error == ErrorCode::UNKNOWN_PRODUCER_ID) {
    if (awaited) fail_call(error);
    return abortable_with_bump(error);
  }
  fatal(ErrorCode::KAFKA_EXCEPTION);
}

// --- errors and ends ------------------------------------------------------------------------------------------------

void TransactionManager::finish_call(ErrorCode result) {
  if (call_ && !call_->result) call_->result = result;
}

void TransactionManager::fail_call(ErrorCode error) { finish_call(error); }

void TransactionManager::abortable(ErrorCode error) {
  if (state_ == State::aborting || state_ == State::fatal_error) return;  // the transaction ends in any case
  state_ = State::abortable_error;
  last_error_ = error;
}

void TransactionManager::abortable_with_bump(ErrorCode error) {
  if (!version_2()) bump_wanted_ = true;
  abortable(error);
}

void TransactionManager::fatal(ErrorCode error) {
  state_ = State::fatal_error;
  last_error_ = error;
  fail_call(error);
}

void TransactionManager::reset_transaction() {
  if (state_ == State::fatal_error) return;
  state_ = std::exchange(bump_wanted_, false) ? State::initializing : State::ready;
  last_error_ = ErrorCode::NONE;
  started_ = false;
  new_partitions_.clear();
  pending_partitions_.clear();
  partitions_.clear();
}

void TransactionManager::on_batch_failed(ErrorCode error) {
  if (error == ErrorCode::PRODUCER_FENCED || error == ErrorCode::INVALID_PRODUCER_ID_MAPPING ||
      error == ErrorCode::ILLEGAL_STATE || error == ErrorCode::TRANSACTIONAL_ID_AUTHORIZATION_FAILED)
    return fatal(error);
  const bool retries_exhausted = retriable(error) || error == ErrorCode::INVALID_TXN_STATE;
  if (!version_2() && !completing()) bump_wanted_ = true;
  if (state_ == State::aborting || state_ == State::fatal_error) return;
  state_ = State::abortable_error;
  last_error_ = retries_exhausted ? ErrorCode::TRANSACTION_ABORTABLE : error;
}

/// A call in progress continues, in particular an abort.
void TransactionManager::on_unresolved() {
  if (!version_2()) bump_wanted_ = true;
  if (state_ == State::aborting || state_ == State::fatal_error) return;
  state_ = State::abortable_error;
  last_error_ = ErrorCode::KAFKA_EXCEPTION;
}

}  // namespace kafkasim::core
