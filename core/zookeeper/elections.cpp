#include "core/zookeeper/elections.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "core/base/id_map.hpp"

namespace kafkasim::core {

namespace {

bool is_online(const MetadataImage& image, BrokerId broker, TopicPartition tp) {
  return image.active(broker) && !image.broker(broker)->has_offline(tp);
}

void add_change(TopicPartition tp, const PartitionRegistration& current, BrokerId leader, std::vector<BrokerId> isr,
                Write& write) {
  const bool unclean = leader.known() && !std::ranges::contains(current.isr, leader);
  PartitionRegistration next = current;
  next.leader = leader;
  next.isr = std::move(isr);
  next.leader_epoch = LeaderEpoch{current.leader_epoch.value() + 1};
  next.partition_epoch = PartitionEpoch{current.partition_epoch.value() + 1};
  write.push_back({PartitionRecord{tp, std::move(next)}, unclean ? Clean::no : Clean::yes});
}

/// Elects the first online replica of the assignment that is in the ISR. Returns false if there is none.
bool add_clean_election(const MetadataImage& image, TopicPartition tp, const PartitionRegistration& current,
                        Write& write) {
  std::vector<BrokerId> isr = current.isr;
  std::erase_if(isr, [&](BrokerId broker) { return !is_online(image, broker, tp); });
  const auto leader = std::ranges::find_first_of(current.replicas, isr);
  if (leader == current.replicas.end()) return false;
  add_change(tp, current, *leader, std::move(isr), write);
  return true;
}

bool add_offline_election(const MetadataImage& image, TopicPartition tp, const PartitionRegistration& current,
                          Write& write) {
  if (add_clean_election(image, tp, current, write)) return true;
  if (!image.topics.at(tp.topic).unclean_leader_election_enable) return false;
  const auto leader =
      std::ranges::find_if(current.replicas, [&](BrokerId broker) { return is_online(image, broker, tp); });
  if (leader == current.replicas.end()) return false;
  add_change(tp, current, *leader, {*leader}, write);
  return true;
}

void add_isr_removal(TopicPartition tp, const PartitionRegistration& current, BrokerId broker, Write& write) {
  const BrokerId leader = current.leader == broker ? BrokerId{} : current.leader;
  std::vector<BrokerId> isr = current.isr.size() == 1 ? current.isr : without(current.isr, broker);
  if (leader != current.leader || isr != current.isr) add_change(tp, current, leader, std::move(isr), write);
}

}  // namespace

ElectionRules zookeeper_election_rules(const Rules& rules) {
  return {.elr_enabled = false,
          .leader_recovery_supported = false,
          .reassignment_end = ReassignmentEnd::all,
          .isr_needs_active_broker = rules.isr_needs_active_broker};
}

void add_replica_failures(const MetadataImage& image, BrokerId broker, Write& write) {
  const BrokerRegistration& registration = image.brokers.at(broker);
  for (const auto& [tp, partition] : image.partitions) {
    if (!std::ranges::contains(partition.isr, broker) || (!registration.fenced && !registration.has_offline(tp)))
      continue;
    if (partition.leader != broker || !add_offline_election(image, tp, partition, write))
      add_isr_removal(tp, partition, broker, write);
  }
}

void add_leaderless_elections(const MetadataImage& image, Write& write) {
  for (const auto& [tp, partition] : image.partitions)
    if (!partition.leader.known()) add_offline_election(image, tp, partition, write);
}

std::int32_t add_shutdown_moves(const MetadataImage& image, BrokerId broker, Write& write) {
  std::int32_t remaining = 0;
  for (const auto& [tp, partition] : image.partitions) {
    if (partition.replicas.size() == 1 || !std::ranges::contains(partition.isr, broker)) continue;
    if (partition.leader != broker)
      add_isr_removal(tp, partition, broker, write);
    else if (!add_clean_election(image, tp, partition, write))
      ++remaining;
  }
  return remaining;
}

void add_imbalance_elections(const MetadataImage& image, std::int32_t percentage, Release release, Write& write) {
  struct Count {
    std::int64_t preferred = 0, not_led = 0;
  };
  IdMap<BrokerId, Count> counts;
  for (const auto& [tp, partition] : image.partitions) {
    if (release < Release{3, 4} && partition.is_reassigning()) return;  // KAFKA-10149
    Count& count = counts[partition.replicas.front()];
    ++count.preferred;
    if (partition.leader != partition.replicas.front()) ++count.not_led;
  }
  for (const auto& [tp, partition] : image.partitions) {
    const BrokerId preferred = partition.replicas.front();
    const Count& count = counts.at(preferred);
    if (partition.leader == preferred || 100 * count.not_led <= percentage * count.preferred) continue;
    if (std::ranges::contains(partition.isr, preferred) && is_online(image, preferred, tp))
      add_change(tp, partition, preferred, partition.isr, write);
  }
}

void add_reassignment_completions(const MetadataImage& image, const ElectionRules& rules, Write& write) {
  for (const auto& [tp, partition] : image.partitions) {
    if (!partition.is_reassigning()) continue;
    const std::vector<BrokerId> acceptable = acceptable_leaders(image, tp);
    const ElectionQuestion question{acceptable, 1, ElectionType::any, {}, rules};
    auto decision = decide_partition(partition, PartitionTargets::unchanged(partition), question);
    if (decision && !decision->after.is_reassigning())
      write.push_back({PartitionRecord{tp, std::move(decision->after)}});
  }
}

void raise_leader_epochs(const MetadataImage& image, Write& write) {
  for (PendingRecord& pending : write)
    if (auto* record = get_if<PartitionRecord>(&pending.record))
      if (const PartitionRegistration* current = image.partition(record->partition))
        record->registration.leader_epoch = LeaderEpoch{current->leader_epoch.value() + 1};
}

}  // namespace kafkasim::core
