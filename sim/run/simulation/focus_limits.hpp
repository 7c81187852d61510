// What a run with `--focus` cannot show, because it leaves out most of the load.
#pragma once

#include <cstdint>
#include <string>

#include "sim/scenario/expression/value.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

class Condition;

/// The first part of the scenario for which it is not known that the healthy time has no effect.
FocusObstacle focus_obstacle(const Scenario& scenario);
/// Whether the omitted load has no part in the expectation with this text, which `holds` or fails in a focused run.
bool is_judged_by_focus(const Scenario& scenario, const std::string& expectation, bool holds);
/// Whether the verdict is also safe from chance. A focused run resembles a whole run with another seed, so its value
/// `measured` must be far from the expectation's bounds, and a count of 0 must follow from the settings.
bool is_beyond_chance(const Scenario& scenario, const std::string& expectation, const Value& measured);
/// What a run that has left load out knows of a value. A later kind is less.
enum class FocusedValue : std::uint8_t { measured, estimated, unknown };
/// The kind of the value of a line of `show` or `expect`.
FocusedValue focused_value(const Condition& line);
/// The thousandths of its time that the busiest member needs for the steady rates. Above 1,000, it falls behind.
std::int64_t busiest_member_load(const Scenario& scenario, const GroupSpec& group);

}  // namespace kafkasim::sim
