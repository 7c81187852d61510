// The application thread: which call it is in, when it wakes; commitSync and close (C-32, C-47), and the
// heartbeat between two records.
#include <algorithm>
#include <utility>

#include "core/base/invariant.hpp"
#include "core/client/consumer.hpp"
#include "core/client/consumer/librdkafka/librdkafka.hpp"
#include "core/client/consumer/membership_host.hpp"
#include "core/client/consumer/network_thread.hpp"

namespace kafkasim::core {

using consumer::ApplicationCall;
using consumer::CommitPurpose;
using consumer::Thrown;

namespace {

constexpr Thrown kTimeout{ErrorCode::REQUEST_TIMED_OUT, "TimeoutException"};

}  // namespace

void Consumer::enter(ApplicationCall::Kind kind, Stage stage, Duration limit, Turn& turn) {
  INVARIANT(!in_call(), "the application makes one call at a time");
  INVARIANT(!closed_, "a closed consumer is not called");
  const bool all_positions = call_.has_all_positions;
  if (listener_) listener_->outer = std::move(call_);
  call_ = ApplicationCall{};
  call_.kind = kind;
  call_.stage = stage;
  call_.deadline = later(turn.now, limit);
  call_.has_all_positions = all_positions;
}

/// Each turn of this loop is one return of ConsumerNetworkClient.poll to the thread that called it.
void Consumer::run(Turn& turn) {
  if (librdkafka_) return librdkafka_->run(*this, turn);
  // After the process was frozen, the network thread does its overdue work first.
  if (network_thread_ && armed_heartbeat_ < turn.now) run_heartbeat_thread(turn);
  while (in_call() && turn.now >= call_.sleep_until) {
    if (step(turn)) continue;
    if (!pump(turn)) break;
  }
  arm(turn);
}

/// True: the thread went on; false: it waits for the network or the clock.
bool Consumer::step(Turn& turn) {
  switch (call_.kind) {
    case ApplicationCall::Kind::poll:
      return step_poll(turn);
    case ApplicationCall::Kind::commit_sync:
      return step_commit(turn);
    case ApplicationCall::Kind::offsets_for_times:
      return step_offsets_for_times(turn);
    case ApplicationCall::Kind::heartbeat:
      return step_heartbeat(turn);
    default:
      INVARIANT(call_.kind == ApplicationCall::Kind::close, "a step is part of a call");
      return step_close(turn);
  }
}

/// Something reached this process. Nobody reads it while the application is busy and the heartbeat thread sleeps.
void Consumer::arrived(Turn& turn) {
  if (librdkafka_) return librdkafka_->wake(*this, turn);
  // It stood still past its timer, which comes at this instant: then all that lies in the sockets is read at once.
  if (armed_call_ < turn.now) return;
  if (network_thread_) run_heartbeat_thread(turn);
  if (in_call() && turn.now >= call_.sleep_until) return run(turn);
  arm(turn);
}

bool Consumer::pump(Turn& turn) {
  if (librdkafka_) return false;  // its application thread never reads the network
  const bool happened = transport_.pump(metadata_, turn);
  transport_.take_outcomes([&](consumer::Outcome& outcome) { on_outcome(std::move(outcome), turn); });
  ForMembership host{*this, turn};
  member_.after_network(host);
  if (network_thread_) network_thread_->send_requests(*this, turn);
  if (happened) call_.woken = true;
  return happened;
}

void Consumer::arm(Turn& turn) {
  if (librdkafka_) return librdkafka_->wake(*this, turn);
  Instant next = kNever;
  if (in_call() && turn.now < call_.sleep_until) {
    next = call_.sleep_until;
  } else if (in_call()) {
    next = transport_.next_deadline(metadata_, turn.now, call_.deadline);
    if (call_.stage == Stage::await) next = std::min(next, call_.wake);
  }
  if (next != armed_call_) turn.out.timer({TimerKind::poll, 0}, next);
  armed_call_ = next;
  // After a standstill in which max.poll.interval.ms may have run out the heartbeat thread, whose timer comes at this
  // instant, looks at the time before the application polls again.
  const bool overslept = armed_heartbeat_ < turn.now;
  if (overslept && config_.has_heartbeat_thread() &&
      turn.now - armed_heartbeat_ >= config_.max_poll_interval - config_.heartbeat_interval)
    return;
  next = heartbeat_wake(turn.now);
  if (next != armed_heartbeat_) turn.out.timer({TimerKind::heartbeat_thread, 0}, next);
  armed_heartbeat_ = next;
}

/// ConsumerCoordinator.commitOffsetsSync.
bool Consumer::step_commit(Turn& turn) {
  if (metadata_.has_error() && !call_.commit_result && !call_.offsets.empty()) [[unlikely]] {
    const ErrorCode error = metadata_.take_error();
    end_ensure(Wait::timed_out);
    return end_commit({error, exception_name(error)}, turn), true;
  }
  const bool expired = turn.now >= call_.deadline;
  if (call_.stage == Stage::commit) {
    if (expired && call_.attempts > 0) return end_commit(kTimeout, turn), true;
    if (call_.offsets.empty()) {  // only waits for earlier asynchronous commits
      if (commits_in_flight_ > 0 && !expired) return false;
      return end_commit({}, turn), true;
    }
    const Wait coordinator = ensure_coordinator(turn);
    if (coordinator == Wait::blocked) return false;
    if (coordinator == Wait::timed_out) return end_commit(kTimeout, turn), true;
    ++call_.attempts;
    call_.commit_result.reset();
    const Thrown failed = send_commit(CommitPurpose::sync_call, call_.attempts, call_.offsets, turn);
    if (failed) call_.commit_result = failed;
    call_.stage = Stage::commit_reply;
    return true;
  }
  if (!call_.commit_result) {
    if (!expired) return false;
    return end_commit(kTimeout, turn), true;
  }
  const Thrown result = *call_.commit_result;
  if (!result || !retriable(result.error)) return end_commit(result, turn), true;
  const core::ExponentialBackoff backoff{config_.client.retry_backoff, config_.client.retry_backoff_max};
  call_.sleep_until = std::min(later(turn.now, backoff.draw(call_.attempts - 1, turn)), call_.deadline);
  call_.stage = Stage::commit;
  return true;
}

void Consumer::heartbeat(std::int32_t call, Turn& turn) {
  enter(ApplicationCall::Kind::heartbeat, Stage::coordinator, config_.client.request_timeout, turn);
  call_.id = call;
  member_.on_coordinator_found(turn.now, config_);  // the member's own silence says nothing about its coordinator
  run(turn);
}

/// KafkaJS awaits the response, and counts the next interval from it.
bool Consumer::step_heartbeat(Turn& turn) {
  if (call_.attempts == 0) {
    const Wait coordinator = ensure_coordinator(turn);
    if (coordinator == Wait::blocked) return false;
    call_.attempts = 1;
    ForMembership host{*this, turn};
    if (coordinator == Wait::ready && member_.is_heartbeat_due(turn.now)) member_.send_heartbeat(host);
  }
  if (!coordinator_unknown(turn) && transport_.coordinator_pending() && turn.now < call_.deadline) return false;
  if (member_.is_heartbeat_due(turn.now)) member_.plan_heartbeat(config_, turn);
  return end_call({}, turn), true;
}

void Consumer::end_commit(Thrown thrown, Turn& turn) {
  if (call_.kind == ApplicationCall::Kind::close) {  // a failed commit does not stop close()
    call_.stage = Stage::begin;
    return;
  }
  end_call(thrown, turn);
}

void Consumer::end_call(Thrown thrown, Turn& turn) {
  if (librdkafka_) thrown = Librdkafka::renamed(thrown);
  turn.out.add(CallReturned{call_.id, thrown.error, thrown.exception});
  call_.kind = ApplicationCall::Kind::none;
  if (listener_) call_ = std::move(*std::exchange(listener_->outer, std::nullopt));
}

/// C-47: commit, wait for asynchronous commits, onPartitionsRevoked, LeaveGroup, wait for its reply; then the fetch
/// sessions end, whose brokers first answer the fetches that wait there.
bool Consumer::step_close(Turn& turn) {
  if (call_.stage == Stage::commit || call_.stage == Stage::commit_reply) return step_commit(turn);
  if (call_.stage == Stage::begin) {
    if (!network_thread_ && !waiting_commits_.empty() && ensure_coordinator(turn) == Wait::blocked) return false;
    member_.stop_heartbeats();
    call_.stage = Stage::leave;
    if (subscribed())
      give_up_partitions(turn);
    else if (network_thread_)
      network_thread_->prepare_leaving(*this, turn);
    return true;
  }
  if (call_.stage == Stage::leave) {
    if (subscribed()) leave_group(turn);
    call_.stage = Stage::drain;
    return true;
  }
  if (call_.stage == Stage::drain) {
    const bool wait = !coordinator_unknown(turn) && transport_.coordinator_pending() && turn.now < call_.deadline;
    if (wait) return false;
    // The coordinator had request.timeout.ms at most, and so have the sessions; both together have the whole time.
    const Instant began = call_.deadline - std::min(consumer::kCloseTimeout, config_.client.request_timeout);
    call_.deadline = std::min(later(began, consumer::kCloseTimeout), later(turn.now, config_.client.request_timeout));
    call_.requests_in_flight = fetcher_.close_sessions(config_, metadata_, transport_, turn);
    call_.stage = Stage::sessions;
    return true;
  }
  if (call_.requests_in_flight > 0 && turn.now < call_.deadline) return false;
  finish_close(turn);
  return true;
}

/// ConsumerCoordinator.onLeavePrepare. Leaving in the middle of a rebalance loses the partitions instead of revoking
/// them (S-20).
bool Consumer::give_up_partitions(Turn& turn) {
  const consumer::MemberIdentity& who = member_.identity();
  const bool lost = network_thread_ ? network_thread_->prepare_leaving(*this, turn)
                                    : !who.generation.known() || who.member_id.empty() || member_.rebalancing();
  if (subscriptions_.order().empty()) return true;
  return take_over({subscriptions_.sorted(), lost, std::nullopt, {}}, turn);
}

void Consumer::leave_group(Turn& turn) {
  if (network_thread_) return network_thread_->leave(*this, turn);
  ForMembership host{*this, turn};
  member_.leave(host);
}

void Consumer::end_subscription(Turn& turn) {
  leave_group(turn);
  topics_.clear();
  matching_.reset();
}

void Consumer::finish_close(Turn& turn) {
  call_.kind = ApplicationCall::Kind::none;
  closed_ = true;
  turn.out.add(ClientClosed{});
}

}  // namespace kafkasim::core
