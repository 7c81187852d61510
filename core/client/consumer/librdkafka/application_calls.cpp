// The calls of a librdkafka application: poll() and consume(), commit(), unsubscribe() and close() (L-26, L-32, L-44).
#include <utility>

#include "core/base/invariant.hpp"
#include "core/client/consumer/librdkafka/errors.hpp"
#include "core/client/consumer/librdkafka/librdkafka.hpp"

namespace kafkasim::core {

using consumer::CommitPurpose;
using consumer::Thrown;
using Kind = consumer::ApplicationCall::Kind;
namespace errors = consumer::librdkafka_error;

namespace {

constexpr Duration kLeaveTimeout = 5s;

}  // namespace

bool Consumer::Librdkafka::step(Consumer& self, Turn& turn) {
  if (!self.in_call()) {
    if (self.listener_ || !std::exchange(closes_, false)) return false;
    self.enter(Kind::close, Stage::begin, {}, turn);
    return true;
  }
  switch (self.call_.kind) {
    case Kind::poll:
      return step_poll(self, turn);
    case Kind::close:
      return step_close(self, turn);
    case Kind::offsets_for_times:
      if (!self.step_offsets_for_times(turn)) return false;
      next_pass_ = Instant::min();
      return true;
    default:  // the outcome of a commit ends its call
      return false;
  }
}

/// consume(n) waits until it has n records or its timeout ends. poll() is consume(1).
bool Consumer::Librdkafka::step_poll(Consumer& self, Turn& turn) {
  if (self.metadata_.has_error()) [[unlikely]] {
    const ErrorCode denial = self.metadata_.take_error();
    if (std::exchange(last_denial_, denial) != denial) errors_.push_back({denial, librdkafka_name(denial)});
  }
  if (!errors_.empty()) {
    const Thrown error = errors_.front();
    errors_.erase(errors_.begin());
    return end_poll(self, {}, error, turn), true;
  }
  if (std::exchange(poll_interval_exceeded_, false)) next_pass_ = Instant::min();
  if (callback_ && !awaits_commits_) return begin_callback(self, turn), true;
  if (turn.now >= next_pass_) return true;
  const std::int32_t wanted = suspended_ ? 0 : self.config_.max_poll_records;
  if ((suspended_ || prefetcher_.queue().records() < wanted) && turn.now < self.call_.deadline) return false;
  consumer::Fetched fetched = prefetcher_.queue().take(wanted, self.subscriptions_, turn);
  if (self.config_.librdkafka.enable_auto_offset_store)  // before the application has processed anything (L-32)
    for (const auto& [tp, next] : fetched.next_offsets)
      offsets_.store({tp, next, self.subscriptions_.find(tp)->position.offset_epoch});
  end_poll(self, std::move(fetched), {}, turn);
  return true;
}

void Consumer::Librdkafka::end_poll(Consumer& self, consumer::Fetched&& fetched, Thrown error, Turn& turn) {
  last_poll_ = turn.now;
  if (error) turn.out.note(ConsumerException{error.error, error.exception});
  turn.out.add(PollReturned{std::move(fetched.records), std::move(fetched.next_offsets), error.exception});
  self.call_.kind = Kind::none;
}

void Consumer::Librdkafka::commit(Consumer& self, CommitPurpose purpose, std::int32_t call,
                                  std::optional<Offsets> offsets, Turn& turn) {
  INVARIANT(!self.in_call(), "the application makes one call at a time");
  if (purpose == CommitPurpose::sync_call) {
    self.enter(Kind::commit_sync, Stage::commit_reply, self.config_.default_api_timeout, turn);
    self.call_.id = call;
  }
  const bool lost = !offsets && assignment_lost();
  Commit request{purpose, call, offsets ? std::move(*offsets) : offsets_.uncommitted()};
  if (!self.has_group())
    end_commit(self, request, {ErrorCode::INVALID_REQUEST, errors::kUnknownGroup}, turn);
  else if (lost)
    end_commit(self, request, {ErrorCode::UNKNOWN_MEMBER_ID, errors::kAssignmentLost}, turn);
  else
    queue_commit(self, std::move(request), turn);
  wake(self, turn);
}

void Consumer::Librdkafka::restart_fetching(const Consumer& self, TopicPartition tp) {
  prefetcher_.restart(tp, self.subscriptions_);
  next_pass_ = Instant::min();
}

void Consumer::Librdkafka::unsubscribe(Consumer& self, Turn& turn) {
  if (self.subscribed()) {
    begin_leaving(self, assignment_lost());
    self.topics_.clear();
    self.matching_.reset();
    if (callback_) begin_callback(self, turn);
  } else {
    self.subscriptions_.assign({});
    on_assignment_changed(self, false, turn);
  }
  wake(self, turn);
}

/// A waiting poll() ends at once. Any other call, and a callback, ends first.
void Consumer::Librdkafka::close(Consumer& self, Turn& turn) {
  const bool closing = self.call_.kind == Kind::close ||
                       (self.listener_ && self.listener_->outer && self.listener_->outer->kind == Kind::close);
  if (self.closed_ || closing) return;
  if (self.listener_) {
    self.listener_->closes = true;
    return;
  }
  if (running_) end_callback(self, turn);
  if (self.call_.kind == Kind::poll) end_poll(self, {}, {}, turn);
  closes_ = true;
  wake(self, turn);
}

/// The callback, the commit of the stored offsets, and then LeaveGroup. Only the last has a short timeout (L-44).
bool Consumer::Librdkafka::step_close(Consumer& self, Turn& turn) {
  consumer::ApplicationCall& call = self.call_;
  if (call.stage == Stage::begin) {
    call.stage = Stage::leave;
    next_commit_ = kNever;
    if (self.subscribed()) {
      begin_leaving(self, assignment_lost());
    } else if (self.config_.enable_auto_commit && self.has_group()) {
      queue_commit(self, {CommitPurpose::auto_commit, -1, offsets_.remove_unassigned({})}, turn);
    }
    next_pass_ = Instant::min();
    if (callback_) begin_callback(self, turn);
    return true;
  }
  if (call.stage == Stage::leave) {
    if (leaving_ || has_commits()) return false;
    call.stage = Stage::drain;
    call.deadline = turn.now + kLeaveTimeout;
  }
  if (coordinator_up(self) && self.transport_.coordinator_pending() && turn.now < call.deadline) return false;
  self.finish_close(turn);
  return true;
}

Thrown Consumer::Librdkafka::renamed(Thrown thrown) {
  if (thrown.exception == "TimeoutException") thrown.exception = errors::kTimedOut;
  if (thrown.exception == "IllegalStateException") thrown.exception = errors::kUnknownPartition;
  return thrown;
}

}  // namespace kafkasim::core
