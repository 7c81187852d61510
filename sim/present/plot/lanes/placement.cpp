#include "sim/present/plot/lanes/placement.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/present/plot/slide.hpp"

namespace kafkasim::sim {
namespace {

constexpr double kLaneHeight = 1.45, kBarHeight = 0.22;  // lines of text
constexpr double kLabelGap = 0.35;    // ems between a tick and its label
constexpr double kEventGap = 1.2;     // ems between a label and the next event of its row
constexpr double kArrowHead = 0.8;    // ems
constexpr double kOverhang = 2;       // ems that a label may extend into the gap right of its column
constexpr std::size_t kLabelForms = 4, kMinSeries = 3;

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
    // A tick leaves more space for the label than an arrow.
    if (!fits() && event.is_arrow && !label_starts({event.end, event.end, ""}, length_of(label), last, em).empty())
      event.begin = event.end;
    if (!fits()) label = elide_middle(label, width);
    const double length = length_of(label);
    std::vector<double> starts = label_starts(event, length, last, em);
    // A label that fits on neither side goes above its mark.
    if (starts.empty()) starts.push_back(std::min(event.begin, last + em - length));
    PlacedEvent best{event, rows, 0};
    best.event.label.clear();
    for (const double start : starts)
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

// `em` is in seconds.
void draw_lane(const EventLane& lane, const std::vector<PlacedEvent>& placed, double em, Panel& strip) {
  for (const auto& [event, row, label_at] : placed) {
    const double top = strip.height + kLaneHeight * static_cast<double>(row) + 0.08, bottom = top + kLaneHeight - 0.16;
    const double middle = (top + bottom - 1.6 * kBarHeight) / 2;
    if (!event.label.empty()) strip.labels.push_back({label_at, middle, event.label, lane.text_colour});
    const double tick = event.is_arrow ? event.end : event.begin;
    const bool is_covered = !event.label.empty() && label_at <= tick && tick < label_at + text_width(event.label) * em;
    if (!event.is_arrow || is_covered) {
      // The bar of a duration is below its label.
      if (event.end > event.begin)
        strip.boxes.push_back({event.begin, event.end, bottom, bottom - kBarHeight, lane.bar_colour});
      strip.bars.push_back({tick, is_covered ? bottom - kBarHeight : top, bottom, lane.colour});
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

std::vector<PlacedEvent> visible_events(const EventLane& lane, const Axis& x, double width) {
  std::vector<PlacedEvent> placed = place_on_axis(lane, x, width);
  if (lane.needs_labels) std::erase_if(placed, [](const PlacedEvent& mark) { return mark.event.label.empty(); });
  return placed;
}

}  // namespace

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

std::size_t rows_used(const std::vector<PlacedEvent>& placed) {
  std::size_t rows = 0;
  for (const PlacedEvent& event : placed) rows = std::max(rows, event.row + 1);
  return rows;
}

bool lacks_a_label(const EventLane& lane, const Axis& x, double width) {
  std::set<std::string> unlabelled;
  const std::vector<PlacedEvent> placed = place_on_axis(lane, x, width);
  for (const PlacedEvent& mark : placed)
    if (mark.event.label.empty()) unlabelled.insert(mark.event.series);
  for (const PlacedEvent& mark : placed)
    if (!mark.event.label.empty()) unlabelled.erase(mark.event.series);
  return !unlabelled.empty();
}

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

}  // namespace kafkasim::sim
