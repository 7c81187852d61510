#include "core/group/consumer/reconciliation.hpp"

#include <algorithm>

namespace kafkasim::core {
namespace {

void sort_assigned(AssignedPartitions& list) {
  std::ranges::sort(list,
                    [](const AssignedPartition& a, const AssignedPartition& b) { return a.partition < b.partition; });
}

// A heartbeat without a list of partitions proves no revocation.
bool may_own_any(const AssignedPartitions& list, const Assignment* owned) {
  return owned == nullptr ||
         std::ranges::any_of(*owned, [&list](TopicPartition tp) { return find_assigned(list, tp) != nullptr; });
}

// The member cannot move to another epoch now, but it must revoke the topics that it no longer subscribes to.
CurrentAssignment within_subscription(const CurrentAssignment& current, const ReconciliationInput& input) {
  CurrentAssignment next{current.epoch, current.epoch, current.state, {}, current.pending_revocation};
  for (const AssignedPartition& entry : current.assigned)
    (input.subscribes(entry.partition.topic) ? next.assigned : next.pending_revocation).push_back(entry);
  if (next.assigned.size() == current.assigned.size()) return current;
  sort_assigned(next.pending_revocation);
  if (may_own_any(next.pending_revocation, input.owned))
    next.state = MemberState::unrevoked_partitions;
  else
    next.pending_revocation = current.pending_revocation;
  return next;
}

CurrentAssignment towards_target(const CurrentAssignment& current, const ReconciliationInput& input,
                                 const ConsumerGroupRules& rules) {
  const auto allowed = [&](TopicPartition tp) { return !rules.follows_subscription || input.subscribes(tp.topic); };
  CurrentAssignment next{input.target_epoch, current.epoch, MemberState::stable, {}, {}};
  for (const AssignedPartition& entry : current.assigned) {
    const bool stays = allowed(entry.partition) && std::ranges::binary_search(input.target, entry.partition);
    (stays ? next.assigned : next.pending_revocation).push_back(entry);
  }
  if (!next.pending_revocation.empty() && may_own_any(next.pending_revocation, input.owned)) {
    const bool rises = !rules.revocation_keeps_epoch && current.state == MemberState::unrevoked_partitions;
    next.epoch = current.epoch + (rises ? 1 : 0);
    next.state = MemberState::unrevoked_partitions;
    return next;
  }
  next.pending_revocation.clear();
  for (const TopicPartition tp : input.target) {
    if (!allowed(tp) || find_assigned(current.assigned, tp) != nullptr) continue;
    const bool regained = rules.regains_revoked_partitions && find_assigned(current.pending_revocation, tp) != nullptr;
    if (regained || !input.has_owner(tp))
      next.assigned.push_back({tp, input.target_epoch});
    else
      next.state = MemberState::unreleased_partitions;
  }
  sort_assigned(next.assigned);
  return next;
}

}  // namespace

CurrentAssignment reconciled(const CurrentAssignment& current, const ReconciliationInput& input,
                             const ConsumerGroupRules& rules) {
  const bool at_target = current.state == MemberState::stable && current.epoch == input.target_epoch;
  const bool revoking =
      current.state == MemberState::unrevoked_partitions && may_own_any(current.pending_revocation, input.owned);
  if (!at_target && !revoking) return towards_target(current, input, rules);
  return input.subscription_changed && rules.follows_subscription ? within_subscription(current, input) : current;
}

const AssignedPartition* find_assigned(const AssignedPartitions& list, TopicPartition partition) {
  const auto found = std::ranges::partition_point(
      list, [partition](const AssignedPartition& entry) { return entry.partition < partition; });
  return found != list.end() && found->partition == partition ? &*found : nullptr;
}

Assignment without_epochs(const AssignedPartitions& list) {
  Assignment partitions;
  partitions.reserve(list.size());
  for (const AssignedPartition& entry : list) partitions.push_back(entry.partition);
  return partitions;
}

}  // namespace kafkasim::core
