// How a broker follows the active controller, and how a combined node runs its own controller.
#include <algorithm>
#include <utility>

#include "core/broker/broker.hpp"
#include "core/controller/controller.hpp"

namespace kafkasim::core {
namespace {

// A replaced controller reports NOT_CONTROLLER for a partition whose epochs are newer than its own.
bool has_partition_of_newer_controller(const Response& response) {
  const auto* altered = get_if<AlterPartitionResponse>(&response);
  return altered != nullptr && std::ranges::any_of(altered->partitions, [](const auto& partition) {
           return partition.error == ErrorCode::NOT_CONTROLLER;
         });
}

}  // namespace

void Broker::join_quorum(std::vector<NodeId> voters, LeaderAndEpoch known) {
  observer_.join_quorum(std::move(voters), known, file_);
  if (!file_.rules.fixed_heartbeat_retry) return;
  // With several controllers, the timeout of R3.13 also applies with `long_heartbeat_timeout`.
  const Duration timeout = life_cycle_.heartbeat_interval();
  life_cycle_.controller_channel() = {ControllerLink::life_cycle, known.leader, {50ms, 50ms, timeout, timeout}};
}

void Broker::host_controller(Controller&& controller) { controller_.emplace(std::move(controller)); }

void Broker::on_controller_request(RequestToken from, Request&& request, Turn& turn) {
  controller_->on_request(from, std::move(request), turn);
  follow_quorum(turn);
}

// Both roles of a combined node share one Raft client in Kafka, so the broker knows what its controller knows.
LeaderAndEpoch Broker::known_controller() const {
  if (!controller_) return observer_.leader();
  const ElectionState election = controller_->election();
  return {election.leader, election.epoch};
}

void Broker::on_observer_response(ChannelId channel, Correlation correlation, Response&& response, Turn& turn) {
  auto& fetched = get<MetadataFetchResponse>(response);
  if (observer_.on_response(channel, correlation, fetched, turn)) receive_metadata(std::move(fetched), turn);
  follow_quorum(turn);
}

void Broker::follow_quorum(Turn& turn) {
  if (terminated_ || !observer_.in_quorum()) return;
  const LeaderAndEpoch known = known_controller();
  if (controller_) observer_.learn(known, turn);
  set_active_controller(known.leader, turn);
}

std::array<ControllerChannel*, 4> Broker::request_channels() {
  return {&life_cycle_.controller_channel(), &replicas_.alter_partition().controller_channel(),
          &producer_ids_.controller_channel(), &forwarder_.controller_channel()};
}

void Broker::set_active_controller(NodeId active, Turn& turn) {
  for (ControllerChannel* channel : request_channels()) channel->set_active_controller(active, turn);
}

// True: the node is not the active controller, and the channel sends the request again.
bool Broker::redirect(ChannelId channel, Correlation correlation, const Response& response, Turn& turn) {
  if (error_of(response) != ErrorCode::NOT_CONTROLLER &&
      !(observer_.in_quorum() && has_partition_of_newer_controller(response)))
    return false;
  for (ControllerChannel* owner : request_channels()) {
    if (!owner->owns(channel)) continue;
    owner->on_not_controller(channel, correlation, turn);
    return true;
  }
  return false;
}

}  // namespace kafkasim::core
