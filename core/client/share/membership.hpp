// A share consumer's membership in its group: coordinator lookup, heartbeats and the assignment (R5.71).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/base/fields.hpp"
#include "core/client/share/network.hpp"

namespace kafkasim::core::share {

class Membership {
 public:
  Membership(GroupId group, std::string client_id) : group_{group}, client_id_{std::move(client_id)} {}

  /// Generates the member id, which lasts as long as the process.
  void start(Instant now) { member_id_ = client_id_ + '-' + std::to_string(nanoseconds(now)); }
  void subscribe(std::vector<TopicId> topics);
  /// Sends the heartbeat that leaves, if the consumer is a member and knows its coordinator.
  void unsubscribe(const Network& network);
  /// The application is inside poll(). Only then does the consumer join, or give up partitions.
  void on_poll(const Network& network);

  /// Sends the requests that are due.
  void run(const Network& network);
  /// When run() must be called if nothing else happens.
  Instant next_deadline() const;
  void on_response(const FindCoordinatorResponse& response, const Network& network);
  void on_response(const ShareGroupHeartbeatRequest& request, const ShareGroupHeartbeatResponse& response,
                   const Network& network);
  /// Returns a fatal error once, for poll() to throw. The consumer never joins again after it.
  ErrorCode take_error() { return std::exchange(error_, ErrorCode::NONE); }

  ShareSessionHeader session_header(std::int32_t epoch) const { return {group_, epoch, member_id_, client_id_}; }
  const std::vector<TopicId>& subscription() const { return subscription_; }
  const std::vector<TopicPartition>& assignment() const { return assignment_; }
  std::int32_t epoch() const { return epoch_; }
  /// The heartbeat that leaves has no result yet.
  bool leaving() const { return leaves_in_flight_ > 0; }

  friend bool operator==(const Membership&, const Membership&) = default;
  FIELDS(group_, client_id_, member_id_, subscription_, state_, epoch_, assignment_, target_, error_, coordinator_,
         lookup_at_, lookup_failures_, heartbeat_at_, heartbeat_interval_, heartbeat_failures_, heartbeat_in_flight_,
         ignores_response_, subscription_sent_, leaves_in_flight_, poll_deadline_)

 private:
  enum class State : std::uint8_t { outside, joining, member, failed };

  bool sends_heartbeats() const { return state_ == State::joining || state_ == State::member; }
  void find_coordinator(const Network& network);
  void send_heartbeat(const Network& network);
  void on_heartbeat_error(ErrorCode error, const Network& network);
  void reconcile(bool may_revoke, Turn& turn);
  void leave(ShareAssignmentChanged::Reason reason, const Network& network);
  void lose_membership(State next, ShareAssignmentChanged::Reason reason, Turn& turn);

  GroupId group_;
  std::string client_id_;
  std::string member_id_;
  std::vector<TopicId> subscription_;  // ascending
  State state_ = State::outside;
  std::int32_t epoch_ = kInitialShareEpoch;
  std::vector<TopicPartition> assignment_;
  std::optional<std::vector<TopicPartition>> target_;  // received, and not applied yet
  ErrorCode error_ = ErrorCode::NONE;

  BrokerId coordinator_;
  Instant lookup_at_ = Instant::min();  // kNever while a lookup is in flight
  std::int32_t lookup_failures_ = 0;

  Instant heartbeat_at_ = Instant::min();
  Duration heartbeat_interval_{};
  std::int32_t heartbeat_failures_ = 0;
  bool heartbeat_in_flight_ = false;
  bool ignores_response_ = false;  // the consumer has left since it sent the heartbeat that is in flight
  bool subscription_sent_ = false;
  std::int32_t leaves_in_flight_ = 0;
  Instant poll_deadline_ = kNever;
};

}  // namespace kafkasim::core::share
