#include "core/group/classic/classic_group.hpp"

#include <algorithm>
#include <charconv>
#include <utility>

#include "core/base/invariant.hpp"
#include "core/base/lookup.hpp"

namespace kafkasim::core {
namespace {

// Ids are "client-n": the number behind the last dash, 0 when there is none.
std::uint32_t number_of(const MemberId& id) {
  std::uint32_t number = 0;
  const std::size_t dash = id.rfind('-');
  if (dash != MemberId::npos) std::from_chars(id.data() + dash + 1, id.data() + id.size(), number);
  return number;
}

}  // namespace

ClassicGroup::ClassicGroup(const GroupMetadataRecord& record)
    : id_{record.group},
      generation_{record.generation},
      protocol_{record.protocol},
      leader_{record.leader},
      protocol_type_{record.protocol_type},
      state_since_{record.state_since} {
  // Only the chosen protocol was written: a member that rejoins with its whole list has "changed" (R5.12).
  for (const GroupMemberRecord& one : record.members) {
    members_[one.member] = GroupMember{one.member,
                                       one.client,
                                       one.session_timeout,
                                       one.rebalance_timeout,
                                       {record.protocol},
                                       one.subscription,
                                       one.subscription_generation,
                                       one.assignment,
                                       {},
                                       {},
                                       false,
                                       one.group_instance_id,
                                       one.details,
                                       one.replacement,
                                       one.assignment_bytes};
    if (!one.group_instance_id.empty()) static_members_[one.group_instance_id] = one.member;
    next_member_ = std::max(next_member_, number_of(one.member) + 1);
  }
  state_ = members_.empty() ? GroupState::empty : GroupState::stable;
}

ClassicGroup::ClassicGroup(GroupId id, Generation generation, std::vector<GroupMember> members, Instant wall)
    : id_{id},
      state_{GroupState::stable},
      generation_{generation},
      leader_{members.at(0).id},
      protocol_type_{"consumer"},
      state_since_{wall} {
  for (GroupMember& member : members) {
    if (member.is_static()) static_members_[member.instance_id] = member.id;
    next_member_ = std::max(next_member_, number_of(member.id) + 1);
    members_.emplace(MemberId{member.id}, std::move(member));
  }
  protocol_ = select_protocol();
}

GroupStateChanged ClassicGroup::on_downgraded(RebalanceReason reason, GroupStep& step) {
  for (const auto& [id, member] : members_) restart_session(member, step);
  if (reason != RebalanceReason::none) {
    reason_ = reason;
    previous_ = std::exchange(state_, GroupState::preparing_rebalance);
    complete_join_if_all_here(step);
  }
  return {id_, generation_, state_, reason_, static_cast<std::int32_t>(members_.size()), protocol_};
}

void ClassicGroup::on_loaded(GroupStep& step) {
  for (const auto& [id, member] : members_) restart_session(member, step);
  // Its limit may have been lowered: whoever comes back last is turned away.
  if (std::cmp_less_equal(members_.size(), step.config.group_max_size)) return;
  step.turn.out.note(Decided{.decision = Decision::group_too_large,
                             .group = id_,
                             .limit = step.config.group_max_size,
                             .observed = std::ssize(members_)});
  prepare_rebalance(RebalanceReason::none, step);
}

void ClassicGroup::on_unloaded(GroupStep& step) { answer_parked(ErrorCode::NOT_COORDINATOR, step); }

void ClassicGroup::answer_parked(ErrorCode error, GroupStep& step) {
  for (auto& [id, member] : members_) {
    if (member.join.waiting) {
      JoinGroupResponse response;
      response.error = error;
      response.member_id = id;
      answer_join(member, std::move(response), step);
    }
    answer_sync(member, error, step);
  }
}

/// Of a static member the latest process counts: older ones are fenced (KIP-345).
ErrorCode ClassicGroup::validate(const MemberId& member, const std::string& instance_id) const {
  if (!instance_id.empty()) {
    const auto known = static_members_.find(instance_id);
    if (known == static_members_.end()) return ErrorCode::UNKNOWN_MEMBER_ID;
    if (known->second != member) return ErrorCode::FENCED_INSTANCE_ID;
  }
  return exists(member) ? ErrorCode::NONE : ErrorCode::UNKNOWN_MEMBER_ID;
}

ErrorCode ClassicGroup::heartbeat(const HeartbeatRequest& request, GroupStep& step) {
  const ErrorCode error = validate(request.member_id, request.group_instance_id);
  if (error != ErrorCode::NONE) return error;
  if (request.generation != generation_) return ErrorCode::ILLEGAL_GENERATION;
  INVARIANT(state_ != GroupState::empty, "a group with a member is not Empty");
  restart_session(members_.at(request.member_id), step);
  return state_ == GroupState::preparing_rebalance ? ErrorCode::REBALANCE_IN_PROGRESS : ErrorCode::NONE;
}

std::vector<ErrorCode> ClassicGroup::leave(const std::vector<LeaveGroupRequest::Member>& leaving, GroupStep& step) {
  std::vector<ErrorCode> errors;
  bool anybody = false;
  for (const auto& [named, instance_id] : leaving) {
    const auto known = static_members_.find(instance_id);
    const MemberId member = named.empty() && known != static_members_.end() ? known->second : named;
    errors.push_back(pending_join_.contains(member) ? ErrorCode::NONE : validate(member, instance_id));
    if (errors.back() != ErrorCode::NONE) continue;
    anybody = true;
    note_member(Decision::member_left, member, {}, step);
    take_away(member, step);
  }
  if (anybody && state_ != GroupState::empty) rebalance(RebalanceReason::leave, step);
  return errors;
}

ErrorCode ClassicGroup::validate_commit(const OffsetCommitRequest& request, GroupStep& step) {
  if (!request.generation.known() && state_ == GroupState::empty) return ErrorCode::NONE;  // no group management
  const ErrorCode error = validate(request.member_id, request.group_instance_id);
  if (error != ErrorCode::NONE) return error;
  if (request.generation != generation_) return ErrorCode::ILLEGAL_GENERATION;
  if (state_ == GroupState::completing_rebalance) return ErrorCode::REBALANCE_IN_PROGRESS;
  restart_session(members_.at(request.member_id), step);
  return ErrorCode::NONE;
}

ErrorCode ClassicGroup::validate_transactional_commit(const TxnOffsetCommitRequest& request) const {
  const bool tells = request.generation.known() || !request.member_id.empty() || !request.group_instance_id.empty();
  if (!tells || (!request.generation.known() && state_ == GroupState::empty)) return ErrorCode::NONE;
  const ErrorCode error = validate(request.member_id, request.group_instance_id);
  if (error != ErrorCode::NONE) return error;
  return request.generation == generation_ ? ErrorCode::NONE : ErrorCode::ILLEGAL_GENERATION;
}

void ClassicGroup::on_deadline(const DeadlineKey& key, GroupStep& step) {
  INVARIANT(key.group == id_, "a deadline reaches its own group");
  switch (key.kind) {
    case DeadlineKey::Kind::join:
      return previous_ == GroupState::empty ? end_initial_window(step) : complete_join(step);
    case DeadlineKey::Kind::sync:
      return expire_pending_sync(step);
    case DeadlineKey::Kind::session:
      return expire_session(key.member, step);
    case DeadlineKey::Kind::revocation:
    case DeadlineKey::Kind::patterns:
      INVARIANT(false, "the deadlines of a consumer group end with its conversion");
  }
}

const GroupMember* ClassicGroup::member(const MemberId& id) const { return find_value(members_, id); }

std::optional<Instant> ClassicGroup::unused_since(TopicId topic, Instant committed) const {
  if (protocol_type_.empty()) return committed;  // commits without membership
  if (state_ == GroupState::empty) return state_since_;
  const bool subscribed = std::any_of(members_.begin(), members_.end(), [topic](const auto& entry) {
    const std::vector<TopicId>& topics = entry.second.subscription;
    return std::find(topics.begin(), topics.end(), topic) != topics.end();
  });
  if (state_ != GroupState::stable || subscribed || protocol_type_ != "consumer") return std::nullopt;
  return committed;
}

void ClassicGroup::restart_session(const GroupMember& member, GroupStep& step) {
  step.deadlines.set({id_, DeadlineKey::Kind::session, member.id}, later(step.turn.now, member.session_timeout));
}

/// An id whose owner has not joined yet, or has been replaced, is no member.
void ClassicGroup::note_member(Decision decision, const MemberId& id, Duration limit, GroupStep& step) const {
  if (const GroupMember* known = member(id))
    step.turn.out.note(Decided{.decision = decision,
                               .group = id_,
                               .member = known->current_client(),
                               .member_id = id,
                               .limit = nanoseconds(limit)});
}

void ClassicGroup::move_to(GroupState state, GroupStep& step) {
  previous_ = state_;
  state_ = state;
  state_since_ = step.turn.wall;
  step.turn.out.note(
      GroupStateChanged{id_, generation_, state, reason_, static_cast<std::int32_t>(members_.size()), protocol_});
}

Duration ClassicGroup::rebalance_timeout() const {
  Duration longest{};
  for (const auto& [id, member] : members_) longest = std::max(longest, member.rebalance_timeout);
  return longest;
}

GroupMetadataRecord ClassicGroup::record() const {
  GroupMetadataRecord record{id_, generation_, protocol_, leader_, {}, protocol_type_, state_since_};
  for (const auto& [id, member] : members_)
    record.members.push_back({id, member.client, member.session_timeout, member.rebalance_timeout, member.subscription,
                              member.assignment, member.subscription_generation, member.instance_id, member.details,
                              member.replacement, member.assignment_bytes});
  return record;
}

}  // namespace kafkasim::core
