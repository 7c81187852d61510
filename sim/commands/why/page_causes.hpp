// The findings of a run for its HTML report.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "sim/commands/whatif/symptom.hpp"

namespace kafkasim::sim {

/// The symptoms that the report explains: one for each kind, client and cause.
std::vector<Symptom> reported_symptoms(const Result& result);

/// The keys `causes` and `findings` of the report's data (sim/present/page/README.md), for RunWatch::causes.
std::pair<std::string, std::string> page_causes(const Scenario& scenario, const Result& result);

}  // namespace kafkasim::sim
