// The figures above the columns of the default picture.
#pragma once

#include <span>
#include <vector>

#include "sim/present/plot/slide.hpp"

namespace kafkasim::sim {

/// Returns a strip for each column, which is `width` ems of its labels wide. Several columns get their names, and the
/// same two or three figures of the summary: the worst harm first, and those that differ. A single column gets only the
/// harm to its records, and no strip if it has none. Without `with_figures`, the strips have only the names.
std::vector<Panel> figure_strips(std::span<const RunData> columns, const SlideOptions& options, bool with_figures,
                                 double width);

}  // namespace kafkasim::sim
