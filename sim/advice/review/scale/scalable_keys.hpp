// Finds the keys, the timeline entries and the conditions that a scale model cannot represent.
#pragma once

#include <cstdint>
#include <string>

#include "sim/advice/review/design/design.hpp"

namespace kafkasim::sim {

/// How a run of a scale model can judge a condition.
enum class ModelJudgement : std::uint8_t {
  exact,        // the scale does not matter, as in `lost(shop) == 0`
  time_bound,   // an upper bound on a long wait, as in `recovery(billing) < 30s`
  count_bound,  // an upper bound on a number of records, as in `peak_lag(billing) < 5000`
  impossible,   // any other condition, such as one on a latency
};
/// `line` can be null.
ModelJudgement model_judgement_of(const Line* line);

/// The following functions name the first obstacle, such as "the key share". The text is empty if there is none.
/// This one checks the keys that all rows have.
std::string scale_obstacle_of_design(const Design& design);
/// Checks the timeline and the conditions of one row.
std::string scale_obstacle_of_row(const Design& design, const ReviewFault& fault);

/// Whether the row adds latency to a link, or limits its bandwidth.
bool slows_a_link(const Design& design, const ReviewFault& fault);

}  // namespace kafkasim::sim
