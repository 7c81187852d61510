#include "sim/run/world/security.hpp"

#include <algorithm>

#include "sim/run/world/world.hpp"
#include "sim/scenario/model/security_verbs.hpp"

namespace kafkasim::sim {

void create_security_state(World& world) {
  const std::vector<Entry>& timeline = world.scenario().timeline;
  if (std::ranges::any_of(timeline, [](const Entry& entry) { return entry.is<verbs::Acl, verbs::Expire>(); }))
    security_state(world);
}

SecurityState& security_state(World& world) {
  if (!world.security)
    world.security.emplace().authorizer =
        core::Authorizer{world.scenario().cluster.config.allow_everyone_if_no_acl_found};
  return *world.security;
}

}  // namespace kafkasim::sim
