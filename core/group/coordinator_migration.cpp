// The conversion of a classic group to a consumer group, and back (R5.26).
#include <utility>

#include "core/group/consumer_groups.hpp"
#include "core/group/coordinator.hpp"

namespace kafkasim::core {
namespace {

std::vector<UpgradedMember> upgraded_members(const ClassicGroup& group) {
  std::vector<UpgradedMember> members;
  for (const auto& [id, member] : group.members()) {
    ConsumerMemberMetadata metadata{member.current_client(), member.instance_id, member.details.rack,
                                    member.rebalance_timeout, member.subscription};
    metadata.classic =
        ClassicMemberMetadata{member.session_timeout, member.protocols, member.subscription_generation, member.details};
    members.push_back({id, std::move(metadata), member.assignment});
  }
  return members;
}

// The assignment of a member in the classic group is its target assignment.
std::vector<GroupMember> downgraded_members(const ConsumerGroup& group, const Downgrade& plan) {
  std::vector<GroupMember> members;
  for (const auto& [id, member] : group.members()) {
    if (plan.removed.contains(id)) continue;
    const ConsumerMemberMetadata& metadata = *member.metadata;
    const ClassicMemberMetadata& classic = metadata.classic.value();
    members.push_back({.id = id,
                       .client = metadata.client,
                       .session_timeout = classic.session_timeout,
                       .rebalance_timeout = metadata.rebalance_timeout,
                       .protocols = classic.protocols,
                       .subscription = metadata.topics,
                       .subscription_generation = classic.subscription_generation,
                       .assignment = member.target(),
                       .join = {},
                       .sync = {},
                       .instance_id = metadata.instance_id,
                       .details = classic.details});
  }
  return members;
}

}  // namespace

// Returns NONE if a classic group that has members can be upgraded.
ErrorCode GroupCoordinator::prepare_upgrade(ClassicGroup& classic, const std::string& client, Turn& turn) {
  const auto refuse = [&](Decision decision, ErrorCode error, std::int64_t limit) {
    turn.out.note(Decided{.decision = decision,
                          .group = classic.id(),
                          .error = error,
                          .member = client,
                          .limit = limit,
                          .consumer_protocol = true});
    return error;
  };
  const MigrationPolicy policy = config_.group_consumer_migration_policy;
  if (policy != MigrationPolicy::bidirectional && policy != MigrationPolicy::upgrade)
    return refuse(Decision::migration_refused, ErrorCode::GROUP_ID_NOT_FOUND, 0);
  if (classic.protocol_type() != "consumer") return ErrorCode::GROUP_ID_NOT_FOUND;
  if (std::ssize(classic.members()) > config_.group_consumer_max_size)
    return refuse(Decision::member_rejected, ErrorCode::GROUP_ID_NOT_FOUND, config_.group_consumer_max_size);
  GroupStep step{turn, config_, deadlines_};
  classic.answer_parked(ErrorCode::REBALANCE_IN_PROGRESS, step);
  // Kafka reads the subscriptions for the group's protocol, and throws if the first rebalance has not chosen one yet.
  if (classic.protocol().empty() && !classic.members().empty())
    return refuse(Decision::upgrade_failed, ErrorCode::UNKNOWN_SERVER_ERROR, 0);
  return ErrorCode::NONE;
}

// An Empty classic group is replaced whatever the migration policy is. The committed offsets stay.
ErrorCode GroupCoordinator::create_consumer_group(GroupShard& shard, const ConsumerGroupHeartbeatRequest& request,
                                                  ConsumerOperation& operation, Turn& turn) {
  const GroupId id = request.group;
  UnconfirmedChange& change = operation.change;
  if (const auto classic = shard.groups.find(id); classic != shard.groups.end()) {
    if (classic->second.state() != GroupState::empty) {
      const ErrorCode error = prepare_upgrade(classic->second, request.client_id, turn);
      if (error != ErrorCode::NONE) return error;
    }
    change.classic = shard.groups.take(id);
    change.deadlines = deadlines_.of(id);
    deadlines_.cancel(id);
    operation.records.push_back({GroupTombstone{id}});
  }
  change.created = true;
  ConsumerGroup& created = consumer_->groups.try_emplace(id, id, consumer_->rules).first->second;
  if (!change.classic || change.classic->state() == GroupState::empty) return ErrorCode::NONE;
  created.upgrade(change.classic->generation(), upgraded_members(*change.classic), operation.step);
  operation.step.notes.emplace_back(Decided{
      .decision = Decision::group_upgraded, .group = id, .member = request.client_id, .observed = created.size()});
  return ErrorCode::NONE;
}

void GroupCoordinator::downgrade(GroupShard& shard, ConsumerOperation& operation, Turn& turn) {
  const Downgrade& plan = operation.step.downgrade.value();
  UnconfirmedChange& change = operation.change;
  delete_consumer_group(operation);
  const ConsumerGroup& previous = change.deleted.value();
  ClassicGroup converted{change.group, Generation{previous.epoch()}, downgraded_members(previous, plan), turn.wall};
  ClassicGroup& classic = shard.groups.insert_or_assign(change.group, std::move(converted));
  operation.records.push_back({SharedValue{classic.record()}});
  change.notes.emplace_back(Decided{
      .decision = Decision::group_downgraded, .group = change.group, .observed = std::ssize(classic.members())});
  GroupStep step{turn, config_, deadlines_};
  change.notes.emplace_back(classic.on_downgraded(plan.rebalance ? plan.reason : RebalanceReason::none, step));
}

}  // namespace kafkasim::core
