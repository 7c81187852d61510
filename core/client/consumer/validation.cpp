// KIP-320: positions are checked against the new leader's epochs (OffsetFetcher.validatePositionsIfNeeded; C-25).
#include <utility>

#include "core/base/id_map.hpp"
#include "core/client/consumer.hpp"
#include "core/client/consumer/position_updates.hpp"

namespace kafkasim::core {

using consumer::FetchPosition;
using consumer::FetchState;
using consumer::Link;
using consumer::RequestContext;
using consumer::Thrown;

void Consumer::check_against_new_metadata() {
  if (seen_metadata_ == metadata_.version()) return;
  seen_metadata_ = metadata_.version();
  for (const TopicPartition tp : subscriptions_.order()) subscriptions_.maybe_validate(tp, metadata_.leader(tp));
}

void Consumer::validate_positions(Thrown& thrown, Turn& turn) {
  if (pending_throw_) {
    thrown = std::exchange(pending_throw_, {});
    return;
  }
  check_against_new_metadata();
  if (subscriptions_.has_all_positions()) return;
  IdMap<NodeId, std::pair<OffsetForLeaderEpochRequest, RequestContext>> by_node;
  for (const TopicPartition tp : subscriptions_.due(FetchState::await_validation, turn.now)) {
    const FetchPosition& position = subscriptions_.find(tp)->position;
    const ClientMetadata::Leader& leader = position.current_leader;
    if (!leader.id.known()) {
      metadata_.request_update();
      continue;
    }
    if (!transport_.connected(Link::data, leader.id)) {  // its API versions are not known before
      transport_.try_connect(Link::data, leader.id, turn);
      continue;
    }
    auto& [request, context] = by_node[leader.id];
    request.partitions.push_back({tp, leader.epoch, position.offset_epoch});
    context.positions.emplace_back(tp, position);
  }
  for (auto& [node, message] : by_node) {
    auto& [request, context] = message;
    for (const auto& partition : request.partitions)
      subscriptions_.find(partition.partition)->next_retry = later(turn.now, config_.client.request_timeout);
    transport_.send(Link::data, node, std::move(request), config_.client.request_timeout, std::move(context), turn);
  }
}

void Consumer::on_epoch_end_offsets(const consumer::PendingRequest& request, ErrorCode error,
                                    const OffsetForLeaderEpochResponse& response, Turn& turn) {
  std::vector<TopicPartition> again;
  if (error != ErrorCode::NONE)
    for (const auto& [tp, position] : request.context.positions) again.push_back(tp);
  for (const OffsetForLeaderEpochResponse::Partition& answer : response.partitions) {
    if (answer.error != ErrorCode::NONE) {
      again.push_back(answer.partition);
      continue;
    }
    for (const auto& [tp, position] : request.context.positions)
      if (tp == answer.partition) complete_validation(tp, position, answer.end, turn);
  }
  retry_positions(again, turn);
}

void Consumer::complete_validation(TopicPartition tp, const FetchPosition& asked, const EpochEndOffset& end,
                                   Turn& turn) {
  const consumer::ValidationResult how =
      consumer::complete_validation(subscriptions_, tp, asked, end, config_.auto_offset_reset);
  if (how == consumer::ValidationResult::ignored || how == consumer::ValidationResult::valid) return;
  turn.out.note(Decided{.decision = Decision::truncation_detected, .partition = tp, .observed = asked.offset.value()});
  if (how == consumer::ValidationResult::truncated) pending_throw_ = {ErrorCode::NONE, "LogTruncationException"};
  if (how == consumer::ValidationResult::moved_back)
    turn.out.note(PositionSet{tp, end.end_offset, PositionSet::Why::truncated});
}

}  // namespace kafkasim::core
