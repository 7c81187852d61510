// The entry point of the analysis. The story, `why`, `state`, `explore` and the HTML report all show its findings.
#pragma once

#include <vector>

#include "sim/analysis/causes/fact_index.hpp"
#include "sim/record/result/finding.hpp"
#include "sim/record/result/result.hpp"

namespace kafkasim::sim {

/// Fills `result.findings`, in the order of time. It also sets `affected` in `result.effects` and adds to `compacted`
/// in `result.delivery`, so call it once. The metrics in `result` must be complete.
///
/// Returns the minor lines about delays that began after a fault and are no finding.
std::vector<StoryLine> analyze(const FactIndex& index, Result& result);

/// Returns the story lines of the findings whose Finding::weight (their priority in the story) is above 0, the highest
/// weight first. Findings about the same wait share a line.
std::vector<StoryLine> finding_lines(const FactIndex& index, const std::vector<Finding>& findings);

}  // namespace kafkasim::sim
