// Draws the flow of one client in full: its latency by send time, and the places in which its records wait.
#pragma once

#include <string>
#include <vector>

#include "sim/present/plot/plot_table.hpp"

namespace kafkasim::sim {

/// A flow with fewer latency rows has single sends, and no steady traffic.
inline constexpr std::size_t kSteadyRows = 12;

/// The time axis of a panel, and the seconds that one em of its labels covers.
struct PanelScale {
  const Axis& x;
  double em = 0;
};

// The panel has its vertical axis. Each function adds the missing entries to `legend`.
void draw_latencies(const FlowData& flow, bool as_dots, PanelScale scale, Panel& panel,
                    std::vector<LegendEntry>& legend);
void draw_waiting_areas(const FlowData& flow, PanelScale scale, Panel& panel, std::vector<LegendEntry>& legend);

/// Says how many partitions have the slowest records. Its threshold depends on the run, so it suits no comparison.
void label_slow_partitions(const FlowData& flow, PanelScale scale, Panel& panel);

/// Explains each gap in the consumer lag: within the gap if the text fits, and otherwise in a note.
void label_lag_gaps(const FlowData& flow, bool is_only_line, PanelScale scale, Panel& panel);

/// Returns the strips above the latency panels of a row, given the outcomes of each column. They have the same height.
/// The lowest lanes, named "never", have the records that do not arrive. `has_never` reserves such a lane.
std::vector<Panel> outcome_strips(const std::vector<std::vector<FlowData::Outcome>>& columns, bool has_never,
                                  PanelScale scale);

/// Adds a dotted line at the end of the traffic, unless that is the end of the axis.
void mark_traffic_end(double at, bool with_label, PanelScale scale, Panel& panel);

}  // namespace kafkasim::sim
