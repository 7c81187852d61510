// Writes one run as a scenario file that the user can save.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/change/overrides.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

/// The text of a scenario with the same fingerprint as `scenario`, which was read from `text` with
/// `overrides`. It has the new `name`, and no variants, explanations or expectations, because a change may have made
/// them false. It still needs the files of `empirical(FILE)`.
std::string standalone_scenario(const Scenario& scenario, const std::string& text, const Overrides& overrides,
                                const std::string& name);

}  // namespace kafkasim::sim
