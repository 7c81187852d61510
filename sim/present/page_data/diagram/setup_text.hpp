// Describes the set-up of a run for its first step.
#pragma once

#include <vector>

#include "sim/common/text/message.hpp"
#include "sim/present/page_data/diagram/step_sources.hpp"
#include "sim/record/replay/frame.hpp"

namespace kafkasim::sim::page {

/// The settings in which the variant differs from the others. It is empty for a scenario without variants.
Message variant_difference(const Result& result);

/// A sentence for each of the first producers and groups: their load, their capacity and their differences.
std::vector<Message> setup_sentences(const StepSources& run, const Frame& frame);

}  // namespace kafkasim::sim::page
