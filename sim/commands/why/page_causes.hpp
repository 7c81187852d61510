// The findings of a run for its HTML report.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "sim/commands/whatif/complaint.hpp"

namespace kafkasim::sim {

/// One complaint for each harm and client that the report explains.
std::vector<Complaint> reported_harms(const Result& result);

/// The keys `causes` and `findings` of the report's data (sim/present/page/README.md), for RunWatch::causes.
std::pair<std::string, std::string> page_causes(const Scenario& scenario, const Result& result);

}  // namespace kafkasim::sim
