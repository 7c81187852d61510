// Hashes, prints and compares the whole state of a simulation: everything that FIELDS lists.
#pragma once

#include <string>

#include "sim/run/simulation/simulation.hpp"

namespace kafkasim::sim {

/// Equal states have equal hashes.
std::string state_hash(const Simulation& simulation);
/// The state as indented `name: value` lines.
std::string state_text(const Simulation& simulation);
/// The first member in which two states differ, with both values. Empty if the states are equal.
std::string state_difference(const Simulation& a, const Simulation& b);

inline bool operator==(const Simulation& a, const Simulation& b) { return state_difference(a, b).empty(); }

}  // namespace kafkasim::sim
