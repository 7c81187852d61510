// The events of the default picture: the timeline entries, the ends of faults and the cluster's main reactions.
#pragma once

#include <span>
#include <vector>

#include "sim/present/plot/flow/flow_panels.hpp"

namespace kafkasim::sim {

struct PictureEvents {
  /// For one column, its labels stand at their times. For several, they are a list that reaches across the columns.
  Panel strip;
  /// For each column, a panel with only the shaded faults and the lines of the events that have a label.
  std::vector<Panel> backgrounds;
};

/// `scale` is that of one column. The lines of the backgrounds reach from 0 to 1.
PictureEvents picture_events(std::span<const RunData> columns, PanelScale scale);

}  // namespace kafkasim::sim
