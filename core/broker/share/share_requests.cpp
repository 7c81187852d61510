// ShareFetch and ShareAcknowledge: share sessions, waiting for records, and responses (R5.65).
#include <algorithm>

#include "core/broker/share/share_partition_manager.hpp"

namespace kafkasim::core {

ErrorCode SharePartitionManager::continue_session(const ShareSessionHeader& header) {
  if (header.epoch == kInitialShareEpoch) return ErrorCode::INVALID_SHARE_SESSION_EPOCH;
  const auto found = sessions_.find({header.group, header.member_id});
  if (found == sessions_.end()) return ErrorCode::SHARE_SESSION_NOT_FOUND;
  if (header.epoch == kFinalShareEpoch) return ErrorCode::NONE;
  if (header.epoch != found->second.next_epoch) return ErrorCode::INVALID_SHARE_SESSION_EPOCH;
  ++found->second.next_epoch;
  return ErrorCode::NONE;
}

// A new session replaces the member's previous one, and releases nothing.
ErrorCode SharePartitionManager::update_session(RequestToken from, const ShareFetchRequest& request,
                                                const ShareContext& context) {
  const SessionKey key{request.session.group, request.session.member_id};
  if (request.session.epoch == kInitialShareEpoch) {
    sessions_.erase(key);
    if (std::ssize(sessions_) >= context.settings.broker.max_share_sessions)
      return ErrorCode::SHARE_SESSION_LIMIT_REACHED;
    sessions_.emplace(key, Session{from.connection});
  } else if (const ErrorCode error = continue_session(request.session); error != ErrorCode::NONE) {
    return error;
  }
  std::set<TopicPartition>& partitions = sessions_.at(key).partitions;
  for (const PartitionAcknowledgements& added : request.partitions) partitions.insert(added.partition);
  for (const TopicPartition tp : request.forgotten) partitions.erase(tp);
  return ErrorCode::NONE;
}

void SharePartitionManager::on_fetch(RequestToken from, const ShareFetchRequest& request, const ShareContext& context) {
  const std::uint64_t number = next_number_++;
  PendingRequest& pending = requests_[number] = {from, request.session};
  pending.fetch = {
      {}, request.max_wait, request.min_bytes, request.max_bytes, request.max_records, request.record_limit};
  pending.error = update_session(from, request, context);
  if (pending.error == ErrorCode::NONE) {
    acknowledge(number, request.partitions, context);
    if (request.max_records > 0 && request.max_bytes > 0) return await_records(number, context);
  } else if (pending.error == ErrorCode::SHARE_SESSION_LIMIT_REACHED) {
    // The delay keeps the client from retrying at once.
    fetch_deadlines_.emplace(pending.deadline = later(context.turn.now, request.max_wait), number);
  }
  respond_if_complete(number, context);
}

void SharePartitionManager::on_acknowledge(RequestToken from, const ShareAcknowledgeRequest& request,
                                           const ShareContext& context) {
  const std::uint64_t number = next_number_++;
  PendingRequest& pending = requests_[number] = {from, request.session};
  pending.error = continue_session(request.session);
  if (pending.error == ErrorCode::NONE) acknowledge(number, request.partitions, context);
  respond_if_complete(number, context);
}

void SharePartitionManager::await_records(std::uint64_t number, const ShareContext& context) {
  PendingRequest& request = requests_.at(number);
  std::vector<TopicPartition>& awaited = request.awaited;
  for (const TopicPartition tp : sessions_.at({request.session.group, request.session.member_id}).partitions) {
    if (const ErrorCode error = load({request.session.group, tp}, context); error != ErrorCode::NONE)
      request.result(tp).error = error;
    else
      awaited.push_back(tp);
  }
  if (awaited.empty()) return respond_if_complete(number, context);
  // Each request starts with another partition, so that one with a backlog does not starve the others.
  std::rotate(awaited.begin(), awaited.begin() + request.session.epoch % std::ssize(awaited), awaited.end());
  if (has_min_bytes(request, context)) return complete_fetch(number, context);
  for (const TopicPartition tp : awaited) {
    fetches_.emplace(tp, number);
    group_fetches_.emplace(SharePartitionKey{request.session.group, tp}, number);
  }
  fetch_deadlines_.emplace(request.deadline = later(context.turn.now, request.fetch->max_wait), number);
}

std::int64_t SharePartitionManager::acquirable_bytes(SharePartitionKey key, const ShareContext& context) {
  SharePartition* const partition = find_loaded(key);
  const Partition* const replica = context.replicas.partition(key.partition);
  if (partition == nullptr || replica == nullptr) return 0;
  return partition->acquirable_bytes(replica->log(), replica->high_watermark(), context.turn);
}

bool SharePartitionManager::has_min_bytes(const PendingRequest& request, const ShareContext& context) {
  std::int64_t bytes = 0;
  return std::ranges::any_of(request.awaited, [&](TopicPartition tp) {
    bytes += acquirable_bytes({request.session.group, tp}, context);
    return bytes >= request.fetch->min_bytes;
  });
}

template <class Key>
void SharePartitionManager::retry_each(const std::set<std::pair<Key, std::uint64_t>>& waiting, Key key,
                                       TopicPartition tp, const ShareContext& context) {
  for (auto at = waiting.lower_bound({key, 0}); at != waiting.end() && at->first == key;) {
    const std::uint64_t number = (at++)->second;
    const PendingRequest& request = requests_.at(number);
    if (acquirable_bytes({request.session.group, tp}, context) == 0 || !has_min_bytes(request, context)) continue;
    complete_fetch(number, context);
    at = waiting.lower_bound({key, number});
  }
}

void SharePartitionManager::retry_fetches(TopicPartition tp, const ShareContext& context) {
  retry_each(fetches_, tp, tp, context);
}

void SharePartitionManager::retry_group_fetches(SharePartitionKey key, const ShareContext& context) {
  retry_each(group_fetches_, key, key.partition, context);
}

void SharePartitionManager::complete_fetch(std::uint64_t number, const ShareContext& context) {
  PendingRequest& request = requests_.at(number);
  const ShareHolder holder{request.session.member_id, request.session.client_id};
  const std::int64_t max_bytes = std::min(request.fetch->max_bytes, context.replicas.config().fetch_max_bytes);
  SharePartition::Limits limits{request.fetch->max_records,
                                max_bytes / std::max<std::int64_t>(1, std::ssize(request.awaited)),
                                request.fetch->record_limit};
  for (const TopicPartition tp : request.awaited) {
    const SharePartitionKey key{request.session.group, tp};
    if (limits.max_records <= 0) break;
    if (acquirable_bytes(key, context) == 0) continue;
    const Partition& replica = *context.replicas.partition(tp);
    SharePartition::Acquisition acquisition =
        find_loaded(key)->acquire(replica.log(), replica.high_watermark(), holder, limits, context.turn);
    if (acquisition.count == 0) continue;
    limits.max_records -= acquisition.count;
    ShareFetchResponse::Partition& result = request.result(tp);
    result.error = ErrorCode::NONE;  // an earlier load may have failed while the request waited
    result.records = std::move(acquisition.batches);
    result.acquired = std::move(acquisition.acquired);
    schedule_lock_check(key);
  }
  stop_waiting(number);
  respond_if_complete(number, context);
}

void SharePartitionManager::stop_waiting(std::uint64_t number) {
  PendingRequest& request = requests_.at(number);
  for (const TopicPartition tp : std::exchange(request.awaited, {})) {
    fetches_.erase({tp, number});
    group_fetches_.erase({{request.session.group, tp}, number});
  }
  fetch_deadlines_.erase({std::exchange(request.deadline, kNever), number});
}

void SharePartitionManager::respond_if_complete(std::uint64_t number, const ShareContext& context) {
  PendingRequest& request = requests_.at(number);
  if (request.writes > 0 || request.deadline != kNever) return;
  if (request.session.epoch == kFinalShareEpoch)
    close_session({request.session.group, request.session.member_id}, ShareCause::session_closed, context);
  const auto leader_for = [&](TopicPartition tp, ErrorCode error) {
    return error == ErrorCode::NOT_LEADER_OR_FOLLOWER ? context.replicas.leader_hint(tp) : CurrentLeader{};
  };
  if (request.fetch) {
    ShareFetchResponse response{request.error, context.settings.of(request.session.group).record_lock_duration};
    for (auto& [tp, result] : request.results) {
      result.current_leader = leader_for(tp, result.error);
      response.partitions.push_back(std::move(result));
    }
    context.turn.out.reply(request.from, std::move(response));
  } else {
    ShareAcknowledgeResponse response{request.error};
    for (const auto& [tp, result] : request.results)
      response.partitions.push_back({tp, result.acknowledge_error, leader_for(tp, result.acknowledge_error)});
    context.turn.out.reply(request.from, std::move(response));
  }
  requests_.erase(number);
}

void SharePartitionManager::on_connection_closed(std::uint32_t connection, const ShareContext& context) {
  for (auto at = requests_.begin(); at != requests_.end();) {
    const auto request = at++;
    if (request->second.from.connection != connection) continue;
    stop_waiting(request->first);
    requests_.erase(request);
  }
  std::vector<SessionKey> closed;
  for (const auto& [key, session] : sessions_)
    if (session.connection == connection) closed.push_back(key);
  for (const SessionKey& key : closed) close_session(key, ShareCause::connection_closed, context);
}

}  // namespace kafkasim::core
