#include "core/client/consumer/librdkafka/offset_store.hpp"

#include <utility>

namespace kafkasim::core::consumer {

// The leader epoch decides first, so a lower offset after a log truncation counts as greater.
bool OffsetStore::is_uncommitted(const Entry& entry) const {
  const auto found = committed_.find(entry.partition);
  if (found == committed_.end()) return true;
  const Entry& committed = found->second;
  if (entry.leader_epoch.known() && committed.leader_epoch.known() && entry.leader_epoch != committed.leader_epoch)
    return entry.leader_epoch > committed.leader_epoch;
  return entry.offset > committed.offset;
}

Offset OffsetStore::stored(TopicPartition tp) const {
  const auto found = stored_.find(tp);
  return found == stored_.end() ? Offset{} : found->second.offset;
}

Offset OffsetStore::committed(TopicPartition tp) const {
  const auto found = committed_.find(tp);
  return found == committed_.end() ? Offset{} : found->second.offset;
}

Offset OffsetStore::uncommitted(TopicPartition tp) const {
  const auto found = stored_.find(tp);
  return found != stored_.end() && is_uncommitted(found->second) ? found->second.offset : Offset{};
}

std::vector<OffsetStore::Entry> OffsetStore::uncommitted() const {
  std::vector<Entry> entries;
  for (const auto& [tp, entry] : stored_)
    if (is_uncommitted(entry)) entries.push_back(entry);
  return entries;
}

std::vector<OffsetStore::Entry> OffsetStore::remove_unassigned(const SubscriptionState& assignment) {
  std::vector<Entry> removed;
  for (const auto& [tp, entry] : std::exchange(stored_, {})) {
    if (assignment.assigned(tp))
      store(entry);
    else
      removed.push_back(entry);
  }
  return removed;
}

}  // namespace kafkasim::core::consumer
