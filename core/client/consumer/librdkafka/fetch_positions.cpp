// Finds the fetch positions: committed offsets, auto.offset.reset, and validation after a leader change (L-36).
#include <algorithm>
#include <utility>

#include "core/client/consumer/librdkafka/errors.hpp"
#include "core/client/consumer/librdkafka/prefetcher.hpp"
#include "core/client/consumer/position_updates.hpp"

namespace kafkasim::core::consumer {
namespace {

constexpr Duration kLookupBackoff = 500ms;

// The response's entry for a partition, if it has no error.
template <class Message>
const typename Message::Partition* successful(const Message* response, std::size_t index, TopicPartition tp) {
  if (response == nullptr) return nullptr;
  const auto& entries = response->partitions;
  const auto found = index < entries.size() && entries[index].partition == tp
                         ? entries.begin() + static_cast<std::ptrdiff_t>(index)
                         : std::ranges::find_if(entries, [tp](const auto& entry) { return entry.partition == tp; });
  return found != entries.end() && found->error == ErrorCode::NONE ? &*found : nullptr;
}

}  // namespace

std::vector<TopicPartition> Prefetcher::uninitialized() const {
  std::vector<TopicPartition> partitions = fetch_positions_.in_state(FetchState::initializing);
  std::erase_if(partitions, [this](TopicPartition tp) { return backoff(tp).until == kNever; });
  return partitions;
}

void Prefetcher::start_at(TopicPartition tp, Offset committed, LeaderEpoch epoch, const PrefetchContext& context) {
  const PartitionState* partition = fetch_positions_.find(tp);
  if (partition == nullptr || partition->state != FetchState::initializing) return;
  if (!committed.known()) {
    context.turn.out.note(Decided{Decision::no_committed_offset, tp});
    return reset(tp, ErrorCode::NONE, context);
  }
  context.metadata.raise_epoch(tp, epoch, context.turn);
  fetch_positions_.seek_unvalidated(tp, {committed, epoch, context.metadata.leader(tp)});
  queue_.append_reset({tp, committed, PositionSet::Why::committed}, context.positions, context.turn);
}

void Prefetcher::reset(TopicPartition tp, ErrorCode error, const PrefetchContext& context) {
  const OffsetReset policy = context.config.auto_offset_reset;
  if (policy == OffsetReset::none) {
    context.errors.push_back({error, librdkafka_error::kAutoOffsetReset});
    backoffs_[tp] = {kNever, false};
    return;
  }
  fetch_positions_.request_reset(tp, looked_up(policy));
  if (!queue_.holds(tp)) context.positions.request_reset(tp, looked_up(policy));
}

void Prefetcher::retry_lookup(TopicPartition tp, const PrefetchContext& context) {
  if (PartitionState* partition = fetch_positions_.find(tp)) partition->next_retry = context.turn.now + kLookupBackoff;
  context.metadata.request_update();
}

void Prefetcher::send_list_offsets(NodeId node, const std::vector<TopicPartition>& partitions,
                                   const PrefetchContext& context) {
  ListOffsetsRequest request;
  request.read_committed = context.config.read_committed;
  for (const TopicPartition tp : partitions)
    request.partitions.push_back({tp, context.metadata.leader(tp).epoch, fetch_positions_.find(tp)->reset_to, {}});
  fetch_positions_.set_next_retry(partitions, kNever);
  context.transport.send(Link::data, node, std::move(request), context.config.client.request_timeout, {}, context.turn);
}

void Prefetcher::on_offsets(const ListOffsetsRequest& request, const ListOffsetsResponse* response,
                            const PrefetchContext& context) {
  for (std::size_t i = 0; i < request.partitions.size(); ++i) {
    const TopicPartition tp = request.partitions[i].partition;
    const OffsetSpec spec = request.partitions[i].spec;
    const auto* found = successful(response, i, tp);
    if (found == nullptr || !found->offset.known()) {
      retry_lookup(tp, context);
    } else if (complete_reset(fetch_positions_, tp, spec, {found->offset, {}, context.metadata.leader(tp)})) {
      const auto why = spec == OffsetSpec::earliest ? PositionSet::Why::reset_earliest : PositionSet::Why::reset_latest;
      queue_.append_reset({tp, found->offset, why}, context.positions, context.turn);
    }
  }
}

void Prefetcher::send_validation(NodeId node, const std::vector<TopicPartition>& partitions,
                                 const PrefetchContext& context) {
  OffsetForLeaderEpochRequest request;
  RequestContext asked;
  for (const TopicPartition tp : partitions) {
    const FetchPosition& position = fetch_positions_.find(tp)->position;
    request.partitions.push_back({tp, position.current_leader.epoch, position.offset_epoch});
    asked.positions.emplace_back(tp, position);
  }
  fetch_positions_.set_next_retry(partitions, kNever);
  context.transport.send(Link::data, node, std::move(request), context.config.client.request_timeout, std::move(asked),
                         context.turn);
}

void Prefetcher::on_validation(const PendingRequest& request, const OffsetForLeaderEpochResponse* response,
                               const PrefetchContext& context) {
  for (std::size_t i = 0; i < request.context.positions.size(); ++i) {
    const auto& [tp, position] = request.context.positions[i];
    if (const auto* found = successful(response, i, tp))
      validate(tp, position, found->end, context);
    else
      retry_lookup(tp, context);
  }
}

void Prefetcher::validate(TopicPartition tp, const FetchPosition& asked, const EpochEndOffset& end,
                          const PrefetchContext& context) {
  const ValidationResult result =
      complete_validation(fetch_positions_, tp, asked, end, context.config.auto_offset_reset);
  if (result == ValidationResult::ignored || result == ValidationResult::valid) return;
  const Offset delivered = context.positions.find(tp)->position.offset;
  if (result == ValidationResult::moved_back && delivered <= end.end_offset)  // only queued records were truncated
    return restart(tp, context.positions);
  context.turn.out.note(
      Decided{.decision = Decision::truncation_detected, .partition = tp, .observed = asked.offset.value()});
  if (result == ValidationResult::truncated) {
    context.errors.push_back({ErrorCode::NONE, librdkafka_error::kLogTruncation});
  } else if (result == ValidationResult::moved_back) {
    queue_.discard(tp);
    queue_.append_reset({tp, end.end_offset, PositionSet::Why::truncated}, context.positions, context.turn);
  }
}

}  // namespace kafkasim::core::consumer
