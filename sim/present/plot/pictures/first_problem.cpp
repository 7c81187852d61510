#include "sim/present/plot/pictures/first_problem.hpp"

#include <algorithm>
#include <cmath>

#include "sim/present/plot/pictures/order_panel.hpp"
#include "sim/present/plot/pictures/pause_panel.hpp"
#include "sim/present/plot/seed_bands.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMaxProblemColumns = 4;

JsonValue first_of(const std::vector<JsonValue>& items) { return items.empty() ? JsonValue{} : items.front(); }

std::vector<Panel> pause_panels(std::span<const RunData> columns, const SlideOptions& options, PanelScale scale) {
  constexpr double kRowHeight = 1, kHighestPanel = 6.6;  // lines
  std::vector<JsonValue> charts;
  double rows = 2;
  for (const RunData& run : columns) {
    charts.push_back(first_of(pause_charts(run, options)));
    rows = std::max(rows, static_cast<double>(charts.back()["rows"].elements().size()));
  }
  std::vector<Panel> panels;
  std::vector<LegendEntry> legend;
  for (std::size_t i = 0; i < columns.size(); ++i) {
    const JsonValue& chart = charts[i];
    Panel& panel = panels.emplace_back(Panel{.rows = {{0, ""}}, .framed = false});
    panel.height = std::min(kHighestPanel, std::max(rows * kRowHeight, std::min(rows * 1.3, 4.5)));
    // The columns can have their rows in different orders.
    draw_pause_rows(chart, scale, columns[i].last, columns.size() == 1, panel, legend);
    const std::string group =
        pause_charts(columns[i], options).size() > 1 ? columns[i].label_of(chart["group"].string()) : "";
    panel.notes = wrapped_items({group, chart["note"].string()}, 0.85 * (scale.x.high - scale.x.low) / scale.em + 1);
  }
  panels.front().caption = "Partition pauses";
  // Several columns have their figures above them.
  if (columns.size() == 1) panels.front().caption += ", up to " + short_seconds(number_of(charts.front()["longest_s"]));
  const auto is_name = [&](const TextLabel& label) { return label.x < scale.x.low; };
  if (std::ranges::none_of(panels.front().labels, is_name)) panels.front().y_label = "partitions";
  panels.front().legend = std::move(legend);
  return panels;
}

std::vector<Panel> order_row(std::span<const RunData> columns, const SlideOptions& options, double width) {
  constexpr double kOrderHeight = 17;  // lines
  std::vector<JsonValue> excerpts;
  for (const RunData& run : columns) excerpts.push_back(first_of(order_excerpts(run, options)));
  std::vector<LegendEntry> legend;
  std::vector<Panel> panels = order_panels(excerpts, width, kOrderHeight + (columns.size() > 1 ? 4 : 0), legend);
  const RunData& first = columns.front();
  panels.front().caption = "Order";
  if (columns.size() == 1 && order_excerpts(first, options).size() > 1)
    panels.front().caption += " from " + first.label_of(excerpts.front()["producer"].string()) + " to " +
                              first.label_of(excerpts.front()["group"].string());
  panels.front().legend = std::move(legend);
  return panels;
}

}  // namespace

ProblemPanel problem_panel_of(const std::vector<RunData>& runs, const SlideOptions& options) {
  const bool is_overlay = runs.size() > 1 && options.layout == SlideOptions::Layout::overlay;
  if (runs.size() > kMaxProblemColumns || has_several_seeds(runs) || is_overlay) return ProblemPanel::none;
  const RunData* worst = &runs.front();
  const auto rank_of = [](const RunData& run) {
    const JsonValue problem = run.pictures["first_problem"];
    return std::pair{number_of(problem["rank"]), !problem["picture"].string().empty()};
  };
  for (const RunData& run : runs) worst = rank_of(run) > rank_of(*worst) ? &run : worst;
  const std::string picture = worst->pictures["first_problem"]["picture"].string();
  if (picture == "pauses" && number_of(first_of(pause_charts(*worst, options))["pauses"]) > 0)
    return ProblemPanel::pauses;
  const bool shows_order = picture == "order" && !options.from && !options.to &&
                           first_of(order_excerpts(*worst, options))["shows_break"].text() == "true";
  return shows_order ? ProblemPanel::order : ProblemPanel::none;
}

LeadingRow problem_row(ProblemPanel kind, std::span<const RunData> columns, const SlideOptions& options) {
  if (kind == ProblemPanel::none) return {};
  if (kind == ProblemPanel::order)
    return {[columns, &options](const Axis& /*x*/, double width) { return order_row(columns, options, width); },
            kOrderMargin, false};
  return {[columns, &options](const Axis& x, double width) {
            return pause_panels(columns, options, {x, (x.high - x.low) / width});
          },
          columns.size() > 1 ? 0 : 1.5 + 0.85 * pause_name_width(first_of(pause_charts(columns.front(), options)))};
}

}  // namespace kafkasim::sim
