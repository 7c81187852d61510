// Applies the verb `quota`. All brokers know the new limits at once.
#include "sim/run/world/quota_state.hpp"
#include "sim/run/world/world.hpp"
#include "sim/scenario/model/quota_verbs.hpp"

namespace kafkasim::sim {

bool verbs::Quota::apply(World& world, std::size_t index) const {
  if (!world.quotas) world.quotas.emplace();
  for (std::size_t type = 0; type < kQuotaTypes; ++type) {
    if (!limits[type]) continue;
    world.quotas->tables[type].set(entity, *limits[type]);
    world.quotas->set_by[type][entity] = index;
  }
  return true;
}

}  // namespace kafkasim::sim
