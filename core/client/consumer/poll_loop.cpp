// poll() in Kafka's order: group upkeep, auto-commit, positions, hand-out, fetches, waiting (C-1, C-2).
#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

#include "core/base/invariant.hpp"
#include "core/client/consumer.hpp"
#include "core/client/consumer/membership_host.hpp"
#include "core/client/consumer/network_thread.hpp"

namespace kafkasim::core {

using consumer::ApplicationCall;
using consumer::Fetched;
using consumer::FetchState;
using consumer::Thrown;

bool Consumer::step_poll(Turn& turn) {
  if (metadata_.has_error()) [[unlikely]] {
    const ErrorCode error = metadata_.take_error();
    return end_poll({}, {error, exception_name(error)}, turn), true;
  }
  switch (call_.stage) {
    case Stage::begin:
      if (const Thrown failed = take_failure()) return end_poll({}, failed, turn), true;
      call_.stage = begin_iteration(turn);
      return true;
    case Stage::coordinator: {
      const Wait wait = ensure_coordinator(turn);
      if (wait == Wait::blocked) return false;
      call_.stage = wait == Wait::timed_out ? Stage::fetch : topics_are_fresh(turn) ? Stage::membership : Stage::topics;
      return true;
    }
    case Stage::topics:
      if (metadata_.version() == call_.awaited_metadata && turn.now < call_.deadline) return false;
      call_.stage = metadata_.version() == call_.awaited_metadata ? Stage::fetch : Stage::membership;
      call_.woken = false;  // metadata is no answer to the consumer itself
      match_topics();
      return true;
    case Stage::membership: {
      const Stage next = network_thread_ ? network_thread_->run_callbacks(*this, turn) : group_upkeep(turn);
      if (call_.kind == ApplicationCall::Kind::poll) call_.stage = next;
      return true;
    }
    case Stage::positions: {
      Thrown thrown;
      call_.stage = update_positions(thrown, turn);
      if (thrown) end_poll({}, thrown, turn);
      return true;
    }
    case Stage::committed: {
      Thrown thrown;
      const Wait wait = has_group() ? fetch_committed(thrown, turn) : Wait::ready;
      if (wait == Wait::blocked && !thrown) return false;
      if (wait == Wait::ready && !thrown) thrown = reset_initializing(turn);
      call_.stage = Stage::fetch;
      if (thrown) end_poll({}, thrown, turn);
      return true;
    }
    case Stage::fetch:
      return fetch_or_wait(turn);
    default:
      INVARIANT(call_.stage == Stage::await, "poll has no other stage");
      return after_wait(turn);
  }
}

/// ConsumerCoordinator.poll up to the search for the coordinator.
Consumer::Stage Consumer::begin_iteration(Turn& turn) {
  match_topics();
  if (network_thread_) {
    network_thread_->begin_poll(*this, turn);
    return Stage::membership;
  }
  if (subscribed()) {
    if (member_.on_poll(turn.now, config_)) run_heartbeat_thread(turn);
    return Stage::coordinator;
  }
  if (has_group()) {
    pump(turn);
    maybe_auto_commit(turn);
  }
  return Stage::positions;
}

/// ConsumerCoordinator.poll once the coordinator is known: join without waiting, then the auto-commit (C-29 a).
Consumer::Stage Consumer::group_upkeep(Turn& turn) {
  ForMembership host{*this, turn};
  for (;;) {
    consumer::Upkeep next = member_.upkeep(host);
    if (next.change && !take_over(std::move(*next.change), turn)) return Stage::membership;
    if (next.change) continue;
    if (next.thrown) end_poll({}, next.thrown, turn);
    if (next.thrown || !next.joined) return next.thrown ? Stage::begin : Stage::fetch;
    maybe_auto_commit(turn);
    return Stage::positions;
  }
}

void Consumer::match_topics() {
  if (matching_) {
    // The leader may have heard of a topic first: it counts from the moment it is assigned.
    const std::vector<TopicPartition> owned = assignment();
    topics_.clear();
    std::copy_if(matching_->begin(), matching_->end(), std::back_inserter(topics_), [&](TopicId topic) {
      return metadata_.knows(topic) ||
             std::any_of(owned.begin(), owned.end(), [topic](TopicPartition tp) { return tp.topic == topic; });
    });
  }
  member_.see_metadata(metadata_, config_, topics_);
}

/// Before it joins, a member that subscribes by pattern looks for new topics, unless it has just done so: one rebalance
/// is to find them all (ConsumerCoordinator.poll).
bool Consumer::topics_are_fresh(Turn& turn) {
  if (!matching_ || !member_.rejoin_needed_or_pending(topics_)) return true;
  if (metadata_.may_update(turn)) metadata_.request_update(true);
  call_.awaited_metadata = metadata_.version();
  return !metadata_.stale(turn.now);
}

/// Its listener hears of what is taken away while the member still has it, and of what it gets once it is there (C-51).
bool Consumer::take_over(consumer::AssignmentChange change, Turn& turn) {
  if (change.revoked) {
    const auto event = change.lost ? ListenerCalled::Event::lost : ListenerCalled::Event::revoked;
    for (const TopicPartition tp : *change.revoked)
      if (const consumer::PartitionState* state = subscriptions_.find(tp); state != nullptr && state->paused)
        turn.out.note(Decided{Decision::paused_partition_revoked, tp});
    turn.out.note(PartitionsRevoked{*std::exchange(change.revoked, std::nullopt), change.lost});
    if (listens_.revoked) call_listener(event, std::move(change), turn);
    if (listens_.revoked) return false;
  }
  subscriptions_.assign(change.all);
  if (!change.added) return true;
  if (config_.enable_auto_commit) next_auto_commit_ = later(turn.now, config_.auto_commit_interval);
  const std::set<TopicPartition> fresh{change.added->begin(), change.added->end()};
  std::vector<TopicPartition> kept = change.all;
  std::erase_if(kept, [&fresh](TopicPartition tp) { return fresh.contains(tp); });
  turn.out.note(PartitionsAssigned{generation(), *std::exchange(change.added, std::nullopt), std::move(kept)});
  if (listens_.assigned) call_listener(ListenerCalled::Event::assigned, std::move(change), turn);
  return !listens_.assigned;
}

/// The call in which it happens stands still; the heartbeat thread does not.
void Consumer::call_listener(ListenerCalled::Event event, consumer::AssignmentChange rest, Turn& turn) {
  INVARIANT(!listener_, "a listener causes no other change");
  listener_ = consumer::RunningListener{std::move(rest), std::nullopt, false, false};
  turn.out.add(ListenerCalled{event});
}

void Consumer::listener_returned(Turn& turn) {
  INVARIANT(listener_, "a listener returns once");
  INVARIANT(!listener_->outer, "a listener returns after its own calls");
  consumer::RunningListener done = std::move(*listener_);
  listener_.reset();
  if (!take_over(std::move(done.change), turn)) {  // what was revoked is gone; now of what is new
    listener_->closes = done.closes;
    return arm(turn);
  }
  if (done.unsubscribes) end_subscription(turn);
  if (done.closes) return close(turn);
  run(turn);
}

void Consumer::run_heartbeat_thread(Turn& turn) {
  if (network_thread_) {
    do pump(turn);
    while (transport_.has_arrivals());
    return;
  }
  // ensureCoordinatorReady holds the lock while it waits.
  const bool held = in_call() && call_.lookup_step != ApplicationCall::LookupStep::start;
  ForMembership host{*this, turn};
  member_.run_thread(held, host);
}

/// The first tick at which the thread finds something to do.
Instant Consumer::heartbeat_wake(Instant now) const {
  if (network_thread_) return closed_ ? kNever : network_thread_->next_wake(*this, now);
  Instant due = member_.next_deadline();
  if (due == kNever || closed_) return kNever;
  if (!config_.has_heartbeat_thread() && !in_call()) return kNever;  // the application thread does the work
  if (call_.kind == ApplicationCall::Kind::heartbeat) return kNever;
  const bool reading = in_call() && now >= call_.sleep_until;
  if (in_call() && call_.lookup_step != ApplicationCall::LookupStep::start) return kNever;
  if (!lookup_.coordinator.known()) due = now;
  if (!reading && transport_.has_arrivals()) due = now;
  if (!reading) due = transport_.next_deadline(metadata_, now, due);
  return member_.tick_at(due, now, config_);
}

Thrown Consumer::take_failure() {
  if (commit_fenced_) return {ErrorCode::FENCED_INSTANCE_ID, exception_name(ErrorCode::FENCED_INSTANCE_ID)};
  return member_.take_failure();
}

/// When poll must leave its wait: next heartbeat or auto-commit. One that is overdue already waits for an event
/// (Kafka's loop spins there).
Instant Consumer::time_to_next_poll(Instant now) const {
  Instant next = network_thread_ ? network_thread_->next_iteration(now) : member_.next_heartbeat(now);
  if (next_auto_commit_ > now) next = std::min(next, next_auto_commit_);
  return next;
}

/// ClassicKafkaConsumer.sendFetches: a position that new metadata puts in doubt is not read from.
void Consumer::send_fetches(Turn& turn) {
  check_against_new_metadata();
  fetcher_.send_fetches(config_, subscriptions_, metadata_, transport_, turn);
  transport_.transmit(turn);
}

/// pollForFetches up to the wait.
bool Consumer::fetch_or_wait(Turn& turn) {
  if (config_.polls_by_partition()) send_fetches(turn);  // to the brokers whose records have been processed
  Thrown thrown;
  Fetched fetched = fetcher_.collect(config_, subscriptions_, metadata_, thrown, turn);
  if (thrown || !fetched.empty()) return end_poll(std::move(fetched), thrown, turn), true;
  send_fetches(turn);
  call_.wake = std::min(call_.deadline, time_to_next_poll(turn.now));
  const Instant backoff_over = later(turn.now, std::max<Duration>(config_.client.retry_backoff, 1ms));  // 0 is allowed
  if (!call_.has_all_positions) call_.wake = std::min(call_.wake, backoff_over);
  if (transport_.in_flight() == 0) call_.wake = std::min(call_.wake, backoff_over);
  call_.stage = Stage::await;
  // `woken` stands: an answer that was dealt with since the last wait ends this one at once, and what follows from it
  // is done in the next round (ConsumerNetworkClient.firePendingCompletedRequests wakes its client).
  pump(turn);
  return true;
}

bool Consumer::after_wait(Turn& turn) {
  if (!call_.woken && turn.now < call_.wake) return false;
  call_.woken = false;
  Thrown thrown;
  Fetched fetched = fetcher_.collect(config_, subscriptions_, metadata_, thrown, turn);
  if (thrown || !fetched.empty() || turn.now >= call_.deadline) return end_poll(std::move(fetched), thrown, turn), true;
  call_.stage = Stage::begin;
  return true;
}

/// The next fetches leave before the records are returned (C-1).
void Consumer::end_poll(Fetched&& fetched, Thrown thrown, Turn& turn) {
  if (!fetched.empty() && !config_.polls_by_partition()) send_fetches(turn);
  if (thrown) turn.out.note(ConsumerException{thrown.error, thrown.exception});
  turn.out.add(PollReturned{std::move(fetched.records), std::move(fetched.next_offsets), thrown.exception});
  call_.kind = ApplicationCall::Kind::none;
}

}  // namespace kafkasim::core
