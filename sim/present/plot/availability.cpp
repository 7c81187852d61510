// The availability plot. Each partition has a strip with its actual state and its write outages, and below that a thin
// strip with the controller's view.
#include <algorithm>
#include <cmath>
#include <set>

#include "core/base/stable_order.hpp"
#include "sim/present/plot/chart/header.hpp"
#include "sim/present/plot/draw/header_strips.hpp"
#include "sim/present/plot/key_metrics.hpp"
#include "sim/present/plot/slide.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMaxStrips = 12, kMaxStripRuns = 6;  // in one plot
constexpr double kStripHeight = 1.9;                       // lines of text
constexpr double kDeleted = -1;                            // the value of an empty field
// The series has the states from 0 (unavailable) to 3 (all replicas in sync). This one lies between them.
constexpr double kWriteOutage = 0.5;

struct ValueSpan {
  double begin = 0, end = 0, value = 0;
  std::string producer{};  // of a write outage that other producers need not have
};

// A value applies from its time, so no state is drawn before its cause.
std::vector<ValueSpan> value_spans(const RunData& run, const std::string& column) {
  std::vector<ValueSpan> spans;
  for (const Curve::Point& point : run.points(&RunData::availability, column)) {
    const double value = std::isnan(point.y) ? kDeleted : point.y;
    if (!spans.empty()) spans.back().end = point.x;
    if (spans.empty() || spans.back().value != value) spans.push_back({spans.empty() ? 0 : point.x, point.x, value});
  }
  return spans;
}

// Returns the episodes of the problems that affect the partition, and whose type starts with `type`.
std::vector<JsonValue> occurrences_in(const RunData& run, std::string_view type, const std::string& partition) {
  std::vector<JsonValue> found;
  for (const JsonValue& problem : run.result["problems"].elements())
    for (const JsonValue& part : problem["parts"].elements())
      for (const JsonValue& occurrence : part["occurrences"].elements())
        if (occurrence["type"].string().starts_with(type) &&
            std::ranges::contains(occurrence["partitions"].strings(), partition))
          found.push_back(occurrence);
  return found;
}

// Returns the times in which no producer got an acknowledgement, and then those in which a single one got none.
std::vector<ValueSpan> write_outage_spans(const RunData& run, const std::string& partition) {
  std::vector<ValueSpan> spans;
  for (const JsonValue& window : run.result["partitions"][partition]["windows"].elements())
    spans.push_back({number_of(window["start_s"]), number_of(window["end_s"]), kWriteOutage});
  for (const JsonValue& outage : occurrences_in(run, "write_outage", partition))
    spans.push_back({number_of(outage["from"]), number_of(outage["to"]), kWriteOutage, outage["client"].string()});
  std::erase_if(spans, [](const ValueSpan& span) { return !(span.begin < span.end); });
  return spans;
}

// Results of earlier releases have only the controller's view.
bool has_actual_state(const RunData& run, const std::string& partition) {
  return run.availability.column(partition + " serving") != std::string::npos;
}

// The write outages come last, and overlap the other states.
std::vector<ValueSpan> actual_spans(const RunData& run, const std::string& partition) {
  std::vector<ValueSpan> spans =
      value_spans(run, partition + (has_actual_state(run, partition) ? " serving" : " state"));
  for (const ValueSpan& outage : write_outage_spans(run, partition)) spans.push_back(outage);
  return spans;
}

// The better states are drawn first, so that a short outage stays visible.
void add_strip(std::vector<ValueSpan> states, const Axis& x, double top, double bottom, Panel& panel) {
  // The last state lasts, also if another run goes on for longer.
  constexpr double kRounding = 0.001;  // seconds
  ValueSpan* last = nullptr;
  for (ValueSpan& span : states) {
    if (span.value != kWriteOutage)
      last = &span;
    else if (last != nullptr && span.end >= last->end - kRounding)
      span.end = x.high;
  }
  if (last != nullptr) last->end = x.high;
  stable_order(states, [](const ValueSpan& a, const ValueSpan& b) { return a.value > b.value; });
  for (const ValueSpan& span : states) {
    const double left = std::max(span.begin, x.low), right = std::min(span.end, x.high);
    const int colour = span.value == 3              ? Hue::in_sync
                       : span.value == 2            ? Hue::under_replicated
                       : span.value == 1            ? Hue::below_min_isr
                       : span.value == kWriteOutage ? Hue::write_outage
                                                    : Hue::unavailable;
    if (span.value != kDeleted && left < right)
      panel.boxes.push_back({left, std::max(right, left + (x.high - x.low) / 800), bottom, top, colour});
  }
}

// Labels each period with its leader, if the label fits. The panel is `width` ems wide.
void add_leaders(const RunData& run, const std::string& partition, const Axis& x, double width, double y,
                 Panel& panel) {
  const double em = (x.high - x.low) / width;
  const std::vector<ValueSpan> states = value_spans(run, partition + " state");
  for (const ValueSpan& span : value_spans(run, partition + " leader")) {
    std::string text = span.value == kDeleted ? "no leader" : "leader " + std::to_string(std::llround(span.value));
    for (const ValueSpan& state : states)
      if (span.value == kDeleted && state.value == kDeleted && std::abs(state.begin - span.begin) < em)
        text = "does not exist";
    const double left = std::max(span.begin, x.low);
    if ((text_width(text) + 1) * em <= std::min(span.end, x.high) - left)
      panel.labels.push_back({left + em / 2, y, text});
  }
}

// Labels the write outages with their lengths, beside the other labels. Of overlapping ones, the longest gets a label.
void add_outage_labels(const RunData& run, const std::string& partition, const Axis& x, double width, double y,
                       Panel& panel) {
  const double em = (x.high - x.low) / width;
  std::vector<ValueSpan> outages = write_outage_spans(run, partition), labelled;
  stable_order(outages, [](const ValueSpan& a, const ValueSpan& b) {
    return std::round(10 * (a.end - a.begin)) > std::round(10 * (b.end - b.begin));
  });
  for (const ValueSpan& outage : outages) {
    const auto overlaps = [&](const ValueSpan& other) { return other.begin < outage.end && outage.begin < other.end; };
    if (std::ranges::any_of(labelled, overlaps)) continue;
    labelled.push_back(outage);
    const std::string text = (outage.producer.empty() ? "" : run.label_of(outage.producer) + ": ") + "write outage " +
                             short_seconds(outage.end - outage.begin);
    const double length = (text_width(text) + 0.5) * em;
    double left = std::max(outage.begin, x.low) + em / 2;
    for (const TextLabel& other : panel.labels)
      if (other.y == y && other.x < left + length) left = std::max(left, other.x + (text_width(other.text) + 1.5) * em);
    if (left + length <= std::min(outage.end, x.high)) panel.labels.push_back({left, y, text});
  }
}

// The times in which the partition acknowledged records that were lost later. They cover the lower part of its strip.
void add_losses(const RunData& run, const std::string& partition, const Axis& x, double top, double bottom,
                Panel& panel) {
  for (const JsonValue& loss : occurrences_in(run, "lost", partition)) {
    const double left = std::fmax(x.low, number_of(loss["from"])), right = std::fmin(x.high, number_of(loss["to"]));
    if (left <= right)
      panel.boxes.push_back({left, std::max(right, left + (x.high - x.low) / 400), bottom, top, Hue::lost});
  }
}

// Scores each partition by its worst state on the axis, and then by the longest time in that state.
std::vector<double> partition_scores(const RunData& run, const Axis& x) {
  std::vector<double> scores;
  for (const std::string& partition : clients_with_column(run.availability, " state")) {
    double& score = scores.emplace_back();
    for (const auto& spans : {actual_spans(run, partition), value_spans(run, partition + " state")})
      for (const ValueSpan& span : spans) {
        const double share = (std::min(span.end, x.high) - std::max(span.begin, x.low)) / (x.high - x.low);
        if (share > 0 && span.value != kDeleted && span.value < 3)
          score = std::max(score, 2 - std::floor(span.value) + share);
      }
  }
  return scores;
}

// A result has the times of a write outage only if it lasts a second.
bool has_unlisted_outage(const RunData& run, const std::string& partition) {
  constexpr double kNoticeable = 0.1;  // seconds
  const JsonValue metrics = run.result["partitions"][partition];
  return number_of(metrics["unavailable_s"]) >= kNoticeable && metrics["windows"].elements().empty();
}

double last_state_change(const std::vector<RunData>& runs) {
  double last = 0;
  for (const RunData& run : runs) {
    for (std::size_t row = 0; row < run.changes.rows.size(); ++row) last = std::fmax(last, run.changes.number(row, 0));
    for (const auto& [column, points] : run.extremes)
      if (column.ends_with(" serving")) last = std::max(last, points.back().x);
    for (const std::string& partition : clients_with_column(run.availability, " state"))
      for (const ValueSpan& outage : write_outage_spans(run, partition)) last = std::max(last, outage.end);
  }
  return last;
}

}  // namespace

std::optional<Slide> availability_slide(const std::vector<RunData>& runs, const SlideOptions& options) {
  Slide chart = empty_slide(runs, options);
  chart.zoom = std::min(1.0, chart.shape);
  chart.x = time_axis_of(runs, options, last_state_change(runs));
  std::vector<double> scores;
  for (const RunData& run : runs) scores.push_back(highest_number(partition_scores(run, chart.x)));
  const std::vector<RunData> drawn = worst_runs(runs, scores, kMaxStripRuns);
  const std::size_t shown = drawn.size();
  leave_out(shown, runs.size(), "the worst ", "runs", "--variant", chart);
  std::vector<std::vector<std::string>> partitions;
  for (std::size_t r = 0; r < shown; ++r) {
    const std::vector<std::string> known = clients_with_column(drawn[r].availability, " state");
    std::vector<std::string>& names = partitions.emplace_back();
    for (const std::size_t i : worst_indices(partition_scores(drawn[r], chart.x), kMaxStrips / shown))
      names.push_back(known[i]);
    leave_out(names.size(), known.size(), "the worst ", "partitions", nullptr, chart);
    Panel& panel = chart.panels.emplace_back();
    panel.title = drawn[r].label;
    panel.title_colour = ink_of(palette_colour(r));  // as its bars in the header
    panel.height = kStripHeight * static_cast<double>(std::max<std::size_t>(names.size(), 1));
    for (std::size_t i = 0; i < names.size(); ++i)
      panel.rows.push_back({kStripHeight * static_cast<double>(i) + 0.85, names[i]});
  }
  const std::vector<ChartColumn> header = headers_of(drawn, true, chart.x, options);
  chart.left = header_margin(header);
  const double width = label_width(chart);
  std::set<int> colours;
  bool believed_only = false, omits_outage = false;
  for (std::size_t r = 0; r < shown; ++r) {
    Panel& panel = chart.panels[r];
    for (std::size_t i = 0; i < partitions[r].size(); ++i) {
      const std::string& name = partitions[r][i];
      const double top = kStripHeight * static_cast<double>(i);
      believed_only = !has_actual_state(drawn[r], name);
      omits_outage = omits_outage || has_unlisted_outage(drawn[r], name);
      add_strip(actual_spans(drawn[r], name), chart.x, top + 0.2, top + 1.3, panel);
      add_losses(drawn[r], name, chart.x, top + 1.08, top + 1.3, panel);
      if (!believed_only) add_strip(value_spans(drawn[r], name + " state"), chart.x, top + 1.4, top + 1.65, panel);
      add_leaders(drawn[r], name, chart.x, width, top + 0.66, panel);
      add_outage_labels(drawn[r], name, chart.x, width, top + 0.66, panel);
    }
    for (const Box& box : panel.boxes) colours.insert(box.colour);
  }
  if (colours.empty()) return std::nullopt;
  chart.legend = {{Stroke::square, Hue::in_sync, "all replicas in sync"},
                  {Stroke::square, Hue::under_replicated, "under-replicated"},
                  {Stroke::square, Hue::below_min_isr, "below min.insync.replicas"},
                  {Stroke::square, Hue::write_outage, "write outage of a producer"},
                  {Stroke::square, Hue::unavailable, "unavailable"},
                  {Stroke::square, Hue::lost, "acknowledged writes that are lost"}};
  std::erase_if(chart.legend, [&](const LegendEntry& entry) { return !colours.contains(entry.colour); });
  for (const Panel& strip : header_strips(header, chart.x, width)) chart.panels.insert(chart.panels.begin(), strip);
  chart.remark += std::string{chart.remark.empty() ? "" : "; "} +
                  (believed_only ? "the controller's view" : "thin bar: the controller's view");
  if (omits_outage) chart.remark += "; without write outages under 1 s";
  return chart;
}

}  // namespace kafkasim::sim
