#include "sim/world.hpp"

namespace kafkasim::sim {

World::World() = default;
World::World(const World&) = default;
World::World(World&&) noexcept = default;
World& World::operator=(const World&) = default;
World& World::operator=(World&&) noexcept = default;
World::~World() = default;

}  // namespace kafkasim::sim
