// The strip above a plot over time. It has a lane for each kind of event that occurs: faults, other timeline entries,
// elections, ISR changes, rebalances, write outages and read outages.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/present/plot/layout.hpp"
#include "sim/present/plot/run_data.hpp"

namespace kafkasim::sim {

struct LaneEvent {
  double begin = 0, end = 0;  // seconds; equal for an event without a duration
  std::string label;
};

struct EventLane {
  std::string name;
  int colour = 1, bar_colour = 1;  // of the tick at an event's start, and of the bar over its duration
  std::size_t max_rows = 2;
  std::vector<LaneEvent> events{};
  std::string_view metric{};  // a part of the names of the metrics that measure these events
};

/// Returns all lanes of a run, including the empty ones, in a fixed order.
std::vector<EventLane> lanes_of(const RunData& run);

struct PlacedEvent {
  LaneEvent event;  // the label is empty if it does not fit
  std::size_t row = 0;
  double label_at = 0;  // the left end of the label, in seconds
};

/// Places every event in one of the lane's rows. No label overlaps another event of its row. If not all labels fit, the
/// longest events get theirs, and the last row has the other events. The lane is `width` ems and `last` seconds wide.
std::vector<PlacedEvent> place_events(const EventLane& lane, double last, double width);

/// Returns a strip with the events of one lane that lie on the axis.
Panel strip_of(EventLane lane, const Axis& x, double width);
/// Returns a placeholder that gives a chart the same left margin as any strip does.
Panel empty_strip();
/// Returns a strip for each run. The strips have the same lanes and the same height, which is above 0.
/// To keep them within `max_height` lines, it leaves out lanes other than the faults, the least important first.
std::vector<Panel> strips_of(std::span<const RunData> runs, double last, double width,
                             std::optional<double> max_height = {});

}  // namespace kafkasim::sim
