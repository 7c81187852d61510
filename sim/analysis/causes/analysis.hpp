// The entry point of the analysis. The story, `why`, `state`, `explore` and the HTML report all show its findings.
#pragma once

#include <vector>

#include "sim/analysis/causes/fact_index.hpp"
#include "sim/record/result/finding.hpp"
#include "sim/record/result/result.hpp"

namespace kafkasim::sim {

/// Fills `result.findings`, in the order of time, and the parts of `result` that need the facts.
void analyze(const FactIndex& index, Result& result);

/// Returns the story lines of the findings that have a weight. Findings about the same wait share a line.
std::vector<StoryLine> finding_lines(const FactIndex& index, const std::vector<Finding>& findings);

}  // namespace kafkasim::sim
