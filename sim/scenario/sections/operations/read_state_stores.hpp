// The key `state.store` of a pipeline.
#pragma once

#include "sim/scenario/model/scenario.hpp"
#include "sim/scenario/sections/section.hpp"

namespace kafkasim::sim {

/// Reads the store of the pipeline in `section`. Adds its changelog to the topics unless the scenario declares it.
void read_state_store(Context& context, const SectionReader& section, const std::vector<std::string>& from,
                      PipelineSpec& pipeline, Scenario& scenario);
/// Reports the timeline entries that would leave an input partition without a changelog partition.
void check_state_stores(Context& context, const Scenario& scenario);

}  // namespace kafkasim::sim
