#include "sim/run/world/world.hpp"

#include "core/zookeeper/ensemble.hpp"
#include "sim/run/history/outside_history.hpp"
#include "sim/run/history/share_history.hpp"
#include "sim/run/world/alert_state.hpp"
#include "sim/run/world/mirror_state.hpp"
#include "sim/run/world/quota_state.hpp"
#include "sim/run/world/registry_state.hpp"
#include "sim/run/world/security.hpp"
#include "sim/run/world/state_stores.hpp"

namespace kafkasim::sim {

World::World() = default;
DEFINE_SPECIAL_MEMBERS(Host)
DEFINE_SPECIAL_MEMBERS(World)

}  // namespace kafkasim::sim
