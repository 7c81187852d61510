// Judges a variant of a challenge, and describes it for the playground.
#pragma once

#include <string>

#include "sim/api/load.hpp"
#include "sim/record/result/result.hpp"
#include "sim/run/figures/figure.hpp"

namespace kafkasim::sim {

/// The variant with the goal in place of its expectations, and the times of the causes in place of `show`. Throws
/// OutputError if it is no challenge.
ScenarioPtr with_challenge_goal(const Scenario& variant);

/// The figure that the measure of a challenge shows.
FigureValue challenge_figure(const ChallengeSpec& challenge, const Result& result);

/// Returns {"challenge": ...}; sim/web/app/challenge/challenge.d.ts has its type. `harm` is the run of the
/// first variant. Both runs come from with_challenge_goal().
std::string challenge_json(const Scenario& variant, const Result& harm, const Result& result);

}  // namespace kafkasim::sim
