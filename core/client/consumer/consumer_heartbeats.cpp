// ConsumerGroupHeartbeat in the member: when it is sent, what it carries, and what its response does (C-59, C-60, C-67
// to C-69).

#include "core/client/consumer/consumer_membership.hpp"
#include "core/network/exponential_backoff.hpp"

namespace kafkasim::core::consumer {

bool ConsumerMembership::sends_heartbeats() const {
  return state_ != MembershipState::unsubscribed && state_ != MembershipState::fenced &&
         state_ != MembershipState::stale && state_ != MembershipState::fatal;
}

/// These heartbeats wait neither for the interval nor for a backoff (C-60).
bool ConsumerMembership::heartbeat_is_urgent() const {
  if (state_ == MembershipState::leaving) return true;
  return !heartbeat_.in_flight && (state_ == MembershipState::joining || state_ == MembershipState::acknowledging);
}

Instant ConsumerMembership::heartbeat_due() const {
  return sends_heartbeats() && !heartbeat_.in_flight ? heartbeat_.due : kNever;
}

void ConsumerMembership::skip_heartbeat() {
  if (state_ == MembershipState::leaving) state_ = MembershipState::unsubscribed;
}

std::optional<ConsumerGroupHeartbeatRequest> ConsumerMembership::next_heartbeat(MembershipHost& host) {
  if (!sends_heartbeats()) return std::nullopt;
  const Instant now = host.turn.now;
  if (now >= poll_deadline_ && state_ != MembershipState::prepare_leaving && state_ != MembershipState::leaving) {
    host.turn.out.note(Decided{.decision = Decision::poll_interval_exceeded,
                               .limit = nanoseconds(host.config.max_poll_interval),
                               .two_polls = now - latest_poll_ < host.config.max_poll_interval});
    poll_interval_exceeded_ = true;
    begin_leaving(host.config);
  }
  if (!heartbeat_is_urgent() && now < heartbeat_due()) return std::nullopt;
  ConsumerGroupHeartbeatRequest request = heartbeat_request(host);
  ++heartbeat_.number;
  heartbeat_.due = later(now, heartbeat_.interval);
  heartbeat_.in_flight = state_ != MembershipState::leaving;  // nothing depends on the response to a leave
  if (state_ == MembershipState::acknowledging)
    state_ = received_ == current_ ? MembershipState::stable : MembershipState::reconciling;
  else if (state_ == MembershipState::leaving && poll_interval_exceeded_)
    lose_partitions(MembershipState::stale, host);
  else if (state_ == MembershipState::leaving)
    state_ = MembershipState::unsubscribed;
  return request;
}

/// A join and the first heartbeat after a failure carry all fields. The others carry only those that have changed.
ConsumerGroupHeartbeatRequest ConsumerMembership::heartbeat_request(MembershipHost& host) {
  const ConsumerConfig& config = host.config;
  const bool joins = state_ == MembershipState::joining;
  ConsumerGroupHeartbeatRequest request{host.group, identity_.member_id, epoch_, host.client_id,
                                        config.group_instance_id};
  if (joins && !config.client_rack.empty()) request.rack = config.client_rack;
  if (joins || !heartbeat_.sent_settings) {
    heartbeat_.sent_settings = true;
    request.rebalance_timeout = config.max_poll_interval;
    if (!config.group_remote_assignor.empty()) request.server_assignor = config.group_remote_assignor;
    if (host.matching) request.pattern = TopicPattern{pattern_, *host.matching};
    if (!host.matching && !pattern_.empty()) request.pattern = TopicPattern{};  // it had a pattern before
  }
  const std::vector<TopicId> none;
  const std::vector<TopicId>& topics = host.matching ? none : host.topics;
  if (joins || !heartbeat_.topics || !same_topics(*heartbeat_.topics, topics))
    request.topics = heartbeat_.topics = topics;
  if (joins || heartbeat_.owned != current_) {
    heartbeat_.owned = current_;
    request.owned = current_.partitions;
  }
  return request;
}

void ConsumerMembership::on_heartbeat_response(std::int64_t number, ErrorCode error,
                                               const ConsumerGroupHeartbeatResponse* response, MembershipHost& host) {
  host.doubt_coordinator(error);
  if (number != heartbeat_.number || !heartbeat_.in_flight) return;
  heartbeat_.in_flight = false;
  if (response == nullptr || error != ErrorCode::NONE) return on_heartbeat_error(error, host);
  heartbeat_.failures = 0;
  if (std::exchange(heartbeat_.interval, response->heartbeat_interval) != response->heartbeat_interval)
    heartbeat_.due = later(host.turn.now, heartbeat_.interval);
  if (!sends_heartbeats()) return;
  set_epoch(response->member_epoch);
  if (response->assignment && state_ != MembershipState::prepare_leaving) receive_assignment(*response->assignment);
}

void ConsumerMembership::on_heartbeat_error(ErrorCode error, MembershipHost& host) {
  heartbeat_.sent_settings = false;
  heartbeat_.topics.reset();
  heartbeat_.owned.reset();
  heartbeat_.due = host.turn.now;
  switch (error) {
    case ErrorCode::NOT_COORDINATOR:
    case ErrorCode::COORDINATOR_NOT_AVAILABLE:  // the next heartbeat follows the lookup at once
      heartbeat_.failures = 0;
      return;
    case ErrorCode::NETWORK_EXCEPTION:
    case ErrorCode::REQUEST_TIMED_OUT:
    case ErrorCode::COORDINATOR_LOAD_IN_PROGRESS: {
      const ExponentialBackoff backoff{host.config.client.retry_backoff, host.config.client.retry_backoff_max};
      heartbeat_.due = later(host.turn.now, backoff.draw(heartbeat_.failures++, host.turn));
      return;
    }
    case ErrorCode::FENCED_MEMBER_EPOCH:
    case ErrorCode::UNKNOWN_MEMBER_ID:  // C-67
      heartbeat_.failures = 0;
      error_ = error;
      set_epoch(kJoinEpoch);
      if (state_ == MembershipState::prepare_leaving) {
        state_ = MembershipState::unsubscribed;
        return;
      }
      host.turn.out.note(Decided{.decision = Decision::rejoin_after_removal, .error = error});
      return lose_partitions(MembershipState::fenced, host);
    default:  // one poll() throws the error, and later ones return no records (C-69)
      error_ = error;
      identity_.generation = Generation{};
      if (std::exchange(state_, MembershipState::fatal) == MembershipState::prepare_leaving) return;
      events_.push_back(MembershipEvent::error);
      lose_partitions(MembershipState::fatal, host);
  }
}

}  // namespace kafkasim::core::consumer
