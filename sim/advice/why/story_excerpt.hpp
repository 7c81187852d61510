// Chooses the few lines of a run's story, its list of events, that an answer shows.
#pragma once

#include <cstddef>
#include <vector>

#include "sim/record/result/result.hpp"

namespace kafkasim::sim {

/// The indices of the story lines that show a finding and its evidence. `finding` must be an element of
/// Result::findings or of Result::controller_outages.
std::vector<std::size_t> evidence_lines(const Result& result, const Finding& finding);

/// The evidence of `finding`. If the finding is null or its cause is unknown, these are the main events of the run.
std::vector<StoryLine> story_excerpt(const Result& result, const Finding* finding);

}  // namespace kafkasim::sim
