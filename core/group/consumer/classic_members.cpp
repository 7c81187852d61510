// Members of the classic protocol in a consumer group (R5.26). JoinGroup reconciles the member and SyncGroup returns
// its partitions. Neither waits for other members. The generation of a member is its member epoch.
#include <algorithm>
#include <utility>

#include "core/group/consumer/consumer_group.hpp"
#include "core/group/consumer/reconciliation.hpp"

namespace kafkasim::core {
namespace {

JoinGroupResponse join_error(ErrorCode error, const MemberId& id = {}) {
  JoinGroupResponse response;
  response.error = error;
  response.member_id = id;
  return response;
}

// A classic member with a lower epoch must rejoin. Before Kafka 4.3 (KAFKA-20272), it does not wait for a new target.
std::int32_t epoch_to_join(const ConsumerGroup& group, const ConsumerStep& step) {
  return step.config.rules.release < Release{4, 3} ? group.epoch() : group.assignment_epoch();
}

ConsumerMemberMetadata updated_by(ConsumerMemberMetadata metadata, const JoinGroupRequest& request) {
  metadata.client = request.client_id;
  if (!request.group_instance_id.empty()) metadata.instance_id = request.group_instance_id;
  if (!request.details.rack.empty()) metadata.rack = request.details.rack;
  metadata.rebalance_timeout = request.rebalance_timeout;
  metadata.topics = request.subscription;
  metadata.pattern = {};
  metadata.classic = ClassicMemberMetadata{request.session_timeout, request.protocols, request.subscription_generation,
                                           request.details};
  return metadata;
}

}  // namespace

void ConsumerGroup::upgrade(Generation generation, std::vector<UpgradedMember> members, ConsumerStep& step) {
  const std::int32_t number = generation.value();
  for (UpgradedMember& entry : members) {
    step.timers.push_back({ConsumerTimer::session, entry.id, entry.metadata.classic.value().session_timeout});
    std::ranges::sort(entry.metadata.topics);
    std::ranges::sort(entry.assignment);
    write(entry.id, SharedValue{std::move(entry.metadata)}, step);
  }
  write("", SharedValue{ConsumerGroupEpoch{number, metadata_hash(step.topics)}}, step);
  for (const UpgradedMember& entry : members) write(entry.id, SharedValue{entry.assignment}, step);
  write("", SharedValue{TargetAssignmentEpoch{number}}, step);
  for (const UpgradedMember& entry : members) {
    CurrentAssignment current{number, number};
    for (const TopicPartition tp : entry.assignment) current.assigned.push_back({tp, number});
    write(entry.id, SharedValue{std::move(current)}, step);
  }
}

bool ConsumerGroup::supports(const JoinGroupRequest& request) const {
  const auto common = [this](const std::string& protocol) {
    const auto found = classic_protocols_.find(protocol);
    return (found == classic_protocols_.end() ? 0 : found->second) == classic_members_;
  };
  return request.protocol_type == "consumer" && std::ranges::any_of(request.protocols, common);
}

bool ConsumerGroup::may_downgrade(std::int32_t remaining_members, const BrokerConfig& config) const {
  const MigrationPolicy policy = config.group_consumer_migration_policy;
  return (policy == MigrationPolicy::bidirectional || policy == MigrationPolicy::downgrade) && remaining_members > 0 &&
         remaining_members <= config.group_max_size;
}

// Kafka uses a random UUID. The number starts at the group epoch, so a new coordinator does not repeat earlier ids.
MemberId ConsumerGroup::new_member_id(const JoinGroupRequest& request) {
  last_member_number_ = std::max(last_member_number_, epoch());
  MemberId id;
  while (id.empty() || members_.contains(id)) id = request.client_id + "-" + std::to_string(++last_member_number_);
  return id;
}

JoinGroupResponse ConsumerGroup::join(const JoinGroupRequest& request, ConsumerStep& step) {
  if (step.config.rules.disabled_migration_rejects_classic &&
      step.config.group_consumer_migration_policy == MigrationPolicy::disabled) {
    constexpr ErrorCode kRejection = ErrorCode::INCONSISTENT_GROUP_PROTOCOL;
    step.notes.emplace_back(Decided{
        .decision = Decision::migration_refused, .group = id_, .error = kRejection, .member = request.client_id});
    return join_error(kRejection);
  }
  const std::string& instance_id = request.group_instance_id;
  const bool has_id = !request.member_id.empty();
  const MemberId id = has_id ? request.member_id : new_member_id(request);
  if (rejects_as_full(id, instance_id, request.client_id, step)) return join_error(ErrorCode::GROUP_MAX_SIZE_REACHED);
  if (!supports(request)) return join_error(ErrorCode::INCONSISTENT_GROUP_PROTOCOL);
  if (!has_id && instance_id.empty() && request.known_member_id_required)
    return join_error(ErrorCode::MEMBER_ID_REQUIRED, id);
  if (has_id && !instance_id.empty())
    if (const ErrorCode error = identify(id, instance_id); error != ErrorCode::NONE) return join_error(error);

  bool downgrades = false;  // it replaces the last member of the consumer protocol
  if (const auto holder = static_members_.find(instance_id); holder != static_members_.end()) {
    downgrades = !members_.at(holder->second).metadata->classic && classic_members_ == size() - 1 &&
                 may_downgrade(size(), step.config);
    if (!has_id) replace(MemberId{holder->second}, id, request.client_id, step);
  }
  const ConsumerMember* known = member(id);
  SubscriptionChange change =
      update_member(id, updated_by(known == nullptr ? ConsumerMemberMetadata{} : *known->metadata, request), step);
  change.raises_epoch = change.changed;
  update_epoch(id, change, step);
  if (downgrades)
    step.downgrade = Downgrade{{}, assignment_epoch() < epoch(), Reason::join};
  else
    update_target(step);
  if (!downgrades || !step.downgrade->rebalance) reconcile(id, &request.details.owned, change.changed, step);
  if (!downgrades) report_state(step);
  step.timers.push_back({ConsumerTimer::join, id});
  step.timers.push_back({ConsumerTimer::session, id, request.session_timeout});
  step.timers.push_back({ConsumerTimer::sync, id, request.rebalance_timeout});
  return {ErrorCode::NONE, Generation{members_.at(id).current().epoch}, request.protocols.front(), {}, id, {}};
}

ErrorCode ConsumerGroup::validate_classic(const MemberId& id, const std::string& instance_id,
                                          Generation generation) const {
  if (const ErrorCode error = identify(id, instance_id); error != ErrorCode::NONE) return error;
  const ConsumerMember& known = members_.at(id);
  if (!known.metadata->classic) return ErrorCode::UNKNOWN_MEMBER_ID;
  return generation.value() == known.current().epoch ? ErrorCode::NONE : ErrorCode::ILLEGAL_GENERATION;
}

SyncGroupResponse ConsumerGroup::sync(const SyncGroupRequest& request, ConsumerStep& step) const {
  const MemberId& id = request.member_id;
  const ErrorCode error = validate_classic(id, request.group_instance_id, request.generation);
  if (error != ErrorCode::NONE) return {error, {}};
  const ConsumerMember& known = members_.at(id);
  const ClassicMemberMetadata& classic = known.metadata->classic.value();
  if ((!request.protocol_type.empty() && request.protocol_type != "consumer") ||
      (!request.protocol_name.empty() && request.protocol_name != classic.protocols.front()))
    return {ErrorCode::INCONSISTENT_GROUP_PROTOCOL, {}};
  // A member that must revoke partitions needs this response first. It rejoins afterwards.
  if (known.current().epoch < epoch_to_join(*this, step) &&
      known.current().state != MemberState::unrevoked_partitions) {
    step.timers.push_back({ConsumerTimer::join, id, known.metadata->rebalance_timeout, true});
    return {ErrorCode::REBALANCE_IN_PROGRESS, {}};
  }
  step.timers.push_back({ConsumerTimer::sync, id});
  step.timers.push_back({ConsumerTimer::session, id, classic.session_timeout});
  return {ErrorCode::NONE, without_epochs(known.current().assigned)};
}

bool ConsumerGroup::waits_for_release(const ConsumerMember& waiting) const {
  return std::ranges::any_of(waiting.target(), [&](TopicPartition tp) {
    return find_assigned(waiting.current().assigned, tp) == nullptr && owners_.contains(tp);
  });
}

ErrorCode ConsumerGroup::heartbeat(const HeartbeatRequest& request, ConsumerStep& step) const {
  const MemberId& id = request.member_id;
  const ErrorCode error = validate_classic(id, request.group_instance_id, request.generation);
  if (error != ErrorCode::NONE) return error;
  const ConsumerMember& known = members_.at(id);
  const CurrentAssignment& current = known.current();
  step.timers.push_back({ConsumerTimer::session, id, known.metadata->classic.value().session_timeout});
  const bool must_rejoin = current.epoch < epoch_to_join(*this, step) ||
                           current.state == MemberState::unrevoked_partitions ||
                           (current.state == MemberState::unreleased_partitions && !waits_for_release(known));
  if (!must_rejoin) return ErrorCode::NONE;
  step.timers.push_back({ConsumerTimer::join, id, known.metadata->rebalance_timeout, true});
  return ErrorCode::REBALANCE_IN_PROGRESS;
}

std::vector<ErrorCode> ConsumerGroup::leave(const std::vector<LeaveGroupRequest::Member>& leaving, ConsumerStep& step) {
  std::vector<ErrorCode> errors;
  std::set<MemberId> ids;
  for (const auto& [named_id, instance_id] : leaving) {
    const auto holder = static_members_.find(instance_id);
    const MemberId& id = named_id.empty() && holder != static_members_.end() ? holder->second : named_id;
    errors.push_back(identify(id, instance_id));
    if (errors.back() == ErrorCode::NONE && ids.insert(id).second)
      step.notes.emplace_back(decided(Decision::member_left, id));
  }
  if (!ids.empty()) remove(ids, Reason::leave, step);
  return errors;
}

}  // namespace kafkasim::core
