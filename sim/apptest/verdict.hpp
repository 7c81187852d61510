// Compares the bugs of all schedules, and chooses the causes that explain the most failures.
#pragma once

#include <string>
#include <vector>

#include "sim/apptest/test_report.hpp"

namespace kafkasim::sim::apptest {

/// Sets the cure of each bug. One run gets a rank for each bug and cause. Proven bugs come first, then those with a
/// cause that the requests show, and then those whose cause explains more schedules.
void decide_verdict(std::vector<ScheduleResult>& schedules);
/// One note for each id in ScheduleResult::expected. It has the evidence of the run with the highest count.
std::vector<std::string> notes_on_expected(const std::vector<ScheduleResult>& schedules);

}  // namespace kafkasim::sim::apptest
