#include "sim/present/plot/plots.hpp"

#include <algorithm>
#include <set>

#include "sim/present/plot/lanes.hpp"
#include "sim/present/plot/quantity.hpp"
#include "sim/present/plot/slide.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kRunsPerPage = 6;

// Returns the runs of the page that starts at `first`. Each has the name that it has among all runs.
std::vector<RunData> page_of(const std::vector<RunData>& runs, std::size_t first) {
  std::vector<RunData> page;
  for (std::size_t r = first; r < std::min(runs.size(), first + kRunsPerPage); ++r) {
    page.push_back(runs[r]);
    page.back().label = name_of(runs, runs[r]);
  }
  return page;
}

// `first` is the index of the page's first run in the quantity's panels.
void add_quantity(const QuantityPlot& quantity, const std::vector<RunData>& page, std::size_t first, const Axis& x,
                  std::vector<Plot>& plots) {
  if (quantity.panels.empty()) return;
  Chart chart = time_chart(page, quantity.title);
  chart.x = x;
  chart.y = quantity.y;
  chart.remark =
      quantity.remark + (quantity.remark.empty() || quantity.footnote.empty() ? "" : "; ") + quantity.footnote;
  std::vector<Panel> panels;
  for (std::size_t r = 0; r < page.size(); ++r) {
    panels.push_back(quantity.panels[first + r]);
    panels.back().y_label = quantity.unit;
  }
  chart.legend = take_legends(panels);
  stack_runs(page, std::move(panels), chart);
  plots.push_back({quantity.name, lay_out(chart)});
}

}  // namespace

std::string heading_of(const std::vector<RunData>& runs) {
  const RunData& first = runs.front();
  if (runs.size() == 1) return first.scenario + (first.variant.empty() ? "" : " [" + first.variant + "]");
  const bool same_scenario =
      std::all_of(runs.begin(), runs.end(), [&](const RunData& run) { return run.scenario == first.scenario; });
  return same_scenario ? first.scenario : std::to_string(runs.size()) + " runs side by side";
}

std::string name_of(const std::vector<RunData>& runs, const RunData& run) {
  if (runs.size() == 1 || !run.label.empty()) return run.label;
  std::set<std::string> scenarios, variants;
  for (const RunData& other : runs) {
    scenarios.insert(other.scenario);
    variants.insert(other.variant);
  }
  // Prefers the variant's or the scenario's name if it is unique.
  if (scenarios.size() == 1 && variants.size() == runs.size()) return run.variant;
  if (scenarios.size() == runs.size()) return run.scenario;
  return run.folder;
}

Chart time_chart(const std::vector<RunData>& runs, const std::string& title) {
  Chart chart;
  chart.heading = title;
  chart.subheading = heading_of(runs);
  chart.x_label = "simulated time";
  double last = 0;
  for (const RunData& run : runs) last = std::max(last, run.last);
  chart.x = time_axis(last);
  return chart;
}

void stack_runs(std::span<const RunData> runs, std::vector<Panel> panels, Chart& chart) {
  chart.panels = panels;
  chart.panels.push_back(empty_strip());
  const double width = label_width(chart);
  chart.panels.clear();
  for (std::size_t r = 0; r < runs.size(); ++r) {
    chart.panels.push_back(strips_of(runs.subspan(r, 1), chart.x.high, width).front());
    chart.panels.back().title = runs[r].label;
    panels[r].marks = runs[r].marks;
    chart.panels.push_back(std::move(panels[r]));
  }
}

std::vector<LegendEntry> legend_of_parts(const Panel& panel, std::span<const char* const> parts) {
  constexpr double kVisible = 0.002;  // fraction of the longest bar
  double longest = 0;
  for (const Box& box : panel.boxes) longest = std::max(longest, box.right);
  std::vector<LegendEntry> legend;
  for (std::size_t part = 0; part < parts.size(); ++part) {
    const int colour = static_cast<int>(part) + 1;
    if (std::any_of(panel.boxes.begin(), panel.boxes.end(),
                    [&](const Box& box) { return box.colour == colour && box.right - box.left > kVisible * longest; }))
      legend.push_back({Stroke::square, colour, parts[part]});
  }
  return legend;
}

std::vector<Plot> plots_of(const std::vector<RunData>& runs) {
  std::vector<Plot> plots{{"overview", lay_out(overview_chart(runs))}};
  std::vector<QuantityPlot> quantities;
  for (const auto quantity : {durability, produce_latency, consumer_lag, throughput, delivery, pipeline_output,
                              log_offsets, end_to_end_latency})
    quantities.push_back(with_labels(quantity(runs), runs.front()));
  const Axis x = time_chart(runs, "").x;
  for (std::size_t first = 0; first < runs.size(); first += kRunsPerPage) {
    const std::vector<RunData> page = page_of(runs, first);
    const std::size_t before = plots.size();
    for (const QuantityPlot& quantity : quantities) add_quantity(quantity, page, first, x, plots);
    for (const auto add : {add_percentiles, add_latency_breakdown, add_availability, add_recovery_breakdown})
      add(page, plots);
    for (std::size_t i = before; first > 0 && i < plots.size(); ++i)
      plots[i].name += "-" + std::to_string(first / kRunsPerPage + 1);
  }
  for (Plot& plot : plots) plot.script = "run";
  return plots;
}

}  // namespace kafkasim::sim
