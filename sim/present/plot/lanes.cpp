#include "sim/present/plot/lanes.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "sim/present/plot/lanes/placement.hpp"
#include "sim/present/plot/lanes/run_events.hpp"
#include "sim/present/plot/lanes/state_bars.hpp"
#include "sim/present/plot/lanes/timeline_events.hpp"
#include "sim/present/plot/slide.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kStripRows = 5;
constexpr const char* kLongestLaneName = "write outages";
constexpr int kAlertColour = Palette::teal;

// All columns leave out the same kinds, so that a missing reaction does not look like a difference between the runs.
void omit_minor_reactions(std::vector<std::vector<EventLane>>& lanes, std::size_t entry_rows, const Axis& x,
                          double width) {
  for (const int rank : {3, 2, 1}) {
    bool is_crowded = false;
    for (const std::vector<EventLane>& of_column : lanes)
      if (rank == 1)
        is_crowded = is_crowded || lacks_a_label(of_column.back(), x, width);
      else
        for (const PlacedEvent& placed : place_on_axis(of_column.back(), x, width))
          is_crowded = is_crowded || placed.event.label.empty() || (rank == 3 && placed.row + entry_rows >= kStripRows);
    for (std::vector<EventLane>& of_column : lanes)
      std::erase_if(of_column.back().events, [&](const LaneEvent& event) { return is_crowded && event.rank == rank; });
  }
}

EventLane entry_lane(std::span<const RunData> runs, std::size_t rows, const Axis& x, double width) {
  EventLane lane{"", Palette::black, Palette::dark_grey, rows};
  const std::vector<SharedMark> marks = shared_marks(runs, x);
  for (const auto& [mark, names] : marks) {
    // Another run can have this fault at another time or for another duration.
    const bool is_unique = std::count_if(marks.begin(), marks.end(), [&label = mark.label](const SharedMark& other) {
                             return other.mark.label == label;
                           }) == 1;
    std::string only;
    for (const std::string& name : names) only += (!only.empty() ? ", " : is_unique ? " (only in " : " (in ") + name;
    lane.events.push_back(entry_event(runs, mark, names.size() < runs.size() ? only + ")" : ""));
    if (mark.verb == "note") lane.events.back().rank = 1;
  }
  if (lacks_a_label(lane, x, width)) std::erase_if(lane.events, [](const LaneEvent& event) { return event.rank > 0; });
  // A few entries get another row before they share a label.
  bool needs_row = lacks_a_label(lane, x, width);
  if (lane.events.size() <= kMaxSeparateLabels)
    for (const PlacedEvent& placed : place_on_axis(lane, x, width)) needs_row = needs_row || placed.event.label.empty();
  if (needs_row) ++lane.max_rows;
  return lane;
}

// Moves the lanes that all columns have into a strip of their own. A reaction stays below its timeline entry.
EventStrips timeline_of(std::vector<std::vector<EventLane>> lanes, const std::vector<std::size_t>& priority,
                        const Axis& x, double width, double max_height) {
  const auto is_same = [&](const LaneEvent& a, const LaneEvent& b) {
    return a.label == b.label && std::abs(a.begin - b.begin) + std::abs(a.end - b.end) <= (x.high - x.low) / 100;
  };
  std::vector<EventLane> shared = lanes.front();
  bool has_shared = false;
  for (std::size_t lane = 0; lane < shared.size(); ++lane) {
    std::vector<LaneEvent>& events = shared[lane].events;
    bool is_equal = lanes.size() > 1 && (lane == 0 || has_shared);
    for (const std::vector<EventLane>& column : lanes)
      is_equal = is_equal && std::equal(events.begin(), events.end(), column[lane].events.begin(),
                                        column[lane].events.end(), is_same);
    if (!is_equal) events.clear();
    has_shared = has_shared || !events.empty();
    std::erase_if(events, [&](const LaneEvent& event) { return (event.is_arrow ? event.end : event.begin) > x.high; });
    for (LaneEvent& event : events) event.end = std::min(event.end, x.high);
    for (std::vector<EventLane>& column : lanes)
      if (is_equal) column[lane].events.clear();
  }
  EventStrips timeline;
  if (has_shared) {
    const auto count = static_cast<double>(lanes.size());
    timeline.shared =
        strips_of({shared}, priority, {x.low, std::lerp(x.low, x.high, count), false, {}}, width * count, max_height);
    timeline.shared.front().title = "Timeline of all columns";
    max_height -= timeline.shared.front().height;
  }
  timeline.columns = strips_of(lanes, priority, x, width, max_height);
  return timeline;
}

}  // namespace

std::vector<EventLane> lanes_of(const RunData& run) {
  EventLane faults{"faults", Palette::black, Palette::dark_grey, 3},
      actions{"actions", Palette::grey, Palette::grey, 2};
  for (Mark mark : run.marks) {
    if (affects_only_other_clients(run, mark)) continue;
    if (!mark.fault && mark.end >= run.last) mark.end = mark.begin;
    (mark.fault ? faults : actions).events.push_back(entry_event({&run, 1}, mark, ""));
  }
  return {std::move(faults),
          std::move(actions),
          {"controller", Hue::recovery, Palette::pale_grey, 2, controller_events(run)},
          {"new leader", Hue::recovery, Palette::pale_grey, 2, change_events(run, false)},
          {"new ISR", Hue::recovery, Palette::pale_grey, 2, change_events(run, true)},
          {"rebalances", Hue::recovery, Hue::recovery, 2, rebalance_events(run)},
          {kLongestLaneName, Hue::in_producer, Hue::in_producer, 3, outage_events(run, true)},
          {"read outages", Hue::in_log, Hue::in_log, 3, outage_events(run, false)},
          {"alerts", Palette::black, kAlertColour, 2, alert_events(run)}};
}

Panel empty_strip() {
  Panel strip;
  strip.framed = false;
  strip.rows.push_back({0, kLongestLaneName});
  return strip;
}

std::vector<Mark> marks_of(std::span<const RunData> runs, const Axis& x) {
  std::vector<Mark> marks;
  for (const SharedMark& shared : shared_marks(runs, x)) marks.push_back(shared.mark);
  return marks;
}

EventStrips timeline_strips(RunColumns columns, const Axis& x, double width, bool with_pause) {
  std::vector<std::vector<EventLane>> lanes;
  std::size_t entry_rows = 0;
  for (const std::span<const RunData> runs : columns) {
    const EventLane reactions{"", Hue::recovery, Hue::recovery, 0, reaction_events(runs, x), Hue::recovery, true};
    const EventLane lane = entry_lane(runs, reactions.events.size() > 1 ? 3 : 4, x, width);
    entry_rows = std::max(entry_rows, rows_used(place_on_axis(lane, x, width)));
    lanes.push_back({lane, reactions});
  }
  for (std::vector<EventLane>& of_column : lanes)
    of_column.back().max_rows = std::max<std::size_t>(kStripRows + 1 - entry_rows, 3);
  omit_minor_reactions(lanes, entry_rows, x, width);
  for (std::size_t i = 0; i < columns.size(); ++i) {
    EventLane alerts{"", Palette::black, kAlertColour, 4};
    for (const RunData& run : columns[i])
      for (const LaneEvent& alert : alert_events(run)) {
        const std::string variant = columns[i].size() > 1 ? "in " + name_of(columns[i], run) + ": " : "",
                          label = variant + alert.label;
        alerts.events.push_back({alert.begin, alert.end, variant + "alert " + alert.label, {label}, label});
      }
    lanes[i].push_back(with_pause ? longest_pause_lane(columns[i].front()) : EventLane{});
    add_state_lanes(columns[i], lanes[i]);
    lanes[i].push_back(std::move(alerts));
  }
  return timeline_of(std::move(lanes), {0, 1, 2, 3, 4, 5, 6}, x, width, HUGE_VAL);
}

Panel entry_strip(std::span<const RunData> runs, const Axis& x, double width) {
  return strips_of({{entry_lane(runs, 2, x, width)}}, {0}, x, width, HUGE_VAL).front();
}

EventStrips event_strips(RunColumns columns, const Axis& x, double width, double max_height) {
  std::vector<std::vector<EventLane>> lanes;
  for (const std::span<const RunData> runs : columns) lanes.push_back(lanes_of(runs.front()));
  // After the faults come the alerts, the write outages, the elections, the controller and the actions.
  return timeline_of(std::move(lanes), {0, 8, 6, 3, 2, 1, 7, 5, 4}, x, width, max_height);
}

}  // namespace kafkasim::sim
