// When librdkafka joins and sends heartbeats in the classic protocol, and its own session timeout (L-37, L-38, L-42).
// ClassicMembership builds the requests of a join and computes the leader's assignment.
#include <algorithm>
#include <utility>

#include "core/client/consumer/librdkafka/host.hpp"

namespace kafkasim::core {

using consumer::JoinStep;
using consumer::MemberState;

namespace {

// From one JoinGroup request to the next one, after a lost connection and after an error of the coordinator.
constexpr Duration kJoinInterval = 1s;
constexpr Duration kJoinIntervalAfterError = 2s;

std::vector<std::int32_t> partition_counts(const ClientMetadata& metadata, const std::vector<TopicId>& topics) {
  std::vector<std::int32_t> counts;
  counts.reserve(topics.size());
  for (const TopicId topic : topics) counts.push_back(metadata.partition_count(topic));
  return counts;
}

}  // namespace

void Consumer::Librdkafka::serve_classic(Consumer& self, Turn& turn) {
  consumer::ClassicMembership& member = self.member_;
  Host host{self, turn};
  member.after_network(host);
  check_metadata(self, turn);
  if (!in_rebalance() && member.settled()) check_session(self, turn);
  if (!callback_ && !running_ && member.state() == MemberState::unjoined && !self.subscriptions_.order().empty())
    queue_callback(self, {self.subscriptions_.sorted(), true, std::nullopt, {}});
  if (!in_rebalance() && !poll_interval_exceeded_ && !self.listener_) join(self, turn);

  if (member.state() != MemberState::stable || awaits_commits_ || heartbeat_in_flight_ || !coordinator_up(self)) return;
  if (!is_due(next_heartbeat_, turn)) return;
  const ConsumerConfig& config = self.config_;
  heartbeat_in_flight_ = true;
  next_heartbeat_ = later(turn.now, config.heartbeat_interval);
  host.ask_coordinator(HeartbeatRequest{self.group_, self.generation(), self.member_id(), config.group_instance_id},
                       config.session_timeout);
}

/// The Java consumer keeps its partitions here. librdkafka assumes that the coordinator has removed it (L-37).
void Consumer::Librdkafka::check_session(Consumer& self, Turn& turn) {
  if (!is_due(session_deadline_, turn)) return;
  turn.out.note(Decided{.decision = Decision::client_session_expired,
                        .broker = last_coordinator_,
                        .limit = nanoseconds(self.config_.session_timeout)});
  self.member_.reset(true);
}

/// Every member joins again when a subscribed topic changes, not only the group leader (L-42).
void Consumer::Librdkafka::check_metadata(Consumer& self, Turn& turn) {
  if (seen_topics_ != self.topics_) {
    seen_topics_ = self.topics_;
    if (!self.matching_ && self.metadata_.stale(turn.now)) awaited_metadata_ = self.metadata_.version();
  }
  if (in_rebalance() || self.member_.rejoin_needed_or_pending(self.topics_)) return;
  if (joined_partitions_ == partition_counts(self.metadata_, self.topics_)) return;
  turn.out.note(Decided{Decision::rejoin_for_metadata});
  self.member_.request_rejoin();
}

void Consumer::Librdkafka::join(Consumer& self, Turn& turn) {
  if (self.metadata_.version() <= awaited_metadata_ || !is_due(next_join_, turn)) return;
  Host host{self, turn};
  const bool was_joining = self.member_.step() != JoinStep::none;
  consumer::Upkeep next = self.member_.upkeep(host);
  if (!was_joining && self.member_.step() != JoinStep::none)
    joined_partitions_ = partition_counts(self.metadata_, self.topics_);
  if (next.change) return queue_callback(self, std::move(*next.change));
  if (next.thrown.error == ErrorCode::FENCED_INSTANCE_ID) return fail(self, next.thrown.error, turn);
  if (next.thrown) errors_.push_back({next.thrown.error, librdkafka_name(next.thrown.error)});
  if (was_joining && self.member_.step() == JoinStep::none) next_pass_ = Instant::min();  // the next attempt
}

void Consumer::Librdkafka::on_classic_response(Consumer& self, const consumer::PendingRequest& request, ErrorCode error,
                                               Response* response, Turn& turn) {
  const Instant session_end = later(turn.now, self.config_.session_timeout);
  if (holds_alternative<HeartbeatRequest>(request.request)) {
    heartbeat_in_flight_ = false;
    doubt_coordinator(error);
    if (self.member_.changed_since(request) || self.member_.state() != MemberState::stable) return;
    if (error == ErrorCode::NONE || error == ErrorCode::REBALANCE_IN_PROGRESS) session_deadline_ = session_end;
    if (error == ErrorCode::REBALANCE_IN_PROGRESS) {
      self.member_.request_rejoin();
      const auto is_missing = [&self](TopicId topic) { return !self.metadata_.knows(topic); };
      if (!self.matching_ && std::ranges::any_of(self.topics_, is_missing)) {
        self.metadata_.ask_at_once();  // L-47
        awaited_metadata_ = self.metadata_.version();
      }
    }
    return on_membership_error(self, request, error, turn);
  }
  if (error == ErrorCode::FENCED_INSTANCE_ID) return fail(self, error, turn);
  Host host{self, turn};
  self.member_.on_reply(request, error, response, host);
  if (error == ErrorCode::NONE) session_deadline_ = session_end;
  const bool failed = error != ErrorCode::NONE && error != ErrorCode::MEMBER_ID_REQUIRED;
  if (failed && holds_alternative<JoinGroupRequest>(request.request))
    next_join_ = request.created + (response == nullptr ? kJoinInterval : kJoinIntervalAfterError);
}

/// The response to a heartbeat or a commit may say that the membership has ended.
void Consumer::Librdkafka::on_membership_error(Consumer& self, const consumer::PendingRequest& request, ErrorCode error,
                                               Turn& turn) {
  if (error == ErrorCode::FENCED_INSTANCE_ID) return fail(self, error, turn);
  if (self.member_.changed_since(request) || self.member_.state() != MemberState::stable) return;
  if (error == ErrorCode::UNKNOWN_MEMBER_ID || error == ErrorCode::ILLEGAL_GENERATION)
    self.member_.on_removed(error == ErrorCode::UNKNOWN_MEMBER_ID, turn);
}

}  // namespace kafkasim::core
