// Removes from the histories what happened before time 0 of a warm start.
#include <algorithm>
#include <utility>

#include "sim/run/history/controller_history.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/history/share_history.hpp"

namespace kafkasim::sim {
namespace {

void forget_start_of(GroupHistory& group) {
  group.errors.clear();
  group.exceptions.clear();
  group.assigning.clear();
  group.takeovers.clear();
  group.behind.clear();
  group.bytes_between_racks = 0;
  group.reads_since = std::max(group.reads_since, kStart);
  for (auto& [host, member] : group.members) {
    const bool consumer_protocol = member.uses_consumer_protocol();
    member = {};
    if (consumer_protocol) member.protocol_changes.push_back(kStart);
  }
  if (group.rebalances.empty()) return;
  group.rebalances.resize(1);
  Rebalance& formation = group.rebalances.front();
  formation.begin = formation.end = kStart;
  formation.generation = group.epoch;
  formation.members = group.size;
  formation.moved = 0;
  formation.pauses.clear();
}

}  // namespace

void History::forget_warm_up() {
  for (auto& [name, group] : groups_) forget_start_of(group);
  for (auto& [host, producer] : producers_) {
    producer.errors.clear();
    producer.exceptions.clear();
    producer.retries = 0;
  }
  for (auto& [tp, partition] : partitions_) {
    partition.elections_clean = partition.elections_unclean = partition.isr_shrinks = partition.isr_expands = 0;
    partition.under_replicated = partition.under_min_isr = partition.offline = {};
    for (Instant* since : {&partition.created, &partition.under_replicated_since, &partition.under_min_isr_since,
                           &partition.offline_since})
      *since = std::max(*since, kStart);
    std::erase_if(partition.dead, [](const DeadTime& time) { return time.end != kNever; });
    for (DeadTime& time : partition.dead) time = {kStart, std::max(time.noticed, kStart)};
    partition.truncations.clear();
  }
}

void ShareHistory::forget_warm_up() {
  for (auto& [id, group] : groups_) {
    for (auto& [tp, partition] : group.partitions) partition.started = {partition.started.host};
    if (!group.changes.empty()) group.changes.erase(group.changes.begin(), group.changes.end() - 1);
    for (auto& change : group.changes) change.source = {change.source.host};
    IdMap<HostIndex, std::size_t> last;
    auto all = std::exchange(group.assignments, {});
    for (std::size_t i = 0; i < all.size(); ++i) last[all[i].source.host] = i;
    for (const auto& [member, index] : last) group.assignments.push_back({{member}, std::move(all[index].note)});
  }
}

void ControllerHistory::forget_warm_up() {
  if (terms_.empty()) return;
  terms_.erase(terms_.begin(), terms_.end() - 1);
  terms_.front().begin = kStart;
}

}  // namespace kafkasim::sim
