// Compares a run with the run before a change of its scenario.
#pragma once

#include <optional>
#include <string>

#include "core/base/time.hpp"
#include "sim/record/result/result.hpp"

namespace kafkasim::sim {

/// How long the producers have sent, as a JSON number.
std::string traffic_seconds(const Result& result);

/// What the report needs of the run before a change, besides its figures.
struct EarlierRun {
  std::optional<Duration> own_duration{};  // of its scenario, before it got the duration of the later run
  std::string page{};                      // the data from which the report draws its curves
};

/// The summary's table for both runs, as
/// {"traffic": [SECONDS, SECONDS], "trend": TREND, "rows": [[SECTION, LABEL, BEFORE, AFTER, HAS_CHANGED, DISCOUNTED]],
///  "changes": [{"name", "label", "client", "before", "after", "harm", "count", "worse"}],
///  "earlier_duration": SECONDS, "earlier_run": PAGE}.
/// `trend` and `changes` come from compare_figures(). A row is discounted if it falls while more records go missing.
std::string comparison_json(Result before, Result after, const EarlierRun& earlier_run = {});

}  // namespace kafkasim::sim
