#include "sim/present/plot/grid.hpp"

#include <algorithm>
#include <cctype>
#include <cmath>
#include <map>
#include <set>
#include <span>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/present/files/figure_lines.hpp"
#include "sim/present/plot/figures.hpp"
#include "sim/present/plot/flow/wait_panels.hpp"
#include "sim/present/plot/key_metrics.hpp"
#include "sim/present/plot/lanes.hpp"
#include "sim/present/plot/line_styles.hpp"
#include "sim/present/plot/reactions.hpp"
#include "sim/present/plot/seed_bands.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMaxOverlaidRuns = 5, kMaxColumns = 4, kMaxClients = 6, kMaxCrossings = 4;

// Compares the highest values of two lines in 200 parts of the time.
std::size_t crossings(const Points& a, const Points& b) {
  constexpr std::size_t kParts = 200;
  const double first = std::min(a.front().x, b.front().x), last = std::max(a.back().x, b.back().x);
  const auto peaks = [&](const Points& points) {
    std::vector<double> found(kParts + 1, std::nan(""));
    for (const Curve::Point& point : points) {
      const double share = (point.x - first) / (last - first);
      double& peak = found[share > 0 ? static_cast<std::size_t>(std::min(share, 1.0) * kParts) : 0];
      peak = std::fmax(peak, point.y);
    }
    return found;
  };
  const std::vector<double> of_a = peaks(a), of_b = peaks(b);
  std::size_t count = 0;
  double before = 0;
  for (std::size_t i = 0; i <= kParts; ++i)
    if (const double difference = of_a[i] - of_b[i]; std::abs(difference) > 0)
      count += difference * std::exchange(before, difference) < 0 ? 1 : 0;
  return count;
}

bool has_long_gap(const DataLine& line) {
  const auto is_missing = [](const Curve::Point& point) { return std::isnan(point.y); };
  return 5 * std::count_if(line.points.begin(), line.points.end(), is_missing) > std::ssize(line.points);
}

// The worst client has the fewest acknowledged or processed records.
bool is_progress(const PlotRow& row) { return !row.lines.empty() && row.lines.front().colour == Hue::recovery; }

// The last time at which a line changes or has a record.
double last_change(const std::vector<PlotRow>& rows) {
  double last = 0;
  for (const PlotRow& row : rows)
    for (const DataLine& line : row.lines)
      for (std::size_t i = 0; row.shape != Shape::percentile && i < line.points.size(); ++i)
        if (const Curve::Point& point = line.points[i];
            !std::isnan(point.y) &&
            (i == 0 || row.shape == Shape::latency || row.shape == Shape::send_time || point.y != line.points[i - 1].y))
          last = std::max(last, point.x);
  return last;
}

// The position of a percentile on this logarithmic axis is its rank: 1 / (1 - percentile).
Axis percentile_axis(const PlotRow& row) {
  Axis axis{1, 20, true, {}};
  for (const DataLine& line : row.lines) axis.high = std::max(axis.high, line.points.back().x * 1.1);
  const std::pair<double, const char*> ticks[] = {{1, "0 %"},           {2, "50 %"},           {10, "90 %"},
                                                  {100, "99 %"},        {1000, "99.9 %"},      {10000, "99.99 %"},
                                                  {100000, "99.999 %"}, {1000000, "99.9999 %"}};
  for (const auto& [at, label] : ticks)
    if (at <= axis.high) axis.ticks.push_back({at, label});
  return axis;
}

bool is_flow_row(const PlotRow& row) {
  return row.shape == Shape::send_time || row.shape == Shape::age || row.shape == Shape::waiting;
}

bool has_group_flow(const PlotRow& row) {
  for (const DataLine& line : row.lines)
    if (line.flow != nullptr && line.flow->is_group) return true;
  return false;
}

const char* peaks_remark(const PlotRow& row) {
  std::size_t reduced = 0;
  for (const DataLine& line : row.lines)
    if (row.shape == Shape::level && without_dense_turns(line.points).size() < line.points.size()) ++reduced;
  return reduced == 0 ? "" : reduced == row.lines.size() ? ", peaks only" : ", only the peaks of dense lines";
}

Panel blank_panel() { return {.rows = {{0, ""}}, .height = 0.1, .framed = false}; }

const char* y_label_of(Shape shape) {
  if (shape == Shape::total || shape == Shape::level || shape == Shape::waiting) return "records";
  if (shape == Shape::rate) return "records/s";
  if (shape == Shape::offset) return "offset";
  return shape == Shape::metric ? "" : "latency";
}

class PlotGrid {
 public:
  PlotGrid(std::vector<PlotRow> rows, const std::vector<RunData>& runs, const SlideOptions& options)
      : rows_{std::move(rows)},
        runs_{runs},
        options_{options},
        overlay_{!options.events && can_overlay(rows_, runs.size())},
        chart_{time_slide(runs, options, last_change(rows_))} {
    stable_order(rows_, [](const PlotRow& a, const PlotRow& b) {
      return a.shape != Shape::percentile && b.shape == Shape::percentile;
    });
    if (rows_.front().shape == Shape::percentile) chart_.remark.clear();  // it is about the time axis
    const std::size_t shown = std::min(runs.size(), kMaxGridRuns);
    for (std::size_t r = 0; r < (overlay_ ? 1 : shown); ++r) cells_.push_back(runs_.subspan(r, overlay_ ? shown : 1));
    chart_.columns = cells_.size() > kMaxColumns ? (cells_.size() + 1) / 2 : cells_.size();
    chart_.zoom *= 1 - 0.06 * static_cast<double>(chart_.columns - 1);
    leave_out(shown, runs.size(), "the first ", "runs", "--variant", chart_);
    for (PlotRow& row : rows_) {
      leave_out(kMaxClients, limit_clients(row, kMaxClients), is_progress(row) ? "the lowest " : "the highest ",
                row.by_partition ? "partitions" : "clients", row.by_partition ? nullptr : "--client", chart_);
      if (!overlay_ && !LineVariety{row}.clients) continue;
      std::erase_if(row.lines, [](const DataLine& line) { return line.secondary; });
    }
  }

  Chart chart() && {
    // The width of a panel depends on the labels of all vertical axes.
    Chart measured = chart_;
    for (const PlotRow& row : rows_)
      measured.panels.push_back({.y = axes_.emplace_back(value_axis(row)), .y_label = "unit"});
    if (options_.events) measured.panels.push_back(empty_strip());
    width_ = note_width(measured);
    em_ = (chart_.x.high - chart_.x.low) / label_width(measured);
    for (std::size_t first = 0; first < cells_.size(); first += chart_.columns)
      add_block(std::span{cells_}.subspan(first, std::min(chart_.columns, cells_.size() - first)),
                label_width(measured));
    for (Panel& panel : chart_.panels) legend_.apply_dashes(panel);
    chart_.legend = legend_.entries();
    if (has_start_up_) chart_.legend.push_back({Stroke::square, Hue::start_up, "start-up of the group"});
    return std::move(chart_);
  }

 private:
  using Cell = std::span<const RunData>;  // the runs of a column

  // Adds the events and the plots of up to `columns` columns.
  void add_block(std::span<const Cell> cells, double label_width) {
    const bool over_time = rows_.front().shape != Shape::percentile;
    const bool with_pause = !overlay_ && std::any_of(rows_.begin(), rows_.end(), has_group_flow);
    const double max_height = cells_.size() > kMaxColumns ? 3 : 11 - 2 * static_cast<double>(rows_.size());
    EventStrips timeline = !over_time        ? EventStrips{std::vector<Panel>(cells.size(), blank_panel())}
                           : options_.events ? event_strips(cells, chart_.x, label_width, max_height)
                                             : timeline_strips(cells, chart_.x, label_width, with_pause);
    for (std::size_t i = 0; i < cells.size() && !overlay_; ++i)
      timeline.columns[i].header = name_of(runs_, cells[i].front());
    const auto add_row = [&](std::vector<Panel>& panels) {
      if (panels.empty()) return;
      for (Panel& panel : panels) chart_.panels.push_back(std::move(panel));
      for (std::size_t i = panels.size(); i < chart_.columns; ++i) chart_.panels.push_back(blank_panel());
      panels.clear();
    };
    add_row(timeline.shared);
    add_row(timeline.columns);
    for (const PlotRow& row : rows_) {
      const std::size_t first = chart_.panels.size();
      std::vector<Panel> panels;
      std::vector<LegendEntry> legend;
      for (const Cell cell : cells) panels.push_back(panel_of(row, cell, legend));
      std::vector<Panel> strips =
          row.shape == Shape::send_time ? strips_above(row, cells, panels) : std::vector<Panel>{};
      add_row(strips);
      add_row(panels);
      Panel& top = chart_.panels[first];
      top.caption = title_of(row) + peaks_remark(row);
      top.legend = std::move(legend);
      if (cells_.size() == 1 && top.notes.size() == 1 && 1.2 * text_width(top.caption + top.notes[0]) < width_)
        top.caption += row.shape != Shape::total && row.shape != Shape::metric
                           ? " (" + std::exchange(top.notes, {}).front() + ")"
                           : ": " + std::exchange(top.notes, {}).front();
    }
  }

  std::vector<const DataLine*> lines_in(const PlotRow& row, Cell cell) const {
    std::vector<const DataLine*> lines;
    for (const DataLine& line : row.lines)
      if (&runs_[line.run] >= cell.data() && &runs_[line.run] < cell.data() + cell.size()) lines.push_back(&line);
    return lines;
  }

  // The run or the client that tells the line from the others of its panel.
  std::string owner_of(const DataLine& line, const LineVariety& variety) const {
    return overlay_ ? name_of(runs_, runs_[line.run]) : variety.clients ? runs_[line.run].label_of(line.client) : "";
  }

  // The strips take over the notes of the panels below them.
  std::vector<Panel> strips_above(const PlotRow& row, std::span<const Cell> cells, std::vector<Panel>& panels) const {
    std::vector<std::vector<FlowData::Outcome>> outcomes(cells.size());
    bool has_never = false;
    for (std::size_t i = 0; i < cells.size(); ++i)
      for (const DataLine* line : lines_in(row, cells[i])) {
        has_never = has_never || std::max(highest(line->points), highest(line->high)) == HUGE_VAL;
        if (line->flow == nullptr) continue;
        const std::string owner = owner_of(*line, LineVariety{row});
        for (const FlowData::Outcome& outcome : line->flow->outcomes)
          outcomes[i].emplace_back(outcome).label.insert(0, owner.empty() ? "" : owner + ": ");
      }
    std::vector<Panel> strips = outcome_strips(outcomes, has_never, scale());
    for (std::size_t i = 0; i < cells.size(); ++i) {
      strips[i].notes = std::exchange(panels[i].notes, {});
      panels[i].attached = true;
    }
    return strips;
  }

  // A client has the same colour in each picture and in the report.
  int preferred_colour(const DataLine& line, const std::string& label) const {
    if (label == line.quantity) return line.colour;
    for (const FlowData& flow : runs_[line.run].flows)
      if (flow.name == line.client && label == runs_[line.run].label_of(flow.name)) return flow.colour;
    return 0;
  }

  PanelScale scale() const { return {chart_.x, em_}; }

  void add_guides(Cell cell, const Axis& y, Panel& panel) const {
    panel.marks = marks_of(cell, chart_.x);
    if (cell.size() > 1) return;
    for (const double at : reaction_times(cell.front()))
      panel.guides.push_back({Stroke::thin_dashes, Hue::recovery, {{at, y.low}, {at, y.high}}});
  }

  void add_traffic_end(const PlotRow& row, Cell cell, Panel& panel) const {
    const double end = cell.front().traffic_end;
    bool is_steady = false;
    for (const RunData& run : cell) {
      if (!(std::abs(run.traffic_end - end) < em_)) return;
      for (const FlowData& flow : run.flows) is_steady = is_steady || flow.latency.size() >= kSteadyRows;
    }
    if (is_steady && row.shape != Shape::percentile) mark_traffic_end(end, &row == &rows_.front(), scale(), panel);
  }

  Panel panel_of(const PlotRow& row, Cell cell, std::vector<LegendEntry>& row_legend) {
    const Axis& y = axes_[static_cast<std::size_t>(&row - rows_.data())];
    Panel panel{.y = y};
    panel.y_label = y_label_of(row.shape);
    if (row.shape == Shape::percentile) {
      panel.x = percentile_axis(row);
      panel.x_label = "percentile";
    } else {
      add_guides(cell, y, panel);
    }
    const std::vector<const DataLine*> lines = lines_in(row, cell);
    const LineVariety variety{row};
    std::vector<std::string> figures;
    for (std::size_t i = 0; i < lines.size(); ++i) {
      const DataLine& line = *lines[i];
      const std::string owner = owner_of(line, variety);
      const std::string label = owner.empty()        ? line.quantity
                                : variety.quantities ? owner + ": " + line.quantity
                                                     : owner;
      if (line.flow == nullptr || !owner.empty())
        draw_line(lines, i, row, label, preferred_colour(line, label), legend_, panel);
      else if (row.shape == Shape::send_time)
        draw_latencies(*line.flow, row.has_dots, scale(), panel, row_legend);
      else if (row.shape == Shape::age)
        draw_age(line, scale(), panel);
      else
        draw_waiting_records(line, scale(), cells_.size() > 1, panel, row_legend);
      if (line.flow != nullptr && !owner.empty() && line.figure.empty() && line.value != nullptr && !options_.from &&
          !options_.to)
        figures.push_back(owner + ": " + labelled_amount(line.value->figure, line.value->amount));
      if (row.has_lag_gaps && !line.secondary)
        for (const FlowData& flow : runs_[line.run].flows)
          if (flow.name == line.client) label_lag_gaps(flow, lines.size() == 1, scale(), panel);
      if (!line.secondary) shade_start_up(omitted_start_up(row, line, runs_[line.run]), panel);
      if (const std::string figure = figure_of(row, line, runs_[line.run], cells_.size() > 1); !figure.empty()) {
        figures.push_back((owner.empty() ? "" : owner + ": ") + figure);
        if (line.value != nullptr) panel.stated.push_back(*line.value);
      }
    }
    add_traffic_end(row, cell, panel);
    if (row.threshold > 0 && row.threshold < y.high) {
      const int colour =
          legend_.colour_of("threshold of " + value_text(row.threshold, ""), Stroke::thin_dashes, Palette::black);
      panel.guides.push_back(
          {Stroke::thin_dashes, colour, {{chart_.x.low, row.threshold}, {chart_.x.high, row.threshold}}});
    }
    if (lines.empty()) figures.emplace_back(row.shape == Shape::total ? "0" : "no data");
    for (const Curve& curve : panel.curves)
      if (row.shape == Shape::rate && figures.empty() && highest(curve.points) > y.high)
        figures.emplace_back("bursts go beyond the axis");
    figures.insert(figures.end(), panel.notes.begin(), panel.notes.end());  // labels that did not fit
    panel.notes = figure_notes(std::move(figures), width_ + 1);
    return panel;
  }

  std::string title_of(const PlotRow& row) const {
    const LineVariety variety{row};
    if (row.shape == Shape::send_time && (overlay_ || variety.clients)) return row.title + " (slowest record)";
    if (!row.title.empty()) return row.title;
    if (variety.quantities) return "Records";
    std::string title = row.lines.front().quantity;
    // This line rises before the fault that loses the records.
    for (const DataLine& line : row.lines)
      if (title == row_of(Figure::lost).label && highest(line.points) > 0) title += " (by acknowledgement time)";
    title[0] = static_cast<char>(std::toupper(static_cast<unsigned char>(title[0])));
    return title;
  }

  void shade_start_up(double end, Panel& panel) {
    if (end <= chart_.x.low + em_ / 4) return;
    const Axis y = panel.y.value_or(Axis{});
    panel.boxes.push_back({chart_.x.low, std::min(end, chart_.x.high), y.low, y.high, Hue::start_up});
    has_start_up_ = true;
  }

  std::vector<PlotRow> rows_;
  std::span<const RunData> runs_;
  const SlideOptions& options_;
  bool overlay_;
  Chart chart_;
  std::vector<Cell> cells_;
  Legend legend_;
  double width_ = 0;  // of a panel, in ems
  double em_ = 0;     // see PanelScale
  std::vector<Axis> axes_;  // of the rows
  bool has_start_up_ = false;
};

}  // namespace

std::size_t limit_clients(PlotRow& row, std::size_t limit) {
  std::map<std::string, double> peaks;
  std::vector<std::pair<std::string, double>> ranked;  // flows come with the worst one first, which decides a tie
  for (const DataLine& line : row.lines) {
    if (!peaks.contains(line.client)) ranked.emplace_back(line.client, 0);
    const bool is_harmed = line.flow != nullptr && line.flow->has_harm();
    peaks[line.client] =
        is_harmed ? HUGE_VAL : std::max({peaks[line.client], highest(line.points), highest(line.high)});
  }
  for (auto& [client, peak] : ranked) peak = is_progress(row) ? -peaks[client] : peaks[client];
  stable_order(ranked, [](const auto& a, const auto& b) { return a.second > b.second; });
  for (std::size_t i = limit; i < ranked.size(); ++i)
    std::erase_if(row.lines, [&](const DataLine& line) { return line.client == ranked[i].first; });
  return ranked.size();
}

std::vector<RunData> split_by_client(std::vector<PlotRow>& rows, const RunData& run) {
  std::vector<const FlowData*> clients;
  for (const PlotRow& row : rows) {
    if (!is_flow_row(row) || row.lines.size() != rows.front().lines.size()) return {};
    for (std::size_t i = 0; i < row.lines.size(); ++i) {
      if (i == clients.size()) clients.push_back(row.lines[i].flow);
      if (clients[i] != row.lines[i].flow) return {};
    }
  }
  if (clients.size() < 2 || clients.size() > 3) return {};
  std::vector<RunData> columns(clients.size(), run);
  for (std::size_t i = 0; i < clients.size(); ++i) {
    const std::string &name = clients[i]->name, words = run.label_of(name);
    columns[i].label = words != name ? words : (clients[i]->is_group ? "group " : "producer ") + name;
    columns[i].own_client = name;
    for (PlotRow& row : rows) row.lines[i].run = i;
    for (const FlowData* other : clients)
      if (other != clients[i]) columns[i].other_clients.push_back(other->name);
  }
  return columns;
}

bool can_overlay(const std::vector<PlotRow>& rows, std::size_t runs) {
  if (runs < 2 || runs > kMaxOverlaidRuns) return false;
  for (const PlotRow& row : rows) {
    if (const LineVariety variety{row}; variety.clients || variety.quantities) return false;
    if (is_flow_row(row) && runs <= kMaxColumns) return false;  // a column has space for the details
    // The lag shows what happens while the committed lag is undefined, and only a panel of its own has space for it.
    if (row.shape == Shape::level && std::any_of(row.lines.begin(), row.lines.end(), has_long_gap)) return false;
    for (const DataLine& a : row.lines)
      for (const DataLine& b : row.lines)
        if (a.run < b.run && !a.secondary && !b.secondary && crossings(a.points, b.points) > kMaxCrossings)
          return false;
  }
  return true;
}

Chart grid_chart(std::vector<PlotRow> rows, const std::vector<RunData>& runs, const SlideOptions& options) {
  const bool has_seeds = has_several_seeds(runs);
  std::vector<RunData> columns;
  if (has_seeds) columns = combine_seeds(runs, rows);
  if (runs.size() == 1) columns = split_by_client(rows, runs.front());
  Chart chart = PlotGrid{std::move(rows), columns.empty() ? runs : columns, options}.chart();
  if (runs.size() == 1) chart.heading = empty_slide(runs, options).heading;
  if (has_seeds) chart.subheading = seeds_subheading(runs, columns.size());
  return chart;
}

}  // namespace kafkasim::sim
