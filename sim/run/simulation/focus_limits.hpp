// What a run with `--focus` cannot show, because it leaves out most of the load.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "sim/scenario/model/values.hpp"

namespace kafkasim::sim {

struct GroupSpec;
struct Scenario;

struct FocusObstacle {
  std::string reason;  // empty if there is none
  Place place{};
};

/// The first part of the scenario that needs the load of the whole time.
FocusObstacle focus_obstacle(const Scenario& scenario);
/// Whether an expression uses only metrics that the healthy time does not change, such as losses, outages and peaks.
bool is_unchanged_by_focus(const Scenario& scenario, std::string_view expression, int line);
/// The thousandths of its time that the busiest member needs for the steady rates. Above 1,000, it falls behind.
std::int64_t busiest_member_load(const Scenario& scenario, const GroupSpec& group);

}  // namespace kafkasim::sim
