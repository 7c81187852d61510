// The loop of librdkafka's background threads, the search for the coordinator, and OffsetFetch (L-26).
#include <algorithm>
#include <type_traits>
#include <utility>

#include "core/client/consumer/librdkafka/host.hpp"
#include "core/client/consumer/network_thread.hpp"

namespace kafkasim::core {

using consumer::Link;

namespace {

constexpr Duration kCoordinatorLookupInterval = 500ms;   // while the coordinator is unknown
constexpr Duration kLookupIntervalWhileConnecting = 1s;  // while it is known but not connected

ErrorCode error_of_outcome(const consumer::Outcome& outcome) {
  const Response* response = get_if<Response>(&outcome.result);
  if (response == nullptr) return get<ErrorCode>(outcome.result);
  return response->visit([](const auto& message) {
    if constexpr (requires { ErrorCode{message.error}; })
      return message.error;
    else
      return ErrorCode::NONE;
  });
}

template <class... Requests>
bool is_one_of(const Request& request) {
  return (holds_alternative<Requests>(request) || ...);
}

void set_timer(TimerKind kind, Instant time, Instant& armed, Turn& turn) {
  if (std::exchange(armed, time) != time) turn.out.timer({kind, 0}, time);
}

}  // namespace

void Consumer::Librdkafka::start(Consumer& self, Turn& turn) {
  const ConsumerConfig& config = self.config_;
  if (config.enable_auto_commit && config.auto_commit_interval > Duration{} && self.has_group())
    next_commit_ = later(turn.now, config.auto_commit_interval);
  last_poll_ = turn.now;
  prefetcher_.assign(self.subscriptions_);
  wake(self, turn);
}

void Consumer::Librdkafka::wake(Consumer& self, Turn& turn) {
  next_pass_ = Instant::min();
  run(self, turn);
}

void Consumer::Librdkafka::run(Consumer& self, Turn& turn) {
  while (!self.closed_) {
    if (running_ && !self.listener_) end_callback(self, turn);
    if (turn.now >= next_pass_)
      run_background(self, turn);
    else if (!step(self, turn))
      break;
  }
  if (self.closed_) return;
  const bool waits = self.in_call() && self.call_.deadline > turn.now;
  set_timer(TimerKind::poll, waits ? self.call_.deadline : kNever, self.armed_call_, turn);
  set_timer(TimerKind::heartbeat_thread, next_pass_, self.armed_heartbeat_, turn);
}

bool Consumer::Librdkafka::is_due(Instant time, const Turn& turn) {
  if (time > turn.now) next_pass_ = std::min(next_pass_, time);
  return time <= turn.now;
}

consumer::PrefetchContext Consumer::Librdkafka::prefetch_context(Consumer& self, Turn& turn) {
  return {self.config_, self.subscriptions_, self.metadata_, self.transport_, errors_, turn};
}

/// One pass. A step that makes an earlier step possible asks for another pass by setting `next_pass_` to the past.
void Consumer::Librdkafka::run_background(Consumer& self, Turn& turn) {
  consumer::Transport& transport = self.transport_;
  transport.pump(self.metadata_, turn);
  transport.take_outcomes([&](consumer::Outcome& outcome) { on_outcome(self, outcome, turn); });
  next_pass_ = kNever;
  if (self.has_group()) {
    find_coordinator(self, turn);
    send_commits(self, turn);
    serve_group(self, turn);
  }
  if (!suspended_) {
    fetch_committed(self, turn);
    const bool polls = self.call_.kind == consumer::ApplicationCall::Kind::poll;
    is_due(prefetcher_.send_requests(polls ? self.config_.max_poll_records - 1 : 0, prefetch_context(self, turn)),
           turn);
  }
  transport.pump(self.metadata_, turn);
  if (transport.has_arrivals()) next_pass_ = Instant::min();
  if (next_pass_ > turn.now) next_pass_ = transport.next_deadline(self.metadata_, turn.now, next_pass_);
}

void Consumer::Librdkafka::on_outcome(Consumer& self, consumer::Outcome& outcome, Turn& turn) {
  const consumer::PendingRequest& sent = outcome.request;
  const Request& request = sent.request;
  Response* response = get_if<Response>(&outcome.result);
  if (is_one_of<FetchRequest>(request)) return prefetcher_.on_outcome(sent, response, prefetch_context(self, turn));
  if (is_one_of<ListOffsetsRequest>(request) && sent.context.call >= 0)  // offsets_for_times()
    return self.on_other_outcome(std::move(outcome), turn);
  if (response != nullptr) self.note_errors(*response, turn);
  const ErrorCode error = error_of_outcome(outcome);
  if (is_one_of<ListOffsetsRequest, OffsetForLeaderEpochRequest>(request)) {
    prefetcher_.on_outcome(sent, response, prefetch_context(self, turn));
  } else if (is_one_of<FindCoordinatorRequest>(request)) {
    on_coordinator_found(self, error, response, turn);
  } else if (is_one_of<OffsetCommitRequest>(request)) {
    on_commit_response(self, sent, error, turn);
  } else if (is_one_of<OffsetFetchRequest>(request)) {
    if (sent.context.lookup == offset_fetch_) on_committed(self, error, response, turn);
  } else if (is_one_of<JoinGroupRequest, SyncGroupRequest, HeartbeatRequest>(request)) {
    on_classic_response(self, sent, error, response, turn);
  } else if (is_one_of<ConsumerGroupHeartbeatRequest>(request)) {
    Host host{self, turn};
    self.network_thread_->membership().on_heartbeat_response(sent.context.lookup, error,
                                                             get_if<ConsumerGroupHeartbeatResponse>(response), host);
    if (error != ErrorCode::NONE) next_heartbeat_ = later(turn.now, self.config_.client.retry_backoff);
  }
}

bool Consumer::Librdkafka::coordinator_up(const Consumer& self) {
  return self.lookup_.coordinator.known() && self.transport_.connected(Link::coordinator, self.lookup_.coordinator);
}

void Consumer::Librdkafka::doubt_coordinator(ErrorCode error) {
  if (error == ErrorCode::NOT_COORDINATOR || error == ErrorCode::COORDINATOR_NOT_AVAILABLE ||
      error == ErrorCode::NETWORK_EXCEPTION)
    doubts_coordinator_ = true;
}

/// The client keeps connecting to a coordinator that it has lost until a lookup names another one or none.
void Consumer::Librdkafka::find_coordinator(Consumer& self, Turn& turn) {
  if (coordinator_up(self) && !doubts_coordinator_) return;
  consumer::Transport& transport = self.transport_;
  const BrokerId coordinator = self.lookup_.coordinator;
  if (coordinator.known()) {
    transport.try_connect(Link::coordinator, coordinator, turn);
    is_due(transport.network(Link::coordinator).may_connect_at(coordinator, turn.now), turn);
  } else if (lookups_in_flight_ > 0) {
    return;
  }
  if (!is_due(next_lookup_, turn)) return;
  const std::optional<NodeId> node = transport.least_loaded(self.metadata_.nodes(), turn);
  const Instant next = turn.now + (coordinator.known() ? kLookupIntervalWhileConnecting : kCoordinatorLookupInterval);
  is_due(next, turn);
  if (!node) return;
  if (!transport.connected(Link::data, *node)) return transport.try_connect(Link::data, *node, turn);
  transport.send(Link::data, *node, FindCoordinatorRequest{self.group_}, self.config_.client.request_timeout, {}, turn);
  ++lookups_in_flight_;
  doubts_coordinator_ = false;
  next_lookup_ = next;
}

void Consumer::Librdkafka::on_coordinator_found(Consumer& self, ErrorCode error, const Response* response, Turn& turn) {
  --lookups_in_flight_;
  if (response == nullptr) return;
  const BrokerId named = error == ErrorCode::NONE ? get<FindCoordinatorResponse>(*response).node : BrokerId{};
  if (named == self.lookup_.coordinator) return;
  self.mark_coordinator_unknown(false, turn);
  self.lookup_.coordinator = named;
  if (!named.known()) return;
  last_coordinator_ = named;
  next_lookup_ = turn.now + kCoordinatorLookupInterval;
}

/// New partitions wait for the commits in progress, which may concern them.
void Consumer::Librdkafka::fetch_committed(Consumer& self, Turn& turn) {
  if (offset_fetch_ != 0 || has_commits()) return;
  std::vector<TopicPartition> partitions = prefetcher_.uninitialized();
  if (partitions.empty()) return;
  if (!self.has_group()) {
    for (const TopicPartition tp : partitions) prefetcher_.start_at(tp, {}, {}, prefetch_context(self, turn));
    return;
  }
  if (!coordinator_up(self) || !is_due(next_offset_fetch_, turn)) return;
  OffsetFetchRequest request{self.group_, std::move(partitions)};
  if (self.protocol() == GroupProtocol::consumer && self.generation().known()) {
    request.member_id = self.member_id();
    request.member_epoch = self.generation().value();
  }
  consumer::RequestContext context;
  context.lookup = offset_fetch_ = ++last_request_;
  self.send_to_coordinator(std::move(request), self.config_.client.request_timeout, std::move(context), turn);
}

void Consumer::Librdkafka::on_committed(Consumer& self, ErrorCode error, const Response* response, Turn& turn) {
  offset_fetch_ = 0;
  if (error != ErrorCode::NONE) {
    doubt_coordinator(error);
    next_offset_fetch_ = later(turn.now, std::max<Duration>(self.config_.client.retry_backoff, 1ms));
    return;
  }
  for (const OffsetFetchResponse::Partition& found : get<OffsetFetchResponse>(*response).partitions) {
    offsets_.on_committed({found.partition, found.offset, found.leader_epoch});
    prefetcher_.start_at(found.partition, found.offset, found.leader_epoch, prefetch_context(self, turn));
  }
}

}  // namespace kafkasim::core
