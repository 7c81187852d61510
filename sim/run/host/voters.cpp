#include "sim/run/host/voters.hpp"

#include <algorithm>
#include <utility>

#include "sim/run/host/runtime.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {
namespace {

// One fsync of the metadata log, which is in the first log directory (R3.8). Even the fastest disk takes some time.
Duration metadata_write_time(const World& world, const Host& host) {
  const DiskQueue& disk = host.disks.front();
  return std::max(Duration{1}, disk.scaled(Duration{world.plan->fsync.quantile(1, 2)}) + disk.extra_fsync);
}

}  // namespace

std::vector<NodeId> voter_ids(const ClusterSpec& cluster) {
  std::vector<NodeId> voters;
  for (int node = cluster.first_controller(); cluster.is_voter(node); ++node) voters.push_back(NodeId{node});
  return voters;
}

core::Controller make_controller(const World& world, Host& host, const BrokerConfig& config) {
  const ClusterSpec& cluster = world.scenario().cluster;
  core::Controller controller{host.node,
                              config,
                              world.plan->names,
                              cluster.elr,
                              metadata_write_time(world, host),
                              std::exchange(host.metadata, {}).value_or(core::DurableMetadata{})};
  controller.join_quorum(voter_ids(cluster));
  return controller;
}

void keep_metadata_disk(World& world, Host& host) {
  core::Controller* controller = host.controller();
  if (controller == nullptr) return;
  if (world.metadata_holder == host.index) {
    world.last_metadata = controller->image();
    world.metadata_holder.reset();
  }
  host.metadata = std::move(*controller).take_disk();
}

bool uses_controller_listener(const Host& server, const Connection& connection) {
  return server.voter && server.role == Role::broker &&
         (core::is_controller_channel(connection.channel) || core::Controller::owns(connection.channel));
}

void before_voter_step(World& world, Host& host) {
  core::Controller& controller = *host.controller();
  controller.set_reported_end(View{world}.metadata().end);
  controller.set_commit_delay(metadata_write_time(world, host));
}

void after_voter_step(World& world, Host& host) {
  const core::Controller& controller = *host.controller();
  const std::int64_t committed = View{world}.metadata().end;
  const std::int64_t end = controller.image().end;
  if (end > committed || (end == committed && !world.metadata_holder)) world.metadata_holder = host.index;
  world.touched |= domain::metadata;
  if (controller.in_quorum()) return;  // its notes tell when it is active
  if (controller.active())
    world.controllers.activated({host.node, host.index, kFirstQuorumEpoch, world.now()});
  else
    world.controllers.deactivated(host.index, world.now());
}

}  // namespace kafkasim::sim
