#include "core/controller/reassignment.hpp"

#include <algorithm>
#include <optional>
#include <utility>

namespace kafkasim::core {

namespace {

std::vector<BrokerId> only_in(const std::vector<BrokerId>& from, const std::vector<BrokerId>& others) {
  std::vector<BrokerId> rest;
  std::ranges::copy_if(from, std::back_inserter(rest),
                       [&others](BrokerId id) { return !std::ranges::contains(others, id); });
  return rest;
}

/// A valid replica list is not empty, has no duplicates and names only registered brokers.
bool well_formed(const MetadataImage& image, std::vector<BrokerId> replicas) {
  std::ranges::sort(replicas);
  return !replicas.empty() && std::ranges::adjacent_find(replicas) == replicas.end() &&
         std::ranges::all_of(replicas, [&](BrokerId id) { return image.broker(id) != nullptr; });
}

/// The target replicas come first, in the requested order. The replicas to remove follow until the reassignment
/// completes.
PartitionTargets reassigned(const PartitionRegistration& current, const std::vector<BrokerId>& replicas) {
  PartitionTargets targets = PartitionTargets::unchanged(current);
  std::vector<BrokerId> adding = only_in(replicas, current.replicas);
  std::vector<BrokerId> removing = only_in(current.replicas, replicas);
  std::ranges::sort(adding);
  std::ranges::sort(removing);
  targets.replicas = replicas;
  targets.replicas.append_range(removing);
  // A request that adds or removes no replica keeps that part of a reassignment in progress.
  if (!adding.empty()) targets.reassignment.adding = std::move(adding);
  if (!removing.empty()) targets.reassignment.removing = std::move(removing);
  return targets;
}

/// Cancels a reassignment (PartitionReassignmentRevert). Returns nothing if no replica would be left.
std::optional<PartitionTargets> reverted(const PartitionRegistration& current, bool& unclean) {
  PartitionTargets targets{
      only_in(current.replicas, current.adding), only_in(current.isr, current.adding), {}, current.recovering};
  if (targets.replicas.empty()) return std::nullopt;
  unclean = targets.isr.empty();
  if (unclean) targets.isr.push_back(targets.replicas.front());
  return targets;
}

}  // namespace

ErrorCode reassign_partition(const MetadataImage& image, TopicPartition tp, const std::vector<BrokerId>* replicas,
                             const ElectionRules& rules, Write& write) {
  const PartitionRegistration* current = image.partition(tp);
  if (current == nullptr) return ErrorCode::UNKNOWN_TOPIC_OR_PARTITION;
  const std::vector<BrokerId> acceptable = acceptable_leaders(image, tp);
  ElectionQuestion question{acceptable, image.effective_min_isr(tp.topic), ElectionType::any, {}, rules};
  std::optional<PartitionTargets> targets;
  if (replicas == nullptr) {
    if (current->adding.empty() && current->removing.empty()) return ErrorCode::NO_REASSIGNMENT_IN_PROGRESS;
    const bool unclean_allowed =
        rules.obeys_unclean_setting && image.topics.at(tp.topic).unclean_leader_election_enable;
    bool unclean = false;
    targets = reverted(*current, unclean);
    if (!targets || (unclean && !unclean_allowed)) return ErrorCode::INVALID_REPLICA_ASSIGNMENT;
    if (unclean_allowed) question.type = ElectionType::unclean;
  } else {
    if (!well_formed(image, *replicas)) return ErrorCode::INVALID_REPLICA_ASSIGNMENT;
    targets = reassigned(*current, *replicas);
  }
  if (auto decision = decide_partition(*current, std::move(*targets), question))
    write.push_back({PartitionRecord{tp, std::move(decision->after)}, decision->unclean ? Clean::no : Clean::yes});
  return ErrorCode::NONE;
}

}  // namespace kafkasim::core
