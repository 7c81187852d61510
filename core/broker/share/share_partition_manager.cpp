#include "core/broker/share/share_partition_manager.hpp"

#include <algorithm>

namespace kafkasim::core {
namespace {

// The error that a client gets for a failed call to the share coordinator.
ErrorCode persister_error(ErrorCode error) {
  switch (error) {
    case ErrorCode::NONE:
      return ErrorCode::NONE;
    case ErrorCode::NOT_COORDINATOR:
    case ErrorCode::COORDINATOR_NOT_AVAILABLE:
    case ErrorCode::COORDINATOR_LOAD_IN_PROGRESS:
      return ErrorCode::COORDINATOR_NOT_AVAILABLE;
    case ErrorCode::FENCED_LEADER_EPOCH:
      return ErrorCode::NOT_LEADER_OR_FOLLOWER;
    default:
      return ErrorCode::UNKNOWN_SERVER_ERROR;
  }
}

// R5.68. The result is unknown if the leader cannot tell the offset yet, or if no record is that new.
Offset reset_offset(const Partition& replica, const ShareGroupSettings& settings, Instant wall) {
  ListOffsetsRequest::Partition request{replica.topic_partition(), {}};
  if (settings.auto_offset_reset == ShareOffsetReset::earliest) request.spec = OffsetSpec::earliest;
  if (settings.auto_offset_reset == ShareOffsetReset::by_duration) {
    request.spec = OffsetSpec::timestamp;
    request.timestamp = wall - settings.auto_offset_reset_duration;
  }
  const ListOffsetsResponse::Partition result = replica.list_offset(request, false);
  return result.error == ErrorCode::NONE ? result.offset : Offset{};
}

}  // namespace

SharePartitionManager::Entry* SharePartitionManager::find_entry(SharePartitionKey key) {
  const auto groups = partitions_.find(key.partition);
  if (groups == partitions_.end()) return nullptr;
  const auto entry = groups->second.find(key.group);
  return entry == groups->second.end() ? nullptr : &entry->second;
}

SharePartition* SharePartitionManager::find_loaded(SharePartitionKey key) {
  Entry* const entry = find_entry(key);
  return entry != nullptr && entry->state ? &*entry->state : nullptr;
}

const SharePartition* SharePartitionManager::find(SharePartitionKey key) const {
  return const_cast<SharePartitionManager*>(this)->find_loaded(key);
}

// Starts to load the share-partition, unless it exists.
ErrorCode SharePartitionManager::load(SharePartitionKey key, const ShareContext& context) {
  if (find_entry(key) != nullptr) return ErrorCode::NONE;
  const Partition* const replica = context.replicas.partition(key.partition);
  if (replica == nullptr) return context.replicas.missing(key.partition);
  if (!replica->is_leader()) return ErrorCode::NOT_LEADER_OR_FOLLOWER;
  const std::uint64_t read = partitions_[key.partition][key.group].read = next_number_++;
  context.persister.submit({ShareStateOperation::read, {key, replica->leader_epoch()}, read});
  return ErrorCode::NONE;
}

void SharePartitionManager::on_state_read(const StatePersister::Completed& completed, const ShareContext& context) {
  const SharePartitionKey key = completed.call.state.key;
  Entry* const entry = find_entry(key);
  const Partition* const replica = context.replicas.partition(key.partition);
  if (entry == nullptr || entry->read != completed.call.number || replica == nullptr) return;
  const ShareGroupSettings settings = context.settings.of(key.group);
  ShareStateLoaded loaded{completed.result.state, !completed.result.state.start_offset.known()};
  loaded.state.leader_epoch = completed.call.state.leader_epoch;
  ErrorCode error = persister_error(completed.result.error);
  if (error == ErrorCode::NONE && loaded.reset) {
    loaded.state.start_offset = reset_offset(*replica, settings, context.turn.wall);
    if (!loaded.state.start_offset.known()) error = ErrorCode::OFFSET_NOT_AVAILABLE;
  }
  if (error == ErrorCode::NONE) {
    entry->state.emplace(loaded.state, settings);
    // Kafka stores the start offset with the first acknowledgement. The group of a warm start has worked before.
    if (loaded.reset && context.turn.now < kStart)
      context.persister.submit({ShareStateOperation::write, loaded.state, next_number_++});
    context.turn.out.note(std::move(loaded));
    return retry_group_fetches(key, context);
  }
  partitions_[key.partition].erase(key.group);  // the next fetch tries again
  for (auto at = group_fetches_.lower_bound({key, 0}); at != group_fetches_.end() && at->first == key; ++at)
    requests_.at(at->second).result(key.partition).error = error;
}

void SharePartitionManager::acknowledge(std::uint64_t number, const std::vector<PartitionAcknowledgements>& partitions,
                                        const ShareContext& context) {
  PendingRequest& request = requests_.at(number);
  for (const auto& [tp, batches] : partitions) {
    if (batches.empty()) continue;
    const SharePartitionKey key{request.session.group, tp};
    const std::uint64_t write = next_number_++;
    SharePartition::Change change{find_entry(key) == nullptr ? ErrorCode::UNKNOWN_TOPIC_OR_PARTITION
                                                             : ErrorCode::INVALID_RECORD_STATE};
    if (SharePartition* const partition = find_loaded(key))
      change = partition->acknowledge(request.session.member_id, batches, write, context.turn);
    request.result(tp).acknowledge_error = change.error;
    if (!change.state) continue;
    context.persister.submit({ShareStateOperation::write, std::move(*change.state), write});
    writers_.emplace(write, number);
    ++request.writes;
  }
}

void SharePartitionManager::on_state_written(const StatePersister::Completed& completed, const ShareContext& context) {
  const SharePartitionKey key = completed.call.state.key;
  const ErrorCode error = persister_error(completed.result.error);
  // A write that is older than the entry belongs to an earlier leadership.
  if (Entry* const entry = find_entry(key); entry != nullptr && entry->state && entry->read < completed.call.number) {
    entry->state->finish_write(completed.call.number, completed.call.state, error == ErrorCode::NONE, context.turn);
    schedule_lock_check(key);
    if (error == ErrorCode::NOT_LEADER_OR_FOLLOWER) partitions_[key.partition].erase(key.group);
  }
  if (const auto writer = writers_.extract(completed.call.number); writer && requests_.contains(writer.mapped())) {
    PendingRequest& request = requests_.at(writer.mapped());
    request.result(key.partition).acknowledge_error = error;
    --request.writes;
    respond_if_complete(writer.mapped(), context);
  }
  retry_group_fetches(key, context);
}

// Records of partitions that have left the session stay acquired until their locks expire.
void SharePartitionManager::close_session(const SessionKey& key, ShareCause cause, const ShareContext& context) {
  const auto session = sessions_.extract(key);
  if (!session) return;
  for (const TopicPartition tp : session.mapped().partitions) {
    SharePartition* const partition = find_loaded({key.first, tp});
    if (partition == nullptr) continue;
    const std::uint64_t write = next_number_++;
    if (SharePartition::Change change = partition->release(key.second, cause, write); change.state)
      context.persister.submit({ShareStateOperation::write, std::move(*change.state), write});
  }
}

void SharePartitionManager::schedule_lock_check(SharePartitionKey key) {
  Entry& entry = *find_entry(key);
  const Instant expiry = entry.state->next_lock_expiry();
  if (expiry >= entry.lock_check) return;
  lock_checks_.erase({entry.lock_check, key});
  lock_checks_.emplace(entry.lock_check = expiry, key);
}

void SharePartitionManager::on_timer(const ShareContext& context) {
  while (!lock_checks_.empty() && lock_checks_.begin()->first <= context.turn.now) {
    const auto [time, key] = lock_checks_.extract(lock_checks_.begin()).value();
    Entry* const entry = find_entry(key);
    if (entry == nullptr || entry->lock_check != time) continue;  // the share-partition was removed meanwhile
    entry->lock_check = kNever;
    if (SharePartition::Change change = entry->state->expire_locks(context.turn); change.state)
      context.persister.submit({ShareStateOperation::write, std::move(*change.state), next_number_++});
    schedule_lock_check(key);
    retry_group_fetches(key, context);
  }
  while (!fetch_deadlines_.empty() && fetch_deadlines_.begin()->first <= context.turn.now)
    complete_fetch(fetch_deadlines_.begin()->second, context);
}

Instant SharePartitionManager::next_deadline() const {
  return std::min(lock_checks_.empty() ? kNever : lock_checks_.begin()->first,
                  fetch_deadlines_.empty() ? kNever : fetch_deadlines_.begin()->first);
}

}  // namespace kafkasim::core
