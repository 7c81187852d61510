#include "core/client/consumer.hpp"

#include <algorithm>
#include <utility>

#include "core/base/invariant.hpp"
#include "core/client/consumer/librdkafka/librdkafka.hpp"
#include "core/client/consumer/network_thread.hpp"

namespace kafkasim::core {

using consumer::ApplicationCall;
using consumer::CommitPurpose;
using consumer::FetchState;
using consumer::PartitionState;

namespace {

constexpr consumer::Thrown kFenced{ErrorCode::FENCED_INSTANCE_ID, "FencedInstanceIdException"};

}  // namespace

Consumer::Consumer(NodeId self, std::string client_id, GroupId group, ConsumerConfig config, CataloguePtr catalogue,
                   std::vector<TopicId> topics, std::vector<NodeId> bootstrap, bool by_pattern, std::string pattern)
    : self_{self},
      client_id_{std::move(client_id)},
      group_{group},
      config_{std::move(config)},
      catalogue_{std::move(catalogue)},
      topics_{std::move(topics)},
      transport_{config_.client},
      metadata_{config_.client, std::move(bootstrap)} {
  INVARIANT(group_.known(), "a subscription needs a group");
  INVARIANT(!topics_.empty() || by_pattern, "a subscription names a topic");
  if (by_pattern) {
    std::sort(topics_.begin(), topics_.end());
    metadata_.add_matching(topics_);
    matching_ = std::exchange(topics_, {});
  }
  for (const TopicId topic : topics_) metadata_.add_topic(topic);
  if (!config_.client_rack.empty()) metadata_.want_racks();
  if (protocol() != GroupProtocol::consumer) return;
  network_thread_.emplace(std::move(pattern));
  metadata_.accept_shared();
}

Consumer::Consumer(NodeId self, std::string client_id, GroupId group, ConsumerConfig config, CataloguePtr catalogue,
                   std::vector<TopicPartition> assign, std::vector<NodeId> bootstrap)
    : self_{self},
      client_id_{std::move(client_id)},
      group_{group},
      config_{std::move(config)},
      catalogue_{std::move(catalogue)},
      transport_{config_.client},
      metadata_{config_.client, std::move(bootstrap)} {
  INVARIANT(!assign.empty(), "assign() names a partition");
  for (const TopicPartition tp : assign) metadata_.add_topic(tp.topic);
  if (!config_.client_rack.empty()) metadata_.want_racks();
  subscriptions_.assign(assign);
  if (protocol() == GroupProtocol::consumer) network_thread_.emplace(std::string{});
}

// --- process --------------------------------------------------------------------------------------------------------

void Consumer::on_start(Turn& turn) {
  if (config_.client.is_librdkafka()) return librdkafka_.emplace().start(*this, turn);
  if (config_.enable_auto_commit && has_group()) next_auto_commit_ = later(turn.now, config_.auto_commit_interval);
  if (network_thread_) arrived(turn);
}

void Consumer::on_connected(ChannelId channel, Turn& turn) {
  if (closed_) return;
  transport_.on_connected(channel);
  arrived(turn);
}

void Consumer::on_disconnected(ChannelId channel, bool refused, Turn& turn) {
  if (closed_) return;
  transport_.on_disconnected(channel, refused);
  arrived(turn);
}

void Consumer::on_response(ChannelId channel, Correlation correlation, Response&& response, Turn& turn) {
  if (closed_) return;
  transport_.on_response(channel, correlation, std::move(response));
  arrived(turn);
}

void Consumer::on_written(ChannelId channel, Correlation correlation, Turn& turn) {
  if (closed_) return;
  transport_.on_written(channel, correlation);
  arrived(turn);
}

void Consumer::on_throttle(ChannelId channel, Duration time, Turn& turn) {
  if (closed_) return;
  transport_.on_throttle(channel, time, turn);
  if (time == Duration{}) arrived(turn);
}

void Consumer::on_timer(TimerKey key, Turn& turn) {
  if (closed_) return;
  if (librdkafka_) {
    (key.kind == TimerKind::poll ? armed_call_ : armed_heartbeat_) = kNever;
  } else if (key.kind == TimerKind::heartbeat_thread) {
    armed_heartbeat_ = kNever;
    run_heartbeat_thread(turn);
  } else {
    INVARIANT(key.kind == TimerKind::poll, "a consumer has two timers");
    const bool slept = std::exchange(armed_call_, kNever) == call_.sleep_until;
    // Whoever waits for the network reads it before he looks at the time.
    if (in_call() && !slept && transport_.has_arrivals()) pump(turn);
  }
  run(turn);
}

// --- the application ------------------------------------------------------------------------------------------------

void Consumer::poll(Duration timeout, Turn& turn) {
  enter(ApplicationCall::Kind::poll, Stage::begin, timeout, turn);
  run(turn);
}

void Consumer::commit_sync(std::int32_t call, std::optional<Offsets> offsets, Turn& turn) {
  if (librdkafka_) return librdkafka_->commit(*this, CommitPurpose::sync_call, call, std::move(offsets), turn);
  enter(ApplicationCall::Kind::commit_sync, Stage::commit, config_.default_api_timeout, turn);
  call_.id = call;
  call_.offsets = offsets ? std::move(*offsets) : subscriptions_.all_consumed();
  if (!has_group()) end_commit({ErrorCode::INVALID_REQUEST, "InvalidGroupIdException"}, turn);
  if (commit_fenced_ && in_call()) end_commit(kFenced, turn);
  run(turn);
}

void Consumer::commit_async(std::int32_t call, std::optional<Offsets> offsets, Turn& turn) {
  INVARIANT(!in_call(), "the application makes one call at a time");
  INVARIANT(!closed_, "a closed consumer is not called");
  if (librdkafka_) return librdkafka_->commit(*this, CommitPurpose::async_call, call, std::move(offsets), turn);
  Offsets all = offsets ? std::move(*offsets) : subscriptions_.all_consumed();
  if (has_group() && commit_fenced_) {
    turn.out.add(CallReturned{call, kFenced.error, kFenced.exception});
  } else if (has_group()) {
    commit_without_waiting(CommitPurpose::async_call, call, std::move(all), turn);
    pump(turn);
  } else {
    turn.out.add(CallReturned{call, ErrorCode::INVALID_REQUEST, "InvalidGroupIdException"});
  }
  arm(turn);
}

bool Consumer::seek(TopicPartition tp, Offset to, Turn& turn) {
  INVARIANT(!in_call(), "the application makes one call at a time");
  if (!subscriptions_.assigned(tp)) return false;
  subscriptions_.seek_unvalidated(tp, {to, LeaderEpoch{}, metadata_.leader(tp)});
  turn.out.note(PositionSet{tp, to, PositionSet::Why::seek});
  restart_fetching(tp);
  return true;
}

bool Consumer::seek_to(TopicPartition tp, OffsetSpec to) {
  INVARIANT(!in_call(), "the application makes one call at a time");
  if (!subscriptions_.assigned(tp)) return false;
  subscriptions_.request_reset(tp, to);
  restart_fetching(tp);
  return true;
}

bool Consumer::pause(TopicPartition tp, bool paused) {
  INVARIANT(!in_call(), "the application makes one call at a time");
  consumer::PartitionState* partition = subscriptions_.find(tp);
  if (partition != nullptr && std::exchange(partition->paused, paused) != paused) restart_fetching(tp);
  return partition != nullptr;
}

void Consumer::restart_fetching(TopicPartition tp) {
  if (librdkafka_) librdkafka_->restart_fetching(*this, tp);
}

void Consumer::store_offset(const OffsetCommitRequest::Partition& offset) {
  INVARIANT(librdkafka_, "only librdkafka has an offset store");
  if (subscriptions_.assigned(offset.partition)) librdkafka_->offsets().store(offset);
}

void Consumer::unsubscribe(Turn& turn) {
  INVARIANT(!in_call(), "the application makes one call at a time");
  if (librdkafka_) return librdkafka_->unsubscribe(*this, turn);
  if (!subscribed()) {
    subscriptions_.assign({});
  } else if (give_up_partitions(turn)) {
    end_subscription(turn);
  } else {
    listener_->unsubscribes = true;
  }
  arm(turn);
}

bool Consumer::subscribe(std::vector<TopicId> topics, Turn& turn) {
  INVARIANT(!in_call(), "the application makes one call at a time");
  INVARIANT(has_group(), "subscribe() needs a group");
  const bool fixed = !subscribed() && !subscriptions_.order().empty();
  if (fixed || matching_) return false;
  if (consumer::same_topics(topics, topics_)) return true;
  topics_ = std::move(topics);
  for (const TopicId topic : topics_) metadata_.add_topic(topic);
  metadata_.ask_at_once();
  arm(turn);
  return true;
}

void Consumer::close(Turn& turn) {
  if (librdkafka_) return librdkafka_->close(*this, turn);
  if (closed_ || call_.kind == ApplicationCall::Kind::close) return;
  if (listener_) {  // the listener's thread is the one that closes
    if (listener_->outer && listener_->outer->kind == ApplicationCall::Kind::close) return;
    listener_->closes = true;
    return;
  }
  if (call_.kind == ApplicationCall::Kind::poll) end_poll({}, {}, turn);
  if (call_.kind == ApplicationCall::Kind::commit_sync)
    end_commit({ErrorCode::REQUEST_TIMED_OUT, "WakeupException"}, turn);
  if (call_.kind == ApplicationCall::Kind::offsets_for_times || call_.kind == ApplicationCall::Kind::heartbeat)
    end_call({ErrorCode::REQUEST_TIMED_OUT, "WakeupException"}, turn);
  const bool commit = config_.enable_auto_commit && has_group();
  enter(ApplicationCall::Kind::close, commit ? Stage::commit : Stage::begin,
        std::min(consumer::kCloseTimeout, config_.client.request_timeout), turn);
  call_.offsets = subscriptions_.all_consumed();
  run(turn);
}

// --- views ----------------------------------------------------------------------------------------------------------

Offset Consumer::position(TopicPartition tp) const {
  const PartitionState* partition = subscriptions_.find(tp);
  return partition == nullptr ? Offset{} : partition->position.offset;
}

bool Consumer::awaits_position(TopicPartition tp) const {
  const PartitionState* partition = subscriptions_.find(tp);
  return partition != nullptr && !partition->position.offset.known();
}

Offset Consumer::offset_to_commit(TopicPartition tp) const {
  return librdkafka_ ? librdkafka_->offsets().uncommitted(tp) : position(tp);
}

bool Consumer::has_fetched(TopicPartition tp, Offset offset) const {
  return librdkafka_ ? librdkafka_->prefetcher().has_fetched(tp, offset) : fetcher_.has_fetched(tp, offset);
}

std::vector<PayloadId> Consumer::fetched() const {
  std::vector<PayloadId> all;
  transport_.add_unread(all);
  fetcher_.add_buffered(all);
  if (librdkafka_) librdkafka_->prefetcher().queue().add_payloads(all);
  return all;
}

BrokerId Consumer::reads_from(TopicPartition tp) const {
  const PartitionState* partition = subscriptions_.find(tp);
  return partition == nullptr ? BrokerId{} : partition->reads_from();
}

std::optional<std::int64_t> Consumer::records_lag(TopicPartition tp) const {
  const PartitionState* partition = subscriptions_.find(tp);
  if (partition == nullptr || partition->recorded_lag < 0) return std::nullopt;
  return partition->recorded_lag;
}

std::optional<std::int64_t> Consumer::current_lag(TopicPartition tp) const {
  const PartitionState* partition = subscriptions_.find(tp);
  if (partition == nullptr || !partition->high_watermark.known() || !partition->position.offset.known())
    return std::nullopt;
  return partition->high_watermark - partition->position.offset;
}

const consumer::MemberIdentity& Consumer::identity() const {
  return network_thread_ ? network_thread_->membership().identity() : member_.identity();
}

const consumer::MemberIdentity& Consumer::group_metadata() const {
  return network_thread_ ? network_thread_->membership().group_metadata() : member_.group_metadata();
}

bool Consumer::membership_settled() const {
  if (librdkafka_ && librdkafka_->in_rebalance()) return false;
  if (!network_thread_) return member_.settled();
  return network_thread_->membership().state() == consumer::MembershipState::stable;
}

consumer::MembershipStatus Consumer::membership_status() const {
  INVARIANT(network_thread_, "only the consumer protocol has this status");
  consumer::MembershipStatus status = network_thread_->membership().status();
  if (listener_) status.wait = consumer::MembershipWait::listener;
  if (!lookup_.coordinator.known()) status.next_heartbeat = kNever;
  return status;
}

const std::vector<TopicPartition>& Consumer::received_assignment() const {
  INVARIANT(network_thread_, "only the consumer protocol keeps a received assignment");
  return network_thread_->membership().received_assignment();
}

consumer::JoinStep Consumer::background_step() const {
  if (librdkafka_ && librdkafka_->awaits_poll()) return consumer::JoinStep::sync;
  if (librdkafka_ && librdkafka_->awaits_commits()) return consumer::JoinStep::commit;
  if (!network_thread_) return member_.step();
  const consumer::ConsumerMembership& membership = network_thread_->membership();
  if (membership.state() == consumer::MembershipState::joining) return consumer::JoinStep::join;
  if (membership.state() != consumer::MembershipState::reconciling) return consumer::JoinStep::none;
  return membership.awaits_commit() ? consumer::JoinStep::commit : consumer::JoinStep::sync;
}

}  // namespace kafkasim::core
