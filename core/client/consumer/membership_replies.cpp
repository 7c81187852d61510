// Handles JoinGroup and SyncGroup responses, and computes the assignment in the group leader (C-36, C-38, C-39, C-50).
#include <algorithm>
#include <utility>

#include "core/base/invariant.hpp"
#include "core/client/consumer/membership.hpp"
#include "core/group/assignor/assignor.hpp"

namespace kafkasim::core::consumer {
namespace {

// The errors that both response handlers of AbstractCoordinator expect.
bool expected_by_both(ErrorCode error) {
  return error == ErrorCode::NETWORK_EXCEPTION || error == ErrorCode::REQUEST_TIMED_OUT ||  // raised by the client
         error == ErrorCode::COORDINATOR_NOT_AVAILABLE || error == ErrorCode::NOT_COORDINATOR ||
         error == ErrorCode::REBALANCE_IN_PROGRESS || error == ErrorCode::UNKNOWN_MEMBER_ID ||
         error == ErrorCode::FENCED_INSTANCE_ID || error == ErrorCode::GROUP_AUTHORIZATION_FAILED;
}
bool expected_by_join(ErrorCode error) {
  return expected_by_both(error) || error == ErrorCode::COORDINATOR_LOAD_IN_PROGRESS ||
         error == ErrorCode::MEMBER_ID_REQUIRED || error == ErrorCode::INCONSISTENT_GROUP_PROTOCOL ||
         error == ErrorCode::INVALID_SESSION_TIMEOUT || error == ErrorCode::GROUP_MAX_SIZE_REACHED;
}
bool expected_by_sync(ErrorCode error) { return expected_by_both(error) || error == ErrorCode::ILLEGAL_GENERATION; }

/// The assignor's view of a member. The sticky assignor uses the previous assignment; the others use the owned
/// partitions.
AssignorMember assignor_member(const JoinGroupResponse::Member& member, bool by_previous) {
  AssignorMember result{member.member_id, member.group_instance_id, member.subscription};
  result.owned = by_previous ? member.details.previous : member.details.owned;
  result.generation = by_previous ? member.details.previous_generation : member.subscription_generation;
  result.rack = member.details.rack;
  return result;
}

}  // namespace

void ClassicMembership::on_reply(const PendingRequest& request, ErrorCode error, Response* reply,
                                 MembershipHost& host) {
  // An empty response replaces one that never arrived.
  const auto reply_or = [reply]<class Message>(Message empty) {
    return reply == nullptr ? std::move(empty) : std::move(get<Message>(*reply));
  };
  if (holds_alternative<JoinGroupRequest>(request.request))
    return on_join_reply(request, error, reply_or(JoinGroupResponse{}), host);
  if (holds_alternative<SyncGroupRequest>(request.request))
    return on_sync_reply(request, error, reply_or(SyncGroupResponse{}), host);
  INVARIANT(holds_alternative<HeartbeatRequest>(request.request), "a membership asks nothing else");
  on_heartbeat_reply(request, error, host);
}

void ClassicMembership::end_join(ErrorCode error, Assignment assignment, bool expected) {
  if (join_pending_) join_result_ = JoinResult{error, std::move(assignment), expected};
}

void ClassicMembership::on_join_reply(const PendingRequest& request, ErrorCode error, JoinGroupResponse&& response,
                                      MembershipHost& host) {
  switch (error) {
    case ErrorCode::NONE:
      return joined(std::move(response), host);
    case ErrorCode::MEMBER_ID_REQUIRED:  // join again with the id given here (KIP-394)
      identity_ = {Generation{}, response.member_id};
      break;
    case ErrorCode::UNKNOWN_MEMBER_ID:  // a heartbeat may have reset only the generation meanwhile
      if (!changed_since(request)) on_removed(true, host.turn);
      break;
    default:
      host.doubt_coordinator(error);
  }
  end_join(error, {}, expected_by_join(error));
}

void ClassicMembership::joined(JoinGroupResponse&& response, MembershipHost& host) {
  // The member has left or was reset meanwhile: UnjoinedGroupException, which is retriable.
  if (state_ != MemberState::preparing_rebalance) return end_join(ErrorCode::NETWORK_EXCEPTION);
  state_ = MemberState::completing_rebalance;
  identity_ = {response.generation, response.member_id};
  protocol_ = response.protocol;
  enable_heartbeats(host.config, host.turn);
  if (response.leader != response.member_id) return send_sync({}, host);
  leader_ = true;
  skip_assignment_ = response.skip_assignment;
  group_members_ = std::move(response.members);
  INVARIANT(!group_members_.empty(), "the leader is told all members");
  group_topics_.clear();
  for (const JoinGroupResponse::Member& member : group_members_) {
    for (const TopicId topic : member.subscription) host.metadata.add_topic(topic);
    group_topics_.insert_range(member.subscription);
    if (!member.details.rack.empty()) host.metadata.want_racks();
  }
  const bool others_want_more =
      std::ranges::any_of(group_topics_, [&host](TopicId topic) { return !std::ranges::contains(host.topics, topic); });
  if (others_want_more) host.metadata.ask_at_once();
  stale_metadata_ = host.metadata.stale(host.turn.now) ? host.metadata.version() : -1;
  after_network(host);
}

/// The leader assigns with fresh metadata, so it first waits for a refresh that is due or requested
/// (ensureFreshMetadata).
void ClassicMembership::after_network(MembershipHost& host) {
  if (group_members_.empty() || host.metadata.version() == stale_metadata_) return;
  const Assignor* assignor = find_assignor(protocol_);
  INVARIANT(assignor != nullptr, "the coordinator chooses among the assignors announced");
  std::vector<AssignorMember> members;
  for (const JoinGroupResponse::Member& member : group_members_)
    members.push_back(assignor_member(member, protocol_ == "sticky"));
  std::vector<AssignorTopic> topics;
  for (const TopicId topic : group_topics_)
    if (host.metadata.knows(topic))
      topics.push_back(
          {topic, host.catalogue.topic(topic), host.metadata.partition_count(topic), host.metadata.racks(topic)});
  std::ranges::sort(topics, [](const auto& a, const auto& b) { return a.name < b.name; });
  see_metadata(host.metadata, host.config, host.topics);
  assignment_snapshot_ = metadata_snapshot_;
  group_members_.clear();
  if (skip_assignment_) return send_sync({}, host);
  const bool librdkafka_sticky = host.config.client.is_librdkafka() && protocol_ == "cooperative-sticky";
  send_sync(librdkafka_sticky ? assign_librdkafka_sticky(members, topics) : assignor->assign(members, topics), host);
}

void ClassicMembership::send_sync(std::vector<std::pair<MemberId, Assignment>> assignments, MembershipHost& host) {
  if (host.coordinator_unknown()) return end_join(ErrorCode::COORDINATOR_NOT_AVAILABLE);
  SyncGroupRequest request{host.group, identity_.generation, identity_.member_id, std::move(assignments)};
  request.group_instance_id = host.config.group_instance_id;
  host.ask_coordinator(std::move(request), host.config.client.request_timeout);
}

void ClassicMembership::on_sync_reply(const PendingRequest& request, ErrorCode error, SyncGroupResponse&& response,
                                      MembershipHost& host) {
  switch (error) {
    case ErrorCode::NONE:
      if (!identity_.generation.known() || state_ != MemberState::completing_rebalance)
        return end_join(ErrorCode::ILLEGAL_GENERATION);  // reset by a heartbeat meanwhile: join again at once
      state_ = MemberState::stable;
      rejoin_needed_ = false;
      return end_join(ErrorCode::NONE, std::move(response.assignment));
    case ErrorCode::UNKNOWN_MEMBER_ID:
    case ErrorCode::ILLEGAL_GENERATION:
      if (!changed_since(request)) on_removed(error == ErrorCode::UNKNOWN_MEMBER_ID, host.turn);
      break;
    default:
      host.doubt_coordinator(error);
  }
  end_join(error, {}, expected_by_sync(error));
}

}  // namespace kafkasim::core::consumer
