// `load` in --set, --vary and --boundary: a factor for the rates of all producers.
#pragma once

#include "sim/scenario/change/key_path.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {

inline bool is_load_factor(const KeyPath& path) { return path.text() == "load"; }

/// Multiplies each rate of the producers in the scenario `root`, also in their steps and in the entries of faults. The
/// errors have the place of `factor`.
void multiply_rates(Diagnostics& diagnostics, Node& root, const Node& factor);

}  // namespace kafkasim::sim
