// The plots with stacked bars: `latency-split` has the parts of the mean produce latency, and `pauses` those of the
// time from a partition losing its owner until the new owner has caught up.
#include <algorithm>
#include <cmath>
#include <span>

#include "core/base/stable_order.hpp"
#include "sim/present/plot/key_metrics.hpp"
#include "sim/present/plot/slide.hpp"
#include "sim/run/history/latency_split.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMaxBars = 16;

struct BarPart {
  const char* label;
  int colour;
};

constexpr BarPart kProduceParts[kLatencyParts] = {
    {"client queue", Hue::in_producer}, {"retries and backoff", Hue::repeated},
    {"network", Palette::blue},         {"broker queue", Palette::purple},
    {"append", Palette::brown},         {"replication", Palette::teal},
    {"purgatory", Palette::olive},      {"compression", Palette::light_indigo},
    {"throttled", Palette::wine}};

// The phases of a recovery, in the order of the columns of latency/pauses.csv.
constexpr std::size_t kRecoveryPhases = 9;
constexpr BarPart kRecoveryParts[kRecoveryPhases] = {
    {"detection", Hue::pause},      {"offset commit", Palette::brown},    {"rebalance listeners", Palette::wine},
    {"JoinGroup", Palette::purple}, {"SyncGroup", Palette::teal},         {"first fetch", Palette::olive},
    {"catch-up", Hue::recovery},    {"target assignment", Palette::blue}, {"heartbeat and poll()", Palette::pale_blue}};
// The same phases in their order in time. Only a run with the consumer protocol has the last two columns.
constexpr std::size_t kPhaseOrder[kRecoveryPhases] = {0, 1, 2, 3, 4, 7, 8, 5, 6};

struct StackedBar {
  std::string label;
  std::vector<std::pair<std::size_t, double>> parts{};  // the index of the part's label, and its seconds
  double length = 0;

  void add(std::size_t part, double seconds) {
    if (!(seconds > 0)) return;
    parts.emplace_back(part, seconds);
    length += seconds;
  }
};

std::string with_run_name(const std::vector<RunData>& runs, const RunData& run, const std::string& label) {
  const std::string name = name_of(runs, run);
  return name.empty() ? label : label.empty() ? name : name + ": " + label;
}

// The legend names the parts that are visible.
std::optional<Slide> with_bars(Slide chart, const std::vector<StackedBar>& bars, std::span<const BarPart> parts) {
  constexpr double kVisible = 0.002;  // of the longest bar
  double longest = 0;
  for (const StackedBar& bar : bars) longest = std::max(longest, bar.length);
  if (longest == 0) return std::nullopt;
  Panel& panel = chart.panels.emplace_back();
  std::vector<bool> visible(parts.size());
  for (const StackedBar& bar : bars) {
    double left = 0;
    for (const auto& [part, seconds] : bar.parts) {
      panel.boxes.push_back({left, left + seconds, panel.height + 1.7, panel.height + 0.3, parts[part].colour});
      left += seconds;
      visible[part] = visible[part] || seconds > kVisible * longest;
    }
    panel.labels.push_back({left, panel.height + 1, " " + short_seconds(left)});
    panel.rows.push_back({panel.height + 1, bar.label});
    panel.height += 2;
  }
  for (std::size_t part = 0; part < parts.size(); ++part)
    if (visible[part]) chart.legend.push_back({Stroke::square, parts[part].colour, parts[part].label});
  chart.x = duration_axis(longest);
  chart.zoom = std::min(1.0, chart.shape);
  return chart;
}

}  // namespace

std::optional<Slide> latency_split_slide(const std::vector<RunData>& runs, const SlideOptions& options) {
  Slide chart = empty_slide(runs, options);
  chart.x_label = "parts of the mean produce latency";
  std::vector<StackedBar> bars;
  for (const RunData& run : runs) {
    const Csv& split = run.split;
    const std::size_t producer = split.column("producer");
    for (std::size_t first = 0, end = 0; first < split.rows.size(); first = end) {
      const std::string& client = split.text(first, producer);
      while (end < split.rows.size() && split.text(end, producer) == client) ++end;
      if (split.number(first, split.column("records")) == 0 || !options.includes(client)) continue;
      const bool single = runs.size() > 1 && end - first == split.rows.size();
      StackedBar& bar = bars.emplace_back(StackedBar{with_run_name(runs, run, single ? "" : run.label_of(client))});
      for (std::size_t row = first; row < end; ++row)
        for (std::size_t part = 0; part < kLatencyParts; ++part)
          if (split.text(row, split.column("part")) == name(static_cast<LatencyPart>(part)))
            bar.add(part, split.number(row, split.column("mean_ms")) / 1000);
    }
  }
  leave_out(kMaxBars, bars.size(), "the slowest ", "producers", "--client", chart);
  std::vector<double> lengths;
  for (const StackedBar& bar : bars) lengths.push_back(bar.length);
  std::vector<StackedBar> slowest;
  for (const std::size_t i : worst_indices(lengths, kMaxBars)) slowest.push_back(bars[i]);
  return with_bars(std::move(chart), slowest, kProduceParts);
}

std::optional<Slide> pauses_slide(const std::vector<RunData>& runs, const SlideOptions& options) {
  Slide chart = empty_slide(runs, options);
  chart.x_label = "time from a partition losing its owner until the new owner has caught up";
  const std::size_t limit = std::max<std::size_t>(1, std::min<std::size_t>(12, kMaxBars / runs.size()));
  std::vector<StackedBar> bars;
  std::size_t total = 0;
  bool omits_start_up = false;
  for (const RunData& run : runs) {
    const Csv& pauses = run.pauses;
    const bool has_groups = run.result["groups"].keys().size() > 1;
    std::vector<StackedBar> own;
    std::vector<StackedBar> of_start_up;
    for (std::size_t row = 0; row < pauses.rows.size(); ++row) {
      const std::string group = has_groups ? run.label_of(pauses.text(row, 0)) + ", " : "";
      StackedBar bar{with_run_name(runs, run, group + pauses.text(row, pauses.column("partition")))};
      for (const std::size_t phase : kPhaseOrder)
        bar.add(phase, pauses.number(row, pauses.column("end_s") + 1 + phase));
      const bool starts = is_in_start_up(run, pauses.text(row, 0), pauses.number(row, pauses.column("start_s")));
      if (starts) bar.label += " (start-up)";
      if (bar.length > 0 && options.includes(pauses.text(row, 0)))
        (starts ? of_start_up : own).push_back(std::move(bar));
    }
    if (own.empty()) own.swap(of_start_up);
    omits_start_up = omits_start_up || !of_start_up.empty();
    stable_order(own, [](const StackedBar& a, const StackedBar& b) { return a.length > b.length; });
    total += own.size();
    own.resize(std::min(own.size(), limit));
    bars.append_range(own);
  }
  if (omits_start_up) chart.x_label += ", after start-up";
  leave_out(bars.size(), total, "the longest ", "pauses", nullptr, chart);
  return with_bars(std::move(chart), bars, kRecoveryParts);
}

}  // namespace kafkasim::sim
