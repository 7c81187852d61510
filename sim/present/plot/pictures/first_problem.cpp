#include "sim/present/plot/pictures/first_problem.hpp"

#include <algorithm>
#include <cmath>

#include "sim/present/plot/figures.hpp"
#include "sim/present/plot/pictures/order_panel.hpp"
#include "sim/present/plot/pictures/pause_panel.hpp"
#include "sim/present/plot/seed_bands.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMaxProblemColumns = 4;

JsonValue first_of(const std::vector<JsonValue>& items) { return items.empty() ? JsonValue{} : items.front(); }

std::vector<Panel> pause_panels(std::span<const RunData> columns, const SlideOptions& options, PanelScale scale) {
  constexpr double kRowHeight = 1.05, kHighestPanel = 8.4;  // lines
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
    panel.height = std::min(kHighestPanel, std::max(rows * kRowHeight, std::min(rows * 1.5, 6.3)));
    // The columns can have their rows in different orders.
    draw_pause_rows(chart, scale, columns[i].last, columns.size() == 1, panel, legend);
    std::string figure;  // several columns have their figures above them
    if (columns.size() == 1)
      figure = std::string{row_of(Figure::pause).label} + ": " + short_seconds(number_of(chart["longest_s"])) + "; " +
               std::string{row_of(Figure::pause_sum).label} + ": " + chart["sum"].string();
    if (pause_charts(columns[i], options).size() > 1)
      figure.insert(0, columns[i].label_of(chart["group"].string()) + (figure.empty() ? "" : ": "));
    panel.notes = wrapped_items({figure, chart["note"].string()}, 0.85 * (scale.x.high - scale.x.low) / scale.em + 1);
  }
  panels.front().caption = "Partition pauses";
  const auto is_name = [&](const TextLabel& label) { return label.x < scale.x.low; };
  if (std::none_of(panels.front().labels.begin(), panels.front().labels.end(), is_name))
    panels.front().y_label = "partitions";
  panels.front().legend = std::move(legend);
  return panels;
}

}  // namespace

ProblemPanel problem_panel_of(const std::vector<RunData>& runs, const SlideOptions& options) {
  if (runs.size() > kMaxProblemColumns || has_several_seeds(runs)) return ProblemPanel::none;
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

double problem_margin(ProblemPanel kind, std::span<const RunData> columns, const SlideOptions& options) {
  if (kind != ProblemPanel::pauses) return kind == ProblemPanel::order ? kOrderMargin : 0;
  return columns.size() > 1 ? 0 : 1.5 + 0.85 * pause_name_width(first_of(pause_charts(columns.front(), options)));
}

std::vector<Panel> problem_panels(ProblemPanel kind, std::span<const RunData> columns, const SlideOptions& options,
                                  PanelScale scale) {
  constexpr double kOrderHeight = 17;  // lines
  if (kind == ProblemPanel::pauses) return pause_panels(columns, options, scale);
  std::vector<JsonValue> excerpts;
  for (const RunData& run : columns) excerpts.push_back(first_of(order_excerpts(run, options)));
  std::vector<LegendEntry> legend;
  std::vector<Panel> panels = order_panels(excerpts, (scale.x.high - scale.x.low) / scale.em,
                                           kOrderHeight + (columns.size() > 1 ? 4 : 0), legend);
  const RunData& first = columns.front();
  panels.front().caption = "Order";
  if (columns.size() == 1 && order_excerpts(first, options).size() > 1)
    panels.front().caption += " from " + first.label_of(excerpts.front()["producer"].string()) + " to " +
                              first.label_of(excerpts.front()["group"].string());
  panels.front().legend = std::move(legend);
  return panels;
}

}  // namespace kafkasim::sim
