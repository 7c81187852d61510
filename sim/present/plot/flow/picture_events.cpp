#include "sim/present/plot/flow/picture_events.hpp"

#include <algorithm>
#include <cmath>
#include <optional>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/present/plot/lanes/placement.hpp"
#include "sim/present/plot/lanes/run_events.hpp"
#include "sim/present/plot/lanes/timeline_events.hpp"
#include "sim/present/plot/reactions.hpp"

namespace kafkasim::sim {
namespace {

// A crowded picture leaves out the highest ranks.
enum EventRank : std::uint8_t { of_entry, of_failover, of_recovery, of_detail };

struct ShownEvent {
  LaneEvent label;  // its `end` is that of a fault
  int colour = Palette::dark_grey;
  std::size_t column = 0;
};

std::string end_of_fault(const Mark& fault) {
  const std::string who = fault.hosts.size() == 1 ? fault.hosts.front() : "";
  if (lists_name({"crash", "power_loss", "shutdown"}, fault.verb))
    return !who.empty()                          ? who + " restarts"
           : fault.label.starts_with("brokers ") ? "the brokers restart"
                                                 : "the processes restart";
  if (fault.verb == "freeze") return "the freeze ends";
  if (lists_name({"partition", "cut", "isolate"}, fault.verb)) return "the network heals";
  return lists_name({"slow", "slow_disk", "degrade"}, fault.verb) ? "the slowdown ends" : "the fault ends";
}

// Whether the traffic ends while records still wait. The waits then end only because no more records are sent.
bool drains_after_traffic(const RunData& run) {
  for (const FlowData& flow : run.flows)
    if (!lists_name(run.other_clients, flow.name) && flow.latency.size() >= kSteadyRows &&
        highest(part_of_line(flow.age, run.traffic_end, HUGE_VAL)) > std::max(0.5, highest(flow.age) / 12))
      return true;
  return false;
}

// Events with the same `series` share a label if space is short.
ShownEvent shown_event(double at, const std::string& text, const std::string& series, int rank,
                       int colour = Palette::dark_grey) {
  return {{at, at, text, {series}, series, false, rank}, colour};
}

// The timeline entries, and the ends of those that last.
void add_entries(const RunData& run, const Axis& x, std::vector<ShownEvent>& events) {
  constexpr std::size_t kMostMarksWithRoles = 2;
  for (const SharedMark& shared : shared_marks({&run, 1}, {x.low, run.last, false, {}})) {
    const Mark& mark = shared.mark;
    LaneEvent label = entry_event({&run, 1}, mark, "");
    // A dropped message has no duration, although its rule stays in force.
    const bool ends =
        mark.end < run.last && mark.end > mark.begin && (mark.fault || mark.verb == "rate") && mark.verb != "drop";
    if (!ends) label.end = mark.begin;
    if (run.marks.size() > kMostMarksWithRoles && label.label != mark.label)
      label.label = label.shorter.front() = mark.label;
    if (mark.verb == "note") label.rank = of_detail;
    events.push_back({label});
    if (!ends || mark.verb == "restart") continue;
    if (mark.verb == "rate")
      events.push_back(shown_event(mark.end, "usual rate", "usual rate", of_failover));
    else if (const std::string text = end_of_fault(mark); mark.end - mark.begin > (x.high - x.low) / 40)
      events.push_back(
          shown_event(mark.end, text, text.starts_with("broker ") ? "a broker restarts" : text, of_recovery));
  }
}

// Returns nothing for a minor reaction.
std::optional<ShownEvent> reaction_event(const RunData& run, const Reaction& reaction, bool with_delay) {
  const double delay = reaction.at - reaction.cause;
  const std::string name = reaction_name(run, reaction);
  const std::string timed = with_delay && !std::isnan(delay) && repair_name(run, reaction).empty()
                                ? name + " after " + short_seconds(delay)
                                : name;
  const auto event = [&](const std::string& text, int rank, int colour = Hue::recovery) {
    return shown_event(reaction.at, text, text, rank, colour);
  };
  switch (reaction.kind) {
    case ReactionKind::election:
      return shown_event(reaction.at, timed, "new leader", of_failover, Hue::recovery);
    case ReactionKind::unclean_election:
      return shown_event(reaction.at, timed, name, of_failover, Palette::black);
    case ReactionKind::client_stops:
      return event(name, of_failover, Palette::black);
    case ReactionKind::rebalance:
      return event(name + " ends", of_recovery);
    case ReactionKind::writes_resume:
      return event("the producer finds the new leader", of_recovery);
    case ReactionKind::isr_shrink:
      return std::isnan(delay) ? std::nullopt : std::optional{event("ISR shrinks", of_detail)};
    case ReactionKind::controller:
    case ReactionKind::transaction_abort:
      return event(name, of_detail);
    default:
      return std::nullopt;
  }
}

void add_reactions(const RunData& run, bool with_delays, const Axis& x, std::vector<ShownEvent>& events) {
  double failover = HUGE_VAL;
  for (const Reaction& reaction : reactions_of(run)) {
    // Without a producer's late recovery, the failover would seem to have no effect.
    if (reaction.kind == ReactionKind::writes_resume && reaction.at <= failover + (x.high - x.low) / 20) continue;
    if (reaction.kind <= ReactionKind::unclean_election) failover = reaction.at;
    // A controlled shutdown moves the leaders at once, and its own label is at the same time.
    if (reaction.at - reaction.cause < (x.high - x.low) / 100) continue;
    if (std::optional<ShownEvent> event = reaction_event(run, reaction, with_delays))
      events.push_back(std::move(*event));
  }
}

// A producer that starts late changes the load without a timeline entry.
void add_late_producers(const RunData& run, const Axis& x, std::vector<ShownEvent>& events) {
  if (run.result["records"].keys().size() < 2) return;
  for (const FlowData& flow : run.flows) {
    if (flow.is_group || flow.latency.size() < kSteadyRows) continue;
    if (const double start = flow.latency.front()[FlowData::from]; start > (x.high - x.low) / 10)
      events.push_back(
          shown_event(start, run.label_of(flow.name) + " starts to send", flow.name + " starts", of_failover));
  }
}

std::vector<ShownEvent> events_of(std::span<const RunData> columns, const Axis& x) {
  bool drains = false;
  for (const RunData& run : columns) drains = drains || drains_after_traffic(run);
  std::vector<ShownEvent> events;
  for (std::size_t column = 0; column < columns.size(); ++column) {
    const RunData& run = columns[column];
    const std::size_t first = events.size();
    add_entries(run, x, events);
    add_reactions(run, columns.size() == 1, x, events);
    add_late_producers(run, x, events);
    if (drains) events.push_back(shown_event(run.traffic_end, "traffic ends", "traffic ends", of_entry));
    for (const LaneEvent& alert : alert_events(run))
      events.push_back(shown_event(alert.begin, "alert " + alert.label, "alert", of_failover, Palette::black));
    for (std::size_t i = first; i < events.size(); ++i) events[i].column = column;
  }
  return events;
}

// Returns false if a label does not fit.
bool place_at_times(const std::vector<ShownEvent>& events, PanelScale scale, Panel& strip) {
  constexpr std::size_t kRows = 3;
  constexpr double kRowHeight = 1.3;
  EventLane lane{.name = "", .max_rows = kRows, .needs_labels = true};
  for (const ShownEvent& event : events) lane.events.emplace_back(event.label).end = event.label.begin;
  const double width = (scale.x.high - scale.x.low) / scale.em;
  const std::vector<PlacedEvent> placed = place_on_axis(lane, scale.x, width);
  std::size_t rows = 0;
  for (const PlacedEvent& event : placed) rows = event.event.label.empty() ? rows : std::max(rows, event.row + 1);
  strip.height = std::max(0.1, kRowHeight * static_cast<double>(rows));
  for (const auto& [label, row, left] : placed)
    for (const ShownEvent& event : events) {
      if (label.label.empty() || event.label.series != label.series ||
          std::abs(std::max(event.label.begin, scale.x.low) - label.begin) > 1e-6)
        continue;
      const double top = kRowHeight * static_cast<double>(row);
      strip.labels.push_back({left, top + kRowHeight / 2, label.label, event.colour});
      // The line ends at its own row, so that it crosses no label.
      strip.curves.push_back(
          {Stroke::hairline, event.colour, {{label.begin, top + 0.1}, {label.begin, top + kRowHeight}}});
      break;
    }
  return !lacks_a_label(lane, scale.x, width);
}

// An item of the list stands for an event in all columns that have it, and for its repetitions.
std::string list_item(const std::vector<const ShownEvent*>& same, std::span<const RunData> columns, bool is_brief) {
  constexpr int kMostListedTimes = 3;
  std::vector<int> counts(columns.size());
  double first = HUGE_VAL, last = 0;
  for (const ShownEvent* event : same) {
    ++counts[event->column];
    first = std::min(first, event->label.begin);
    last = std::max(last, event->label.begin);
  }
  std::string names;
  for (std::size_t i = 0; i < columns.size(); ++i)
    if (counts[i] > 0) names += (names.empty() ? " (" : ", ") + name_of(columns, columns[i]);
  const LaneEvent& label = same.front()->label;
  bool has_one_text = true;
  for (const ShownEvent* event : same) has_one_text = has_one_text && event->label.label == label.label;
  const auto time_text = [](double time) { return time == 0 ? "0 s" : short_seconds(time); };
  std::string times = time_text(first) + (time_text(first) == time_text(last) ? "" : " to " + time_text(last));
  if (const auto most = std::max_element(counts.begin(), counts.end()); *most > kMostListedTimes) {
    times += ", " + std::to_string(*most) + " times";
  } else if (*most > 1) {
    std::string own;
    for (const ShownEvent* event : same)
      if (event->column == static_cast<std::size_t>(most - counts.begin()) && own != time_text(event->label.begin))
        own += (own.empty() ? "" : " and ") + time_text(event->label.begin);
    // The times of one column stand for all only if the other columns have none outside them.
    times = own.starts_with(time_text(first)) && own.ends_with(time_text(last)) ? own : times + ", repeatedly";
  }
  return times + ": " +
         (!has_one_text                                                  ? label.series
          : is_brief && label.rank == of_entry && !label.shorter.empty() ? label.shorter.back()
                                                                         : label.label) +
         (std::count(counts.begin(), counts.end(), 0) > 0 && columns.front().other_clients.empty() ? names + ")" : "");
}

// Returns false if the list needs too many rows.
bool place_as_list(const std::vector<ShownEvent>& events, std::span<const RunData> columns, bool is_brief, double width,
                   Panel& strip) {
  constexpr double kRowHeight = 1.3, kGap = 2, kMostRows = 2;
  std::vector<std::vector<const ShownEvent*>> items;
  for (const ShownEvent& event : events) {
    auto item = items.begin();
    while (item != items.end() && item->front()->label.series != event.label.series) ++item;
    if (item == items.end()) item = items.emplace(item);
    item->push_back(&event);
  }
  strip.x = Axis{0, width, false, {}};
  double left = 0, row = 0;
  for (const std::vector<const ShownEvent*>& item : items) {
    const double full_width = width * static_cast<double>(columns.size());
    const std::string text = elide_end(list_item(item, columns, is_brief), full_width);
    if (left > 0 && left + text_width(text) > full_width + kGap * static_cast<double>(columns.size())) {
      left = 0;
      if (++row == kMostRows) return false;
    }
    strip.labels.push_back({left, kRowHeight * (row + 0.5), text, item.front()->colour});
    strip.height = kRowHeight * (row + 1);
    left += text_width(text) + kGap;
  }
  return true;
}

}  // namespace

PictureEvents picture_events(std::span<const RunData> columns, PanelScale scale) {
  constexpr std::size_t kMostEventLines = 14;  // in a column; more events keep only their shaded areas
  std::vector<ShownEvent> events = events_of(columns, scale.x);
  std::erase_if(events, [&](const ShownEvent& event) {
    return event.label.begin > scale.x.high || event.label.end < scale.x.low;
  });
  stable_order(events, [](const ShownEvent& a, const ShownEvent& b) { return a.label.begin < b.label.begin; });
  PictureEvents found{{}, std::vector<Panel>(columns.size())};
  const double width = (scale.x.high - scale.x.low) / scale.em;
  for (int rank = of_detail + 1; rank > of_entry; --rank) {
    std::erase_if(events, [&](const ShownEvent& event) { return event.label.rank >= rank; });
    found.strip = {.rows = {{0, ""}}, .height = 0.1, .framed = false};
    if (columns.size() == 1 ? place_at_times(events, scale, found.strip)
                            : place_as_list(events, columns, rank <= of_detail, width, found.strip))
      break;
  }
  for (const auto& [label, colour, column] : events) {
    Panel& panel = found.backgrounds[column];
    if (label.end > label.begin && label.end <= scale.x.high) panel.marks.push_back({label.begin, label.end, true, ""});
    // In narrow columns, the edge of the shaded area is enough for the end of a fault.
    const bool is_edge = columns.size() > 1 && label.rank == of_recovery && colour != Hue::recovery;
    if (label.begin >= scale.x.low && !is_edge)
      panel.guides.push_back({Stroke::hairline, colour, {{label.begin, 0}, {label.begin, 1}}});
  }
  for (Panel& panel : found.backgrounds)
    if (panel.guides.size() > kMostEventLines)
      std::erase_if(panel.guides, [](const Curve& guide) { return guide.colour == Hue::recovery; });
  return found;
}

}  // namespace kafkasim::sim
