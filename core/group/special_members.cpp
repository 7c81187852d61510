// Copies and destroys a group coordinator. That is much code and rarely runs, so it is not in a HOT file.
#include "core/group/consumer_groups.hpp"
#include "core/group/coordinator.hpp"

namespace kafkasim::core {

DEFINE_SPECIAL_MEMBERS(GroupCoordinator)

}  // namespace kafkasim::core
