// The waits of partitions that move between the members of a group of the consumer protocol (KIP-848).
#include <algorithm>

#include "core/client/consumer/librdkafka/librdkafka.hpp"
#include "core/group/consumer/consumer_group.hpp"
#include "sim/record/recorder/waits/wait_reader.hpp"

namespace kafkasim::sim {

const WaitReader::ConsumerGroup& WaitReader::consumer_group(Group& group) {
  if (group.consumer_group) return *group.consumer_group;
  ConsumerGroup& state = group.consumer_group.emplace(ConsumerGroup{*running_coordinator(group)->describe(group.id)});
  const std::vector<core::MemberDescription>& members = state.description.member_descriptions;
  for (std::size_t i = 0; i < members.size(); ++i) {
    for (const TopicPartition tp : members[i].assigned) state.holders[tp] = i;
    for (const TopicPartition tp : members[i].pending_revocation) state.holders[tp] = i;
    for (const TopicPartition tp : members[i].target) state.targets[tp] = i;
  }
  work_ += std::ssize(members) + std::ssize(state.targets) / 2;
  return state;
}

bool WaitReader::clock_is_before(std::int32_t group, Instant wall) const {
  const Host* coordinator = leader_of(groups_[static_cast<std::size_t>(group)].offsets_partition);
  return coordinator != nullptr && coordinator->wall(world_->now()) < wall;
}

void WaitReader::add_target_assignment(std::int32_t group, const core::GroupDescription& description) {
  add(Wait{.kind = WaitKind::target_assignment,
           .group = group,
           .limit = heartbeat_interval(groups_[static_cast<std::size_t>(group)]).count(),
           .observed = clock_is_before(group, description.assigned_at) ? 1 : 0});
}

Duration WaitReader::heartbeat_interval(const Group& group) const {
  const BrokerConfig& config = leader_of(group.offsets_partition)->broker()->replicas().config();
  return core::effective_config(config, group.id).heartbeat_interval;
}

// A partition passes through these steps: its holder releases it, a target assignment has it, and its new owner
// receives and applies that assignment.
void WaitReader::expand_moving_partition(const Wait& wait) {
  Group& group = groups_[static_cast<std::size_t>(wait.group)];
  const ConsumerGroup& state = consumer_group(group);
  const core::GroupDescription& description = state.description;
  if (const auto holder = state.holders.find(wait.partition); holder != state.holders.end())
    return add_reconciling_member(wait.group, description.member_descriptions[holder->second]);
  // A partition that has a target waits for that member, even if the next target assignment is due.
  if (const auto target = state.targets.find(wait.partition); target != state.targets.end())
    return add_reconciling_member(wait.group, description.member_descriptions[target->second]);
  if (description.state == GroupStateChanged::State::assigning) return add_target_assignment(wait.group, description);
  if (const std::optional<HostIndex> member = joining_member(group))
    return add(Wait{.kind = WaitKind::rejoin, .host = *member, .group = wait.group, .consumer_protocol = true});
  const auto subscribes = [&](std::size_t index) {
    const ConsumerDriver& driver = world_->consumers[index];
    const core::Consumer* consumer = host_at(driver.host).consumer();
    if (consumer == nullptr || !consumer->subscribed()) return false;
    const auto member = running_coordinator(group)->describe(group.id, consumer->member_id());
    return member && (!driver.member.pattern.empty() || std::ranges::contains(member->topics, wait.partition.topic));
  };
  if (std::ranges::any_of(group.members, subscribes))
    add(Wait{.kind = WaitKind::partition_unknown,
             .group = wait.group,
             .partition = wait.partition,
             .consumer_protocol = true});
}

// Members that are behind the target epoch may hold partitions for which the others wait, so they come first.
void WaitReader::expand_unreconciled_group(const Wait& wait) {
  Group& group = groups_[static_cast<std::size_t>(wait.group)];
  const core::GroupDescription& description = consumer_group(group).description;
  if (description.state == GroupStateChanged::State::assigning) return add_target_assignment(wait.group, description);
  const auto is_behind = [&](const core::MemberDescription& member) {
    return member.epoch != description.assignment_epoch;
  };
  const std::vector<core::MemberDescription>& members = description.member_descriptions;
  const bool any_behind = std::ranges::any_of(members, is_behind);
  for (const core::MemberDescription& member : members)
    if (any_behind ? is_behind(member) : member.assigned != member.target) add_reconciling_member(wait.group, member);
}

// The member has not reached its target assignment, or it holds a partition that it does not consume.
void WaitReader::add_reconciling_member(std::int32_t group, const core::MemberDescription& member) {
  const auto named = members_by_name_.find(member.client);
  if (named == members_by_name_.end()) return;
  const Host& host = host_at(named->second);
  const Group& state = groups_[static_cast<std::size_t>(group)];
  const core::Consumer* consumer = runs(host) ? host.consumer() : nullptr;
  const bool same_process = consumer != nullptr && !consumer->closed() &&
                            (consumer->member_id() == member.id || consumer->group_metadata().member_id == member.id);
  const bool classic = member.protocol == GroupType::classic;
  // This runs for each waiting partition, so it does not compare the long lists of a member that has its target.
  const std::int32_t target_epoch =
      consumer_group(groups_[static_cast<std::size_t>(group)]).description.assignment_epoch;
  const auto differs_from_target = [target_epoch](const core::MemberDescription& known) {
    const bool reconciled = known.state == MemberState::stable && known.epoch == target_epoch;
    return reconciled ? known.assigned.size() != known.target.size() : known.assigned != known.target;
  };
  Wait next{.kind = WaitKind::reconciliation, .host = host.index, .group = group};
  // librdkafka stops its heartbeats after max.poll.interval.ms, and leaves only in its next poll (L-46).
  const bool silent =
      same_process && !classic && consumer->librdkafka() != nullptr && consumer->librdkafka()->stopped_heartbeats();
  if (!same_process || silent || network_partition_between(host.index, leader_of(state.offsets_partition)->index)) {
    next.kind = member.instance_id.empty() ? WaitKind::session : WaitKind::static_session;
    next.limit = member.session_timeout.count();
    next.consumer_protocol = member.has_group_timeout;
  } else if (member_at(host.index).step == ConsumerDriver::Step::closing) {
    return static_cast<void>(blame_process(host));
  } else if (member.epoch == kStaticLeaveEpoch) {  // it has exceeded max.poll.interval.ms
    next.kind = WaitKind::rejoin;
    next.consumer_protocol = true;
  } else if (!member.pending_revocation.empty()) {
    next.kind = WaitKind::revocation;
  } else if (!classic && (consumer->membership_settled() || differs_from_target(member))) {
    next.kind = WaitKind::member_heartbeat;
    next.limit = heartbeat_interval(state).count();
  }
  add(next);
}

void WaitReader::expand_member_heartbeat(const Wait& wait) {
  const Host* coordinator = leader_of(groups_[static_cast<std::size_t>(wait.group)].offsets_partition);
  if (host_at(wait.host).consumer()->coordinator() != coordinator->node) add(coordinator_of(wait.host));
}

// Expands `rejoin`, `revocation` and `reconciliation` for a member with group.protocol=consumer.
void WaitReader::expand_membership(const Wait& wait) {
  using core::consumer::MembershipWait;
  const MembershipWait needs = host_at(wait.host).consumer()->membership_status().wait;
  if (needs == MembershipWait::coordinator || needs == MembershipWait::commit) return add(coordinator_of(wait.host));
  if (needs == MembershipWait::metadata) return;
  if (const auto busy = activity(member_at(wait.host))) add(busy->first);
}

}  // namespace kafkasim::sim
