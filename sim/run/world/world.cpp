#include "sim/run/world/world.hpp"

namespace kafkasim::sim {

World::World() = default;
DEFINE_SPECIAL_MEMBERS(World)

}  // namespace kafkasim::sim
