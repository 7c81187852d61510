// Applies the verb `fail_over`.
#include "sim/run/timeline/verb_actions.hpp"
#include "sim/run/workload/mirror.hpp"
#include "sim/scenario/model/mirror_verbs.hpp"

namespace kafkasim::sim {

bool verbs::FailOver::apply(World& world, std::size_t index) const {
  for_each_target(world, index, [&](Host& host) { mirror::fail_over(world, host, index, offsets); });
  world.touched = domain::all;
  return true;
}

}  // namespace kafkasim::sim
