#include "sim/run/world/security.hpp"

#include <algorithm>

#include "sim/run/world/world.hpp"
#include "sim/scenario/model/security_verbs.hpp"

namespace kafkasim::sim {

void create_security_state(World& world) {
  const std::vector<Entry>& timeline = world.scenario().timeline;
  if (std::any_of(timeline.begin(), timeline.end(),
                  [](const Entry& entry) { return entry.is<verbs::Acl, verbs::Expire>(); }))
    world.security.emplace().authorizer =
        core::Authorizer{world.scenario().cluster.config.allow_everyone_if_no_acl_found};
}

Instant certificate_expiry(const World& world, HostIndex host) {
  const Host& owner = world.hosts[host];
  Instant earliest = kNever;
  for (std::size_t i = 0; world.security && i < world.timeline.entries.size(); ++i) {
    const Entry& entry = world.scenario().timeline[i];
    if (!entry.is<verbs::Expire>() || !entry.get<verbs::Expire>().certificate) continue;
    const EntryState& state = world.timeline.entries[i];
    for (const FaultOn& fault : state.in_force)
      if (fault.host == host) earliest = std::min(earliest, fault.since);
    const Target& target = entry.targets.front();
    const bool named = owner.role == Role::broker
                           ? target.kind == TargetKind::all_brokers ||
                                 (target.kind == TargetKind::broker && target.number == owner.node.value())
                           : target.kind == TargetKind::client && (owner.name + "/").starts_with(target.name + "/");
    if (named && state.applied_at == kNever && entry.when.kind == When::Kind::at)
      earliest = std::min(earliest, kStart + entry.when.at.low);
  }
  return earliest;
}

}  // namespace kafkasim::sim
