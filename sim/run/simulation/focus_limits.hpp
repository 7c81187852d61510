// What a run with `--focus` cannot show, because it leaves out most of the load.
#pragma once

#include <cstdint>
#include <string>

#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

/// The first part of the scenario for which it is not known that the healthy time has no effect.
FocusObstacle focus_obstacle(const Scenario& scenario);
/// Whether a focused run, in which the expectation with this text `holds` or fails, has the verdict of a whole run.
bool is_judged_by_focus(const Scenario& scenario, const std::string& expectation, bool holds);
/// The thousandths of its time that the busiest member needs for the steady rates. Above 1,000, it falls behind.
std::int64_t busiest_member_load(const Scenario& scenario, const GroupSpec& group);

}  // namespace kafkasim::sim
