// Describes a design in a few lines, for readers who do not have its file.
#pragma once

#include <string>
#include <vector>

#include "sim/advice/review/design/design.hpp"

namespace kafkasim::sim {

/// One line for the cluster, and one for each topic, producer, group and pipeline. A line has all keys that the
/// scenario sets, and the defaults that decide the durability.
std::vector<std::string> design_lines(const Design& design);

}  // namespace kafkasim::sim
