// Compares a run with the run before a change of its scenario.
#pragma once

#include <string>

#include "sim/record/result/result.hpp"

namespace kafkasim::sim {

/// How long the producers have sent, as a JSON number.
std::string traffic_seconds(const Result& result);

/// The summary's table for both runs, as
/// {"traffic": [SECONDS, SECONDS], "trend": TREND, "rows": [[SECTION, LABEL, BEFORE, AFTER, HAS_CHANGED, DISCOUNTED]],
///  "changes": [{"name", "label", "client", "before", "after", "harm", "count", "worse"}]}.
/// `trend` and `changes` come from compare_figures(). A row is discounted if it falls while more records go missing.
std::string comparison_json(Result before, Result after);

}  // namespace kafkasim::sim
