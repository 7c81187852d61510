#include "sim/present/plot/lanes/state_bars.hpp"

#include <algorithm>
#include <cmath>
#include <set>

#include "core/base/stable_order.hpp"
#include "sim/present/plot/lanes/pause_list.hpp"
#include "sim/present/plot/lanes/run_events.hpp"
#include "sim/present/plot/reactions.hpp"
#include "sim/present/plot/slide.hpp"

namespace kafkasim::sim {
namespace {

constexpr double kNoLeaderState = 0, kBelowMinIsrState = 1;  // in series/availability.csv

std::vector<LaneEvent> no_controller_events(const RunData& run) {
  const std::string name = "no active controller";
  const std::vector<JsonValue> terms = run.result["controllers"].elements();
  std::vector<LaneEvent> events;
  for (std::size_t i = 0; i < terms.size(); ++i) {
    const bool ends = i + 1 < terms.size();
    const double begin = number_of(terms[i]["end_s"]), end = ends ? number_of(terms[i + 1]["start_s"]) : run.last;
    if (end - begin >= kSameTime * run.last)
      events.push_back({begin, end, ends ? name + " for " + short_seconds(end - begin) : name, {name}, name});
  }
  return events;
}

// Returns the times in which some partition has the state.
std::vector<LaneEvent> partition_state_events(const RunData& run, double state) {
  std::vector<LaneEvent> spans, events;
  const std::vector<std::string> partitions = clients_with_column(run.availability, " state");
  for (const std::string& partition : partitions) {
    const Points states = run.points(&RunData::availability, partition + " state");
    bool continues = false;  // a worse state does not interrupt a span
    for (std::size_t i = 1; i < states.size(); ++i) {
      if (!(states[i - 1].y <= state)) continues = false;
      if (states[i - 1].y != state) continue;
      if (!continues) spans.push_back({states[i - 1].x, 0, partition});
      spans.back().end = states[i].x;
      continues = true;
    }
  }
  if (state != kNoLeaderState)
    std::erase_if(spans, [&](const LaneEvent& span) { return span.end - span.begin < kSameTime * run.last; });
  stable_order(spans, [](const LaneEvent& a, const LaneEvent& b) { return a.begin < b.begin; });
  std::set<std::string> affected;
  for (const LaneEvent& span : spans) {
    if (events.empty() || span.begin > events.back().end) {
      events.push_back(span);
      affected.clear();
    }
    affected.insert(span.label);
    LaneEvent& event = events.back();
    event.end = std::max(event.end, span.end);
    const bool is_offline = state == kNoLeaderState;
    const std::string which = is_offline || affected.size() < partitions.size() ? partitions_text(affected) + " " : "";
    event.label = event.series = which + (is_offline ? "without a leader" : "below min.insync.replicas");
    event.shorter = {which + (is_offline ? "offline" : "below min ISR")};
  }
  return events;
}

// Runs that have the state at the same time share a bar.
EventLane state_lane(std::span<const RunData> runs, int colour, std::vector<LaneEvent> (*events_of)(const RunData&)) {
  EventLane lane{"", colour, colour, 3};
  std::vector<std::vector<std::string>> names;  // of the runs that have each event
  for (const RunData& run : runs)
    for (const LaneEvent& event : events_of(run)) {
      const auto differs = [&](const LaneEvent& other) {
        return other.label != event.label ||
               std::max(std::abs(other.begin - event.begin), std::abs(other.end - event.end)) > kSameTime * run.last;
      };
      std::size_t i = 0;
      while (i < names.size() && differs(lane.events[i])) ++i;
      if (i == names.size()) {
        lane.events.push_back(event);
        names.emplace_back();
      }
      names[i].push_back(name_of(runs, run));
    }
  for (std::size_t i = 0; i < names.size(); ++i) {
    if (names[i].size() >= runs.size()) continue;
    std::string only;
    for (const std::string& name : names[i]) only += (only.empty() ? " (in " : ", ") + name;
    LaneEvent& event = lane.events[i];
    for (std::string* text : {&event.label, &event.series, &event.shorter.front()}) *text += only + ")";
  }
  return lane;
}

}  // namespace

EventLane longest_pause_lane(const RunData& run) {
  EventLane lane{"", Hue::pause, Hue::pause};
  const JsonValue groups = run.result["groups"];
  std::vector<std::string> names = groups.keys();
  for (const std::string& other : run.other_clients) std::erase(names, other);
  double longest = kSameTime * run.last;
  for (const std::string& group : names)
    for (const StoredPause& pause : stored_pauses(run, group)) {
      if (pause.end - pause.begin <= longest || pause.is_of_start_up) continue;
      longest = pause.end - pause.begin;
      const std::string start = names.size() > 1 ? run.label_of(group) + ": " : "", length = short_seconds(longest);
      const std::string label = start + std::string{row_of(Figure::pause).label} + ": " + length;
      lane.events.assign(1, {pause.begin, pause.end, label, {start + "longest pause " + length}});
    }
  return lane;
}

void add_state_lanes(std::span<const RunData> runs, std::vector<EventLane>& lanes) {
  lanes.push_back(state_lane(runs, Palette::grey, no_controller_events));
  lanes.push_back(state_lane(runs, Hue::unavailable,
                             [](const RunData& run) { return partition_state_events(run, kNoLeaderState); }));
  lanes.push_back(state_lane(runs, Hue::below_min_isr,
                             [](const RunData& run) { return partition_state_events(run, kBelowMinIsrState); }));
}

}  // namespace kafkasim::sim
