// The panel that the default picture adds if the summary's first problem is the order or a rebalance.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "sim/present/plot/flow/flow_panels.hpp"
#include "sim/present/plot/slide.hpp"

namespace kafkasim::sim {

enum class ProblemPanel : std::uint8_t { none, order, pauses };

/// The panel for the worst first problem of the runs. It is `none` if the runs have no data for that panel.
ProblemPanel problem_panel_of(const std::vector<RunData>& runs, const SlideOptions& options);

/// The left margin that the panels need, for Chart::left.
double problem_margin(ProblemPanel kind, std::span<const RunData> columns, const SlideOptions& options);

/// Returns a panel for each column. The first one has the caption and the legend.
std::vector<Panel> problem_panels(ProblemPanel kind, std::span<const RunData> columns, const SlideOptions& options,
                                  PanelScale scale);

}  // namespace kafkasim::sim
