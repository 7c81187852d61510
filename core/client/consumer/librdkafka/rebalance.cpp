// What both group protocols share in librdkafka: the rebalance callback, max.poll.interval.ms, leaving and fatal errors
// (L-38, L-43 to L-45).
#include <algorithm>
#include <utility>

#include "core/client/consumer/librdkafka/errors.hpp"
#include "core/client/consumer/librdkafka/host.hpp"
#include "core/client/consumer/network_thread.hpp"

namespace kafkasim::core {

using consumer::AssignmentChange;
using Kind = consumer::ApplicationCall::Kind;

namespace {

constexpr Duration kPollCheckInterval = 500ms;

}  // namespace

void Consumer::Librdkafka::serve_group(Consumer& self, Turn& turn) {
  if (self.generation().known()) last_generation_ = self.generation();
  if (failed() && !self.subscriptions_.order().empty() && !running_) {  // without a callback
    self.subscriptions_.assign({});
    on_assignment_changed(self, true, turn);
  }
  if (failed()) return;
  if (!has_commits()) awaits_commits_ = false;
  check_poll_interval(self, turn);
  if (leaving_ && !callback_ && !running_ && !has_commits() && !poll_interval_exceeded_) {
    leaving_ = false;
    last_generation_ = {};
    Host host{self, turn};
    if (self.protocol() == GroupProtocol::classic) {
      self.member_.leave(host);
    } else {
      self.network_thread_->membership().leave(self.config_);
      send_consumer_heartbeats(self, turn);
    }
  }
  const bool closing = self.call_.kind == Kind::close;
  if (!leaving_ && (!self.subscribed() || closing)) return;
  self.match_topics();
  if (self.protocol() == GroupProtocol::classic)
    serve_classic(self, turn);
  else
    serve_consumer_protocol(self, turn);
}

/// The time counts from the return of the latest poll(), so an application that waits in poll() is in time (L-43).
void Consumer::Librdkafka::check_poll_interval(Consumer& self, Turn& turn) {
  if (poll_timer_start_ == kNever) return;
  const ConsumerConfig& config = self.config_;
  const bool polls = self.call_.kind == Kind::poll || self.listener_;
  const Instant limit = later(polls ? turn.now : last_poll_, config.max_poll_interval);
  const Instant check = limit + kPollCheckInterval - (limit - poll_timer_start_) % kPollCheckInterval;
  if (!is_due(check, turn)) return;
  turn.out.note(Decided{.decision = Decision::poll_interval_exceeded, .limit = nanoseconds(config.max_poll_interval)});
  errors_.push_back({ErrorCode::UNKNOWN_MEMBER_ID, consumer::librdkafka_error::kMaxPollExceeded});
  poll_timer_start_ = kNever;
  if (self.protocol() == GroupProtocol::classic) {
    Host host{self, turn};
    self.member_.leave(host);
  } else {  // it only stops its heartbeats now, and leaves after the callback (L-46)
    begin_leaving(self, true);
  }
  poll_interval_exceeded_ = true;
}

void Consumer::Librdkafka::suspend_fetching(Consumer& self) {
  if (std::exchange(suspended_, true)) return;
  for (const TopicPartition tp : self.subscriptions_.order()) prefetcher_.restart(tp, self.subscriptions_);
}

/// All partitions stop until the callback has run, also those that a cooperative member keeps (L-35, L-38).
void Consumer::Librdkafka::queue_callback(Consumer& self, AssignmentChange change) {
  suspend_fetching(self);
  if (change.revoked)
    for (const TopicPartition tp : *change.revoked) self.subscriptions_.find(tp)->pending_revocation = true;
  callback_ = std::move(change);
}

/// A change that revokes and adds partitions takes two callbacks, with the commit between them.
void Consumer::Librdkafka::begin_callback(Consumer& self, Turn& turn) {
  running_ = std::exchange(callback_, std::nullopt);
  AssignmentChange change = *running_;
  if (change.revoked && change.added) {
    std::vector<TopicPartition> added = *std::exchange(change.added, std::nullopt);
    std::ranges::sort(added);
    std::erase_if(change.all, [&](TopicPartition tp) { return std::ranges::binary_search(added, tp); });
  }
  self.take_over(std::move(change), turn);
}

void Consumer::Librdkafka::end_callback(Consumer& self, Turn& turn) {
  AssignmentChange done = *std::exchange(running_, std::nullopt);
  on_assignment_changed(self, done.lost, turn);
  if (done.revoked) awaits_commits_ = true;
  if (done.revoked && done.added) {
    done.revoked.reset();
    callback_ = std::move(done);
    return;
  }
  suspended_ = false;
  if (poll_timer_start_ == kNever && done.added && !done.all.empty()) poll_timer_start_ = turn.now;
}

/// Commits the stored offsets of revoked partitions, but not those of lost ones (L-44).
void Consumer::Librdkafka::on_assignment_changed(Consumer& self, bool lost, Turn& turn) {
  prefetcher_.assign(self.subscriptions_);
  offset_fetch_ = 0;
  next_pass_ = Instant::min();
  Offsets stored = offsets_.remove_unassigned(self.subscriptions_);
  if (!lost && self.config_.enable_auto_commit && self.has_group())
    queue_commit(self, {consumer::CommitPurpose::auto_commit, -1, std::move(stored)}, turn);
}

void Consumer::Librdkafka::begin_leaving(Consumer& self, bool lost) {
  if (failed()) return;
  if (self.protocol() == GroupProtocol::consumer) self.network_thread_->membership().prepare_leaving();
  leaving_ = true;
  poll_timer_start_ = kNever;
  poll_interval_exceeded_ = false;
  event_.reset();
  callback_.reset();
  suspended_ = false;
  if (!self.subscriptions_.order().empty())
    queue_callback(self, {self.subscriptions_.sorted(), lost, std::nullopt, {}});
}

/// The consumer cannot be used any more. Its partitions are removed without a callback or a commit (L-45, L-46).
void Consumer::Librdkafka::fail(Consumer& self, ErrorCode error, Turn& turn) {
  if (failed()) return;
  failure_ = error;
  errors_.push_back({error, consumer::librdkafka_error::kFatal});
  callback_.reset();
  leaving_ = false;
  next_commit_ = kNever;
  next_pass_ = Instant::min();
  suspend_fetching(self);
  if (self.protocol() == GroupProtocol::classic) self.member_.reset(true);
  const bool already_revoked = running_ && running_->revoked && running_->all.empty();
  if (running_) running_->added.reset();
  if (!self.subscriptions_.order().empty() && !already_revoked)
    turn.out.note(PartitionsRevoked{self.subscriptions_.sorted(), true});
}

}  // namespace kafkasim::core
