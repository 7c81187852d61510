// Decides which partitions are fetched, and queues the responses (L-27 to L-30).
#include "core/client/consumer/librdkafka/prefetcher.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "core/base/lookup.hpp"

namespace kafkasim::core::consumer {
namespace {

constexpr Duration kPreferredReplicaLease = 5min;
constexpr Duration kResetDelay = 100ms;  // between OFFSET_OUT_OF_RANGE and the ListOffsets request
// With a backoff of 0 the real thread spins.
constexpr Duration kShortestBackoff = 1ms;

bool is_full(const PrefetchQueue& queue, std::int64_t taken, const LibrdkafkaConsumerConfig& limits) {
  const std::int64_t records = std::max<std::int64_t>(0, queue.records() - taken);
  const std::int64_t bytes = records == 0 ? 0 : queue.bytes() / queue.records() * records;
  return records >= limits.queued_min_messages || bytes >= std::int64_t{limits.queued_max_messages_kbytes} * 1000;
}

// The default of fetch.max.bytes shrinks to the size of the queue, but not below the default of message.max.bytes.
std::int32_t response_limit(const ConsumerConfig& config) {
  static const std::int32_t kDefault = ConsumerConfig{}.fetch_max_bytes;
  if (config.fetch_max_bytes != kDefault) return config.fetch_max_bytes;
  const std::int64_t queue_bytes = std::int64_t{config.librdkafka.queued_max_messages_kbytes} * 1024;
  return static_cast<std::int32_t>(std::clamp<std::int64_t>(queue_bytes, 1'000'000, kDefault));
}

Prefetcher::Backoff error_backoff(const PrefetchContext& context, ErrorCode error = ErrorCode::NONE) {
  const Duration backoff = context.config.librdkafka.fetch_error_backoff;
  if (error != ErrorCode::TOPIC_AUTHORIZATION_FAILED) return {later(context.turn.now, backoff), false};
  const Duration longer = std::max<Duration>(1s, 10 * backoff);
  return {later(context.turn.now, longer), false, longer};
}

}  // namespace

void Prefetcher::assign(const SubscriptionState& positions) {
  for (const TopicPartition tp : fetch_positions_.order()) {
    if (positions.assigned(tp)) continue;
    queue_.discard(tp);
    backoffs_.erase(tp);
  }
  std::vector<TopicPartition> added = positions.order();
  std::erase_if(added, [this](TopicPartition tp) { return fetch_positions_.assigned(tp); });
  fetch_positions_.assign(positions.order());
  for (const TopicPartition tp : added) restart(tp, positions);  // the callback may have moved or paused them
}

void Prefetcher::restart(TopicPartition tp, const SubscriptionState& positions) {
  PartitionState* partition = fetch_positions_.find(tp);
  if (partition == nullptr) return;
  queue_.discard(tp);
  const bool unvalidated = partition->state == FetchState::await_validation;
  *partition = *positions.find(tp);
  partition->pending_revocation = false;
  if (unvalidated && partition->has_valid_position()) fetch_positions_.seek_unvalidated(tp, partition->position);
  if (backoff(tp).until == kNever) backoffs_.erase(tp);
}

Prefetcher::Backoff Prefetcher::backoff(TopicPartition tp) const { return value_or(backoffs_, tp, Backoff{}); }

bool Prefetcher::has_fetched(TopicPartition tp, Offset offset) const {
  const PartitionState* partition = fetch_positions_.find(tp);
  return partition != nullptr && queue_.holds(tp) &&
         (!partition->position.offset.known() || partition->position.offset > offset);
}

std::optional<NodeId> Prefetcher::ready_broker(TopicPartition tp, Instant& wake, const PrefetchContext& context) {
  const Instant now = context.turn.now;
  const ClientMetadata::Leader leader = context.metadata.leader(tp);
  fetch_positions_.maybe_validate(tp, leader);
  PartitionState& partition = *fetch_positions_.find(tp);
  if (partition.preferred_replica.known() &&
      (now > partition.preferred_until || !context.metadata.online(tp, partition.preferred_replica)))
    partition.preferred_replica = BrokerId{};
  PartitionState& visible = *context.positions.find(tp);
  visible.position.current_leader = leader;
  visible.preferred_replica = partition.preferred_replica;
  visible.preferred_until = partition.preferred_until;

  const bool fetches = partition.state == FetchState::fetching;
  if (partition.state == FetchState::initializing || (fetches && !partition.fetchable())) return std::nullopt;
  if (!leader.id.known()) {
    context.metadata.request_update();
    return std::nullopt;
  }
  const NodeId node = fetches ? partition.reads_from() : leader.id;
  Instant earliest = fetches ? backoff(tp).until : partition.next_retry;
  if (earliest <= now && !context.transport.connected(Link::data, node)) {
    context.transport.try_connect(Link::data, node, context.turn);
    earliest = context.transport.network(Link::data).may_connect_at(node, now);
    if (earliest <= now) earliest = kNever;
  }
  if (earliest <= now) return node;
  wake = std::min(wake, earliest);
  return std::nullopt;
}

Instant Prefetcher::send_requests(std::int64_t taken, const PrefetchContext& context) {
  const LibrdkafkaConsumerConfig& limits = context.config.librdkafka;
  const bool full = is_full(queue_, taken, limits);
  Instant wake = kNever;
  std::map<std::pair<NodeId, FetchState>, std::vector<TopicPartition>> due;
  for (const TopicPartition tp : fetch_positions_.order()) {
    const std::optional<NodeId> node = ready_broker(tp, wake, context);
    if (!node) continue;
    const FetchState state = fetch_positions_.find(tp)->state;
    if (state == FetchState::fetching && pending(*node)) continue;
    if (state == FetchState::fetching && full) {  // L-28
      const Instant until = later(context.turn.now, std::max(limits.fetch_queue_backoff, kShortestBackoff));
      backoffs_[tp] = {until, true};
      wake = std::min(wake, until);
      continue;
    }
    due[{*node, state}].push_back(tp);
  }
  // A lookup goes first, because a broker answers the requests of a connection in order.
  for (const auto& [target, partitions] : due) {
    if (target.second == FetchState::await_reset) send_list_offsets(target.first, partitions, context);
    if (target.second == FetchState::await_validation) send_validation(target.first, partitions, context);
  }
  for (auto& [target, partitions] : due)
    if (target.second == FetchState::fetching) send_fetch(target.first, std::move(partitions), context);
  return wake;
}

// There are no fetch sessions. Every request lists all partitions, and begins with another one (L-29).
void Prefetcher::send_fetch(NodeId node, std::vector<TopicPartition> partitions, const PrefetchContext& context) {
  const ConsumerConfig& config = context.config;
  std::rotate(partitions.begin(), partitions.begin() + rotations_[node]++ % std::ssize(partitions), partitions.end());
  fetching_from_[node] = true;
  const Duration timeout = config.client.request_timeout + config.fetch_max_wait;
  PendingRequest& sent = context.transport.begin_request(Link::data, node, timeout, context.turn);
  auto& request = sent.request.emplace<FetchRequest>();
  request.max_wait = config.fetch_max_wait;
  request.min_bytes = config.fetch_min_bytes;
  request.max_bytes = response_limit(config);
  request.read_committed = config.read_committed;
  request.incarnations = context.metadata.incarnations();
  if (!config.client_rack.empty()) request.rack_id = SharedValue<std::string>{config.client_rack};
  for (const TopicPartition tp : partitions) {
    const FetchPosition& position = fetch_positions_.find(tp)->position;
    request.partitions.push_back({tp, position.offset, position.current_leader.epoch, LeaderEpoch{}, Offset{},
                                  config.max_partition_fetch_bytes});
  }
}

void Prefetcher::on_outcome(const PendingRequest& request, Response* response, const PrefetchContext& context) {
  if (const auto* list = get_if<ListOffsetsRequest>(&request.request))
    return on_offsets(*list, get_if<ListOffsetsResponse>(response), context);
  if (holds_alternative<FetchRequest>(request.request))
    return on_fetched(request, get_if<FetchResponse>(response), context);
  on_validation(request, get_if<OffsetForLeaderEpochResponse>(response), context);
}

void Prefetcher::on_fetched(const PendingRequest& request, FetchResponse* response, const PrefetchContext& context) {
  fetching_from_.erase(request.node);
  // The response for a partition counts only if its fetch position has not changed meanwhile.
  std::vector<TopicPartition> current;
  for (const FetchRequest::Partition& asked : get<FetchRequest>(request.request).partitions) {
    const PartitionState* partition = fetch_positions_.find(asked.partition);
    if (partition != nullptr && partition->fetchable() && partition->position.offset == asked.fetch_offset)
      current.push_back(asked.partition);
  }
  if (response == nullptr) {  // L-30
    for (const TopicPartition tp : current) backoffs_[tp] = error_backoff(context);
    return;
  }
  std::ranges::sort(current);
  std::set<ErrorCode> errors;
  for (FetchResponse::Partition& data : response->partitions) {
    if (data.error != ErrorCode::NONE) errors.insert(data.error);
    if (std::ranges::binary_search(current, data.partition)) on_partition(data, context);
  }
  for (const ErrorCode error : errors) context.turn.out.note(ClientError{"Fetch", error});
}

void Prefetcher::on_partition(FetchResponse::Partition& data, const PrefetchContext& context) {
  const TopicPartition tp = data.partition;
  PartitionState& partition = *fetch_positions_.find(tp);
  if (data.error != ErrorCode::NONE) {
    backoffs_[tp] = error_backoff(context, data.error);  // even if the response names the new leader (L-30)
    if (is_authorization_error(data.error)) context.metadata.report(data.error);
    const bool from_follower = std::exchange(partition.preferred_replica, BrokerId{}).known();
    if (data.error != ErrorCode::OFFSET_OUT_OF_RANGE) {
      if (!context.metadata.apply_hint(tp, data.current_leader, context.turn)) context.metadata.request_update();
    } else if (!from_follower) {
      context.turn.out.note(Decided{
          .decision = Decision::offset_out_of_range, .partition = tp, .observed = partition.position.offset.value()});
      reset(tp, data.error, context);
      partition.next_retry = later(context.turn.now, kResetDelay);
    }
    return;
  }
  const Offset end = context.config.read_committed ? data.last_stable_offset : data.high_watermark;
  if (end.known()) context.positions.find(tp)->high_watermark = end;
  if (data.preferred_read_replica.known()) {
    partition.preferred_replica = data.preferred_read_replica;
    partition.preferred_until = later(context.turn.now, kPreferredReplicaLease);
    if (!context.metadata.online(tp, partition.preferred_replica)) {
      context.metadata.request_update();
      backoffs_[tp] = error_backoff(context);
    }
  }
  if (data.records.empty()) return;
  CompletedFetch fetch;
  fetch.partition = tp;
  fetch.next_offset = partition.position.offset;
  fetch.batches = std::move(data.records);
  fetch.aborted = std::move(data.aborted_transactions);
  std::ranges::sort(fetch.aborted, [](const AbortedTransaction& a, const AbortedTransaction& b) {
    return a.first_offset < b.first_offset;
  });
  queue_.append(fetch);
  partition.position.offset = fetch.next_offset;
  partition.position.offset_epoch = fetch.last_epoch;
}

}  // namespace kafkasim::core::consumer
