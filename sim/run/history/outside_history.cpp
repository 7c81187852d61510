#include "sim/run/history/outside_history.hpp"

#include "sim/run/history/group_terms.hpp"

namespace kafkasim::sim {

const OutsideBatch& OutsideHistory::batch(PayloadId id) const {
  static const OutsideBatch kForgotten;
  const auto found = batches.find(id);
  return found == batches.end() ? kForgotten : found->second;
}

std::int32_t OutsideHistory::producer_of(std::int32_t connection) const {
  for (auto older = continues.find(connection); older != continues.end(); older = continues.find(connection))
    connection = older->second;
  return connection;
}

void OutsideHistory::on(const GroupStateChanged& note, Instant now, std::uint64_t event) {
  const auto found = groups.find(note.group);
  if (found == groups.end()) return;
  OutsideGroup& group = found->second;
  const bool in_progress = !group.rebalances.empty() && group.rebalances.back().end == kNever;
  const bool starts = !in_progress && starts_rebalance(note, group.epoch, group.members);
  if (starts) group.rebalances.push_back({now, kNever, event, note.reason, {}, 0});
  if (starts || in_progress) {
    OutsideRebalance& last = group.rebalances.back();
    last.generation = note.generation;
    last.members = note.members;
    if (!is_rebalancing(note.state)) last.end = now;
    if (last.end != kNever && note.members == 0) group.rebalances.pop_back();
  }
  group.epoch = note.generation;
  group.members = note.members;
}

void OutsideHistory::on(const TransactionStateChanged& note, Instant now, std::uint64_t event) {
  const auto owner = transactional_ids.find(note.transactional_id);
  if (owner == transactional_ids.end() || note.partitions == 0) return;
  if (note.state == TransactionState::prepare_commit) ++applications.at(owner->second).commits;
  if (note.state != TransactionState::prepare_abort) return;
  ++applications.at(owner->second).aborts;
  if (note.timed_out) timeouts.push_back({now, event, note.transactional_id});
}

}  // namespace kafkasim::sim
