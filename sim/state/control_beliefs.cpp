#include "sim/state/control_beliefs.hpp"

#include "sim/common/text/catalogue.hpp"
#include "sim/record/control/control_plane.hpp"
#include "sim/run/world/host.hpp"

namespace kafkasim::sim {
namespace {

Message control_truth(const View& view, const ControlPlane& plane) {
  const auto mode_id = [&](const char* id) { return variant_id(id, plane.zookeeper() ? kZooKeeperVariant : ""); };
  const bool active = plane.active() != nullptr;
  std::vector<Message> parts{Message{"state.control.none"}};
  if (active)
    parts = {Message{mode_id("state.control.active"),
                     {{"host", plane.controller().name}, {"epoch", plane.last_term()->epoch}}}};
  const std::optional<ControlBlock> block = plane.block();
  if (!block) return parts.front();
  const Wait& wait = block->wait;
  if (wait.kind == WaitKind::no_majority || wait.kind == WaitKind::zookeeper_down)
    parts.push_back({mode_id("state.control.no-majority"), {{"available", wait.observed}, {"count", wait.limit}}});
  else if (wait.kind == WaitKind::controller_loading && block->missing.empty())
    parts.push_back({"state.control.loading", {{"host", view.host(wait.host).name}}});
  else if (wait.kind == WaitKind::controller_session)
    parts.push_back({"state.control.session", {{"host", view.host(wait.host).name}}});
  else if (wait.kind == WaitKind::no_session && wait.observed > 0)
    parts.emplace_back("state.control.no-broker-session");
  else if (active)
    parts.emplace_back("state.control.unavailable");
  return clauses(std::move(parts));
}

Message describe_voter(const View& view, const core::Controller& voter) {
  const core::VoterStatus status = voter.status();
  const bool follows = status.role == QuorumRole::follower && status.election.leader.known();
  return {"state.control.voter",
          {{"role", name(status.role)},
           {"leader", follows ? view.node_host(status.election.leader)->name : ""},
           {"epoch", status.election.epoch},
           {"end", status.log_end}}};
}

Belief control_belief(const View& view, const ControlPlane& plane, const Host& host) {
  Belief belief{host.name, {"state.process", {{"name", host.name}}}, {"state.control.down"}};
  if (!host.up()) return belief;
  std::vector<Message> parts;
  const std::optional<std::int32_t> claimed = ControlPlane::claimed_epoch(host);
  const BrokerId active = plane.active() == nullptr ? BrokerId{} : plane.active()->node;
  if (const core::Controller* voter = host.controller()) {
    parts.push_back(describe_voter(view, *voter));
    if (voter->role() == QuorumRole::follower && voter->election().leader != active)
      belief.stale_reason = {"state.wrong.controller"};
  }
  if (plane.zookeeper() && claimed) {
    parts.push_back({"state.control.believes-itself", {{"epoch", *claimed}}});
  } else if (const Host* believed = plane.believed_controller(host)) {
    parts.push_back({"state.control.believes", {{"host", believed->name}}});
    if (believed->node != active) belief.stale_reason = {"state.wrong.controller"};
  } else if (host.broker() != nullptr) {
    parts.emplace_back("state.control.knows-none");
  }
  if (plane.zookeeper() && !plane.has_session(host))
    parts.emplace_back(plane.is_registered(host) ? "state.control.disconnected" : "state.control.no-session");
  if (!plane.zookeeper() && host.broker() != nullptr && !host.broker()->epoch().known())
    parts.emplace_back("state.control.unregistered");
  if (host.stop_begun) parts.emplace_back("state.control.stopping");
  const bool replaced = claimed && plane.last_term() != nullptr && *claimed < plane.last_term()->epoch;
  if (replaced || (claimed && plane.zookeeper() && !plane.is_registered(host)))
    belief.stale_reason = {"state.wrong.zombie"};
  belief.description = clauses(std::move(parts));
  return belief;
}

}  // namespace

std::optional<PartitionBeliefs> control_beliefs(const View& view) {
  const ControlPlane plane{view};
  if (plane.single()) return std::nullopt;
  PartitionBeliefs state{say("state.control.title"), control_truth(view, plane), {}};
  for (const Role role : {Role::controller, Role::broker})
    for (const Host& host : view.hosts())
      if (host.role == role && (host.up() || host.generation > 0))
        state.beliefs.push_back(control_belief(view, plane, host));
  return state;
}

}  // namespace kafkasim::sim
