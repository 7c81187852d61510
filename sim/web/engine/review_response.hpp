// Answers the page's request for the plan of a review, or for one of its rows.
#pragma once

#include <string>

#include "sim/advice/review/review_table.hpp"
#include "sim/web/engine/request_handler.hpp"

namespace kafkasim::sim {

/// Runs the row of `fault`, or no row if it is empty. `data` has the texts of the files that the scenario reads.
EngineResponse review_response(Review review, const std::string& fault, const std::string& data, const JudgeHost& host);

}  // namespace kafkasim::sim
