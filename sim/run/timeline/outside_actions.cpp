// The verbs for real applications.
#include <algorithm>

#include "sim/run/host/outside_clients.hpp"
#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"
#include "sim/scenario/model/outside_verbs.hpp"

namespace kafkasim::sim {
namespace {

// resolve() leaves out real applications, because their processes are not simulated.
const std::vector<HostIndex>& resolve_applications(World& world, std::size_t index) {
  std::vector<HostIndex>& hosts = world.timeline.entries[index].hosts;
  for (const Target& target : world.scenario().timeline[index].targets)
    hosts.push_back(View{world}.find(target.name)->index);
  return hosts;
}

}  // namespace

bool verbs::KillWorker::apply(World& world, std::size_t index) {
  resolve_applications(world, index);
  world.outside->kill_worker();
  return true;
}

bool verbs::RemoveMembers::apply(World& world, std::size_t index) {
  bool found = false;
  for (const HostIndex application : resolve_applications(world, index))
    found |= world.outside->remove_members(application);
  if (!found) world.timeline.entries[index].got = kNoMembers;
  return true;
}

bool verbs::Reject::apply(World& world, std::size_t index) const {
  EntryState& state = world.timeline.entries[index];
  for (const Host& host : world.hosts)
    if (host.role == Role::outside && (from.empty() || std::count(from.begin(), from.end(), host.name) > 0))
      state.hosts.push_back(host.index);
  state.rejections_left = count;
  return true;
}

void verbs::Reject::revert(World& world, std::size_t index, const std::vector<FaultOn>& /*ended*/) {
  world.timeline.entries[index].rejections_left = 0;
}

}  // namespace kafkasim::sim
