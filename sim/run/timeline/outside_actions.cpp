// The verbs for real applications.

#include <algorithm>

#include "sim/run/history/outside_history.hpp"
#include "sim/run/host/outside_clients.hpp"
#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"
#include "sim/scenario/model/outside_verbs.hpp"

namespace kafkasim::sim {
namespace {

// resolve() leaves out real applications, because their processes are not simulated.
const std::vector<HostIndex>& resolve_applications(World& world, std::size_t index, OutsideAction::Kind action) {
  std::vector<HostIndex>& hosts = world.timeline.entries[index].hosts;
  for (const Target& target : world.scenario().timeline[index].targets) {
    hosts.push_back(View{world}.find(target.name)->index);
    world.outside_history->applications.at(hosts.back())
        .actions.push_back({action, world.now(), world.scheduler.executing()});
  }
  return hosts;
}

}  // namespace

bool verbs::KillWorker::apply(World& world, std::size_t index) {
  resolve_applications(world, index, OutsideAction::Kind::killed);
  world.outside->stop_worker(true);
  return true;
}

bool verbs::TerminateWorker::apply(World& world, std::size_t index) {
  resolve_applications(world, index, OutsideAction::Kind::terminated);
  world.outside->stop_worker(false);
  return true;
}

bool verbs::RemoveMembers::apply(World& world, std::size_t index) {
  bool found = false;
  for (const HostIndex application : resolve_applications(world, index, OutsideAction::Kind::removed))
    found |= world.outside->remove_members(application);
  if (!found) world.timeline.entries[index].got = kNoMembers;
  return true;
}

bool verbs::Reject::apply(World& world, std::size_t index) const {
  EntryState& state = world.timeline.entries[index];
  for (const Host& host : world.hosts)
    if (host.role == Role::outside && (from.empty() || std::ranges::contains(from, host.name)))
      state.hosts.push_back(host.index);
  state.rejections_left = count;
  return true;
}

void verbs::Reject::revert(World& world, std::size_t index, const std::vector<FaultOn>& /*ended*/) {
  world.timeline.entries[index].rejections_left = 0;
}

}  // namespace kafkasim::sim
