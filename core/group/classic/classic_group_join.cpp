// JoinGroup: who is let in, and what a join sets off (R5.5, R5.6, R5.12, R5.16).
#include <algorithm>
#include <utility>

#include "core/base/invariant.hpp"
#include "core/group/classic/classic_group.hpp"

namespace kafkasim::core {
namespace {

void refuse(RequestToken from, ErrorCode error, const MemberId& member, GroupStep& step) {
  JoinGroupResponse response;
  response.error = error;
  response.member_id = member;
  step.turn.out.reply(from, std::move(response));
}

bool same_metadata(const GroupMember& member, const JoinGroupRequest& request) {
  return member.protocols == request.protocols && member.subscription == request.subscription &&
         member.subscription_generation == request.subscription_generation && member.details == request.details;
}

void take(GroupMember& member, RequestToken from, JoinGroupRequest&& request) {
  member.session_timeout = request.session_timeout;
  member.rebalance_timeout = request.rebalance_timeout;
  member.protocols = std::move(request.protocols);
  member.subscription = std::move(request.subscription);
  member.subscription_generation = request.subscription_generation;
  member.details = std::move(request.details);
  member.join = {true, from};
}

RebalanceReason reason_of(const GroupMember& member, const JoinGroupRequest& request) {
  if (member.subscription != request.subscription) return RebalanceReason::subscription;
  if (request.reason == JoinGroupRequest::Reason::metadata) return RebalanceReason::metadata;
  return RebalanceReason::rejoin;
}

}  // namespace

void ClassicGroup::join(RequestToken from, JoinGroupRequest&& request, GroupStep& step) {
  if (!accepts(request.member_id, step.config.group_max_size)) {
    step.turn.out.note(Decided{.decision = Decision::member_rejected,
                               .group = id_,
                               .member = request.client_id,
                               .member_id = request.member_id,
                               .limit = step.config.group_max_size});
    remove(request.member_id, step);
    return refuse(from, ErrorCode::GROUP_MAX_SIZE_REACHED, {}, step);
  }
  if (!supports(request)) return refuse(from, ErrorCode::INCONSISTENT_GROUP_PROTOCOL, request.member_id, step);
  if (request.member_id.empty()) return join_new(from, std::move(request), step);
  join_known(from, std::move(request), step);
}

void ClassicGroup::join_new(RequestToken from, JoinGroupRequest&& request, GroupStep& step) {
  // Kafka appends a random UUID to the client id or the instance id.
  const bool dynamic = request.group_instance_id.empty();
  MemberId id = (dynamic ? request.client_id : request.group_instance_id) + "-" + std::to_string(next_member_++);
  INVARIANT(!exists(id), "member ids of a group are handed out once");
  if (dynamic && request.known_member_id_required && step.config.rules.member_id_required) {
    pending_join_.insert(id);
    step.deadlines.set({id_, DeadlineKey::Kind::session, id}, later(step.turn.now, request.session_timeout));
    return refuse(from, ErrorCode::MEMBER_ID_REQUIRED, id, step);
  }
  request.member_id = std::move(id);
  if (static_members_.contains(request.group_instance_id)) return join_static(from, std::move(request), step);
  add_and_rebalance(from, std::move(request), step);
}

/// A static member is back as a new process: it takes the place of the old one. In a Stable group that costs no
/// rebalance, whatever it subscribes to now, unless another assignor would be chosen.
void ClassicGroup::join_static(RequestToken from, JoinGroupRequest&& request, GroupStep& step) {
  const MemberId old = static_members_.at(request.group_instance_id);
  const MemberId id = request.member_id;
  StaticMemberRejoin static_rejoin{id, members_.at(old), leader_,
                                   request.may_skip_assignment && step.config.rules.static_leader_skips_assignment};
  step.turn.out.note(Decided{.decision = Decision::member_replaced,
                             .group = id_,
                             .member = static_rejoin.before.current_client(),
                             .other = request.client_id,
                             .member_id = old});
  GroupMember& member = replace(old, id, step);
  member.replacement = request.client_id == member.client ? "" : request.client_id;
  take(member, from, std::move(request));
  // Its old limits count until it has joined; those of the old id run out unheard.
  step.deadlines.set({id_, DeadlineKey::Kind::session, id}, later(step.turn.now, static_rejoin.before.session_timeout));
  if (state_ == GroupState::preparing_rebalance) return complete_join_if_all_here(step);
  if (state_ == GroupState::completing_rebalance || select_protocol() != protocol_)
    return prepare_rebalance(RebalanceReason::rejoin, step);
  INVARIANT(state_ == GroupState::stable, "a group with a member is neither Empty nor Dead");
  static_rejoin.before.join = {};
  static_rejoin.before.sync = {};
  step.write = GroupWrite{GroupWrite::Kind::static_rejoin, record(), std::move(static_rejoin)};
}

/// Another id for a static member. Whatever the old process waits for is refused.
GroupMember& ClassicGroup::replace(const MemberId& old, const MemberId& id, GroupStep& step) {
  const auto found = members_.find(old);
  INVARIANT(found != members_.end(), "a static member is known under its latest id");
  JoinGroupResponse fenced;
  fenced.error = ErrorCode::FENCED_INSTANCE_ID;
  fenced.member_id = old;
  answer_join(found->second, std::move(fenced), step);
  if (found->second.sync.waiting)
    step.turn.out.reply(found->second.sync.from, SyncGroupResponse{ErrorCode::FENCED_INSTANCE_ID, {}});
  found->second.sync = {};
  GroupMember& member = members_[id] = std::move(found->second);
  members_.erase(old);
  member.id = id;
  member.is_new = false;
  static_members_[member.instance_id] = id;
  if (leader_ == old) leader_ = id;
  return member;
}

void ClassicGroup::on_static_rejoin_written(const StaticMemberRejoin& static_rejoin, ErrorCode error, GroupStep& step) {
  const auto found = members_.find(static_rejoin.id);
  if (found == members_.end()) return;  // it has left since, or the next process has taken its place
  if (error == ErrorCode::NONE) {
    JoinGroupResponse response = current_generation(found->second);
    response.skip_assignment = static_rejoin.id == leader_ && static_rejoin.may_skip_assignment;
    if (!static_rejoin.may_skip_assignment) {  // an older leader would assign anew: it is told that another one leads
      response.leader = static_rejoin.leader;
      response.members.clear();
    }
    return answer_join(found->second, std::move(response), step);
  }
  JoinGroupResponse refused;
  refused.error = error;
  answer_join(found->second, std::move(refused), step);
  replace(static_rejoin.id, static_rejoin.before.id, step) = static_rejoin.before;
  restart_session(static_rejoin.before, step);
}

void ClassicGroup::join_known(RequestToken from, JoinGroupRequest&& request, GroupStep& step) {
  if (pending_join_.contains(request.member_id)) {
    // Only a dynamic member is ever pending. Kafka's coordinator throws if it comes back with an instance id.
    if (!request.group_instance_id.empty()) return refuse(from, ErrorCode::UNKNOWN_SERVER_ERROR, {}, step);
    return add_and_rebalance(from, std::move(request), step);
  }
  const ErrorCode error = validate(request.member_id, request.group_instance_id);
  if (error != ErrorCode::NONE) return refuse(from, error, request.member_id, step);

  GroupMember& member = members_.at(request.member_id);
  const bool same = same_metadata(member, request);
  INVARIANT(state_ != GroupState::empty, "an Empty group has no member");
  INVARIANT(state_ != GroupState::dead, "a Dead group has no member");
  switch (state_) {
    case GroupState::preparing_rebalance:
      return update_and_rebalance(member, from, std::move(request), reason_, step);
    case GroupState::completing_rebalance:
      // Perhaps the reply to its first join was lost: the same once more.
      if (same) return step.turn.out.reply(from, current_generation(member));
      return update_and_rebalance(member, from, std::move(request), reason_of(member, request), step);
    default: {
      if (same && member.id != leader_) {
        JoinGroupResponse response = current_generation(member);
        return step.turn.out.reply(from, std::move(response));
      }
      const RebalanceReason reason = reason_of(member, request);
      return update_and_rebalance(member, from, std::move(request), reason, step);
    }
  }
}

void ClassicGroup::add_and_rebalance(RequestToken from, JoinGroupRequest&& request, GroupStep& step) {
  // The one that starts the first rebalance is no newcomer: the state is still Empty then (R5.7).
  if (state_ == GroupState::preparing_rebalance && previous_ == GroupState::empty) newcomer_ = true;
  const MemberId id = request.member_id;
  pending_join_.erase(id);
  if (members_.empty()) protocol_type_ = request.protocol_type;
  GroupMember& member = members_[id];
  member.id = id;
  member.client = std::move(request.client_id);
  member.instance_id = request.group_instance_id;
  if (member.is_static()) static_members_[member.instance_id] = id;
  take(member, from, std::move(request));
  member.is_new = true;
  if (leader_.empty()) leader_ = id;
  step.deadlines.set({id_, DeadlineKey::Kind::session, id}, later(step.turn.now, kNewMemberJoinTimeout));
  if (state_ != GroupState::preparing_rebalance) note_member(Decision::member_joined, id, {}, step);
  rebalance(RebalanceReason::join, step);
}

void ClassicGroup::update_and_rebalance(GroupMember& member, RequestToken from, JoinGroupRequest&& request,
                                        RebalanceReason reason, GroupStep& step) {
  take(member, from, std::move(request));
  if (state_ != GroupState::preparing_rebalance) note_member(Decision::member_rejoined, member.id, {}, step);
  rebalance(reason, step);
}

bool ClassicGroup::accepts(const MemberId& member, std::int32_t max_size) const {
  const auto found = members_.find(member);
  switch (state_) {
    case GroupState::empty:
    case GroupState::dead:
      return true;
    case GroupState::preparing_rebalance:
      // Counting those who wait, not all, turns away the last to come back when the limit was lowered.
      return (found != members_.end() && found->second.join.waiting) || awaiting_join() < max_size;
    default:
      return found != members_.end() || static_cast<std::int32_t>(members_.size()) < max_size;
  }
}

/// The first one may bring what it likes, if it brings something.
bool ClassicGroup::supports(const JoinGroupRequest& request) const {
  if (state_ == GroupState::empty) return !request.protocol_type.empty() && !request.protocols.empty();
  return request.protocol_type == protocol_type_ &&
         std::any_of(request.protocols.begin(), request.protocols.end(),
                     [this](const std::string& name) { return common(name); });
}

/// Every member knows it.
bool ClassicGroup::common(const std::string& protocol) const {
  return std::all_of(members_.begin(), members_.end(), [&protocol](const auto& entry) {
    const std::vector<std::string>& theirs = entry.second.protocols;
    return std::find(theirs.begin(), theirs.end(), protocol) != theirs.end();
  });
}

JoinGroupResponse ClassicGroup::current_generation(const GroupMember& member) const {
  JoinGroupResponse response;
  response.generation = generation_;
  response.protocol = protocol_;
  response.leader = leader_;
  response.member_id = member.id;
  if (member.id == leader_)
    for (const auto& [id, one] : members_)
      response.members.push_back({id, one.subscription, one.instance_id, one.subscription_generation, one.details});
  return response;
}

void ClassicGroup::answer_join(GroupMember& member, JoinGroupResponse&& response, GroupStep& step) {
  if (!member.join.waiting) return;
  step.turn.out.reply(member.join.from, std::move(response));
  member.join = {};
}

}  // namespace kafkasim::core
