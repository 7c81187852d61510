// The amounts of the findings on consumer lag. The analysis and the what-if runs both measure them here.
#pragma once

#include <cstdint>

#include "sim/record/facts/facts.hpp"
#include "sim/record/result/result.hpp"

namespace kafkasim::sim {

/// The amount of the finding on a group's peak: the maximum lag, or the backlog if it peaked before the first commit.
std::int64_t peak_lag_amount(const LagFigures& lag);

/// The amount of a group's finding on the lag at the end of the traffic or of the run. Without a commit, it is the
/// number of records that wait. `group` is an index into Scenario::consumers.
std::int64_t lag_amount(const Facts& facts, std::int32_t group, const LagFigures& lag, Finding::Scope scope);

}  // namespace kafkasim::sim
