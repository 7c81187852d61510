#include "core/client/admin.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "core/base/invariant.hpp"
#include "core/network/exponential_backoff.hpp"

namespace kafkasim::core {

namespace {

constexpr Duration kApiTimeout = 60s;  // default.api.timeout.ms
constexpr TimerKey kAdminTimer{TimerKind::network, 0};

ErrorCode admin_error_of(const ElectLeadersResponse& response) {
  ErrorCode first = response.error;
  bool done = false, needless = false;
  for (const auto& part : response.partitions) {
    if (part.error == ErrorCode::NONE)
      done = true;
    else if (part.error == ErrorCode::ELECTION_NOT_NEEDED)
      needless = true;
    else if (first == ErrorCode::NONE)
      first = part.error;
  }
  return first == ErrorCode::NONE && needless && !done ? ErrorCode::ELECTION_NOT_NEEDED : first;
}

ErrorCode admin_error_of(const AlterPartitionReassignmentsResponse& response) {
  if (response.error != ErrorCode::NONE) return response.error;
  const auto failed = std::find_if(response.partitions.begin(), response.partitions.end(),
                                   [](ErrorCode error) { return error != ErrorCode::NONE; });
  return failed == response.partitions.end() ? ErrorCode::NONE : *failed;
}

ErrorCode admin_error_of(const WriteTxnMarkersResponse& response) {
  return response.markers.front().partitions.front().error;
}

/// A response without an overload above must have one error code for the whole request.
template <class Message>
ErrorCode admin_error_of(const Message& response) {
  if constexpr (requires { response.error; }) return response.error;
  INVARIANT(false, "the response to an admin request has an error code or an overload of error_of");
  return ErrorCode::UNKNOWN_SERVER_ERROR;
}

ErrorCode outcome_of(const Response& response) {
  return response.visit([](const auto& message) { return admin_error_of(message); });
}

/// The partition whose leader a request is for.
std::optional<TopicPartition> partition_of(const Request& request) {
  if (const auto* records = get_if<DeleteRecordsRequest>(&request)) return records->partition;
  if (const auto* end = get_if<WriteTxnMarkersRequest>(&request)) return end->markers.front().partitions.front();
  return std::nullopt;
}

/// Who does it has to be found out: the question that tells (PartitionLeaderStrategy, CoordinatorStrategy).
std::optional<Request> lookup_for(const Request& request, bool finds_controller) {
  if (finds_controller && api_handler(request) == ApiHandler::forwarded &&
      !holds_alternative<IncrementalAlterConfigsRequest>(request))
    return MetadataRequest{};
  if (const auto led = partition_of(request)) return MetadataRequest{{led->topic}};
  if (const auto* fence = get_if<InitProducerIdRequest>(&request))
    return FindCoordinatorRequest{GroupId{}, fence->transactional_id};
  if (const auto* group = get_if<DeleteGroupsRequest>(&request)) return FindCoordinatorRequest{group->group};
  if (const auto* offsets = get_if<OffsetCommitRequest>(&request)) return FindCoordinatorRequest{offsets->group};
  return std::nullopt;
}

bool somebody_else(ErrorCode error) {
  return error == ErrorCode::NOT_CONTROLLER || error == ErrorCode::NOT_LEADER_OR_FOLLOWER ||
         error == ErrorCode::UNKNOWN_TOPIC_OR_PARTITION || error == ErrorCode::NOT_COORDINATOR ||
         error == ErrorCode::COORDINATOR_NOT_AVAILABLE;
}

}  // namespace

Admin::Admin(NodeId self, std::vector<NodeId> bootstrap, bool finds_controller)
    : self_{self},
      finds_controller_{finds_controller},
      bootstrap_{std::move(bootstrap)},
      network_{0, ClientConfig{}, 1} {}

void Admin::call(std::int32_t number, Request request, Turn& turn) {
  calls_.push_back({number, std::move(request), later(turn.now, kApiTimeout), {}, 0});
  pursue(turn);
}

/// A broker checks itself what it is told (ConfigAdminManager).
std::vector<NodeId> Admin::askable(const Call& call) const {
  if (call.to.known()) return {call.to};
  const auto* alter = get_if<IncrementalAlterConfigsRequest>(&call.request);
  const bool of_one = alter != nullptr && alter->broker && alter->broker->known();
  return of_one ? std::vector<NodeId>{*alter->broker} : bootstrap_;
}

void Admin::pursue(Turn& turn) {
  while (!calls_.empty() && turn.now >= calls_.front().deadline) finish(ErrorCode::REQUEST_TIMED_OUT, turn);
  if (!calls_.empty() && network_.in_flight() == 0 && turn.now >= not_before_)
    if (const auto node = network_.least_loaded(askable(calls_.front()), turn); node && network_.ready(*node, turn)) {
      const Call& call = calls_.front();
      const std::optional<Request> lookup =
          call.to.known() ? std::nullopt : lookup_for(call.request, finds_controller_);
      // S-42: the thread sleeps until the deadline of the call, so it misses the timeout of the call's request.
      const Duration timeout = finds_controller_ && !lookup ? call.deadline - turn.now : ClientConfig{}.request_timeout;
      network_.send(*node, lookup ? *lookup : call.request, timeout, call.number, turn);
    }
  Instant at = network_.next_deadline();
  if (!calls_.empty()) {
    at = std::min(at, calls_.front().deadline);
    if (network_.in_flight() == 0 && turn.now < not_before_) at = std::min(at, not_before_);
    if (network_.in_flight() == 0)
      for (const NodeId node : askable(calls_.front()))
        if (const Instant may = network_.may_connect_at(node, turn.now); may != kNever)
          at = std::min(at, std::max(may, not_before_));
  }
  turn.out.timer(kAdminTimer, at == kNever ? kNever : std::max(at, later(turn.now, 1ms)));
}

void Admin::retry(Turn& turn) {
  const ClientConfig config;
  const std::int32_t before = calls_.empty() ? 0 : calls_.front().tries++;
  not_before_ = later(turn.now, ExponentialBackoff{config.retry_backoff, config.retry_backoff_max}.draw(before, turn));
}

/// Whoever does not answer may be nobody's leader any more.
void Admin::lose(const Disconnection& lost, Turn& turn) {
  if (!lost.aborted.empty()) retry(turn);
  if (!calls_.empty() && calls_.front().to == lost.node) calls_.front().to = {};
}

/// It tells who is to be asked; false: it is the answer itself.
bool Admin::found(const Response& response) {
  Call& call = calls_.front();
  if (const auto* topics = get_if<MetadataResponse>(&response)) {
    if (!partition_of(call.request)) call.to = topics->controller;
    for (const MetadataResponse::Partition& one : topics->partitions)
      if (one.partition == partition_of(call.request)) call.to = one.leader;
    return true;
  }
  const auto* coordinator = get_if<FindCoordinatorResponse>(&response);
  if (coordinator != nullptr) call.to = coordinator->node;
  return coordinator != nullptr;
}

void Admin::on_connected(ChannelId channel, Turn& turn) {
  network_.on_connected(channel, turn);
  pursue(turn);
}

void Admin::on_disconnected(ChannelId channel, bool refused, Turn& turn) {
  lose(network_.on_disconnected(channel, refused, turn), turn);
  pursue(turn);
}

void Admin::on_response(ChannelId channel, Correlation correlation, Response&& response, Turn& turn) {
  const std::optional<InFlight> request = network_.on_response(channel, correlation, turn);
  // The call of a late response has timed out already.
  if (!request || calls_.empty() || request->tag != calls_.front().number) return pursue(turn);
  if (found(response)) {
    if (!calls_.front().to.known()) retry(turn);
    return pursue(turn);
  }
  const ErrorCode error = outcome_of(response);
  const bool elsewhere =
      calls_.front().to.known() && somebody_else(error) &&
      (error == ErrorCode::NOT_CONTROLLER || api_handler(calls_.front().request) != ApiHandler::forwarded);
  if (elsewhere) calls_.front().to = {};
  // What else a leader says to a marker is the answer (AbortTransactionHandler).
  const bool told = holds_alternative<WriteTxnMarkersRequest>(calls_.front().request);
  if (elsewhere ||
      (!told && error != ErrorCode::NONE && retriable(error) && error != ErrorCode::UNKNOWN_TOPIC_OR_PARTITION))
    retry(turn);
  else
    finish(error, turn);
  pursue(turn);
}

void Admin::on_timer(TimerKey, Turn& turn) {
  for (const Disconnection& lost : network_.on_tick(turn)) lose(lost, turn);
  pursue(turn);
}

void Admin::on_shutdown(Turn& turn) {
  network_.close_all(turn);
  turn.out.add(ClientClosed{});
}

void Admin::finish(ErrorCode error, Turn& turn) {
  const std::int32_t number = calls_.front().number;
  calls_.pop_front();
  turn.out.add(CallReturned{number, error, {}});
}

DEFINE_SPECIAL_MEMBERS(Admin)

}  // namespace kafkasim::core
