// The answers of `why` that need no rerun, for the HTML report.
#pragma once

#include <string>
#include <vector>

#include "sim/advice/symptoms/symptom.hpp"

namespace kafkasim::sim {

/// The symptoms that the report explains: one for each kind, client and cause.
std::vector<Symptom> reported_symptoms(const Result& result);

/// The key `causes` of the report's data (sim/present/page/README.md), for RunDocuments::causes.
std::string page_causes(const Scenario& scenario, const Result& result);

}  // namespace kafkasim::sim
