// Writes `diagram` of page.json. sim/web/app/model/diagram.d.ts describes the format.
#pragma once

#include <string>
#include <vector>

#include "sim/present/page_data/diagram/step_sources.hpp"
#include "sim/record/replay/frame.hpp"

namespace kafkasim::sim::page {

/// It keeps the main frame of each step, and as many others as its size allows.
std::string diagram_json(const StepSources& run, const std::vector<Frame>& frames);

}  // namespace kafkasim::sim::page
