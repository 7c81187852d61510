// Every reply, and every request that will have none, goes to whoever waits for it.
#include <set>
#include <type_traits>
#include <utility>

#include "core/client/consumer.hpp"
#include "core/client/consumer/membership_host.hpp"
#include "core/client/consumer/network_thread.hpp"

namespace kafkasim::core {
namespace {

template <class Message>
concept HasError = requires(const Message& message) {
  message.error;
};

}  // namespace

void Consumer::on_outcome(consumer::Outcome&& outcome, Turn& turn) {
  const consumer::PendingRequest& request = outcome.request;
  Response* const reply = get_if<Response>(&outcome.result);
  const auto* const fetch = get_if<FetchRequest>(&request.request);
  if (fetch == nullptr) return on_other_outcome(std::move(outcome), turn);
  if (fetch->partitions.empty()) return void(--call_.requests_in_flight);  // the end of a session
  if (reply == nullptr) return fetcher_.on_failure(request, subscriptions_);
  auto& data = get<FetchResponse>(*reply);
  if (fetch->read_committed)  // for this reader the partition ends there, and so does its lag
    for (FetchResponse::Partition& part : data.partitions) part.high_watermark = part.last_stable_offset;
  fetcher_.on_reply(request, std::move(data), subscriptions_, metadata_, turn);
}

void Consumer::on_other_outcome(consumer::Outcome&& outcome, Turn& turn) {
  const consumer::PendingRequest& request = outcome.request;
  Response* reply = get_if<Response>(&outcome.result);
  ErrorCode error = reply == nullptr ? get<ErrorCode>(outcome.result) : ErrorCode::NONE;
  if (reply != nullptr) {
    reply->visit([&error](const auto& message) {
      if constexpr (HasError<std::decay_t<decltype(message)>>) error = message.error;
    });
    note_errors(*reply, turn);
  }
  // The default value stands for the reply that never came.
  const auto as = [reply]<class Message>(Message empty) {
    return reply == nullptr ? std::move(empty) : std::move(get<Message>(*reply));
  };

  if (holds_alternative<ListOffsetsRequest>(request.request))
    return on_list_offsets(request, error, as(ListOffsetsResponse{}), turn);
  if (holds_alternative<OffsetForLeaderEpochRequest>(request.request))
    return on_epoch_end_offsets(request, error, as(OffsetForLeaderEpochResponse{}), turn);
  if (holds_alternative<FindCoordinatorRequest>(request.request))
    return on_coordinator_found(request, error, as(FindCoordinatorResponse{}).node, turn);
  if (holds_alternative<JoinGroupRequest>(request.request) || holds_alternative<SyncGroupRequest>(request.request) ||
      holds_alternative<HeartbeatRequest>(request.request)) {
    ForMembership host{*this, turn};
    return member_.on_reply(request, error, reply, host);
  }
  if (holds_alternative<ConsumerGroupHeartbeatRequest>(request.request))
    return network_thread_->on_heartbeat_response(*this, request, error, reply, turn);
  if (holds_alternative<OffsetCommitRequest>(request.request)) return on_commit_reply(request, error, turn);
  if (holds_alternative<OffsetFetchRequest>(request.request))
    return on_committed(request, error, as(OffsetFetchResponse{}), turn);
  // LeaveGroup: not resent, whatever came of it.
}

/// ClientError once per code of a reply; Fetch notes its own.
void Consumer::note_errors(const Response& reply, Turn& turn) {
  std::set<ErrorCode> errors;
  reply.visit([&errors](const auto& message) {
    using Message = std::decay_t<decltype(message)>;
    if constexpr (HasError<Message>) errors.insert(message.error);
    if constexpr (std::is_same_v<Message, ListOffsetsResponse> || std::is_same_v<Message, OffsetForLeaderEpochResponse>)
      for (const auto& partition : message.partitions) errors.insert(partition.error);
  });
  errors.erase(ErrorCode::NONE);
  // The next call throws a denial of these requests. The handlers of the other responses throw it themselves.
  const bool is_lookup = holds_alternative<FindCoordinatorResponse>(reply) ||
                         holds_alternative<ListOffsetsResponse>(reply) ||
                         holds_alternative<OffsetForLeaderEpochResponse>(reply);
  for (const ErrorCode error : errors) {
    turn.out.note(ClientError{api_name(reply), error});
    if (is_lookup && is_authorization_error(error)) metadata_.report(error);
  }
}

}  // namespace kafkasim::core
