#include "sim/scenario/scenario.hpp"

namespace kafkasim::sim {

Scenario::Scenario() = default;
DEFINE_SPECIAL_MEMBERS(Scenario)

Entry::Entry() = default;
DEFINE_SPECIAL_MEMBERS(Entry)

}  // namespace kafkasim::sim
