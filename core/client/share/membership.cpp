#include "core/client/share/membership.hpp"

#include <algorithm>

namespace kafkasim::core::share {

using AssignmentReason = ShareAssignmentChanged::Reason;

void Membership::subscribe(std::vector<TopicId> topics) {
  std::ranges::sort(topics);
  topics.erase(std::ranges::unique(topics).begin(), topics.end());
  subscription_sent_ = subscription_sent_ && topics == subscription_;
  subscription_ = std::move(topics);
}

void Membership::unsubscribe(const Network& network) {
  subscription_.clear();
  if (sends_heartbeats()) leave(AssignmentReason::left, network);
}

void Membership::on_poll(const Network& network) {
  poll_deadline_ = later(network.turn.now, network.config.max_poll_interval);
  if (state_ == State::outside && !subscription_.empty()) {
    state_ = State::joining;
    heartbeat_at_ = network.turn.now;
  }
  reconcile(true, network.turn);
}

void Membership::run(const Network& network) {
  const Instant now = network.turn.now;
  if (!coordinator_.known()) return find_coordinator(network);
  if (!sends_heartbeats()) return;
  // No timer is set for this deadline: the network thread notices it when it next wakes up.
  if (now > poll_deadline_) return leave(AssignmentReason::poll_interval_exceeded, network);
  if (!heartbeat_in_flight_ && now >= heartbeat_at_) send_heartbeat(network);
}

Instant Membership::next_deadline() const {
  if (!coordinator_.known()) return lookup_at_;
  return sends_heartbeats() && !heartbeat_in_flight_ ? heartbeat_at_ : kNever;
}

void Membership::find_coordinator(const Network& network) {
  if (network.turn.now < lookup_at_) return;
  const std::optional<NodeId> node = network.transport.least_loaded(network.metadata.nodes(), network.turn);
  lookup_at_ = node ? kNever : later(network.turn.now, std::max<Duration>(network.config.client.retry_backoff, 1ms));
  if (node) network.send(consumer::Link::data, *node, FindCoordinatorRequest{group_});
}

void Membership::on_response(const FindCoordinatorResponse& response, const Network& network) {
  const bool found = response.error == ErrorCode::NONE;
  if (found) coordinator_ = response.node;
  if (is_authorization_error(response.error)) network.metadata.report(response.error);
  lookup_at_ = std::max(network.retry_time(found ? 0 : lookup_failures_), network.turn.now + 1ms);
  lookup_failures_ = found ? 0 : lookup_failures_ + 1;
}

void Membership::send_heartbeat(const Network& network) {
  ShareGroupHeartbeatRequest request{group_, member_id_, client_id_, epoch_};
  if (!std::exchange(subscription_sent_, true) || state_ == State::joining) request.subscription = subscription_;
  heartbeat_in_flight_ = true;
  heartbeat_at_ = later(network.turn.now, heartbeat_interval_);
  network.send(consumer::Link::coordinator, coordinator_, std::move(request));
}

void Membership::on_response(const ShareGroupHeartbeatRequest& request, const ShareGroupHeartbeatResponse& response,
                             const Network& network) {
  if (request.member_epoch == kFinalShareEpoch) {
    --leaves_in_flight_;
    return;
  }
  heartbeat_in_flight_ = false;
  if (std::exchange(ignores_response_, false)) return;
  if (response.error != ErrorCode::NONE) return on_heartbeat_error(response.error, network);
  heartbeat_failures_ = 0;
  if (std::exchange(heartbeat_interval_, response.heartbeat_interval) != response.heartbeat_interval)
    heartbeat_at_ = later(network.turn.now, heartbeat_interval_);
  epoch_ = response.member_epoch;
  const bool joined = std::exchange(state_, State::member) == State::joining;
  if (!response.assignment) return;
  target_ = response.assignment;
  if (!joined && target_ == assignment_) target_.reset();
  reconcile(false, network.turn);
}

void Membership::on_heartbeat_error(ErrorCode error, const Network& network) {
  Turn& turn = network.turn;
  subscription_sent_ = false;
  heartbeat_at_ = turn.now;
  if (error == ErrorCode::NOT_COORDINATOR || error == ErrorCode::COORDINATOR_NOT_AVAILABLE) {
    coordinator_ = {};
  } else if (error == ErrorCode::FENCED_MEMBER_EPOCH || error == ErrorCode::UNKNOWN_MEMBER_ID) {
    lose_membership(State::joining, AssignmentReason::fenced, turn);
  } else if (retriable(error)) {
    if (error == ErrorCode::NETWORK_EXCEPTION) coordinator_ = {};
    heartbeat_at_ = network.retry_time(heartbeat_failures_++);
  } else {
    error_ = error;
    lose_membership(State::failed, AssignmentReason::fenced, turn);
  }
}

// The member acknowledges a new assignment with a heartbeat at once.
void Membership::reconcile(bool may_revoke, Turn& turn) {
  if (!target_) return;
  if (!may_revoke && !std::ranges::includes(*target_, assignment_)) return;
  assignment_ = *std::exchange(target_, std::nullopt);
  heartbeat_at_ = turn.now;
  turn.out.note(ShareAssignmentChanged{epoch_, assignment_});
}

void Membership::leave(ShareAssignmentChanged::Reason reason, const Network& network) {
  ignores_response_ = heartbeat_in_flight_;
  if (coordinator_.known()) {
    ++leaves_in_flight_;
    network.send(consumer::Link::coordinator, coordinator_,
                 ShareGroupHeartbeatRequest{group_, member_id_, client_id_, kFinalShareEpoch});
  }
  lose_membership(State::outside, reason, network.turn);
}

void Membership::lose_membership(State next, ShareAssignmentChanged::Reason reason, Turn& turn) {
  if (state_ == State::member) turn.out.note(ShareAssignmentChanged{kInitialShareEpoch, {}, reason});
  state_ = next;
  epoch_ = kInitialShareEpoch;
  assignment_.clear();
  target_.reset();
}

}  // namespace kafkasim::core::share
