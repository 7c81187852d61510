#include "core/client/consumer/fetcher.hpp"

#include <algorithm>
#include <utility>

#include "core/base/invariant.hpp"

namespace kafkasim::core::consumer {
namespace {

/// A reply has the order of its request, so the search begins at `next`, the index after the previous result.
Offset asked_offset(const FetchRequest& request, TopicPartition tp, std::size_t& next) {
  for (std::size_t tried = 0;; ++tried, ++next) {
    INVARIANT(tried < request.partitions.size(), "a fetch reply speaks of partitions that were asked for");
    if (next == request.partitions.size()) next = 0;
    if (request.partitions[next].partition == tp) return request.partitions[next++].fetch_offset;
  }
}

/// The index in the request of the first partition of the response. The active partitions are near the end.
std::size_t first_answered(const FetchRequest& request, const FetchResponse& response) {
  if (response.partitions.empty()) return 0;
  std::size_t index = request.partitions.size() - 1;
  while (index > 0 && request.partitions[index].partition != response.partitions.front().partition) --index;
  return index;
}

/// Puts the unchanged partitions back into the response whose high watermark the consumer has forgotten since its
/// request, as after a rebalance.
void restore_forgotten(const FetchRequest& request, FetchResponse& response, const SubscriptionState& subscriptions) {
  std::vector<FetchResponse::Partition>& answers = response.partitions;
  std::size_t next = 0;
  for (const FetchRequest::Partition& asked : request.partitions) {
    if (next < answers.size() && answers[next].partition == asked.partition) {
      ++next;
      continue;
    }
    const PartitionState* state = subscriptions.find(asked.partition);
    const auto answers_it = [&](const FetchResponse::Partition& one) { return one.partition == asked.partition; };
    if ((state != nullptr && state->high_watermark == asked.high_watermark) ||
        std::any_of(answers.begin(), answers.end(), answers_it))  // a broker puts the denied partitions last
      continue;
    answers.emplace_back();
    answers.back().partition = asked.partition;
    answers.back().high_watermark = asked.high_watermark;
    for (std::size_t at = answers.size() - 1; at > next; --at) std::swap(answers[at], answers[at - 1]);
    ++next;
  }
}

/// Something is wrong with where it was fetched: from its leader next time, once metadata is fresh
/// (FetchUtils.requestMetadataUpdate).
void back_to_leader(TopicPartition tp, SubscriptionState& subscriptions, ClientMetadata& metadata) {
  metadata.request_update();
  if (PartitionState* partition = subscriptions.find(tp)) partition->preferred_replica = BrokerId{};
}

/// The leader, or the replica that it has named, for as long as metadata may be old (C-13; selectReadReplica).
BrokerId read_replica(TopicPartition tp, SubscriptionState& subscriptions, ClientMetadata& metadata, Instant now) {
  PartitionState& partition = *subscriptions.find(tp);
  const BrokerId leader = partition.position.current_leader.id;
  if (!partition.preferred_replica.known()) return leader;
  if (now > partition.preferred_until) partition.preferred_replica = BrokerId{};
  if (partition.preferred_replica.known() && !metadata.online(tp, partition.preferred_replica))
    back_to_leader(tp, subscriptions, metadata);
  return partition.reads_from();
}

}  // namespace

bool Fetcher::holds(TopicPartition tp) const {
  const auto its = [tp](const CompletedFetch& fetch) { return fetch.partition == tp; };
  return (in_line_ && its(*in_line_)) || std::any_of(completed_.begin(), completed_.end(), its);
}

void Fetcher::add_buffered(std::vector<PayloadId>& all) const {
  const auto add = [&](const CompletedFetch& fetch) {
    for (std::size_t i = fetch.next_batch; i < fetch.batches.size(); ++i) all.push_back(fetch.batches[i].payload);
  };
  if (in_line_) add(*in_line_);
  for (const CompletedFetch& fetch : completed_) add(fetch);
}

void Fetcher::send_fetches(const ConsumerConfig& config, SubscriptionState& subscriptions, ClientMetadata& metadata,
                           Transport& transport, Turn& turn) {
  // Who has a partition whose records wait here is not asked. So none of these is fetched: it is read from such a one.
  SmallVector<NodeId, 8> busy;
  const bool by_broker = config.client.rules.fetch_waits_for_buffered_records;
  const auto buffered = [&](TopicPartition tp) {
    const PartitionState* partition = subscriptions.find(tp);  // marks it, because it may have to leave its list
    if (by_broker && partition != nullptr && partition->fetchable())
      busy.push_back(read_replica(tp, subscriptions, metadata, turn.now));
  };
  if (in_line_) buffered(in_line_->partition);
  for (const CompletedFetch& fetch : completed_) buffered(fetch.partition);

  FetchLists& lists = subscriptions.fetch_lists();
  lists.update([&](std::size_t index) -> FetchLists::Placement {
    const auto& [tp, partition] = *subscriptions.partitions().nth(index);
    if (!partition.fetchable()) return {.stays_marked = !partition.has_valid_position()};
    if (!by_broker && holds(tp)) return {.stays_marked = true};
    const FetchPosition& position = partition.position;
    if (!position.current_leader.id.known()) {
      if (!holds(tp)) metadata.request_update();
      return {.stays_marked = true};
    }
    const NodeId node = read_replica(tp, subscriptions, metadata, turn.now);
    return {node,
            {tp, position.offset, position.current_leader.epoch, LeaderEpoch{}, Offset{},
             config.max_partition_fetch_bytes, partition.high_watermark},
            partition.preferred_replica.known()};  // a preferred replica can expire or go offline
  });

  for (FetchLists::List& list : lists.lists()) {
    const NodeId node = list.node;
    if (list.partitions.empty() || pending(node) || std::find(busy.begin(), busy.end(), node) != busy.end() ||
        transport.unavailable(Link::data, node, turn.now))
      continue;
    sessions_[node] = true;
    PendingRequest& pending = transport.begin_request(Link::data, node, config.client.request_timeout, turn);
    auto& request = pending.request.emplace<FetchRequest>();
    request.max_wait = config.fetch_max_wait;
    request.min_bytes = config.fetch_min_bytes;
    request.max_bytes = config.fetch_max_bytes;
    request.read_committed = config.read_committed;
    request.incarnations = metadata.incarnations();
    if (!config.client_rack.empty()) request.rack_id = SharedValue<std::string>{config.client_rack};
    request.partitions = list.partitions;
    list.changed = false;
  }
}

std::int32_t Fetcher::close_sessions(const ConsumerConfig& config, const ClientMetadata& metadata, Transport& transport,
                                     Turn& turn) const {
  if (!config.client.rules.close_ends_fetch_sessions) return 0;
  std::int32_t asked = 0;
  const std::vector<NodeId>& known = metadata.nodes();
  for (const auto& [node, pending] : sessions_) {
    const bool reachable = std::find(known.begin(), known.end(), node) != known.end() &&
                           !transport.unavailable(Link::data, node, turn.now);
    if (!reachable) continue;
    FetchRequest last;  // the final epoch, no partitions
    last.max_wait = config.fetch_max_wait;
    last.min_bytes = config.fetch_min_bytes;
    last.max_bytes = config.fetch_max_bytes;
    transport.send(Link::data, node, std::move(last), config.client.request_timeout, {}, turn);
    ++asked;
  }
  return asked;
}

void Fetcher::on_failure(const PendingRequest& request, SubscriptionState& subscriptions) {
  sessions_[request.node] = false;
  for (const FetchRequest::Partition& asked : get<FetchRequest>(request.request).partitions)
    if (PartitionState* partition = subscriptions.find(asked.partition)) partition->preferred_replica = BrokerId{};
}

void Fetcher::on_reply(const PendingRequest& request, FetchResponse&& response, SubscriptionState& subscriptions,
                       ClientMetadata& metadata, Turn& turn) {
  sessions_[request.node] = false;
  const auto& sent = get<FetchRequest>(request.request);
  if (response.unchanged > 0 && !subscriptions.fetch_lists().is_as_sent(request.node))
    restore_forgotten(sent, response, subscriptions);
  SmallVector<ErrorCode, 4> errors;
  std::size_t next_asked = first_answered(sent, response);
  for (FetchResponse::Partition& partition : response.partitions) {
    const TopicPartition tp = partition.partition;
    const Offset asked = asked_offset(sent, tp, next_asked);
    if (partition.error != ErrorCode::NONE && std::find(errors.begin(), errors.end(), partition.error) == errors.end())
      errors.insert(std::lower_bound(errors.begin(), errors.end(), partition.error), partition.error);
    const bool moved =
        partition.error == ErrorCode::NOT_LEADER_OR_FOLLOWER || partition.error == ErrorCode::FENCED_LEADER_EPOCH;
    // The old leader names the new one (KIP-951, C-15).
    if (moved && metadata.apply_hint(tp, partition.current_leader, turn))
      subscriptions.maybe_validate(tp, metadata.leader(tp));
    const PartitionState* state = subscriptions.find(tp);
    // A fetch session leaves out what did not change (C-12).
    const bool unchanged = partition.error == ErrorCode::NONE && partition.records.empty() && state != nullptr &&
                           state->high_watermark == partition.high_watermark &&
                           !partition.preferred_read_replica.known();
    if (unchanged) continue;
    completed_.push_back(CompletedFetch{tp,
                                        asked,
                                        partition.error,
                                        partition.high_watermark,
                                        std::move(partition.records),
                                        0,
                                        LeaderEpoch{},
                                        false,
                                        std::move(partition.aborted_transactions),
                                        {},
                                        partition.preferred_read_replica});
    std::vector<AbortedTransaction>& aborted = completed_.back().aborted;
    if (aborted.size() > 1)
      std::sort(aborted.begin(), aborted.end(), [](const AbortedTransaction& a, const AbortedTransaction& b) {
        return a.first_offset < b.first_offset;
      });
  }
  for (const ErrorCode error : errors) turn.out.note(ClientError{"Fetch", error});
}

/// FetchCollector.initialize: true when its records may be handed out.
bool Fetcher::initialize(CompletedFetch& fetch, const ConsumerConfig& config, SubscriptionState& subscriptions,
                         ClientMetadata& metadata, Thrown& thrown, Turn& turn) {
  PartitionState* partition = subscriptions.find(fetch.partition);
  if (partition == nullptr || !partition->has_valid_position()) return false;
  const bool stale = partition->position.offset != fetch.next_offset;  // moved meanwhile (C-16)
  switch (fetch.error) {
    case ErrorCode::NONE:
      if (stale) return false;
      if (fetch.high_watermark.known()) partition->high_watermark = fetch.high_watermark;
      if (fetch.preferred_replica.known() && fetch.preferred_replica != partition->preferred_replica) {
        partition->preferred_replica = fetch.preferred_replica;
        partition->preferred_until = later(turn.now, config.client.metadata_max_age);
      }
      return true;
    case ErrorCode::OFFSET_OUT_OF_RANGE:  // of a follower: the leader may have it; else reset, or throw (C-24)
      if (std::exchange(partition->preferred_replica, BrokerId{}).known()) break;
      if (stale) break;
      turn.out.note(Decided{.decision = Decision::offset_out_of_range,
                            .partition = fetch.partition,
                            .observed = fetch.next_offset.value()});
      if (config.auto_offset_reset == OffsetReset::none) {
        thrown = {fetch.error, exception_name(fetch.error)};
        break;
      }
      subscriptions.request_reset(fetch.partition, looked_up(config.auto_offset_reset));
      break;
    case ErrorCode::UNKNOWN_LEADER_EPOCH:
    case ErrorCode::UNKNOWN_SERVER_ERROR:
      break;  // C-15: the broker is behind; just ask again
    case ErrorCode::TOPIC_AUTHORIZATION_FAILED:
      thrown = {fetch.error, exception_name(fetch.error)};
      break;
    case ErrorCode::CORRUPT_MESSAGE:
      thrown = {fetch.error, "KafkaException"};
      break;
    default:
      back_to_leader(fetch.partition, subscriptions, metadata);
  }
  subscriptions.move_to_end(fetch.partition);
  return false;
}

bool CompletedFetch::take(std::int32_t& remaining, PollReturned::Records& out) {
  while (remaining > 0) {
    if (next_batch == batches.size()) {  // Kafka notices the end only when it looks for one more record
      if (!batches.empty()) next_offset = batches.back().next_offset();
      return true;
    }
    const SharedBatch& shared = batches.shared()[next_batch];
    const Batch& batch = *shared;
    INVARIANT(batch.last_offset() >= next_offset, "the first batch holds the position (C-11), others come later");
    last_epoch = batch.leader_epoch;
    if (is_aborted(batch)) {
      next_offset = batch.next_offset();
    } else if (batch.kind == Batch::Kind::control) {
      for (const OffsetRun& run : batch.runs()) next_offset = std::max(next_offset, batch.base_offset + run.end());
    } else if (batch.kept) {
      for (const OffsetRun& run : *batch.kept)
        if (!take_from(shared, run, remaining, out)) return false;
    } else if (!take_from(shared, {0, batch.record_count}, remaining, out)) {
      return false;
    }
    ++next_batch;
  }
  return false;
}

// What aborted transactions wrote is passed, up to their markers. Only a fetch of committed records tells of any.
bool CompletedFetch::is_aborted(const Batch& batch) {
  if (!batch.idempotent() || (aborted.empty() && aborting.empty())) return false;
  while (!aborted.empty() && aborted.front().first_offset <= batch.last_offset()) {
    aborting.push_back(aborted.front().producer_id);
    aborted.erase(aborted.begin());
  }
  const auto found = std::find(aborting.begin(), aborting.end(), batch.producer_id);
  if (found == aborting.end()) return false;
  if (batch.kind == Batch::Kind::data) return batch.transactional;
  const auto* const marker = batch.contents ? get_if<TransactionMarker>(&*batch.contents) : nullptr;
  if (marker != nullptr && !marker->commit) aborting.erase(found);
  return false;
}

// False: it holds more of them.
bool CompletedFetch::take_from(const SharedBatch& batch, OffsetRun run, std::int32_t& remaining,
                               PollReturned::Records& out) {
  const auto skip = static_cast<std::int32_t>(std::max<std::int64_t>(run.first, next_offset - batch->base_offset));
  if (skip >= run.end()) return true;
  const std::int32_t count = std::min(remaining, run.end() - skip);
  if (count == 0) return false;
  out.push_back(PolledRecords{partition, batch->base_offset + skip, count, skip, batch});
  remaining -= count;
  next_offset = batch->base_offset + (skip + count);
  handed_out = true;
  return skip + count == run.end();
}

void Fetcher::hand_out(CompletedFetch& fetch, std::int32_t& remaining, SubscriptionState& subscriptions, Fetched& out) {
  PartitionState* partition = subscriptions.find(fetch.partition);
  const bool wanted = partition != nullptr && partition->fetchable() && partition->position.offset == fetch.next_offset;
  if (!wanted) {
    in_line_.reset();
    return;
  }
  const bool drained = fetch.take(remaining, out.records);
  if (fetch.next_offset > partition->position.offset) {
    partition->position.offset = fetch.next_offset;
    partition->position.offset_epoch = fetch.last_epoch;
    out.next_offsets.emplace_back(fetch.partition, fetch.next_offset);
  }
  if (partition->high_watermark.known())
    partition->recorded_lag = std::max<std::int64_t>(0, partition->high_watermark - partition->position.offset);
  if (!drained) return;
  if (fetch.handed_out) subscriptions.move_to_end(fetch.partition);
  in_line_.reset();
}

Fetched Fetcher::collect(const ConsumerConfig& config, SubscriptionState& subscriptions, ClientMetadata& metadata,
                         Thrown& thrown, Turn& turn) {
  Fetched out;
  std::int32_t remaining = config.max_poll_records;
  // What is there of a paused partition is looked at again by the next poll.
  std::vector<CompletedFetch> paused;
  while (remaining > 0) {
    if (const PartitionState* at = in_line_ ? subscriptions.find(in_line_->partition) : nullptr;
        at != nullptr && at->paused) {
      paused.push_back(std::move(*in_line_));
      in_line_.reset();
      continue;
    }
    if (in_line_) {
      hand_out(*in_line_, remaining, subscriptions, out);
      if (config.polls_by_partition() && !out.records.empty()) break;
      continue;
    }
    if (completed_.empty()) break;
    Thrown raised;
    const bool usable = initialize(completed_.front(), config, subscriptions, metadata, raised, turn);
    if (raised && !out.empty()) break;  // stays in front: raised by the next poll
    if (usable) in_line_ = std::move(completed_.front());
    completed_.pop_front();
    if (raised) {
      thrown = raised;
      break;
    }
  }
  for (CompletedFetch& fetch : paused) completed_.push_back(std::move(fetch));
  return out;
}

}  // namespace kafkasim::core::consumer
