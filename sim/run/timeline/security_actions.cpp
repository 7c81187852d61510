// Adds and deletes ACLs. A credential or certificate is invalid while its `expire` entry is in force.
#include "sim/run/world/security.hpp"
#include "sim/run/world/world.hpp"
#include "sim/scenario/model/security_verbs.hpp"

namespace kafkasim::sim {

bool verbs::Acl::apply(World& world, std::size_t index) const {
  const View view{world};
  const std::int32_t id = type == AclResource::Type::topic   ? view.topic(resource).value()
                          : type == AclResource::Type::group ? view.group(resource).value()
                                                             : view.transactional_id(resource).value();
  world.security->authorizer.add({index, principal, {type, id}, allowed, denied});
  return true;
}

void verbs::Acl::revert(World& world, std::size_t index, const std::vector<FaultOn>& /*ended*/) {
  world.security->authorizer.remove(index);
}

bool verbs::Expire::apply(World& /*world*/, std::size_t /*index*/) { return true; }

void verbs::Expire::revert(World& /*world*/, std::size_t /*index*/, const std::vector<FaultOn>& /*ended*/) {}

}  // namespace kafkasim::sim
