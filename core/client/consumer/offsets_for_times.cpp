// offsetsForTimes (OffsetFetcher.fetchOffsetsByTimes; C-27) and the seek that follows it.
#include <algorithm>
#include <utility>

#include "core/base/id_map.hpp"
#include "core/client/consumer.hpp"

namespace kafkasim::core {

using consumer::ApplicationCall;
using consumer::Link;
using consumer::Thrown;

void Consumer::seek_to_time(std::int32_t call, std::vector<TopicPartition> partitions, Instant time, Turn& turn) {
  enter(ApplicationCall::Kind::offsets_for_times, Stage::list_offsets, config_.default_api_timeout, turn);
  call_.id = call;
  call_.timestamp = time;
  call_.wanted = std::move(partitions);
  const bool all = std::all_of(call_.wanted.begin(), call_.wanted.end(),
                               [this](TopicPartition tp) { return subscriptions_.assigned(tp); });
  if (!all) end_call({ErrorCode::NONE, "IllegalStateException"}, turn);
  run(turn);
}

/// One ListOffsets per leader; what has no leader yet, or failed, is asked for again with new metadata.
bool Consumer::step_offsets_for_times(Turn& turn) {
  if (call_.stage == Stage::list_offsets_stale) {
    const bool expired = turn.now >= call_.deadline;
    if (metadata_.version() == call_.awaited_metadata && !expired) return false;
    call_.stage = Stage::list_offsets;
    if (expired) end_call({ErrorCode::REQUEST_TIMED_OUT, "TimeoutException"}, turn);
    return true;
  }
  if (call_.stage == Stage::list_offsets_reply) {
    const bool expired = turn.now >= call_.deadline;
    if (call_.requests_in_flight > 0 && !expired) return false;
    if (call_.wanted.empty()) {
      for (const auto& [tp, offset] : std::exchange(call_.found, {})) {
        if (!subscriptions_.assigned(tp)) continue;
        if (offset.known()) {
          subscriptions_.seek_unvalidated(tp, {offset, LeaderEpoch{}, metadata_.leader(tp)});
          turn.out.note(PositionSet{tp, offset, PositionSet::Why::seek});
        } else {
          subscriptions_.request_reset(tp, OffsetSpec::latest);
        }
        restart_fetching(tp);
      }
      return end_call({}, turn), true;
    }
    if (expired) return end_call({ErrorCode::REQUEST_TIMED_OUT, "TimeoutException"}, turn), true;
    metadata_.request_update();
    call_.awaited_metadata = metadata_.version();
    call_.stage = Stage::list_offsets_stale;
    return true;
  }
  IdMap<NodeId, ListOffsetsRequest> by_node;
  for (const TopicPartition tp : call_.wanted) {
    const ClientMetadata::Leader leader = metadata_.leader(tp);
    if (!leader.id.known()) metadata_.request_update(true);
    if (!leader.id.known() || transport_.unavailable(Link::data, leader.id, turn.now)) continue;
    by_node[leader.id].partitions.push_back({tp, leader.epoch, OffsetSpec::timestamp, call_.timestamp});
  }
  call_.requests_in_flight = static_cast<std::int32_t>(by_node.size());
  for (auto& [node, request] : by_node) {
    consumer::RequestContext context;
    context.call = call_.id;
    request.read_committed = config_.read_committed;
    transport_.send(Link::data, node, std::move(request), config_.client.request_timeout, std::move(context), turn);
  }
  call_.stage = Stage::list_offsets_reply;
  pump(turn);
  return true;
}

void Consumer::on_times(const consumer::PendingRequest& request, ErrorCode error, const ListOffsetsResponse& response) {
  const bool awaited = call_.kind == ApplicationCall::Kind::offsets_for_times && call_.id == request.context.call;
  if (!awaited) return;  // that call has given up
  --call_.requests_in_flight;
  if (error != ErrorCode::NONE) return;
  for (const ListOffsetsResponse::Partition& answer : response.partitions) {
    if (answer.error != ErrorCode::NONE) continue;
    std::erase(call_.wanted, answer.partition);
    call_.found.emplace_back(answer.partition, answer.offset);
  }
}

}  // namespace kafkasim::core
