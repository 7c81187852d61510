#include "core/client/producer/transactions.hpp"

#include <algorithm>
#include <utility>

#include "core/base/invariant.hpp"

namespace kafkasim::core {

namespace {

constexpr Duration kFirstPartitionsBackoff = 20ms;  // the transaction before is still ending (P-63)

bool fenced(ErrorCode error) {
  return error == ErrorCode::INVALID_PRODUCER_EPOCH || error == ErrorCode::PRODUCER_FENCED;
}
bool moved(ErrorCode error) {
  return error == ErrorCode::COORDINATOR_NOT_AVAILABLE || error == ErrorCode::NOT_COORDINATOR;
}

}  // namespace

std::string_view name(Transactions::State state) {
  constexpr std::string_view kNames[] = {
      "UNINITIALIZED",          "INITIALIZING",         "READY",           "IN_TRANSACTION",
      "COMMITTING_TRANSACTION", "ABORTING_TRANSACTION", "ABORTABLE_ERROR", "FATAL_ERROR"};
  return kNames[static_cast<std::size_t>(state)];
}

bool Transactions::may_go_to(State to) const {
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

ErrorCode Transactions::fail_with_error() const {
  if (!has_error()) return ErrorCode::NONE;
  const bool told = last_error_ == ErrorCode::PRODUCER_FENCED || last_error_ == ErrorCode::INVALID_PRODUCER_EPOCH ||
                    last_error_ == ErrorCode::ILLEGAL_STATE;
  return told ? last_error_ : ErrorCode::KAFKA_EXCEPTION;
}

ErrorCode Transactions::start(Operation operation) {
  if (operation == Operation::init)  // also when it is the first call that failed, after its time-out
    if (const ErrorCode error = fail_with_error(); error != ErrorCode::NONE) return error;
  if (call_ && call_->seen) call_.reset();
  if (call_) return call_->operation == operation ? ErrorCode::NONE : ErrorCode::ILLEGAL_STATE;
  const bool abort = operation == Operation::abort;
  if (!abort || state_ != State::abortable_error)
    if (const ErrorCode error = fail_with_error(); error != ErrorCode::NONE) return error;
  const State to = operation == Operation::init ? State::initializing : abort ? State::aborting : State::committing;
  if (!may_go_to(to)) return ErrorCode::ILLEGAL_STATE;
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

ErrorCode Transactions::begin() {
  if (call_ && !call_->seen) return ErrorCode::ILLEGAL_STATE;
  call_.reset();
  if (const ErrorCode error = fail_with_error(); error != ErrorCode::NONE) return error;
  if (!may_go_to(State::in_transaction)) return ErrorCode::ILLEGAL_STATE;
  state_ = State::in_transaction;
  return ErrorCode::NONE;
}

ErrorCode Transactions::refuses_send() const {
  if (const ErrorCode error = fail_with_error(); error != ErrorCode::NONE) return error;
  const bool waits = call_ && !call_->seen;
  return waits || state_ != State::in_transaction ? ErrorCode::ILLEGAL_STATE : ErrorCode::NONE;
}

ErrorCode Transactions::add(TopicPartition tp) {
  if (const ErrorCode error = refuses_send(); error != ErrorCode::NONE) return error;
  if (version_2()) {
    partitions_.insert(tp);
    started_ = true;
  } else if (!partitions_.contains(tp) && !pending_partitions_.contains(tp)) {
    new_partitions_.insert(tp);
  }
  return ErrorCode::NONE;
}

ErrorCode Transactions::send_offsets(const std::vector<OffsetCommitRequest::Partition>& offsets,
                                     const GroupMembership& group) {
  if (call_ && !call_->seen) return ErrorCode::ILLEGAL_STATE;
  if (const ErrorCode error = refuses_send(); error != ErrorCode::NONE) return error;
  call_ = Call{Operation::send_offsets, std::nullopt, false};
  if (version_2()) started_ = true;
  enqueue({.kind = version_2() ? Kind::commit_offsets : Kind::add_offsets,
           .identity = identity_,
           .offsets = offsets,
           .group = group});
  return ErrorCode::NONE;
}

std::optional<ErrorCode> Transactions::take_result() {
  if (!call_ || !call_->result || call_->seen) return std::nullopt;
  call_->seen = true;
  return call_->result;
}

// --- the network thread ---------------------------------------------------------------------------------------------

void Transactions::enqueue(Item item) {
  const auto after = std::upper_bound(queue_.begin(), queue_.end(), item,
                                      [](const Item& a, const Item& b) { return a.kind < b.kind; });
  queue_.insert(after, std::move(item));
}

void Transactions::enqueue_partitions() {
  if (new_partitions_.empty()) return;
  pending_partitions_.insert(new_partitions_.begin(), new_partitions_.end());
  new_partitions_.clear();
  enqueue({.kind = Kind::add_partitions, .identity = identity_});
}

std::optional<Transactions::Next> Transactions::next(bool incomplete, Instant now) {
  INVARIANT(!in_flight_, "one transactional request at a time (P-62)");
  enqueue_partitions();
  while (!queue_.empty()) {
    const Kind kind = queue_.front().kind;
    if (kind == Kind::end && incomplete) return std::nullopt;
    Item item = std::move(queue_.front());
    queue_.erase(queue_.begin());
    const bool looks_up = kind == Kind::find_coordinator || kind == Kind::find_group_coordinator;
    if (has_error() && !(state_ == State::abortable_error && looks_up)) {
      // Only who waits for this very request fails with it: a commit, when its own end is taken back.
      const bool offsets_wanted = call_ && call_->operation == Operation::send_offsets;
      const bool of_offsets = kind == Kind::add_offsets || kind == Kind::commit_offsets;
      if (offsets_wanted ? !of_offsets : kind != Kind::init && kind < Kind::end) continue;
      fail_call(last_error_);
      return std::nullopt;
    }
    if (kind == Kind::end && !started_) {  // nothing was sent: nobody need hear of it
      reset_transaction();
      if (state_ == State::ready) finish_call(ErrorCode::NONE);
      continue;
    }
    const bool of_group = kind == Kind::commit_offsets;
    const BrokerId node = looks_up ? BrokerId{} : of_group ? group_coordinator_ : coordinator_;
    if (!looks_up && !node.known()) {
      queue_.insert(queue_.begin(), std::move(item));
      look_up(of_group ? Kind::find_group_coordinator : Kind::find_coordinator);
      continue;
    }
    Next next{request_of(item), node, std::max(item.not_before, now)};
    in_flight_ = std::move(item);
    return next;
  }
  return std::nullopt;
}

Request Transactions::request_of(const Item& item) const {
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

// A coordinator is asked for before anything that needs it.
void Transactions::look_up(Kind kind) {
  (kind == Kind::find_coordinator ? coordinator_ : group_coordinator_) = BrokerId{};
  Item item{.kind = kind};
  for (const Item& waiting : queue_)
    if (waiting.kind == Kind::commit_offsets) item.group = waiting.group;
  enqueue(std::move(item));
}

void Transactions::again(Instant now, Duration wait) {
  Item item = std::move(*in_flight_);
  in_flight_.reset();
  item.not_before = later(now, wait);
  enqueue(std::move(item));
}

void Transactions::on_lost(Instant now) {
  INVARIANT(in_flight_, "what is lost was on its way");
  const Kind kind = in_flight_->kind;
  again(now, retry_backoff_);
  if (kind == Kind::find_coordinator || kind == Kind::find_group_coordinator) return;
  look_up(kind == Kind::commit_offsets ? Kind::find_group_coordinator : Kind::find_coordinator);
}

void Transactions::on_response(const Response& response, Instant now) {
  INVARIANT(in_flight_, "an answer belongs to a request");
  if (const auto* added = std::get_if<AddPartitionsToTxnResponse>(&response)) return on_partitions(*added, now);
  const Item item = *in_flight_;
  const auto passed = [&](ErrorCode error) {
    if (error != ErrorCode::NONE) {
      on_error(item, error, now);
      return false;
    }
    in_flight_.reset();
    return true;
  };
  if (const auto* found = std::get_if<FindCoordinatorResponse>(&response)) {
    if (passed(found->error)) (item.kind == Kind::find_coordinator ? coordinator_ : group_coordinator_) = found->node;
  } else if (const auto* given = std::get_if<InitProducerIdResponse>(&response)) {
    if (passed(given->error)) on_identity(item, given->producer_id, given->producer_epoch);
  } else if (const auto* offsets = std::get_if<AddOffsetsToTxnResponse>(&response)) {
    if (!passed(offsets->error)) return;
    started_ = true;
    Item commit = item;
    commit.kind = Kind::commit_offsets;
    commit.not_before = {};
    enqueue(std::move(commit));
  } else if (const auto* committed = std::get_if<TxnOffsetCommitResponse>(&response)) {
    if (!passed(committed->error)) return;
    if (call_ && call_->operation == Operation::send_offsets) finish_call(ErrorCode::NONE);  // else it gave up waiting
  } else {
    const auto& ended = std::get<EndTxnResponse>(response);
    if (!passed(ended.error)) return;
    if (ended.producer_id.known()) {
      identity_ = {ended.producer_id, ended.producer_epoch};
      reset_ = true;
    }
    reset_transaction();
    if (state_ == State::ready) finish_call(ErrorCode::NONE);  // else with the epoch that is asked for next
  }
}

void Transactions::on_identity(const Item& item, ProducerId id, ProducerEpoch epoch) {
  identity_ = {id, epoch};
  state_ = State::ready;
  last_error_ = ErrorCode::NONE;
  reset_ = true;
  INVARIANT(item.kind == Kind::init || item.kind == Kind::bump_epoch, "an identity is asked for");
  finish_call(ErrorCode::NONE);
}

void Transactions::on_partitions(const AddPartitionsToTxnResponse& response, Instant now) {
  const Item item = *in_flight_;
  bool failed = false;
  for (const auto& part : response.transactions.front().partitions) {
    const ErrorCode error = part.error;
    if (error == ErrorCode::NONE) continue;
    const bool known = moved(error) || retriable(error) || fenced(error) || error == ErrorCode::INVALID_TXN_STATE ||
                       error == ErrorCode::INVALID_PRODUCER_ID_MAPPING || error == ErrorCode::TRANSACTION_ABORTABLE ||
                       error == ErrorCode::UNKNOWN_PRODUCER_ID;
    if (known) return on_error(item, error, now);
    failed = true;
  }
  in_flight_.reset();
  const auto& answered = response.transactions.front().partitions;
  for (const auto& part : answered) pending_partitions_.erase(part.partition);  // others may have come meanwhile
  if (failed) return abortable(ErrorCode::KAFKA_EXCEPTION);
  for (const auto& part : answered) partitions_.insert(part.partition);
  started_ = true;
}

void Transactions::on_error(const Item& item, ErrorCode error, Instant now) {
  const bool of_offsets = item.kind == Kind::commit_offsets;
  const bool looks_up = item.kind == Kind::find_coordinator || item.kind == Kind::find_group_coordinator;
  if (!looks_up && (moved(error) || (of_offsets && error == ErrorCode::REQUEST_TIMED_OUT))) {
    again(now, retry_backoff_);
    return look_up(of_offsets ? Kind::find_group_coordinator : Kind::find_coordinator);
  }
  if (retriable(error)) {
    const bool first =
        item.kind == Kind::add_partitions && error == ErrorCode::CONCURRENT_TRANSACTIONS && partitions_.empty();
    return again(now, first ? std::min(retry_backoff_, kFirstPartitionsBackoff) : retry_backoff_);
  }
  in_flight_.reset();
  if (fenced(error) && !looks_up) return fatal(ErrorCode::PRODUCER_FENCED);
  // Only who waits for this very answer fails with it: an abort under way goes on whatever partitions and offsets got.
  const bool waits_for_offsets = call_ && call_->operation == Operation::send_offsets;
  const bool awaited = waits_for_offsets ? of_offsets || item.kind == Kind::add_offsets
                                         : item.kind == Kind::init || item.kind >= Kind::end;
  const auto only_an_abort_helps = [&](ErrorCode why) {
    if (awaited) fail_call(why);
    abortable(why);
  };
  if (error == ErrorCode::TRANSACTION_ABORTABLE) {
    const bool aborts = item.kind == Kind::end && !item.commit;  // an abort that only an abort could end
    return aborts ? fatal(ErrorCode::KAFKA_EXCEPTION) : only_an_abort_helps(error);
  }
  if (of_offsets) {
    if (error == ErrorCode::FENCED_INSTANCE_ID) return only_an_abort_helps(error);
    if (error == ErrorCode::UNKNOWN_MEMBER_ID || error == ErrorCode::ILLEGAL_GENERATION)
      return only_an_abort_helps(ErrorCode::COMMIT_FAILED);
    return fatal(ErrorCode::KAFKA_EXCEPTION);
  }
  const bool tells = item.kind == Kind::add_partitions || item.kind == Kind::add_offsets || item.kind == Kind::end;
  if (tells && (error == ErrorCode::INVALID_TXN_STATE || error == ErrorCode::INVALID_PRODUCER_ID_MAPPING))
    return fatal(error);
  if (tells && error == ErrorCode::UNKNOWN_PRODUCER_ID) {
    if (awaited) fail_call(error);
    return abortable_with_bump(error);
  }
  fatal(ErrorCode::KAFKA_EXCEPTION);
}

// --- errors and ends ------------------------------------------------------------------------------------------------

void Transactions::finish_call(ErrorCode result) {
  if (call_ && !call_->result) call_->result = result;
}

void Transactions::fail_call(ErrorCode error) { finish_call(error); }

void Transactions::abortable(ErrorCode error) {
  if (state_ == State::aborting || state_ == State::fatal_error) return;  // it ends in any case
  state_ = State::abortable_error;
  last_error_ = error;
}

void Transactions::abortable_with_bump(ErrorCode error) {
  if (!version_2()) bump_wanted_ = true;
  abortable(error);
}

void Transactions::fatal(ErrorCode error) {
  state_ = State::fatal_error;
  last_error_ = error;
  fail_call(error);
}

void Transactions::reset_transaction() {
  if (state_ == State::fatal_error) return;
  state_ = std::exchange(bump_wanted_, false) ? State::initializing : State::ready;
  last_error_ = ErrorCode::NONE;
  started_ = false;
  new_partitions_.clear();
  pending_partitions_.clear();
  partitions_.clear();
}

void Transactions::on_batch_failed(ErrorCode error) {
  if (error == ErrorCode::PRODUCER_FENCED || error == ErrorCode::INVALID_PRODUCER_ID_MAPPING ||
      error == ErrorCode::ILLEGAL_STATE)
    return fatal(error);
  const bool tried_enough = retriable(error) || error == ErrorCode::INVALID_TXN_STATE;
  if (!version_2() && !completing()) bump_wanted_ = true;
  if (state_ == State::aborting || state_ == State::fatal_error) return;
  state_ = State::abortable_error;
  last_error_ = tried_enough ? ErrorCode::TRANSACTION_ABORTABLE : error;
}

/// A call under way goes on: the abort, most of all.
void Transactions::on_unresolved() {
  if (!version_2()) bump_wanted_ = true;
  if (state_ == State::aborting || state_ == State::fatal_error) return;
  state_ = State::abortable_error;
  last_error_ = ErrorCode::KAFKA_EXCEPTION;
}

}  // namespace kafkasim::core
