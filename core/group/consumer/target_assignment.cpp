// The three epochs of a consumer group: a change raises the group epoch, the assignor computes the target assignment
// for that epoch, and each member reconciles with its target (R5.21, R5.22).
#include <algorithm>
#include <iterator>
#include <utility>

#include "core/group/consumer/consumer_group.hpp"
#include "core/group/consumer/reconciliation.hpp"
#include "core/group/consumer/server_assignor.hpp"

namespace kafkasim::core {
namespace {

ServerAssignorInput assignor_input(const ConsumerGroup& group, const SubscribableTopics& topics) {
  ServerAssignorInput input;
  const ConsumerMemberMetadata& first = *group.members().begin()->second.metadata;
  input.homogeneous = first.topics.empty() || first.pattern.text.empty();
  for (const auto& [id, member] : group.members()) {
    const ConsumerMemberMetadata& metadata = *member.metadata;
    if (metadata.topics != first.topics || metadata.pattern.text != first.pattern.text) input.homogeneous = false;
    std::vector<TopicId> subscribed = group.topics_of(metadata);
    std::erase_if(subscribed, [&topics](TopicId topic) { return topics.partition_count(topic) == 0; });
    for (const TopicId topic : subscribed) input.partition_counts.try_emplace(topic, topics.partition_count(topic));
    Assignment previous = member.target();
    std::erase_if(previous, [&](TopicPartition tp) {
      return tp.partition >= topics.partition_count(tp.topic) || !std::ranges::binary_search(subscribed, tp.topic);
    });
    input.members.push_back({metadata.instance_id, std::move(subscribed), std::move(previous)});
  }
  return input;
}

Assignment absent_from(const AssignedPartitions& list, const AssignedPartitions& first,
                       const AssignedPartitions& second = {}) {
  Assignment partitions;
  for (const AssignedPartition& entry : list)
    if (find_assigned(first, entry.partition) == nullptr && find_assigned(second, entry.partition) == nullptr)
      partitions.push_back(entry.partition);
  return partitions;
}

MemberReconciled reconciliation_note(GroupId group, const ConsumerMember& member, const CurrentAssignment& next) {
  const CurrentAssignment& current = member.current();
  Assignment released = absent_from(current.pending_revocation, next.assigned, next.pending_revocation);
  for (const TopicPartition tp : absent_from(current.assigned, next.assigned, next.pending_revocation))
    released.push_back(tp);
  return {group,
          member.metadata->client,
          next.epoch,
          next.state,
          absent_from(next.assigned, current.assigned),
          absent_from(next.pending_revocation, current.pending_revocation),
          std::move(released)};
}

}  // namespace

std::uint64_t ConsumerGroup::metadata_hash(const SubscribableTopics& topics) const {
  std::uint64_t hash = 0;
  for (const auto& [topic, count] : subscriptions_)
    if (topics.partition_count(topic) > 0) hash = hash * 0x100'0000'01b3 + topics.hash(topic);
  return hash;
}

void ConsumerGroup::raise_epoch(Reason reason, ConsumerStep& step) {
  reason_ = reason;
  checked_version_ = step.topics.changed_version();
  write("", SharedValue{ConsumerGroupEpoch{epoch() + 1, metadata_hash(step.topics)}}, step);
  report_state(step);
}

void ConsumerGroup::update_epoch(const MemberId& id, SubscriptionChange change, ConsumerStep& step) {
  if (change.raises_epoch) {
    if (!change.new_member) step.notes.emplace_back(decided(Decision::member_subscription_changed, id));
    return raise_epoch(change.new_member ? Reason::join : Reason::subscription, step);
  }
  if (std::exchange(checked_version_, step.topics.changed_version()) == step.topics.changed_version()) return;
  if (metadata_hash(step.topics) == (epoch_ ? epoch_->metadata_hash : 0)) return;
  step.notes.emplace_back(Decided{.decision = Decision::topic_metadata_changed, .group = id_});
  raise_epoch(Reason::metadata, step);
}

void ConsumerGroup::update_target(ConsumerStep& step) {
  if (assignment_epoch() >= epoch()) return;
  // There is no timer: the first heartbeat after the interval computes the target (KIP-1263).
  const Duration interval = effective_config(step.config, id_).assignment_interval;
  if (interval > Duration{} && target_epoch_ && target_epoch_->computed_at &&
      step.wall < later(*target_epoch_->computed_at, interval))
    return;
  TargetAssignmentComputed note{id_, epoch(), assignor(step.config), size()};
  const ServerAssignorInput input = assignor_input(*this, step.topics);
  TargetAssignments targets = note.assignor == "range" ? assign_by_range(input) : assign_uniformly(input, step.rules);
  auto target = targets.begin();
  for (const auto& [id, known] : members_) {
    Assignment& next = *target++;
    note.partitions += static_cast<std::int32_t>(next.size());
    if (known.target_value && known.target() == next) continue;
    const Assignment& previous = known.target();
    for (const TopicPartition tp : next) note.moved += std::ranges::binary_search(previous, tp) ? 0 : 1;
    write(id, SharedValue{std::move(next)}, step);
  }
  write("", SharedValue{TargetAssignmentEpoch{epoch(), step.wall}}, step);
  step.notes.emplace_back(std::move(note));
  report_state(step);
}

void ConsumerGroup::reconcile(const MemberId& id, const Assignment* owned, bool subscription_changed,
                              ConsumerStep& step) {
  const ConsumerMember& known = members_.at(id);
  const CurrentAssignment& current = known.current();
  if (!subscription_changed && current.state == MemberState::stable && current.epoch == assignment_epoch()) return;
  const std::vector<TopicId> topics = topics_of(*known.metadata);
  const ReconciliationInput input{
      .target_epoch = assignment_epoch(),
      .target = known.target(),
      .owned = owned,
      .subscription_changed = subscription_changed,
      .subscribes = [&topics](TopicId topic) { return std::ranges::binary_search(topics, topic); },
      .has_owner = [this](TopicPartition tp) { return owners_.contains(tp); }};
  CurrentAssignment next = reconciled(current, input, step.rules);
  if (next == current) return;
  if (next.epoch != current.epoch || next.state != current.state || next.assigned != current.assigned)
    step.notes.emplace_back(reconciliation_note(id_, known, next));
  // A classic member has the timers for JoinGroup and SyncGroup instead.
  if (!known.metadata->classic) {
    step.timers.push_back({ConsumerTimer::revocation, id});
    if (next.state == MemberState::unrevoked_partitions) step.timers.back().delay = known.metadata->rebalance_timeout;
  }
  write(id, SharedValue{std::move(next)}, step);
}

}  // namespace kafkasim::core
