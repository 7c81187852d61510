// Copies and destroys the history. That is much code and rarely runs, so it is not in a HOT file.
#include "sim/run/history/history.hpp"

namespace kafkasim::sim {

DEFINE_SPECIAL_MEMBERS(History)

}  // namespace kafkasim::sim
