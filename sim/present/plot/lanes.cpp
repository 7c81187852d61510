#include "sim/present/plot/lanes.hpp"

#include <algorithm>
#include <cmath>
#include <set>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/present/plot/reactions.hpp"
#include "sim/present/plot/slide.hpp"

namespace kafkasim::sim {
namespace {

constexpr double kLaneHeight = 1.25;  // lines of text
constexpr double kLabelGap = 0.35;    // ems between a tick and its label
constexpr double kEventGap = 1.2;     // ems between a label and the next event of its row
constexpr double kSameTime = 0.005;   // changes closer than this fraction of the run count as one event
constexpr double kArrowHead = 0.8;    // ems
constexpr double kOverhang = 2;       // ems that a label may extend into the gap right of its column
constexpr std::size_t kStripRows = 5, kLabelForms = 4, kMinSeries = 3, kMaxSeparateLabels = 8;
constexpr const char* kLongestLaneName = "write outages";
constexpr int kAlertColour = Palette::pale_blue;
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

// Returns the times in which the ISR of some partition is below min.insync.replicas.
std::vector<LaneEvent> below_min_isr_events(const RunData& run) {
  constexpr double kBelowMinIsr = 1;  // a state in series/availability.csv
  std::vector<LaneEvent> spans, events;
  const std::vector<std::string> partitions = clients_with_column(run.availability, " state");
  for (const std::string& partition : partitions) {
    const Points states = run.points(&RunData::availability, partition + " state");
    bool continues = false;  // a time without a leader does not interrupt a span
    for (std::size_t i = 1; i < states.size(); ++i) {
      if (!(states[i - 1].y <= kBelowMinIsr)) continues = false;
      if (states[i - 1].y != kBelowMinIsr) continue;
      if (!continues) spans.push_back({states[i - 1].x, 0, partition});
      spans.back().end = states[i].x;
      continues = true;
    }
  }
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
    const std::string which = affected.size() < partitions.size() ? partitions_text(affected) + " " : "";
    event.label = event.series = which + "below min.insync.replicas";
    event.shorter = {which + "below min ISR"};
  }
  return events;
}

// Runs that are below min.insync.replicas at the same time share a bar.
EventLane below_min_isr_lane(std::span<const RunData> runs) {
  EventLane lane{"", Hue::below_min_isr, Hue::below_min_isr, 3};
  std::vector<std::vector<std::string>> names;  // of the runs that have each event
  for (const RunData& run : runs)
    for (const LaneEvent& event : below_min_isr_events(run)) {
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

// Returns the positions on the lane at which the event's label can start, the best first.
std::vector<double> label_starts(const LaneEvent& event, double length, double last, double em) {
  std::vector<double> starts{(event.is_arrow ? event.end : event.begin) + kLabelGap * em};
  if (event.is_arrow && event.end - event.begin > length + 2 * em)
    starts.push_back((event.begin + event.end - length) / 2);
  starts.push_back(event.begin - length * 1.04);  // the font can be wider than the estimate
  std::erase_if(starts, [&](double start) { return start < 0 || start + length > last + kOverhang * em; });
  return starts;
}

// Places as many events as possible with their labels in `rows` rows, and puts the others below these. It leaves out
// the `skipped` longest forms of each label.
std::vector<PlacedEvent> place_in_rows(const std::vector<LaneEvent>& events, std::size_t rows, std::size_t skipped,
                                       double last, double width) {
  const double em = last / width;
  const auto length_of = [&](const std::string& label) { return (text_width(label) + kLabelGap) * em; };
  std::vector<std::vector<std::pair<double, double>>> occupied(rows);
  std::vector<PlacedEvent> placed;
  for (LaneEvent event : events) {
    std::string label = event.label;
    const auto fits = [&] { return !label_starts(event, length_of(label), last, em).empty(); };
    for (std::size_t form = 0; form < event.shorter.size() && (form < skipped || !fits()); ++form)
      label = event.shorter[form];
    if (!fits() && event.is_arrow) event.begin = event.end;  // a tick leaves more space for the label
    if (!fits())
      label = elide_end(label,
                        std::max(event.begin, last + em - (event.is_arrow ? event.end : event.begin)) / em - kLabelGap);
    const double length = length_of(label);
    PlacedEvent best{event, rows, 0};
    best.event.label.clear();
    for (const double start : label_starts(event, length, last, em))
      for (std::size_t row = 0; row < rows && best.row == rows && !label.empty(); ++row) {
        const double from = start < event.begin ? start - kEventGap * em : event.begin,
                     to = std::max({start + length + kEventGap * em, event.end, event.begin + em / 2});
        if (std::any_of(occupied[row].begin(), occupied[row].end(),
                        [&](const auto& other) { return from < other.second && other.first < to; }))
          continue;
        occupied[row].emplace_back(from, to);
        best = {event, row, start};
        best.event.label = label;
      }
    placed.push_back(std::move(best));
  }
  const auto used = std::count_if(occupied.begin(), occupied.end(), [](const auto& row) { return !row.empty(); });
  for (PlacedEvent& event : placed) event.row = std::min(event.row, static_cast<std::size_t>(used));
  return placed;
}

// The first event of each series gets the label for all of them.
void label_series(std::vector<LaneEvent>& events) {
  for (LaneEvent& first : events) {
    if (first.series.empty() || first.label.empty()) continue;
    std::vector<double> lengths;
    for (const LaneEvent& event : events)
      if (event.series == first.series && event.is_arrow == first.is_arrow) lengths.push_back(event.end - event.begin);
    if (lengths.size() < kMinSeries) continue;
    for (LaneEvent& event : events)
      if (event.series == first.series && event.is_arrow == first.is_arrow)
        event = {event.begin, event.end, "", {}, event.series, event.is_arrow};
    // One arrow covers both rounds of a cooperative rebalance, so a count could contradict the summary.
    const std::string times = first.series.find("rebalance") != std::string::npos
                                  ? " (repeated)"
                                  : " (" + std::to_string(lengths.size()) + " times)",
                      least = short_seconds(*std::min_element(lengths.begin(), lengths.end())),
                      most = short_seconds(*std::max_element(lengths.begin(), lengths.end()));
    first.label =
        first.series + (!first.is_arrow ? "" : " after " + least + (least == most ? "" : " to " + most)) + times;
    const std::string brief = first.series + (first.is_arrow ? " within " + most : "");
    first.shorter = {first.label, first.label, brief + times, brief};
  }
}

std::size_t rows_used(const std::vector<PlacedEvent>& placed) {
  std::size_t rows = 0;
  for (const PlacedEvent& event : placed) rows = std::max(rows, event.row + 1);
  return rows;
}

// `em` is in seconds.
void draw_lane(const EventLane& lane, const std::vector<PlacedEvent>& placed, double em, Panel& strip) {
  for (const auto& [event, row, label_at] : placed) {
    const double top = strip.height + kLaneHeight * static_cast<double>(row) + 0.08, bottom = top + kLaneHeight - 0.16;
    const double middle = (top + bottom) / 2;
    if (!event.label.empty()) strip.labels.push_back({label_at, middle, event.label, lane.text_colour});
    if (!event.is_arrow) {
      // Text is hard to read on green, so that bar is a line below the label.
      const double bar_top = lane.bar_colour == Hue::recovery ? bottom - 0.12 : top;
      if (event.end > event.begin) strip.boxes.push_back({event.begin, event.end, bottom, bar_top, lane.bar_colour});
      strip.bars.push_back({event.begin, top, bottom, lane.colour});
    } else if (event.end - event.begin < kArrowHead * em) {
      strip.bars.push_back({event.end, top, bottom, lane.colour});
    } else if (!event.label.empty() && event.begin < label_at &&
               label_at < event.end) {  // the label interrupts the arrow
      strip.boxes.push_back({event.begin, label_at - kLabelGap * em, middle + 0.06, middle - 0.06, lane.colour});
      strip.arrows.push_back({label_at + (text_width(event.label) + kLabelGap) * em, event.end, middle, lane.colour});
    } else {
      strip.arrows.push_back({event.begin, event.end, middle, lane.colour});
    }
  }
}

// Places the events that lie on the axis.
std::vector<PlacedEvent> place_on_axis(EventLane lane, const Axis& x, double width) {
  std::erase_if(lane.events, [&](const LaneEvent& event) { return event.end < x.low || event.begin > x.high; });
  std::erase_if(lane.events, [&](const LaneEvent& event) { return event.is_arrow && event.end > x.high; });
  for (LaneEvent& event : lane.events) {
    if (event.begin < x.low) event.series.clear();  // its length on the axis is not its delay
    event.begin = std::max(event.begin, x.low) - x.low;
    event.end = std::min(event.end, x.high) - x.low;
  }
  std::vector<PlacedEvent> placed = place_events(lane, x.high - x.low, width);
  for (PlacedEvent& shifted : placed)
    for (double* time : {&shifted.event.begin, &shifted.event.end, &shifted.label_at}) *time += x.low;
  return placed;
}

// Whether an event has no label, and shares none with its series.
bool lacks_a_label(const EventLane& lane, const Axis& x, double width) {
  std::set<std::string> unlabelled;
  const std::vector<PlacedEvent> placed = place_on_axis(lane, x, width);
  for (const PlacedEvent& mark : placed)
    if (mark.event.label.empty()) unlabelled.insert(mark.event.series);
  for (const PlacedEvent& mark : placed)
    if (!mark.event.label.empty()) unlabelled.erase(mark.event.series);
  return !unlabelled.empty();
}

std::vector<PlacedEvent> visible_events(const EventLane& lane, const Axis& x, double width) {
  std::vector<PlacedEvent> placed = place_on_axis(lane, x, width);
  if (lane.needs_labels) std::erase_if(placed, [](const PlacedEvent& mark) { return mark.event.label.empty(); });
  return placed;
}

// Each column has the same lanes. `priority` lists their indices. The first of them is drawn even if it is too high.
std::vector<Panel> strips_of(const std::vector<std::vector<EventLane>>& lanes, const std::vector<std::size_t>& priority,
                             const Axis& x, double width, double max_height) {
  std::vector<std::size_t> rows(priority.size());
  for (const std::size_t lane : priority) {
    for (const std::vector<EventLane>& of_column : lanes)
      rows[lane] = std::max(rows[lane], rows_used(visible_events(of_column[lane], x, width)));
    if (lane != priority.front() && kLaneHeight * static_cast<double>(rows[lane]) > max_height) rows[lane] = 0;
    max_height -= kLaneHeight * static_cast<double>(rows[lane]);
  }
  std::vector<Panel> strips;
  for (const std::vector<EventLane>& of_column : lanes) {
    Panel& strip = strips.emplace_back();
    strip.framed = false;
    for (std::size_t lane = 0; lane < rows.size(); ++lane) {
      if (rows[lane] == 0) continue;
      draw_lane(of_column[lane], visible_events(of_column[lane], x, width), (x.high - x.low) / width, strip);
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

bool affects_only_other_clients(const RunData& run, const Mark& mark) {
  const SlideOptions others{.clients = run.other_clients};
  for (const std::string& host : mark.hosts)
    if (!others.includes(host)) return false;
  return !mark.hosts.empty() && !run.other_clients.empty();
}

std::vector<SharedMark> shared_marks(std::span<const RunData> runs, const Axis& x) {
  const double tolerance = (x.high - x.low) / 200;
  std::vector<SharedMark> marks;
  for (const RunData& run : runs)
    for (Mark mark : run.marks) {
      if (mark.begin > x.high || affects_only_other_clients(run, mark)) continue;
      // The end of the fault's bar already shows these entries.
      if ((mark.verb == "heal" || mark.verb == "release") &&
          std::any_of(run.marks.begin(), run.marks.end(),
                      [&](const Mark& other) { return other.fault && other.end == mark.begin; }))
        continue;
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

// Returns "leader", "leader of 2 partitions" or "follower" for a fault of one broker, and otherwise "".
std::string replica_role_at_fault(const RunData& run, const Mark& mark) {
  constexpr std::string_view kBroker = "broker ";
  if (!mark.fault || mark.hosts.size() != 1 || !mark.hosts.front().starts_with(kBroker)) return "";
  const JsonValue partitions = run.result["partitions"];
  std::set<std::string> led;
  bool follows = false;
  for (const std::string& partition : partitions.keys()) {
    if (partition.starts_with("__")) continue;
    const std::string leader = leader_before(run, partition, mark.begin);
    if (leader.empty()) return "";
    if (leader == mark.hosts.front()) led.insert(partition);
    follows = follows || partitions[partition]["replicas"][mark.hosts.front().substr(kBroker.size())];
  }
  if (!led.empty()) return led.size() == partitions.keys().size() ? "leader" : "leader of " + partitions_text(led);
  // The result lists the replicas at the end of the run.
  const bool moved =
      std::any_of(run.marks.begin(), run.marks.end(), [](const Mark& other) { return other.verb == "reassign"; });
  return follows && !moved ? "follower" : "";
}

std::string role_at_fault(const RunData& run, const Mark& mark) {
  const std::string role = replica_role_at_fault(run, mark);
  if (!mark.fault || !mark.hosts.front().starts_with("broker ") || !moves_coordinator(run, mark)) return role;
  return role + (role.empty() ? "" : ", ") + "group coordinator";
}

// The label names the role of a broker if that is the same in all runs. Each form ends with `suffix`.
LaneEvent entry_event(std::span<const RunData> runs, const Mark& mark, const std::string& suffix) {
  constexpr std::size_t kMaxMarksWithRoles = 12;
  const std::string brief = (mark.short_label.empty() ? mark.label : mark.short_label) + suffix;
  LaneEvent event{mark.begin, mark.end, mark.label + suffix, {mark.label + suffix, brief}, mark.label + suffix};
  if (mark.hosts.size() != 1) return event;
  const std::string& host = mark.hosts.front();
  const std::size_t name = mark.label.find(host + " ");  // the kind of a client comes before its name
  if (name != 0 && name != mark.label.find(' ') + 1) return event;
  const std::string effect = event.label.substr(name + host.size());
  const std::vector<Mark>& marks = runs.front().marks;
  if (std::any_of(marks.begin(), marks.end(),
                  [&](const Mark& other) { return other.verb == mark.verb && other.hosts != mark.hosts; }))
    event.series = (host.starts_with("broker ")           ? "a broker"
                    : host.find('/') != std::string::npos ? "one of " + host.substr(0, host.find('/'))
                                                          : host) +
                   effect;
  const std::string role = marks.size() > kMaxMarksWithRoles ? "" : role_at_fault(runs.front(), mark);
  if (role.empty() || name != 0 || !brief.starts_with(host) ||
      std::any_of(runs.begin() + 1, runs.end(), [&](const RunData& run) { return role_at_fault(run, mark) != role; }))
    return event;
  const std::string brief_effect = brief.substr(host.size());
  event.label = host + " (" + role + ")" + effect;
  const std::string first_role = role.substr(0, role.find(','));
  const bool has_one_role = first_role.find(' ') == std::string::npos;
  event.shorter = {host + " (" + first_role + ")" + brief_effect,
                   has_one_role && marks.size() == 1 ? first_role + brief_effect : brief};
  return event;
}

// Reactions of one kind to the same cause share an arrow, with the range of their delays. A label names the runs
// unless all of them have the reaction.
std::vector<LaneEvent> reaction_events(std::span<const RunData> runs, const Axis& x) {
  const auto is_near = [&](double a, double b) {
    return std::isnan(a) ? std::isnan(b) : std::abs(a - b) <= (x.high - x.low) / 500;
  };
  std::vector<std::vector<Reaction>> of_runs;
  for (const RunData& run : runs) of_runs.push_back(reactions_of(run));
  std::vector<LaneEvent> events;
  for (std::size_t first = 0; first < runs.size(); ++first)
    for (Reaction reaction : of_runs[first]) {
      const RunData& run = runs[first];
      std::vector<double> delays{reaction.at - reaction.cause};
      std::string names = name_of(runs, run);
      for (std::size_t i = first + 1; i < runs.size(); ++i) {
        const auto same = std::find_if(of_runs[i].begin(), of_runs[i].end(), [&](const Reaction& other) {
          return other.kind == reaction.kind && other.client == reaction.client &&
                 is_near(other.cause, reaction.cause) && (!std::isnan(other.cause) || is_near(other.at, reaction.at));
        });
        if (same == of_runs[i].end()) continue;
        delays.push_back(same->at - same->cause);
        reaction.at = std::max(reaction.at, same->at);
        names += ", " + name_of(runs, runs[i]);
        of_runs[i].erase(same);
      }
      const std::string only = delays.size() < runs.size() ? " (in " + names + ")" : "";
      const std::string name = reaction_name(run, reaction);
      const std::string series =
          reaction_name(run, {reaction.kind, reaction.cause, reaction.at, reaction.client}) + only;
      using enum Reaction::Kind;
      const int rank = reaction.kind == in_sync || reaction.kind == coordinator                      ? 3
                       : reaction.kind >= writes_resume                                              ? 2
                       : reaction.kind == isr_shrink || reaction.kind == controller || !only.empty() ? 1
                                                                                                     : 0;
      if (rank == 3 && !only.empty()) continue;
      if (std::isnan(reaction.cause)) {
        events.push_back({reaction.at, reaction.at, name + only, {}, series, false, rank});
        continue;
      }
      const std::string least = short_seconds(*std::min_element(delays.begin(), delays.end())),
                        most = short_seconds(*std::max_element(delays.begin(), delays.end())),
                        delay = least == most ? most : least + " to " + most;
      const std::string repair = repair_name(run, reaction),
                        when = (repair.empty() ? " after " + delay : " " + delay + " after " + repair) + only,
                        brief = reaction_name(run, {reaction.kind, reaction.cause, reaction.at, "", reaction.count});
      events.push_back({reaction.cause,
                        reaction.at,
                        name + when,
                        {name + when, brief + when, brief + " after " + delay + only},
                        is_near(reaction.cause + *std::min_element(delays.begin(), delays.end()), reaction.at)
                            ? series
                            : "",  // the label of a series has only the lengths of its arrows
                        true,
                        rank});
    }
  return events;
}

}  // namespace

std::vector<EventLane> lanes_of(const RunData& run) {
  EventLane faults{"faults", Palette::black, Palette::pale_grey, 3},
      actions{"actions", Palette::grey, Palette::pale_grey, 2};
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

std::vector<PlacedEvent> place_events(const EventLane& lane, double last, double width) {
  std::vector<LaneEvent> events = lane.events;
  stable_order(events, [](const LaneEvent& a, const LaneEvent& b) { return a.begin < b.begin; });
  const std::size_t spare_rows = lane.needs_labels ? 0 : 1;  // for the events without a label
  for (const bool as_series : {events.size() > kMaxSeparateLabels, true}) {
    std::vector<LaneEvent> labelled = events;
    if (as_series) label_series(labelled);
    const auto labels =
        std::count_if(labelled.begin(), labelled.end(), [](const LaneEvent& event) { return !event.label.empty(); });
    for (std::size_t skipped = 0; skipped < kLabelForms; ++skipped) {
      std::vector<PlacedEvent> placed =
          place_in_rows(labelled, lane.max_rows - (labels < std::ssize(events) ? spare_rows : 0), skipped, last, width);
      if (labels == std::count_if(placed.begin(), placed.end(),
                                  [](const PlacedEvent& mark) { return !mark.event.label.empty(); }))
        return placed;
    }
  }
  label_series(events);
  stable_order(events, [](const LaneEvent& a, const LaneEvent& b) { return a.end - a.begin > b.end - b.begin; });
  return place_in_rows(events, lane.max_rows - spare_rows, 2, last, width);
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
  std::size_t entry_rows = 0;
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
      lane.events.push_back(entry_event(runs, mark, names.size() < runs.size() ? only + ")" : ""));
      if (mark.verb == "note") lane.events.back().rank = 1;
    }
    const EventLane reactions{"", Hue::recovery, Hue::recovery, 0, reaction_events(runs, x), Hue::recovery, true};
    if (reactions.events.size() > 1) lane.max_rows = 3;
    if (lacks_a_label(lane, x, width))
      std::erase_if(lane.events, [](const LaneEvent& event) { return event.rank > 0; });
    // A few entries get another row before they share a label.
    bool needs_row = lacks_a_label(lane, x, width);
    if (lane.events.size() <= kMaxSeparateLabels)
      for (const PlacedEvent& placed : place_on_axis(lane, x, width))
        needs_row = needs_row || placed.event.label.empty();
    if (needs_row) ++lane.max_rows;
    entry_rows = std::max(entry_rows, rows_used(place_on_axis(lane, x, width)));
    lanes.push_back({lane, reactions});
  }
  for (std::vector<EventLane>& of_column : lanes)
    of_column.back().max_rows = std::max<std::size_t>(kStripRows + 1 - entry_rows, 3);
  // All columns leave out the same kinds, so that a missing reaction does not look like a difference between the runs.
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
  for (std::size_t i = 0; i < columns.size(); ++i) {
    EventLane alerts{"", Palette::black, kAlertColour, 4};
    for (const RunData& run : columns[i])
      for (const LaneEvent& alert : alert_events(run)) {
        const std::string variant = columns[i].size() > 1 ? "in " + name_of(columns[i], run) + ": " : "",
                          label = variant + alert.label;
        alerts.events.push_back({alert.begin, alert.end, variant + "alert " + alert.label, {label}, label});
      }
    lanes[i].push_back(below_min_isr_lane(columns[i]));
    lanes[i].push_back(std::move(alerts));
  }
  return strips_of(lanes, {0, 1, 2, 3}, x, width, HUGE_VAL);
}

std::vector<Panel> event_strips(RunColumns columns, const Axis& x, double width, double max_height) {
  std::vector<std::vector<EventLane>> lanes;
  for (const std::span<const RunData> runs : columns) lanes.push_back(lanes_of(runs.front()));
  // After the faults come the alerts, the write outages, the elections, the controller and the actions.
  return strips_of(lanes, {0, 8, 6, 3, 2, 1, 7, 5, 4}, x, width, max_height);
}

}  // namespace kafkasim::sim
