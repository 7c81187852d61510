#include "sim/present/plot/flow/default_picture.hpp"

#include <algorithm>
#include <cmath>
#include <span>
#include <utility>

#include "sim/present/plot/figures.hpp"
#include "sim/present/plot/flow/column_figures.hpp"
#include "sim/present/plot/flow/other_harm.hpp"
#include "sim/present/plot/flow/picture_events.hpp"
#include "sim/present/plot/flow/wait_panels.hpp"
#include "sim/present/plot/grid.hpp"
#include "sim/present/plot/line_styles.hpp"
#include "sim/present/plot/seed_bands.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMostColumns = 4, kMostClientLines = 6;
constexpr double kWaitOfASecond = 0.9;  // seconds

// The highest median of the runs divided by the lowest one.
double median_ratio(const std::vector<RunData>& runs, Figure median) {
  double low = HUGE_VAL, high = 0;
  for (const RunData& run : runs) {
    double worst = 0;
    for (const FigureValue& value : run.figures)
      if (value.figure == median) worst = std::max(worst, static_cast<double>(value.amount));
    low = std::min(low, worst);
    high = std::max(high, worst);
  }
  return low > 0 ? high / low : 1;
}

// The axis ends soon after the last wait and the last timeline entry.
Axis time_axis_of(const std::vector<PlotRow>& rows, std::span<const RunData> columns, const SlideOptions& options,
                  const Axis& whole) {
  double last = 0;
  for (const PlotRow& row : rows) last = std::max(last, row.shape == Shape::send_time ? whole.high : end_of_waits(row));
  for (const RunData& run : columns) {
    for (const Mark& mark : run.marks) last = std::max(last, mark.begin);
    for (const JsonValue& pauses : run.pictures["pauses"].elements())
      last = std::fmax(last, number_of(pauses["last_s"]));
  }
  return options.from || options.to || last == 0 ? whole : time_axis(std::min(whole.high, last * 1.2));
}

class DefaultPicture {
 public:
  DefaultPicture(std::vector<PlotRow> rows, std::span<const RunData> columns, const SlideOptions& options, Chart blank)
      : rows_{std::move(rows)}, columns_{columns}, options_{options}, blank_{std::move(blank)} {
    blank_.x = time_axis_of(rows_, columns, options, blank_.x);
    blank_.columns = columns.size();
    blank_.zoom = std::min(1.0, blank_.shape);
    blank_.remark.clear();
    for (PlotRow& row : rows_) {
      leave_out(kMostClientLines, limit_clients(row, kMostClientLines), "the highest ", "clients", "--client", blank_);
      for (DataLine& line : row.lines)
        for (Points* points : {&line.points, &line.low, &line.high})
          if (row.shape != Shape::send_time) *points = part_of_line(*points, blank_.x.low, blank_.x.high);
      std::erase_if(row.lines, [](const DataLine& line) { return line.points.empty(); });
    }
  }

  // The places of the labels depend on the height of the panels, which a first draft shows.
  Chart chart(ProblemPanel problem, bool with_figures) {
    for (std::size_t count = rows_.size();; --count) {
      const double spare = spare_lines(draft(problem, with_figures, count, kLeastPanelHeight));
      if (spare < 0 && count > (problem == ProblemPanel::order ? 0 : 1)) continue;
      return draft(problem, with_figures, count,
                   kLeastPanelHeight + std::max(0.0, spare) / static_cast<double>(std::max<std::size_t>(count, 1)));
    }
  }

 private:
  Chart draft(ProblemPanel problem, bool with_figures, std::size_t count, double panel_height) {
    constexpr double kLabelHeight = 1.15;  // lines
    Chart chart = blank_;
    legend_ = {};
    chart.left = problem_margin(problem, columns_, options_);
    for (std::size_t i = 0; i < count; ++i) chart.panels.push_back({.y = value_axis(rows_[i]), .framed = true});
    chart.panels.push_back({.rows = {{0, ""}}, .framed = true});
    const double width = label_width(chart);
    const PanelScale scale{blank_.x, (chart.x.high - chart.x.low) / width, panel_height / kLabelHeight};
    chart.panels.clear();
    PictureEvents events = picture_events(columns_, scale);
    const bool has_columns = columns_.size() > 1;
    if (has_columns && !events.strip.labels.empty()) add_row({events.strip}, chart);
    // The panel of the order has its own figures.
    add_row(figure_strips(columns_, options_, with_figures && problem != ProblemPanel::order, width), chart);
    std::vector<std::vector<Panel>> timed;
    if (problem != ProblemPanel::none) timed.push_back(problem_panels(problem, columns_, options_, scale));
    if (problem == ProblemPanel::order) add_row(std::exchange(timed, {}).front(), chart);
    for (std::size_t i = 0; i < count; ++i) timed.push_back(panels_of(rows_[i], events.backgrounds, scale));
    // The labels of the events stand between the caption of the first panel and that panel.
    if (!has_columns && !timed.empty()) {
      Panel& first = timed.front().front();
      events.strip.caption = std::exchange(first.caption, {});
      events.strip.legend = std::exchange(first.legend, {});
      events.strip.notes = std::exchange(first.notes, {});
      first.attached = true;
      add_row({events.strip}, chart);
    }
    for (std::vector<Panel>& row : timed) add_row(std::move(row), chart);
    for (Panel& panel : chart.panels) legend_.apply_dashes(panel);
    chart.legend = legend_.entries();
    return chart;
  }

  static void add_row(std::vector<Panel> row, Chart& chart) {
    if (!row.empty()) row.resize(chart.columns, {.rows = {{0, ""}}, .height = 0.1, .framed = false});
    for (Panel& panel : row) chart.panels.push_back(std::move(panel));
  }

  std::vector<Panel> panels_of(const PlotRow& row, std::vector<Panel> panels, PanelScale scale) {
    const Axis y = value_axis(row);
    for (std::size_t column = 0; column < panels.size(); ++column) {
      Panel& panel = panels[column];
      panel.y = y;
      panel.marks_have_lines = false;
      for (Curve& guide : panel.guides) guide.points = {{guide.points[0].x, y.low}, {guide.points[0].x, y.high}};
      std::vector<const DataLine*> lines;
      for (const DataLine& line : row.lines)
        if (line.run == column) lines.push_back(&line);
      if (lines.size() == 1 && lines[0]->flow != nullptr && !LineVariety{row}.clients)
        draw_alone(row, *lines[0], scale, panel, panels.front().legend);
      else
        draw_together(row, lines, scale, panel);
    }
    panels.front().caption = row.title;
    return panels;
  }

  void draw_alone(const PlotRow& row, const DataLine& line, PanelScale scale, Panel& panel,
                  std::vector<LegendEntry>& legend) const {
    const Axis y = panel.y.value_or(Axis{});
    if (const double end = std::min(line.flow->start_up_end, scale.x.high); end > scale.x.low + scale.em / 4) {
      panel.boxes.push_back({scale.x.low, end, y.low, y.high, Hue::start_up});
      if (&row == rows_.data()) add_once({Stroke::square, Hue::start_up, "start-up of the group"}, legend);
    }
    if (row.shape == Shape::age) return draw_age(line, scale, panel);
    if (row.shape == Shape::waiting) return draw_waiting_records(line, scale, columns_.size() > 1, panel, legend);
    draw_latencies(*line.flow, row.has_dots, scale, panel, legend);
    // Columns have their medians above them.
    if (columns_.size() == 1)
      panel.notes = wrapped_items({line.figure}, 0.85 * (scale.x.high - scale.x.low) / scale.em);
  }

  // Several clients, or the median and the range of several seeds.
  void draw_together(const PlotRow& row, const std::vector<const DataLine*>& lines, PanelScale scale, Panel& panel) {
    const DataLine* worst = nullptr;
    for (std::size_t i = 0; i < lines.size(); ++i) {
      const DataLine& line = *lines[i];
      if (LineVariety{row}.clients) {
        const std::string label = columns_[line.run].label_of(line.client);
        draw_line(lines, i, row, label, line.flow != nullptr ? line.flow->colour : 0, legend_, panel);
      } else {
        Legend none;  // the caption names the only line
        draw_line(lines, i, row, "", line.colour, none, panel);
        panel.notes = wrapped_items({line.figure}, 0.85 * (scale.x.high - scale.x.low) / scale.em);
      }
      if (line.flow != nullptr && (worst == nullptr || highest(line.points) > highest(worst->points))) worst = &line;
    }
    if (worst == nullptr || row.shape == Shape::send_time) return;
    const std::string name = columns_[worst->run].label_of(worst->client) + ":";
    label_peak(*worst, row.shape == Shape::waiting && worst->flow->is_group ? name + " lag" : name, Palette::black,
               scale, panel);
  }

  std::vector<PlotRow> rows_;
  std::span<const RunData> columns_;
  const SlideOptions& options_;
  Chart blank_;
  Legend legend_;
};

}  // namespace

std::vector<PlotRow> main_latency_rows(const std::vector<RunData>& runs, const SlideOptions& options) {
  std::vector<PlotRow> ages = rows_of(kAgePlot, runs, options);
  for (const PlotRow& row : ages)
    for (const DataLine& line : row.lines)
      if (line.flow->has_harm() ||
          highest(part_of_line(line.points, line.flow->start_up_end, HUGE_VAL)) >= kWaitOfASecond)
        return ages;
  // Variants of acks differ in the time until the acknowledgement, and hardly in that until the delivery.
  const bool differs_at_producer =
      !has_several_seeds(runs) && options.clients.empty() &&
      median_ratio(runs, Figure::median_latency) > std::max(1.1, 1.1 * median_ratio(runs, Figure::median_end_to_end));
  return rows_of(differs_at_producer ? "latency" : kMainLatencyPlot, runs, options);
}

std::optional<Chart> default_picture(std::vector<PlotRow> rows, const std::vector<RunData>& runs,
                                     const SlideOptions& options, ProblemPanel problem) {
  // A result without the age needs the row of the records that never arrive.
  for (const DataLine& line : rows.front().lines)
    if (rows.front().shape == Shape::send_time && line.flow->has_harm()) return std::nullopt;
  // Without a group, the second panel can be empty.
  std::erase_if(rows, [&](const PlotRow& row) {
    bool is_empty = rows.size() > 1 && row.shape == Shape::waiting;
    for (const DataLine& line : row.lines) is_empty = is_empty && !line.flow->is_group && highest(line.points) < 3;
    return is_empty;
  });
  const bool has_seeds = has_several_seeds(runs);
  std::vector<RunData> columns = has_seeds ? combine_seeds(runs, rows) : std::vector<RunData>{};
  if (runs.size() == 1) columns = split_by_client(rows, runs.front());
  if (columns.empty()) columns = runs;
  if (columns.size() > kMostColumns) return std::nullopt;
  for (RunData& column : columns) column.has_pause_panel = problem == ProblemPanel::pauses;
  Chart blank = time_slide(runs, options, HUGE_VAL);
  if (has_seeds) blank.subheading = seeds_subheading(runs, columns.size());
  Chart chart = DefaultPicture{std::move(rows), columns, options, std::move(blank)}.chart(problem, !has_seeds);
  if (has_seeds) name_other_harm(runs, options, chart);  // no single run has the figures of a column
  return chart;
}

}  // namespace kafkasim::sim
