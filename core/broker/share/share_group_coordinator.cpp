#include "core/broker/share/share_group_coordinator.hpp"

namespace kafkasim::core {

void ShareGroupCoordinator::Shard::replay(const ShareRecord& record) {
  const auto replay_in_group = [&](const auto& value) {
    groups.try_emplace(value.group, value.group).first->second.replay(value);
  };
  if (const auto* member = get_if<ShareMemberRecord>(&record))
    replay_in_group(*member);
  else
    replay_in_group(get<ShareGroupRecord>(record));
}

std::int32_t ShareGroupCoordinator::partition_for(GroupId group, const ReplicaManager& replicas) const {
  const std::int32_t partitions = replicas.image().partition_count(runtime_.topic());
  return partitions == 0 ? -1 : coordinator_partition(replicas.catalogue().group(group), partitions);
}

const ShareGroup* ShareGroupCoordinator::find(GroupId group, const ReplicaManager& replicas) const {
  const Shard* const shard = runtime_.shards().find(partition_for(group, replicas));
  if (shard == nullptr) return nullptr;
  const auto found = shard->groups.find(group);
  return found == shard->groups.end() ? nullptr : &found->second;
}

void ShareGroupCoordinator::on_heartbeat(RequestToken from, const ShareGroupHeartbeatRequest& request,
                                         const ShareContext& context) {
  const auto reject = [&](ErrorCode error) { context.turn.out.reply(from, ShareGroupHeartbeatResponse{error}); };
  const auto route = runtime_.shards().route(partition_for(request.group, context.replicas));
  if (route.shard == nullptr) return reject(route.error);
  const ShareGroup* const known = find(request.group, context.replicas);
  if (known == nullptr && request.member_epoch != kInitialShareEpoch) return reject(ErrorCode::GROUP_ID_NOT_FOUND);
  const ShareGroup created{request.group};
  const ShareGroup& group = known == nullptr ? created : *known;
  ShareGroup::Change change =
      group.heartbeat(request, context.settings.of(request.group), context.replicas.image(), context.turn.wall);
  PendingResponse pending{from, request.group, std::move(change.response)};
  if (pending.response.error != ErrorCode::NONE) return reject(pending.response.error);
  const ErrorCode error = apply(request.group, std::move(change), context);
  restart_session(request.group, request.member_id, context);
  if (error != ErrorCode::NONE) return reject(error);
  const Instant deadline = later(context.turn.now, context.replicas.config().offsets_commit_timeout);
  runtime_.await_commit(route.partition, std::move(pending), deadline, context);
}

ErrorCode ShareGroupCoordinator::apply(GroupId group, ShareGroup::Change&& change, const ShareContext& context) {
  const ErrorCode error = runtime_.append(partition_for(group, context.replicas), std::move(change.records), context);
  if (error == ErrorCode::NONE)
    for (ShareGroupChanged& note : change.notes) context.turn.out.note(std::move(note));
  return error;
}

// Cancels the session if the group does not have the member.
void ShareGroupCoordinator::restart_session(GroupId group, const std::string& member_id, const ShareContext& context) {
  const DeadlineKey key{group, DeadlineKey::Kind::session, member_id};
  const ShareGroup* const known = find(group, context.replicas);
  if (known != nullptr && known->members().contains(member_id))
    sessions_.set(key, later(context.turn.now, context.settings.of(group).session_timeout));
  else
    sessions_.cancel(key);
}

void ShareGroupCoordinator::run(const ShareContext& context) {
  for (auto& [pending, error] : runtime_.take_finished()) {
    if (error != ErrorCode::NONE) pending.response = {error};
    context.turn.out.reply(pending.to, std::move(pending.response));
    const ShareGroup* const group = find(pending.group, context.replicas);
    if (error == ErrorCode::NONE && group != nullptr) initialize_partitions(group->record(), context.persister);
  }
}

// R5.61. After a failure, the next heartbeat starts another attempt.
void ShareGroupCoordinator::initialize_partitions(const ShareGroupRecord& group, StatePersister& persister) {
  for (const auto& [topic, partitions] : group.subscribed) {
    const auto initialized = group.initialized.find(topic);
    const std::int32_t first = initialized == group.initialized.end() ? 0 : initialized->second;
    if (first >= partitions || initializations_.contains({group.group, topic})) continue;
    initializations_[{group.group, topic}] = {partitions, partitions - first};
    for (std::int32_t number = first; number < partitions; ++number)
      persister.submit({ShareStateOperation::initialize, {{group.group, {topic, number}}}});
  }
}

void ShareGroupCoordinator::on_initialized(const StatePersister::Completed& completed, const ShareContext& context) {
  const SharePartitionKey key = completed.call.state.key;
  Initialization& initialization = initializations_.at({key.group, key.partition.topic});
  initialization.failed = initialization.failed || completed.result.error != ErrorCode::NONE;
  if (--initialization.outstanding > 0) return;
  if (const ShareGroup* const group = find(key.group, context.replicas); group != nullptr && !initialization.failed)
    apply(key.group, group->initialize(key.partition.topic, initialization.partitions), context);
  initializations_.erase({key.group, key.partition.topic});
}

void ShareGroupCoordinator::resign(std::int32_t partition) {
  if (const Shard* const shard = runtime_.shards().find(partition))
    for (const auto& [id, group] : shard->groups) sessions_.cancel(id);
  runtime_.resign(partition);
}

void ShareGroupCoordinator::on_timer(const ShareContext& context) {
  for (const std::int32_t partition : runtime_.on_timer(context)) {
    for (const auto& [id, group] : runtime_.shards().find(partition)->groups) {
      for (const auto& [member_id, member] : group.members()) restart_session(id, member_id, context);
      const auto size = static_cast<std::int32_t>(group.members().size());
      context.turn.out.note(ShareGroupChanged{id, group.record().epoch, size, ShareGroupChanged::Reason::loaded});
    }
  }
  while (const auto due = sessions_.take_due(context.turn.now)) {
    const ShareGroup* const group = find(due->group, context.replicas);
    if (group == nullptr) continue;  // __consumer_offsets has grown, so the group has another coordinator
    const auto reason = ShareGroupChanged::Reason::session_expired;
    if (apply(due->group, group->remove(due->member, reason, context.replicas.image()), context) != ErrorCode::NONE)
      sessions_.set(*due, later(context.turn.now, 500ms));  // Kafka's coordinator retries a timer after this time
  }
}

}  // namespace kafkasim::core
