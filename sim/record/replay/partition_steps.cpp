#include "sim/record/replay/partition_steps.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "core/base/stable_order.hpp"
#include "sim/record/facts/facts.hpp"
#include "sim/record/replay/json_helpers.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim::page {
namespace {

// The facts leave out the unused partitions of internal topics.
const PartitionFacts& facts_of_partition(const Facts& facts, TopicPartition tp) {
  static const PartitionFacts kNone{};
  const auto found = facts.partitions.find(tp);
  return found == facts.partitions.end() ? kNone : found->second;
}

bool deletes_topic(const Facts& facts, const DeletionFact& deletion) {
  return deletion.decision && facts.decisions[*deletion.decision].decided.decision == Decision::topic_deleted;
}

// A partition that does not exist yet has the leader epoch -1, and a deleted one has -2.
std::vector<std::pair<Instant, PartitionRegistration>> registrations_of(const View& view, const Facts& facts,
                                                                        TopicPartition tp) {
  const PartitionFacts& partition = facts_of_partition(facts, tp);
  const PartitionRegistration* first =
      partition.changes.empty() ? view.metadata().partition(tp) : &partition.changes.front().change.before;
  PartitionRegistration missing;
  missing.leader_epoch = LeaderEpoch{};
  std::vector<std::pair<Instant, PartitionRegistration>> steps;
  steps.emplace_back(kStart, first == nullptr || first->replicas.empty() ? missing : *first);
  for (const PartitionFact& fact : partition.changes)
    if (fact.change.after != fact.change.before) steps.emplace_back(fact.stamp.at, fact.change.after);
  missing.leader_epoch = LeaderEpoch{-2};
  for (const DeletionFact& deletion : partition.deletions)
    if (deletes_topic(facts, deletion)) steps.emplace_back(deletion.stamp.at, missing);
  stable_order(steps, [](const auto& a, const auto& b) { return a.first < b.first; });
  return steps;
}

}  // namespace

std::size_t eventfulness(const Facts& facts, TopicPartition tp) {
  const PartitionFacts& partition = facts_of_partition(facts, tp);
  return 10 * partition.losses.size() + partition.changes.size();
}

void write_partition_steps(JsonWriter& json, const View& view, const Facts& facts, TopicPartition tp,
                           std::size_t all_replicas) {
  const auto write_id = [&](BrokerId broker) { json.integer(broker.value()); };
  json.key("registration").list(registrations_of(view, facts, tp), [&](const auto& step) {
    const PartitionRegistration& registration = step.second;
    json.begin_array();
    json.value(time_json(step.first));
    json.integer(registration.leader.value());
    json.integer(registration.leader_epoch.value());
    json.list(registration.isr, write_id);
    // The replicas are listed only if a reassignment makes them differ from the list of all replicas.
    std::vector<BrokerId> replicas = registration.replicas;
    std::ranges::sort(replicas);
    if (!replicas.empty() && replicas.size() != all_replicas) json.list(replicas, write_id);
    json.end_array();
  });
  const PartitionFacts& partition = facts_of_partition(facts, tp);
  json.key("cuts").list(partition.losses, [&](const LogLoss& loss) {
    if (loss.kind == LogLoss::Kind::replica_deleted) return;
    json.record({{"t", time_json(loss.stamp.at)},
                 {"broker", facts.hosts[loss.broker].broker.value()},
                 {"from", loss.from.value()},
                 {"to", loss.to.value()},
                 {"lost", loss.kind != LogLoss::Kind::truncated}});
  });
  json.key("starts").list(partition.deletions, [&](const DeletionFact& deletion) {
    json.row({time_json(deletion.stamp.at), deletes_topic(facts, deletion) ? 0 : deletion.to.value()});
  });
}

}  // namespace kafkasim::sim::page
