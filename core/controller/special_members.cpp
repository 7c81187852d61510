// Copies and destroys a controller. That is much code and rarely runs, so it is not in a HOT file.
#include "core/controller/controller.hpp"
#include "core/raft/voter.hpp"

namespace kafkasim::core {

DEFINE_SPECIAL_MEMBERS(Controller)

}  // namespace kafkasim::core
