// The application thread's part of joining a group: preparation, JoinGroup and the new assignment (C-29 b, C-36, C-40,
// C-52, C-56).
#include "core/client/consumer/membership.hpp"

#include <algorithm>
#include <iterator>
#include <ranges>

#include "core/base/invariant.hpp"
#include "core/group/assignor/assignor.hpp"

namespace kafkasim::core::consumer {
namespace {

constexpr Duration kJoinGroupTimeoutLapse = 5s;  // AbstractCoordinator.JOIN_GROUP_TIMEOUT_LAPSE (C-36)

bool rejoin_at_once(ErrorCode error) {
  return error == ErrorCode::UNKNOWN_MEMBER_ID || error == ErrorCode::REBALANCE_IN_PROGRESS ||
         error == ErrorCode::ILLEGAL_GENERATION || error == ErrorCode::MEMBER_ID_REQUIRED;
}

/// A member keeps its partitions while it joins if all its assignors allow that (C-38).
bool cooperative(const ConsumerConfig& config) {
  const auto& names = config.partition_assignment_strategy;
  return std::ranges::all_of(names, [](const std::string& name) {
    const Assignor* assignor = find_assignor(name);
    return assignor != nullptr && assignor->cooperative;
  });
}

/// Returns the partitions of `from` that are not in `others`, in their original order.
std::vector<TopicPartition> without(const std::vector<TopicPartition>& from, std::vector<TopicPartition> others) {
  std::ranges::sort(others);
  std::vector<TopicPartition> rest;
  for (const TopicPartition tp : from)
    if (!std::ranges::binary_search(others, tp)) rest.push_back(tp);
  return rest;
}

}  // namespace

bool same_topics(const std::vector<TopicId>& a, const std::vector<TopicId>& b) {
  return a == b || std::set<TopicId>(std::from_range, a) == std::set<TopicId>(std::from_range, b);
}

/// Only newer metadata replaces the snapshot, so an unsubscribed topic stays in it until then
/// (maybeUpdateSubscriptionMetadata). A topic that is missing from the metadata has no partitions, also after a
/// rebootstrap (P-49).
void ClassicMembership::see_metadata(const ClientMetadata& metadata, const ConsumerConfig& config,
                                     const std::vector<TopicId>& topics) {
  if (metadata.version() <= snapshot_version_) return;
  snapshot_version_ = metadata.version();
  metadata_snapshot_.clear();
  std::set<TopicId> watched = group_topics_;
  watched.insert_range(topics);
  for (const TopicId topic : watched) {
    TopicSnapshot& snapshot = metadata_snapshot_[topic];
    snapshot.partitions = metadata.partition_count(topic);
    if (config.client_rack.empty() || !config.client.rules.rack_aware_assignment) continue;
    snapshot.racks = metadata.racks(topic);
    for (std::vector<std::string>& racks : snapshot.racks) {
      std::ranges::sort(racks);
      racks.erase(std::ranges::unique(racks).begin(), racks.end());
    }
  }
}

bool ClassicMembership::rejoin_needed_or_pending(const std::vector<TopicId>& topics) {
  const bool changed = assignment_snapshot_ && *assignment_snapshot_ != metadata_snapshot_;
  if (changed) rejoin_needed_ = true;  // C-40: only the leader keeps a snapshot
  if (joined_topics_ && !same_topics(*joined_topics_, topics)) rejoin_needed_ = true;
  return rejoin_needed_ || join_pending_;
}

Upkeep ClassicMembership::upkeep(MembershipHost& host) {
  const Upkeep waiting;
  while (prepared_ || rejoin_needed_or_pending(host.topics)) {
    if (!prepared_) {
      if (host.coordinator_unknown()) {
        host.look_for_coordinator();
        return waiting;
      }
      if (needs_join_prepare_) {
        const bool committed = committed_before_join(host);
        needs_join_prepare_ = !committed;
        if (!committed) return waiting;
        prepared_ = true;
        if (auto change = give_up_before_join(host)) return {std::move(change), {}, false};
      }
    }
    prepared_ = false;
    initiate_join(host);
    host.read_network();
    if (!join_result_) return waiting;
    JoinResult result = std::move(*join_result_);
    join_result_.reset();
    join_pending_ = false;
    if (result.error == ErrorCode::NONE) {
      if (!identity_.generation.known() || state_ != MemberState::stable) {
        reset(true);  // the heartbeat thread lost the generation meanwhile
        continue;
      }
      needs_join_prepare_ = true;
      if (auto change = take_assignment(std::move(result.assignment), host)) return {std::move(change), {}, false};
      continue;
    }
    INVARIANT(rejoin_needed_, "only an assignment ends the need to join");
    if (rejoin_at_once(result.error)) continue;
    if (!result.expected) return {{}, {result.error, "KafkaException"}, false};
    if (!retriable(result.error)) return {{}, {result.error, exception_name(result.error)}, false};
    return waiting;
  }
  return {{}, {}, true};
}

/// ConsumerCoordinator.onJoinPrepare, up to the response to its commit. Returns false while the member waits for it.
bool ClassicMembership::committed_before_join(MembershipHost& host) {
  const Instant now = host.turn.now;
  if (join_prepare_deadline_ == kNever) {
    join_prepare_deadline_ = later(now, host.config.max_poll_interval);
    const bool other_topics = joined_topics_ && !same_topics(*joined_topics_, host.topics);
    if (other_topics && !host.matching)
      host.turn.out.note(Decided{Decision::rejoin_for_subscription});
    else if (other_topics || (assignment_snapshot_ && *assignment_snapshot_ != metadata_snapshot_))
      host.turn.out.note(Decided{Decision::rejoin_for_metadata});
  }
  if (host.config.enable_auto_commit && !commit_sent_) {
    if (!cooperative(host.config)) host.subscriptions.mark_pending_revocation();
    commit_result_.reset();
    commit_sent_ = host.commit_positions();
  }
  if (commit_sent_) {
    host.read_network();
    const std::optional<ErrorCode> result = commit_result_;
    if (result) commit_sent_ = false;
    const bool finished = now >= join_prepare_deadline_ || (result && !retriable(*result));
    if (!finished) return false;
  }
  leader_ = false;
  group_topics_.clear();
  join_prepare_deadline_ = kNever;
  commit_sent_ = false;
  return true;
}

/// The rest of onJoinPrepare. An eager member revokes all partitions, and a cooperative member those of topics that it
/// no longer subscribes to. A member that has lost its generation or member id has also lost its partitions.
std::optional<AssignmentChange> ClassicMembership::give_up_before_join(MembershipHost& host) {
  const bool lost = !identity_.generation.known() || identity_.member_id.empty();
  std::vector<TopicPartition> owned = host.subscriptions.sorted();
  if (lost || !cooperative(host.config)) {
    if (lost && owned.empty()) return std::nullopt;
    return AssignmentChange{std::move(owned), lost, std::nullopt, {}};
  }
  std::vector<TopicPartition> kept;
  std::ranges::copy_if(owned, std::back_inserter(kept),
                       [&host](TopicPartition tp) { return std::ranges::contains(host.topics, tp.topic); });
  if (kept.size() == owned.size()) return std::nullopt;
  return AssignmentChange{without(owned, kept), false, std::nullopt, std::move(kept)};
}

void ClassicMembership::initiate_join(MembershipHost& host) {
  if (join_pending_) return;
  INVARIANT(!join_result_ && group_members_.empty(), "a join has ended before the next one begins");
  state_ = MemberState::preparing_rebalance;
  join_pending_ = true;
  if (host.coordinator_unknown()) {  // the coordinator was lost during the commit before the join
    state_ = MemberState::unjoined;
    return end_join(ErrorCode::COORDINATOR_NOT_AVAILABLE);
  }
  const ConsumerConfig& config = host.config;
  JoinGroupRequest request;
  request.group = host.group;
  request.member_id = identity_.member_id;
  request.client_id = host.client_id;
  request.session_timeout = config.session_timeout;
  request.rebalance_timeout = config.max_poll_interval;
  request.protocols = config.partition_assignment_strategy;
  request.subscription = host.topics;
  joined_topics_ = host.topics;
  request.subscription_generation = identity_.generation;
  request.group_instance_id = config.group_instance_id;
  request.details.owned = host.subscriptions.sorted();
  if (config.client.rules.rack_aware_assignment) request.details.rack = config.client_rack;
  request.details.previous = previous_;
  request.details.previous_generation = previous_generation_;
  if (assignment_snapshot_ && *assignment_snapshot_ != metadata_snapshot_)
    request.reason = JoinGroupRequest::Reason::metadata;
  const Duration timeout = std::max(config.client.request_timeout, config.max_poll_interval + kJoinGroupTimeoutLapse);
  host.ask_coordinator(std::move(request), timeout);
}

/// ConsumerCoordinator.onJoinComplete. A cooperative member that must revoke partitions rejoins at once, so that other
/// members can get them (C-56).
std::optional<AssignmentChange> ClassicMembership::take_assignment(Assignment assignment, MembershipHost& host) {
  if (!leader_) assignment_snapshot_.reset();
  group_metadata_ = identity_;
  const std::vector<TopicId>& allowed = host.matching ? *host.matching : host.topics;
  const bool matches = std::ranges::all_of(
      assignment, [&allowed](TopicPartition tp) { return std::ranges::contains(allowed, tp.topic); });
  if (!matches) {
    rejoin_needed_ = true;
    return std::nullopt;
  }
  if (protocol_ == "sticky") {
    previous_ = assignment;
    previous_generation_ = identity_.generation;
  }
  std::ranges::sort(assignment, [&host](TopicPartition a, TopicPartition b) {
    return std::pair{host.catalogue.topic(a.topic), a.partition} <
           std::pair{host.catalogue.topic(b.topic), b.partition};
  });
  const std::vector<TopicPartition> owned = host.subscriptions.sorted();
  AssignmentChange change;
  change.added = without(assignment, owned);
  if (std::vector<TopicPartition> revoked = without(owned, assignment); !revoked.empty()) {
    INVARIANT(cooperative(host.config), "an eager member has given up all before it joined");
    host.turn.out.note(Decided{Decision::rejoin_after_revoking});
    change.revoked = std::move(revoked);
    rejoin_needed_ = true;
  }
  if (host.matching) follow_leader(assignment, host.topics);
  change.all = std::move(assignment);
  return change;
}

/// The group leader may learn of a topic that matches the pattern before this member (maybeUpdateJoinedSubscription).
void ClassicMembership::follow_leader(const Assignment& assignment, std::vector<TopicId>& topics) {
  for (const TopicPartition tp : assignment)
    for (std::vector<TopicId>* list : {&topics, &*joined_topics_})
      if (const auto it = std::ranges::lower_bound(*list, tp.topic); it == list->end() || *it != tp.topic)
        list->insert(it, tp.topic);
}

void ClassicMembership::reset(bool forget_member_id) {
  state_ = MemberState::unjoined;
  identity_.generation = Generation{};
  if (forget_member_id) identity_.member_id.clear();
  rejoin_needed_ = true;
  needs_join_prepare_ = true;
}

void ClassicMembership::on_removed(bool forget_member_id, Turn& turn) {
  if (identity_.generation.known()) turn.out.note(Decided{Decision::rejoin_after_removal});
  reset(forget_member_id);
}

void ClassicMembership::leave(MembershipHost& host) {
  const bool member = state_ != MemberState::unjoined && !identity_.member_id.empty();
  const bool dynamic = host.config.group_instance_id.empty();
  if (member && !host.coordinator_unknown() && dynamic) {
    host.ask_coordinator(LeaveGroupRequest{host.group, {{identity_.member_id}}}, host.config.client.request_timeout);
    host.write_network();
  }
  reset(true);
}

}  // namespace kafkasim::core::consumer
