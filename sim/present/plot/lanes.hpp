// The strip above a plot over time. It has a lane for each kind of event that occurs: faults, other timeline entries,
// elections, ISR changes, rebalances, write outages and read outages.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "sim/present/plot/layout.hpp"
#include "sim/present/plot/run_data.hpp"

namespace kafkasim::sim {

struct LaneEvent {
  double begin = 0, end = 0;  // seconds; equal for an event without a duration
  std::string label;
  std::vector<std::string> shorter{};  // other forms of the label, from the longest to the shortest
  std::string series{};  // in a crowded lane, the events that have the same text here share it as one label
  bool is_arrow = false;
  int rank = 0;  // a crowded lane leaves out the highest ranks first, but never rank 0
};

struct EventLane {
  std::string name;
  int colour = 1, bar_colour = 1;  // of the tick at an event's start, and of the bar over its duration
  std::size_t max_rows = 2;
  std::vector<LaneEvent> events{};
  int text_colour = Palette::black;
  bool needs_labels = false;  // the strip leaves out events that no label explains
};

/// Returns all lanes of a run, including the empty ones, in a fixed order.
std::vector<EventLane> lanes_of(const RunData& run);

struct PlacedEvent {
  LaneEvent event;  // the label is empty if it does not fit
  std::size_t row = 0;
  double label_at = 0;  // the left end of the label, in seconds
};

/// Places every event in one of the lane's rows. No label overlaps another event of its row. If not even the short
/// labels fit, the longest events get theirs, and the last row has the others. The lane is `width` ems and `last`
/// seconds wide.
std::vector<PlacedEvent> place_events(const EventLane& lane, double last, double width);

/// Returns a placeholder that gives a chart the same left margin as the strips of event_strips().
Panel empty_strip();

/// The runs of each column of a chart.
using RunColumns = std::span<const std::span<const RunData>>;

/// Returns the timeline entries of the runs that begin on the axis or before it, each once, in the order of time.
std::vector<Mark> marks_of(std::span<const RunData> runs, const Axis& x);

/// Two rows of a chart. The strips of a row have the same height, which is above 0.
struct EventStrips {
  std::vector<Panel> columns;
  /// One strip with the lanes that are equal in several columns, if there are any. It belongs above the first column,
  /// and its labels can reach across the others.
  std::vector<Panel> shared{};
};

/// The timeline entries and the reactions of the runs of each column, in strips that are `width` ems wide.
/// `with_pause` adds the longest partition pause of the first run of each column.
EventStrips timeline_strips(RunColumns columns, const Axis& x, double width, bool with_pause = false);
/// All lanes of the first run of each column. To keep the strips within `max_height` lines, it leaves out lanes other
/// than the faults, the least important first.
EventStrips event_strips(RunColumns columns, const Axis& x, double width, double max_height);
/// Only the timeline entries of the runs.
Panel entry_strip(std::span<const RunData> runs, const Axis& x, double width);

}  // namespace kafkasim::sim
