// The states of a member of the consumer protocol, and the reconciliation of its assignment (C-63, C-67, C-68).
#include "core/client/consumer/consumer_membership.hpp"

#include <algorithm>
#include <iterator>
#include <ranges>
#include <set>
#include <string_view>

#include "core/base/invariant.hpp"

namespace kafkasim::core::consumer {
namespace {

/// Both arguments are sorted.
Assignment difference(const Assignment& from, const Assignment& others) {
  Assignment rest;
  std::ranges::set_difference(from, others, std::back_inserter(rest));
  return rest;
}

/// The member generates its id once, as 128 random bits in Base64 (KIP-1082). The assignors order members by it.
MemberId random_member_id(Turn& turn) {
  constexpr std::string_view kDigits = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
  constexpr std::size_t kLength = 22;
  constexpr std::size_t kDigitsPerWord = 10;
  MemberId id;
  std::uint64_t bits = 0;
  for (std::size_t i = 0; i < kLength; ++i) {
    if (i % kDigitsPerWord == 0) bits = turn.choices.word(Choice::group_leader);
    id += kDigits[bits % kDigits.size()];
    bits /= kDigits.size();
  }
  return id;
}

}  // namespace

void ConsumerMembership::on_poll(MembershipHost& host) {
  latest_poll_ = host.turn.now;
  poll_deadline_ = later(host.turn.now, host.config.max_poll_interval);
  poll_interval_exceeded_ = false;
  if (identity_.member_id.empty()) identity_.member_id = random_member_id(host.turn);
  if (state_ == MembershipState::unsubscribed || (state_ == MembershipState::stale && !releases_partitions_)) join();
  if (!host.matching && subscription_ != host.topics) stop_unsubscribed_topics(host);
}

void ConsumerMembership::on_poll_without_notification(MembershipHost& host) {
  latest_poll_ = host.turn.now;
  if (!host.matching && subscription_ != host.topics) stop_unsubscribed_topics(host);
}

/// The partitions of a topic that the application no longer subscribes to are not fetched until they are revoked.
void ConsumerMembership::stop_unsubscribed_topics(MembershipHost& host) {
  subscription_ = host.topics;
  if (releases_partitions_) return;
  const std::set<TopicId> topics{std::from_range, host.topics};
  for (const TopicPartition tp : host.subscriptions.order()) {
    const bool revoked = reconciliation_ && std::ranges::binary_search(reconciliation_->revoked, tp);
    host.subscriptions.find(tp)->pending_revocation = revoked || !topics.contains(tp.topic);
  }
}

void ConsumerMembership::join() {
  state_ = MembershipState::joining;
  set_epoch(kJoinEpoch);
  received_ = {};
  current_ = {};
  error_ = ErrorCode::NONE;
}

void ConsumerMembership::set_epoch(std::int32_t epoch) {
  epoch_ = epoch;
  identity_.generation = epoch > 0 ? Generation{epoch} : Generation{};
  if (epoch > 0) group_metadata_ = identity_;
}

bool ConsumerMembership::prepare_leaving() {
  const bool lost = !identity_.generation.known();
  events_.clear();
  reconciliation_.reset();
  releases_partitions_ = false;
  if (sends_heartbeats())
    state_ = MembershipState::prepare_leaving;
  else if (state_ != MembershipState::fatal)
    state_ = MembershipState::unsubscribed;
  return lost;
}

void ConsumerMembership::leave(const ConsumerConfig& config) {
  poll_interval_exceeded_ = false;
  group_metadata_ = {};
  if (state_ == MembershipState::prepare_leaving) begin_leaving(config);
}

void ConsumerMembership::begin_leaving(const ConsumerConfig& config) {
  state_ = MembershipState::leaving;
  set_epoch(config.group_instance_id.empty() ? kLeaveEpoch : kStaticLeaveEpoch);
  current_ = {};
}

/// Fetching stops at once. The listener is called in the next poll(), after an onPartitionsRevoked that is queued.
void ConsumerMembership::lose_partitions(MembershipState state, MembershipHost& host) {
  state_ = state;
  std::erase(events_, MembershipEvent::assigned);
  if (awaits_commit()) reconciliation_.reset();
  host.subscriptions.mark_pending_revocation();
  if (host.subscriptions.order().empty()) return after_partitions_lost();
  releases_partitions_ = true;
  events_.push_back(MembershipEvent::lost);
}

void ConsumerMembership::after_partitions_lost() {
  releases_partitions_ = false;
  reconciliation_.reset();
  received_ = {};
  current_ = {};
  if (state_ == MembershipState::fenced || (state_ == MembershipState::stale && !poll_interval_exceeded_)) join();
}

void ConsumerMembership::receive_assignment(const Assignment& assignment) {
  if (received_.version == 0 || received_.partitions != assignment) received_ = {received_.version + 1, assignment};
  if (received_ != current_)
    state_ = MembershipState::reconciling;
  else if (state_ != MembershipState::acknowledging)
    state_ = MembershipState::stable;
}

/// An assignment names topics by id, so the member can use only those that its metadata has, or that it already reads.
Assignment ConsumerMembership::resolved_assignment(MembershipHost& host) {
  Assignment resolved = received_.partitions;
  awaits_metadata_ = std::erase_if(resolved, [&host](TopicPartition tp) {
                       return !host.metadata.knows(tp.topic) && !host.subscriptions.assigned(tp);
                     }) > 0;
  if (awaits_metadata_) host.metadata.request_update(true);
  return resolved;
}

bool ConsumerMembership::reconcile(bool in_poll, MembershipHost& host) {
  if (state_ != MembershipState::reconciling || reconciliation_) return false;
  LocalAssignment resolved{received_.version, resolved_assignment(host)};
  if (current_.version != 0 && resolved.partitions == current_.partitions) {
    if (resolved.version != current_.version) state_ = MembershipState::acknowledging;
    current_ = std::move(resolved);
    return false;
  }
  Assignment revoked = difference(host.subscriptions.sorted(), resolved.partitions);
  if (!in_poll && (host.config.enable_auto_commit || !revoked.empty())) return false;
  for (const TopicPartition tp : revoked) host.subscriptions.find(tp)->pending_revocation = true;
  reconciliation_ = Reconciliation{Reconciliation::Step::commit, std::move(resolved), std::move(revoked)};
  if (!host.config.enable_auto_commit) on_positions_committed();
  return host.config.enable_auto_commit;
}

void ConsumerMembership::on_positions_committed() {
  if (!awaits_commit()) return;
  const bool revokes = !reconciliation_->revoked.empty();
  reconciliation_->step = revokes ? Reconciliation::Step::revoke : Reconciliation::Step::assign;
  events_.push_back(revokes ? MembershipEvent::revoked : MembershipEvent::assigned);
}

MembershipEvent ConsumerMembership::take_event() {
  INVARIANT(!events_.empty(), "only a queued event is taken");
  const MembershipEvent event = events_.front();
  events_.erase(events_.begin());
  return event;
}

std::optional<AssignmentChange> ConsumerMembership::change_for(MembershipEvent event,
                                                               const MembershipHost& host) const {
  Assignment owned = host.subscriptions.sorted();
  if (event == MembershipEvent::lost) {
    if (owned.empty()) return std::nullopt;
    return AssignmentChange{std::move(owned), true, std::nullopt, {}};
  }
  INVARIANT(reconciliation_, "only a reconciliation revokes and assigns partitions");
  if (event == MembershipEvent::revoked)
    return AssignmentChange{reconciliation_->revoked, false, std::nullopt, difference(owned, reconciliation_->revoked)};
  const Assignment& partitions = reconciliation_->assignment.partitions;
  return AssignmentChange{std::nullopt, false, difference(partitions, owned), partitions};
}

/// A member that has lost its membership meanwhile abandons the reconciliation.
void ConsumerMembership::on_callback_completed(MembershipEvent event) {
  if (event == MembershipEvent::lost) return after_partitions_lost();
  if (!reconciliation_ || state_ != MembershipState::reconciling) return reconciliation_.reset();
  if (event == MembershipEvent::revoked) {
    reconciliation_->step = Reconciliation::Step::assign;
    return events_.push_back(MembershipEvent::assigned);
  }
  current_ = std::move(reconciliation_->assignment);
  reconciliation_.reset();
  state_ = MembershipState::acknowledging;
}

MembershipStatus ConsumerMembership::status() const {
  MembershipWait wait = MembershipWait::none;
  if (state_ == MembershipState::joining || state_ == MembershipState::acknowledging ||
      state_ == MembershipState::leaving)
    wait = MembershipWait::coordinator;
  else if (awaits_commit())
    wait = MembershipWait::commit;
  else if (state_ == MembershipState::reconciling && !reconciliation_ && awaits_metadata_)
    wait = MembershipWait::metadata;
  else if (state_ == MembershipState::reconciling || state_ == MembershipState::fenced ||
           state_ == MembershipState::stale)
    wait = MembershipWait::poll;
  return {state_, wait, epoch_, heartbeat_.interval, heartbeat_due(), error_};
}

}  // namespace kafkasim::core::consumer
