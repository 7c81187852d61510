// Adds and deletes ACLs. A credential or certificate is invalid while its `expire` entry is in force.
#include <algorithm>

#include "sim/run/world/security.hpp"
#include "sim/run/world/world.hpp"
#include "sim/scenario/model/security_verbs.hpp"

namespace kafkasim::sim {

bool verbs::Acl::apply(World& world, std::size_t index) const {
  const Instant since = std::min(world.timeline.entries[index].applied_at, world.now());
  world.security->authorizer.add({index, "User:" + principal, type, resource, allowed, denied, false, "*", since});
  return true;
}

void verbs::Acl::revert(World& world, std::size_t index, const std::vector<FaultOn>& /*ended*/) {
  world.security->authorizer.remove(index);
}

bool verbs::Expire::apply(World& /*world*/, std::size_t /*index*/) { return true; }

void verbs::Expire::revert(World& /*world*/, std::size_t /*index*/, const std::vector<FaultOn>& /*ended*/) {}

}  // namespace kafkasim::sim
