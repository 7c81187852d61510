#include "core/broker/share/share_coordinator.hpp"

#include <utility>

#include "core/broker/share/state_persister.hpp"

namespace kafkasim::core {

void ShareCoordinator::Shard::replay(const ShareRecord& record) {
  const auto& state_record = get<ShareStateRecord>(record);
  states.replay(state_record);
  prunable = prunable || !state_record.snapshot;
}

void ShareCoordinator::on_request(RequestToken from, ShareStateOperation operation,
                                  const std::vector<ShareState>& partitions, const ShareContext& context) {
  const std::uint64_t number = next_response_++;
  PendingResponse& response = responses_[number] = {from, operation, {}, partitions.size()};
  for (std::size_t index = 0; index < partitions.size(); ++index)
    response.results.push_back(handle(operation, partitions[index], {number, index}, context));
  // Errors do not wait for the log. The last completion sends and removes the response.
  std::vector<std::size_t> failed;
  for (std::size_t index = 0; index < partitions.size(); ++index)
    if (response.results[index].error != ErrorCode::NONE) failed.push_back(index);
  for (const std::size_t index : failed) complete({number, index}, ErrorCode::NONE, context.turn);
  if (prune_at_ == kNever) prune_at_ = later(context.turn.now, context.settings.broker.state_topic_prune_interval);
}

ShareStateResult ShareCoordinator::handle(ShareStateOperation operation, const ShareState& request, Respond respond,
                                          const ShareContext& context) {
  const auto route = runtime_.shards().route(share_state_partition(request.key, context.replicas).partition);
  if (route.shard == nullptr) return {route.error};
  ShareStates::Result result = route.shard->states.handle(operation, request);
  if (result.record) result.response.error = runtime_.append(route.partition, {std::move(*result.record)}, context);
  if (result.response.error != ErrorCode::NONE) return {result.response.error};
  // The note has no deadline, because a write that has timed out may still be committed.
  if (operation == ShareStateOperation::write)
    runtime_.await_commit(route.partition, ShareStateStored{request}, kNever, context);
  const Instant deadline = later(context.turn.now, context.settings.broker.state_write_timeout);
  runtime_.await_commit(route.partition, respond, deadline, context);
  return std::move(result.response);
}

void ShareCoordinator::complete(Respond respond, ErrorCode error, Turn& turn) {
  PendingResponse& response = responses_.at(respond.response);
  if (error != ErrorCode::NONE) response.results[respond.index] = {error};
  if (--response.outstanding > 0) return;
  if (response.operation == ShareStateOperation::initialize)
    turn.out.reply(response.to, InitializeShareGroupStateResponse{std::move(response.results)});
  else if (response.operation == ShareStateOperation::read)
    turn.out.reply(response.to, ReadShareGroupStateResponse{std::move(response.results)});
  else
    turn.out.reply(response.to, WriteShareGroupStateResponse{std::move(response.results)});
  responses_.erase(respond.response);
}

void ShareCoordinator::run(const ShareContext& context) {
  for (auto& [operation, error] : runtime_.take_finished()) {
    if (const auto* respond = get_if<Respond>(&operation)) complete(*respond, error, context.turn);
    if (error != ErrorCode::NONE) continue;
    if (auto* stored = get_if<ShareStateStored>(&operation)) context.turn.out.note(std::move(*stored));
    if (const auto* prune = get_if<Prune>(&operation))
      context.replicas.prune(prune->partition, prune->offset, context.turn);
  }
}

void ShareCoordinator::on_timer(const ShareContext& context) {
  runtime_.on_timer(context);
  if (context.turn.now < prune_at_) return;
  prune_at_ = kNever;
  for (const auto& [partition, shard] : runtime_.shards())
    if (!shard.loading && shard.prunable) write_snapshots(partition, context);
}

void ShareCoordinator::write_snapshots(std::int32_t partition, const ShareContext& context) {
  const TopicPartition tp{runtime_.topic(), partition};
  const Partition* const replica = context.replicas.partition(tp);
  if (replica == nullptr) return;  // an earlier write has taken its log directory offline
  const Offset first_snapshot = replica->log().log_end();
  Shard& shard = *runtime_.shards().find(partition);
  for (ShareStateRecord& snapshot : shard.states.snapshots())
    if (runtime_.append(partition, {std::move(snapshot)}, context) != ErrorCode::NONE) return;
  shard.prunable = false;
  runtime_.await_commit(partition, Prune{tp, first_snapshot}, kNever, context);
}

std::optional<ShareState> ShareCoordinator::find(SharePartitionKey key, const ReplicaManager& replicas) const {
  const Shard* const shard = runtime_.shards().find(share_state_partition(key, replicas).partition);
  return shard == nullptr ? std::nullopt : shard->states.find(key);
}

}  // namespace kafkasim::core
