#include "core/client/consumer/subscription_state.hpp"

#include <algorithm>

#include "core/base/invariant.hpp"

namespace kafkasim::core::consumer {

void SubscriptionState::assign(const std::vector<TopicPartition>& partitions) {
  PartitionMap<PartitionState> next;
  for (const TopicPartition tp : partitions) {
    const PartitionState* kept = find(tp);
    next.emplace(tp, kept == nullptr ? PartitionState{} : *kept);
  }
  INVARIANT(next.size() == partitions.size(), "an assignment names a partition once");
  order_ = partitions;
  partitions_ = std::move(next);
  sorted_.clear();
  for (const auto& [tp, state] : partitions_) sorted_.push_back(tp);
  std::vector<std::uint32_t> indexes;
  indexes.reserve(order_.size());
  for (const TopicPartition tp : order_)
    indexes.push_back(static_cast<std::uint32_t>(partitions_.index_of(partitions_.find(tp))));
  fetch_lists_.reset(indexes);
}

void SubscriptionState::move_to_end(TopicPartition tp) {
  const auto found = partitions_.find(tp);
  if (found == partitions_.end() || order_.back() == tp) return;
  auto it = order_.end();
  while (*--it != tp) continue;  // the active partitions are near the end
  std::copy(it + 1, order_.end(), it);
  order_.back() = tp;
  fetch_lists_.move_to_end(partitions_.index_of(found));
}

void SubscriptionState::mark_pending_revocation() {
  for (const TopicPartition tp : order_) find(tp)->pending_revocation = true;
}

bool SubscriptionState::has_all_positions() const {
  for (const std::uint32_t index : fetch_lists_.marked())
    if (!partitions_.nth(index)->second.has_valid_position()) return false;
  return true;
}

std::vector<TopicPartition> SubscriptionState::in_state(FetchState state) const {
  std::vector<TopicPartition> found;
  for (const auto& [tp, partition] : partitions_)
    if (partition.state == state) found.push_back(tp);
  return found;
}

std::vector<TopicPartition> SubscriptionState::due(FetchState state, Instant now) const {
  std::vector<TopicPartition> found;
  for (const auto& [tp, partition] : partitions_)
    if (partition.state == state && now >= partition.next_retry) found.push_back(tp);
  return found;
}

std::vector<OffsetCommitRequest::Partition> SubscriptionState::all_consumed() const {
  std::vector<OffsetCommitRequest::Partition> all;
  for (const auto& [tp, partition] : partitions_) {
    if (!partition.has_valid_position()) continue;
    all.push_back({tp, partition.position.offset, partition.position.offset_epoch});
  }
  return all;
}

void SubscriptionState::seek_unvalidated(TopicPartition tp, const FetchPosition& position) {
  PartitionState* partition = find(tp);
  INVARIANT(partition != nullptr, "positions belong to assigned partitions");
  INVARIANT(position.offset.known(), "a position is an offset");
  const bool validate = position.offset_epoch.known() && position.current_leader.epoch.known();
  partition->position = position;
  partition->state = validate ? FetchState::await_validation : FetchState::fetching;
  partition->next_retry = Instant::min();
}

void SubscriptionState::request_reset(TopicPartition tp, OffsetSpec to) {
  PartitionState* partition = find(tp);
  if (partition == nullptr) return;
  partition->state = FetchState::await_reset;
  partition->position = {};
  partition->reset_to = to;
  partition->next_retry = Instant::min();
}

void SubscriptionState::maybe_validate(TopicPartition tp, const ClientMetadata::Leader& leader) {
  PartitionState* partition = find(tp);
  if (partition == nullptr || partition->state == FetchState::await_reset) return;
  if (!leader.id.known() || !partition->position.offset.known()) return;
  if (partition->position.current_leader == leader) return;
  FetchPosition position = partition->position;
  position.current_leader = leader;
  seek_unvalidated(tp, position);
  partition->preferred_replica = BrokerId{};
}

void SubscriptionState::set_next_retry(const std::vector<TopicPartition>& partitions, Instant at) {
  for (const TopicPartition tp : partitions)
    if (PartitionState* partition = find(tp)) partition->next_retry = at;
}

}  // namespace kafkasim::core::consumer
