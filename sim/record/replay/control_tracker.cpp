#include "sim/record/replay/control_tracker.hpp"

#include "sim/record/control/control_plane.hpp"
#include "sim/record/replay/json_helpers.hpp"
#include "sim/record/replay/machine_states.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim::page {

ControlTracker::ControlTracker(const World& world, Duration interval)
    : enabled_{!has_single_controller(world.scenario().cluster)}, interval_{interval}, nodes_(world.hosts.size()) {
  update(world, kStart, true);
}

void ControlTracker::sample(const World& world, Instant at) {
  constexpr std::int64_t kIntervalsPerLogEnd = 20;  // limits the steps in which only the log end changes
  const View view{world};
  const ControlPlane plane{view};
  next_ = later(at, interval_);
  for (const Host& host : world.hosts) {
    if (host.role != Role::broker && host.role != Role::controller) continue;
    NodeStep step{at};
    const Host* believed = plane.believed_controller(host);
    if (const core::Controller* voter = host.controller()) {
      const core::VoterStatus status = voter->status();
      step = {at, {name(status.role), status.election.epoch}, status.log_end};
      if (host.broker() == nullptr && status.election.leader.known()) believed = view.node_host(status.election.leader);
    } else if (const std::optional<std::int32_t> epoch = ControlPlane::claimed_epoch(host)) {
      step.state = {"controller", *epoch};
    }
    if (believed != nullptr) step.state.believed = believed->index;
    std::vector<NodeStep>& steps = nodes_[host.index];
    if (steps.empty() || steps.back().state != step.state ||
        (steps.back().log_end != step.log_end && at - steps.back().at >= interval_ * kIntervalsPerLogEnd))
      steps.push_back(step);
  }
}

void ControlTracker::write(JsonWriter& json, const World& world, const Facts& facts) const {
  if (!enabled_) return;
  const auto host_name = [&](std::optional<HostIndex> host) { return host ? world.hosts[*host].name : ""; };
  json.key("control").begin_object();
  json.field("zookeeper", world.scenario().cluster.zookeeper > 0);
  write_controller_states(json, View{world}, facts);
  json.key("nodes").begin_object();
  for (const Host& host : world.hosts) {
    if (nodes_[host.index].empty()) continue;
    json.key(host.name).begin_array();
    for (const NodeStep& step : nodes_[host.index])
      json.row({time_json(step.at), step.state.role, step.state.epoch, step.log_end, host_name(step.state.believed)});
    json.end_array();
  }
  json.end_object();
  json.end_object();
}

}  // namespace kafkasim::sim::page
