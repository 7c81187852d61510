#include "core/broker/share/state_persister.hpp"

#include <set>

#include "core/broker/channels.hpp"
#include "core/broker/share/share_views.hpp"
#include "core/network/exponential_backoff.hpp"

namespace kafkasim::core {
namespace {

// Kafka has no settings for these two.
constexpr ExponentialBackoff kPersisterBackoff{1s, 30s};
constexpr std::int32_t kPersisterAttempts = 5;

constexpr std::int64_t kStateOperations = 3;

Request state_request(const std::vector<StatePersister::Call>& calls) {
  std::vector<ShareState> states;
  states.reserve(calls.size());
  for (const StatePersister::Call& call : calls) states.push_back(call.state);
  const ShareStateOperation operation = calls.front().operation;
  if (operation == ShareStateOperation::initialize) return InitializeShareGroupStateRequest{std::move(states)};
  if (operation == ShareStateOperation::read) return ReadShareGroupStateRequest{std::move(states)};
  return WriteShareGroupStateRequest{std::move(states)};
}

std::vector<ShareStateResult>& state_results(Response& response) {
  if (auto* initialized = get_if<InitializeShareGroupStateResponse>(&response)) return initialized->partitions;
  if (auto* read = get_if<ReadShareGroupStateResponse>(&response)) return read->partitions;
  return get<WriteShareGroupStateResponse>(response).partitions;
}

}  // namespace

TopicPartition share_state_partition(SharePartitionKey key, const ReplicaManager& replicas) {
  const Catalogue& names = replicas.catalogue();
  const std::int32_t partitions = replicas.image().partition_count(names.share_state_topic);
  if (partitions == 0) return {names.share_state_topic, -1};
  return {names.share_state_topic, share_state_partition(names.group(key.group), names.topic(key.partition.topic),
                                                         key.partition.partition, partitions)};
}

StatePersister::StatePersister() : sender_{kShareStateChannels, kShareNetworkTimer} {}

void StatePersister::run(const ReplicaManager& replicas, Turn& turn) {
  std::set<std::int64_t> tags;
  for (Call& call : std::exchange(submitted_, {})) {
    const PartitionRegistration* partition =
        replicas.image().partition(share_state_partition(call.state.key, replicas));
    if (partition == nullptr || !partition->leader.known()) {
      finish_attempt(std::move(call), {ErrorCode::COORDINATOR_NOT_AVAILABLE}, turn);
      continue;
    }
    const std::int64_t tag = partition->leader.value() * kStateOperations + static_cast<std::int64_t>(call.operation);
    queues_[tag].waiting.push_back(std::move(call));
    tags.insert(tag);
  }
  for (const std::int64_t tag : tags) send_waiting(tag, turn);
}

void StatePersister::send_waiting(std::int64_t tag, Turn& turn) {
  Queue& queue = queues_.at(tag);
  if (!queue.in_flight.empty() || queue.waiting.empty()) return;
  queue.in_flight.swap(queue.waiting);
  sender_.submit(NodeId{static_cast<std::int32_t>(tag / kStateOperations)}, state_request(queue.in_flight), tag, turn);
}

void StatePersister::on_response(ChannelId channel, Correlation correlation, Response&& response, Turn& turn) {
  const std::optional<std::int64_t> tag = sender_.on_response(channel, correlation, turn);
  if (!tag) return;
  auto result = state_results(response).begin();
  for (Call& call : std::exchange(queues_.at(*tag).in_flight, {}))
    finish_attempt(std::move(call), std::move(*result++), turn);
  send_waiting(*tag, turn);
}

void StatePersister::on_disconnected(ChannelId channel, bool refused, Turn& turn) {
  fail_requests(sender_.on_disconnected(channel, refused, turn), turn);
}

void StatePersister::on_network_timer(Turn& turn) { fail_requests(sender_.on_timer(turn), turn); }

void StatePersister::fail_requests(const std::vector<std::int64_t>& tags, Turn& turn) {
  for (const std::int64_t tag : tags) {
    Queue queue = std::exchange(queues_.at(tag), {});
    // Kafka keeps the waiting calls for the same broker, so they fail during the reconnect backoff.
    for (std::vector<Call>* calls : {&queue.in_flight, &queue.waiting})
      for (Call& call : *calls) finish_attempt(std::move(call), {ErrorCode::NETWORK_EXCEPTION}, turn);
  }
}

void StatePersister::finish_attempt(Call call, ShareStateResult result, Turn& turn) {
  const bool transient = retriable(result.error) && result.error != ErrorCode::FENCED_LEADER_EPOCH;
  if (!transient || ++call.attempts >= kPersisterAttempts)
    return completed_.push_back({std::move(call), std::move(result)});
  // Kafka counts the failed attempt before it computes the backoff, so the first wait is 2 s.
  const Instant retry_at = later(turn.now, kPersisterBackoff.draw(call.attempts, turn));
  retries_[retry_at].push_back(std::move(call));
}

void StatePersister::retry_due(Instant now) {
  for (; next_retry() <= now; retries_.erase(retries_.begin()))
    for (Call& call : retries_.begin()->second) submit(std::move(call));
}

}  // namespace kafkasim::core
