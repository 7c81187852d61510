#include "sim/present/plot/lanes.hpp"

#include <algorithm>
#include <cmath>
#include <set>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/present/plot/slide.hpp"

namespace kafkasim::sim {
namespace {

constexpr double kLaneHeight = 1.25;  // lines of text
constexpr double kLabelGap = 0.35;    // ems between a tick and its label
constexpr double kSameTime = 0.005;   // changes closer than this fraction of the run count as one event
constexpr const char* kLongestLaneName = "write outages";
constexpr const char* kFirstJoin = "first join";

std::string partitions_text(const std::set<std::string>& partitions) {
  return partitions.size() == 1 ? *partitions.begin() : std::to_string(partitions.size()) + " partitions";
}

// Describes a row of series/changes.csv.
std::string change_text(const Csv& changes, std::size_t row) {
  const std::string& change = changes.text(row, changes.column("change"));
  if (change == "offline") return "no leader";
  if (change.ends_with("election"))
    return "broker " + changes.text(row, changes.column("leader")) + (change == "election" ? "" : " (unclean)");
  std::string isr = changes.text(row, changes.column("isr"));
  std::replace(isr.begin(), isr.end(), ' ', ',');
  return isr.empty() ? "empty" : isr;
}

// Returns the ISR changes, or the leader changes. One event covers the partitions that change at the same time.
std::vector<LaneEvent> change_events(const RunData& run, bool isr) {
  const Csv& changes = run.changes;
  const bool several = run.result["partitions"].keys().size() > 1;
  std::vector<LaneEvent> events;
  std::set<std::string> partitions, outcomes;
  for (std::size_t row = 0; row < changes.rows.size(); ++row) {
    const double at = changes.number(row, 0);
    if (changes.text(row, changes.column("change")).starts_with("isr") != isr || !(at <= run.last)) continue;
    if (events.empty() || at - events.back().begin > kSameTime * run.last) {
      events.push_back({at, at, ""});
      partitions.clear();
      outcomes.clear();
    }
    partitions.insert(changes.text(row, changes.column("partition")));
    if (partitions.size() == 1) outcomes.clear();  // the last change of a single partition is its outcome
    outcomes.insert(change_text(changes, row));
    events.back().label = !several               ? *outcomes.begin()
                          : outcomes.size() == 1 ? *outcomes.begin() + " (" + partitions_text(partitions) + ")"
                                                 : partitions_text(partitions);
  }
  return events;
}

// Returns the changes of the active controller.
std::vector<LaneEvent> controller_events(const RunData& run) {
  std::vector<LaneEvent> events;
  for (const JsonValue& term : run.result["controllers"].elements())
    if (const double at = number_of(term["start_s"]); at > 0 && at <= run.last)
      events.push_back({at, at, term["host"].string()});
  return events;
}

std::vector<LaneEvent> alert_events(const RunData& run) {
  std::vector<LaneEvent> events;
  for (const JsonValue& alert : run.result["alerts"].elements())
    if (const double begin = number_of(alert["firing_s"]); begin <= run.last)
      events.push_back({begin, std::fmin(number_of(alert["end_s"]), run.last), alert["name"].string() + " fires"});
  return events;
}

std::vector<LaneEvent> rebalance_events(const RunData& run) {
  const JsonValue groups = run.result["groups"];
  const std::vector<std::string> names = groups.keys();
  std::vector<LaneEvent> events;
  for (const std::string& group : names) {
    bool first = true;
    for (const JsonValue& rebalance : groups[group]["rebalances"].elements()) {
      const double begin = number_of(rebalance["start_s"]), end = number_of(rebalance["end_s"]);
      const bool is_first = std::exchange(first, false);
      if (is_first && end == 0) continue;  // the group has started warm
      if (!is_first && !events.empty() && is_in_start_up(run, group, end)) {
        events.back().end = end;  // it continues the first join
        continue;
      }
      const std::string label = is_first ? kFirstJoin : std::isnan(end) ? "unfinished" : short_seconds(end - begin);
      if (begin <= run.last)
        events.push_back(
            {begin, std::isnan(end) ? run.last : end, names.size() > 1 ? run.label_of(group) + ": " + label : label});
    }
  }
  return events;
}

// A rebalance pause that lies within a stall of the same group is the same outage.
bool is_within_stall(const JsonValue& pause, const std::vector<JsonValue>& findings) {
  const double middle = (number_of(pause["from"]) + number_of(pause["to"])) / 2;
  return std::any_of(findings.begin(), findings.end(), [&](const JsonValue& stall) {
    return stall["message"]["id"].string() == "finding.consumer-stall" &&
           stall["of"].string() == pause["of"].string() && number_of(stall["from"]) <= middle &&
           middle <= number_of(stall["to"]);
  });
}

struct ClientOutage {
  std::string client;
  double begin = 0, end = 0, shortest = 0, longest = 0;
  std::set<std::string> partitions;
};

// The outages of a client's partitions count as one if they begin and end at almost the same times.
void add_outage(ClientOutage outage, std::vector<ClientOutage>& outages) {
  const double tolerance = outage.longest / 10;
  for (ClientOutage& other : outages) {
    if (other.client != outage.client || std::abs(other.begin - outage.begin) > tolerance ||
        std::abs(other.end - outage.end) > tolerance)
      continue;
    other.begin = std::min(other.begin, outage.begin);
    other.end = std::max(other.end, outage.end);
    other.shortest = std::min(other.shortest, outage.shortest);
    other.longest = std::max(other.longest, outage.longest);
    // An outage without partitions affects all of them.
    if (other.partitions.empty() || outage.partitions.empty())
      other.partitions.clear();
    else
      other.partitions.merge(outage.partitions);
    return;
  }
  outages.push_back(std::move(outage));
}

// Returns the outages of producers, or those of consumer groups, with the lengths that the summary prints.
std::vector<LaneEvent> outage_events(const RunData& run, bool writes) {
  const JsonValue clients = run.result[writes ? "records" : "delivery"], partitions = run.result["partitions"];
  const std::vector<std::string> names = clients.keys();
  const bool several = names.size() > (writes ? 2 : 1);  // `records` also has the member `total`
  std::vector<ClientOutage> outages;
  const std::vector<JsonValue> findings = run.result["findings"].elements();
  for (const JsonValue& finding : findings) {
    const std::string client = finding["of"].string(), id = finding["message"]["id"].string();
    const bool read = id == "finding.consumer-stall" || (id == "finding.pause" && !is_within_stall(finding, findings));
    if (writes ? id != "finding.write-outage" : !read) continue;
    const double begin = number_of(finding["from"]), end = number_of(finding["to"]),
                 length = number_of(finding["amount"]);
    if (!(begin <= end && length > 0) || (!writes && is_in_start_up(run, client, end))) continue;
    const std::vector<std::string> affected = finding["partitions"].strings();
    add_outage({client, begin, end, length, length, {affected.begin(), affected.end()}}, outages);
  }
  std::vector<LaneEvent> events;
  for (const ClientOutage& outage : outages) {
    const std::string length = short_seconds(outage.longest);
    std::string label = (several ? run.label_of(outage.client) + ": " : "") +
                        (short_seconds(outage.shortest) == length ? "" : "up to ") + length;
    if (!outage.partitions.empty() && outage.partitions.size() < partitions.keys().size())
      label += " (" + partitions_text(outage.partitions) + ")";
    events.push_back({outage.begin, outage.end, label});
  }
  if (!writes || run.result["findings"]) return events;
  // Results of earlier releases have no findings.
  for (const std::string& partition : partitions.keys())
    for (const JsonValue& window : partitions[partition]["windows"].elements())
      if (const double begin = number_of(window["start_s"]), end = number_of(window["end_s"]); begin < end)
        events.push_back({begin, end, short_seconds(end - begin) + " (" + partition + ")"});
  return events;
}

// Places as many events as possible with their labels in `rows` rows, and puts the others below these.
std::vector<PlacedEvent> place_in_rows(const std::vector<LaneEvent>& events, std::size_t rows, double last,
                                       double width) {
  const double em = last / width;
  std::vector<std::vector<std::pair<double, double>>> occupied(rows);
  std::vector<PlacedEvent> placed;
  for (const LaneEvent& event : events) {
    const std::string label = elide_end(event.label, width * 0.9);
    const double length = (text_width(label) + kLabelGap) * em;
    PlacedEvent best{{event.begin, event.end, ""}, rows, 0};
    std::vector<double> starts{event.begin + kLabelGap * em, event.begin - length};
    std::erase_if(starts, [&](double start) { return start < 0 || start + length > last + em; });
    if (starts.empty()) starts.push_back(last - length);  // the label crosses its own tick
    for (std::size_t row = 0; row < rows && best.row == rows; ++row)
      for (const double start : starts) {
        const double from = std::min(start, event.begin),
                     to = std::max({start + length, event.end, event.begin + em / 2});
        if (std::any_of(occupied[row].begin(), occupied[row].end(),
                        [&](const auto& other) { return from < other.second && other.first < to; }))
          continue;
        occupied[row].emplace_back(from, to);
        best = {{event.begin, event.end, label}, row, start};
        break;
      }
    placed.push_back(std::move(best));
  }
  return placed;
}

std::size_t rows_used(const std::vector<PlacedEvent>& placed) {
  std::size_t rows = 0;
  for (const PlacedEvent& event : placed) rows = std::max(rows, event.row + 1);
  return rows;
}

void draw_lane(const EventLane& lane, const std::vector<PlacedEvent>& placed, Panel& strip) {
  for (const auto& [event, row, label_at] : placed) {
    const double top = strip.height + kLaneHeight * static_cast<double>(row) + 0.08, bottom = top + kLaneHeight - 0.16;
    if (event.end > event.begin) strip.boxes.push_back({event.begin, event.end, bottom, top, lane.bar_colour});
    strip.bars.push_back({event.begin, top, bottom, lane.colour});
    if (!event.label.empty()) strip.labels.push_back({label_at, (top + bottom) / 2, event.label});
  }
}

// Places the events that lie on the axis.
std::vector<PlacedEvent> place_on_axis(EventLane lane, const Axis& x, double width) {
  std::erase_if(lane.events, [&](const LaneEvent& event) { return event.end < x.low || event.begin > x.high; });
  for (LaneEvent& event : lane.events)
    event = {std::max(event.begin, x.low) - x.low, std::min(event.end, x.high) - x.low, event.label};
  std::vector<PlacedEvent> placed = place_events(lane, x.high - x.low, width);
  for (PlacedEvent& shifted : placed)
    for (double* time : {&shifted.event.begin, &shifted.event.end, &shifted.label_at}) *time += x.low;
  return placed;
}

// Each column has the same lanes. `priority` lists their indices. The first of them is drawn even if it is too high.
std::vector<Panel> strips_of(const std::vector<std::vector<EventLane>>& lanes, const std::vector<std::size_t>& priority,
                             const Axis& x, double width, double max_height) {
  std::vector<std::size_t> rows(priority.size());
  for (const std::size_t lane : priority) {
    for (const std::vector<EventLane>& of_column : lanes)
      rows[lane] = std::max(rows[lane], rows_used(place_on_axis(of_column[lane], x, width)));
    if (lane != priority.front() && kLaneHeight * static_cast<double>(rows[lane]) > max_height) rows[lane] = 0;
    max_height -= kLaneHeight * static_cast<double>(rows[lane]);
  }
  std::vector<Panel> strips;
  for (const std::vector<EventLane>& of_column : lanes) {
    Panel& strip = strips.emplace_back();
    strip.framed = false;
    for (std::size_t lane = 0; lane < rows.size(); ++lane) {
      if (rows[lane] == 0) continue;
      draw_lane(of_column[lane], place_on_axis(of_column[lane], x, width), strip);
      strip.rows.push_back({strip.height + kLaneHeight / 2, of_column[lane].name});
      strip.height += kLaneHeight * static_cast<double>(rows[lane]);
    }
    // These events began before the axis.
    std::erase_if(strip.bars, [&](const Bar& bar) { return x.low > 0 && bar.x <= x.low; });
    if (strip.rows.empty()) strip.rows.push_back({0, ""});
    strip.height = std::max(0.1, strip.height);
  }
  return strips;
}

struct SharedMark {
  Mark mark;
  std::vector<std::string> runs{};  // the names of those that have it
};

std::vector<SharedMark> shared_marks(std::span<const RunData> runs, const Axis& x) {
  const double tolerance = (x.high - x.low) / 200;
  std::vector<SharedMark> marks;
  for (const RunData& run : runs)
    for (Mark mark : run.marks) {
      if (mark.begin > x.high) continue;
      mark.end = mark.end < run.last ? std::min(mark.end, x.high) : mark.fault ? x.high : mark.begin;
      auto same = std::find_if(marks.begin(), marks.end(), [&](const SharedMark& other) {
        return other.mark.label == mark.label && std::abs(other.mark.begin - mark.begin) <= tolerance &&
               std::abs(other.mark.end - mark.end) <= tolerance;
      });
      if (same == marks.end()) same = marks.insert(same, {mark});
      if (same->runs.empty() || same->runs.back() != name_of(runs, run)) same->runs.push_back(name_of(runs, run));
    }
  stable_order(marks, [](const SharedMark& a, const SharedMark& b) { return a.mark.begin < b.mark.begin; });
  return marks;
}

}  // namespace

std::vector<EventLane> lanes_of(const RunData& run) {
  EventLane faults{"faults", Palette::black, Palette::pale_grey, 3},
      actions{"actions", Palette::grey, Palette::pale_grey, 2};
  for (const Mark& mark : run.marks)
    (mark.fault ? faults : actions).events.push_back({mark.begin, mark.fault ? mark.end : mark.begin, mark.label});
  return {std::move(faults),
          std::move(actions),
          {"controller", Palette::black, Palette::black, 2, controller_events(run)},
          {"new leader", Palette::purple, Palette::purple, 2, change_events(run, false)},
          {"new ISR", Palette::green, Palette::green, 2, change_events(run, true)},
          {"rebalances", Palette::blue, Palette::pale_blue, 2, rebalance_events(run)},
          {kLongestLaneName, Palette::vermilion, Palette::pale_vermilion, 3, outage_events(run, true)},
          {"read outages", Palette::vermilion, Palette::pale_vermilion, 3, outage_events(run, false)},
          {"alerts", Palette::black, Palette::yellow, 2, alert_events(run)}};
}

std::vector<PlacedEvent> place_events(const EventLane& lane, double last, double width) {
  std::vector<LaneEvent> events = lane.events;
  stable_order(events, [](const LaneEvent& a, const LaneEvent& b) { return a.begin < b.begin; });
  std::vector<PlacedEvent> placed = place_in_rows(events, lane.max_rows, last, width);
  if (rows_used(placed) <= lane.max_rows) return placed;
  stable_order(events, [](const LaneEvent& a, const LaneEvent& b) { return a.end - a.begin > b.end - b.begin; });
  return place_in_rows(events, lane.max_rows - 1, last, width);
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

std::vector<Panel> timeline_strips(RunColumns columns, const Axis& x, double width) {
  std::vector<std::vector<EventLane>> lanes;
  for (const std::span<const RunData> runs : columns) {
    EventLane lane{"", Palette::black, Palette::pale_grey, 4};
    const std::vector<SharedMark> marks = shared_marks(runs, x);
    for (const auto& [mark, names] : marks) {
      // Another run can have this fault at another time or for another duration.
      const bool is_unique = std::count_if(marks.begin(), marks.end(), [&label = mark.label](const SharedMark& other) {
                               return other.mark.label == label;
                             }) == 1;
      std::string only;
      for (const std::string& name : names) only += (!only.empty() ? ", " : is_unique ? " (only in " : " (in ") + name;
      lane.events.push_back({mark.begin, mark.end, mark.label + (names.size() < runs.size() ? only + ")" : "")});
    }
    lanes.push_back({lane});
  }
  return strips_of(lanes, {0}, x, width, 0);
}

std::vector<Panel> event_strips(RunColumns columns, const Axis& x, double width, double max_height) {
  std::vector<std::vector<EventLane>> lanes;
  for (const std::span<const RunData> runs : columns) lanes.push_back(lanes_of(runs.front()));
  // After the faults come the alerts, the write outages, the elections, the controller and the actions.
  return strips_of(lanes, {0, 8, 6, 3, 2, 1, 7, 5, 4}, x, width, max_height);
}

}  // namespace kafkasim::sim
