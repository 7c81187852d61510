#include "sim/present/plot/grid.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <span>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/present/plot/key_metrics.hpp"
#include "sim/present/plot/lanes.hpp"
#include "sim/present/plot/line_styles.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMaxOverlaidRuns = 5, kMaxColumns = 4, kMaxClients = 6, kMaxCrossings = 4, kMaxNoteLines = 3;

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

// What distinguishes the lines of a row within a run.
struct LineVariety {
  bool clients = false, quantities = false;

  explicit LineVariety(const PlotRow& row) {
    for (const DataLine& a : row.lines)
      for (const DataLine& b : row.lines) {
        quantities = quantities || (a.quantity != b.quantity && !a.secondary && !b.secondary);
        clients = clients || (a.run == b.run && a.quantity == b.quantity && a.client != b.client);
      }
  }
};

// Keeps the clients with the highest peaks. Returns the number of all clients.
std::size_t limit_clients(PlotRow& row, std::size_t limit) {
  std::map<std::string, double> peaks;
  for (const DataLine& line : row.lines) peaks[line.client] = std::max(peaks[line.client], highest(line.points));
  std::vector<std::pair<std::string, double>> ranked{peaks.begin(), peaks.end()};
  stable_order(ranked, [](const auto& a, const auto& b) { return a.second > b.second; });
  for (std::size_t i = limit; i < ranked.size(); ++i)
    std::erase_if(row.lines, [&](const DataLine& line) { return line.client == ranked[i].first; });
  return ranked.size();
}

// The last time at which a line changes or has a record.
double last_change(const std::vector<PlotRow>& rows) {
  double last = 0;
  for (const PlotRow& row : rows)
    for (const DataLine& line : row.lines)
      for (std::size_t i = 0; row.shape != Shape::percentile && i < line.points.size(); ++i)
        if (const Curve::Point& point = line.points[i];
            !std::isnan(point.y) && (i == 0 || row.shape == Shape::latency || point.y != line.points[i - 1].y))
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

// Joins the items with commas, in lines of at most `width` ems.
std::vector<std::string> wrapped(const std::string& title, const std::vector<std::string>& items, double width) {
  std::vector<std::string> lines{title};
  for (std::size_t i = 0; i < items.size(); ++i) {
    const std::string item = items[i] + (i + 1 < items.size() ? "," : "");
    if (i == 0) lines.back() += ":";
    if (text_width(lines.back() + " " + item) <= width || lines.size() == kMaxNoteLines)
      lines.back() += " " + item;
    else
      lines.push_back(item);
  }
  return lines;
}

Panel blank_panel() { return {.rows = {{0, ""}}, .height = 0.1, .framed = false}; }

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
    const std::size_t limit = std::clamp<std::size_t>(Legend::kColours / rows_.size(), 3, kMaxClients);
    for (PlotRow& row : rows_) {
      leave_out(limit, limit_clients(row, limit), "the highest ", "clients", "--client", chart_);
      if (overlay_ || LineVariety{row}.clients)
        std::erase_if(row.lines, [](const DataLine& line) { return line.secondary; });
    }
  }

  Chart chart() && {
    // The width of a panel depends on the labels of all vertical axes.
    Chart measured = chart_;
    for (const PlotRow& row : rows_) measured.panels.push_back({.y = value_axis(row), .y_label = "unit"});
    if (options_.events) measured.panels.push_back(empty_strip());
    width_ = note_width(measured);
    for (std::size_t first = 0; first < cells_.size(); first += chart_.columns)
      add_block(std::span{cells_}.subspan(first, std::min(chart_.columns, cells_.size() - first)),
                label_width(measured));
    chart_.legend = legend_.entries();
    if (has_start_up_) chart_.legend.push_back({Stroke::square, Palette::pale_blue, "start-up of the group"});
    return std::move(chart_);
  }

 private:
  using Cell = std::span<const RunData>;  // the runs of a column

  // Adds the events and the plots of up to `columns` columns.
  void add_block(std::span<const Cell> cells, double label_width) {
    const auto fill_row = [&] {
      for (std::size_t i = cells.size(); i < chart_.columns; ++i) chart_.panels.push_back(blank_panel());
    };
    const bool over_time = rows_.front().shape != Shape::percentile;
    const double max_height = cells_.size() > kMaxColumns ? 3 : 11 - 2 * static_cast<double>(rows_.size());
    std::vector<Panel> strips = !over_time        ? std::vector<Panel>(cells.size(), blank_panel())
                                : options_.events ? event_strips(cells, chart_.x, label_width, max_height)
                                                  : timeline_strips(cells, chart_.x, label_width);
    for (std::size_t i = 0; i < cells.size(); ++i) {
      if (!overlay_) strips[i].header = name_of(runs_, cells[i].front());
      chart_.panels.push_back(std::move(strips[i]));
    }
    fill_row();
    for (const PlotRow& row : rows_) {
      for (const Cell cell : cells) chart_.panels.push_back(panel_of(row, cell));
      fill_row();
    }
  }

  Panel panel_of(const PlotRow& row, Cell cell) {
    Panel panel{.y = value_axis(row)};
    panel.y_label = row.shape == Shape::total || row.shape == Shape::level ? "records"
                    : row.shape == Shape::rate                             ? "records/s"
                    : row.shape == Shape::offset                           ? "offset"
                    : row.shape == Shape::metric                           ? ""
                                                                           : "latency";
    if (row.shape == Shape::percentile) {
      panel.x = percentile_axis(row);
      panel.x_label = "percentile";
    } else {
      panel.marks = marks_of(cell, chart_.x);
    }
    std::vector<const DataLine*> lines;
    for (const DataLine& line : row.lines)
      if (&runs_[line.run] >= cell.data() && &runs_[line.run] < cell.data() + cell.size()) lines.push_back(&line);
    const LineVariety variety{row};
    std::vector<std::string> figures;
    for (std::size_t i = 0; i < lines.size(); ++i) {
      const DataLine& line = *lines[i];
      const std::string owner = overlay_          ? name_of(runs_, runs_[line.run])
                                : variety.clients ? runs_[line.run].label_of(line.client)
                                                  : "";
      const std::string label = owner.empty()        ? line.quantity
                                : variety.quantities ? owner + ": " + line.quantity
                                                     : owner;
      draw_line(line, row.shape, i, lines.size(), label, legend_, panel);
      if (const std::string figure = figure_of(row, line, variety, panel); !figure.empty())
        figures.push_back(figure + (owner.empty() ? "" : " (" + owner + ")"));
    }
    if (lines.empty()) figures.emplace_back(row.shape == Shape::total ? "0" : "no data");
    for (const Curve& curve : panel.curves)
      if (row.shape == Shape::rate && figures.empty() && highest(curve.points) > value_axis(row).high)
        figures.emplace_back("bursts go beyond the axis");
    panel.notes = wrapped(title_of(row, variety), figures, width_);
    return panel;
  }

  static std::string title_of(const PlotRow& row, const LineVariety& variety) {
    if (!row.title.empty()) return row.title;
    return variety.quantities ? "Records" : "Records " + row.lines.front().quantity;
  }

  // Returns the number that a reader would look for on the line.
  std::string figure_of(const PlotRow& row, const DataLine& line, const LineVariety& variety, Panel& panel) {
    if (row.shape == Shape::level && (line.secondary || variety.quantities))
      return line.quantity.substr(0, line.quantity.find(" (")) + " " + maximum_of(row, line, "", panel);
    if (line.secondary) return "";
    if (row.shape == Shape::total)
      return value_text(line.points.back().y, "") + (variety.quantities ? " " + line.quantity : "");
    if (row.shape == Shape::level) return maximum_of(row, line, "", panel);
    return row.shape == Shape::latency ? maximum_of(row, line, "s", panel) : "";
  }

  // It also shades the start-up that it leaves out.
  std::string maximum_of(const PlotRow& row, const DataLine& line, const char* unit, Panel& panel) {
    const double peak = highest(line.points);
    const Axis y = panel.y.value_or(Axis{});
    const double start_up = row.has_start_up ? start_up_end(runs_[line.run], line.client) : 0;
    Points later = line.points;
    std::erase_if(later, [&](const Curve::Point& point) { return point.x <= start_up || std::isnan(point.y); });
    if (start_up > chart_.x.low && !line.secondary) {
      panel.boxes.push_back({chart_.x.low, std::min(start_up, chart_.x.high), y.low, y.high, Palette::pale_blue});
      has_start_up_ = true;
    }
    if (start_up == 0 || later.empty() || highest(later) == peak) return "max " + value_text(peak, unit);
    return "max " + value_text(highest(later), unit) + " after start-up";
  }

  std::vector<PlotRow> rows_;
  std::span<const RunData> runs_;
  const SlideOptions& options_;
  bool overlay_;
  Chart chart_;
  std::vector<Cell> cells_;
  Legend legend_;
  double width_ = 0;  // of a panel, in ems
  bool has_start_up_ = false;
};

}  // namespace

bool can_overlay(const std::vector<PlotRow>& rows, std::size_t runs) {
  if (runs < 2 || runs > kMaxOverlaidRuns) return false;
  for (const PlotRow& row : rows) {
    if (const LineVariety variety{row}; variety.clients || variety.quantities) return false;
    // The backlog shows what happens while the lag is undefined, and only a panel of its own has room for it.
    if (row.shape == Shape::level && std::any_of(row.lines.begin(), row.lines.end(), has_long_gap)) return false;
    for (const DataLine& a : row.lines)
      for (const DataLine& b : row.lines)
        if (a.run < b.run && !a.secondary && !b.secondary && crossings(a.points, b.points) > kMaxCrossings)
          return false;
  }
  return true;
}

Chart grid_chart(std::vector<PlotRow> rows, const std::vector<RunData>& runs, const SlideOptions& options) {
  return PlotGrid{std::move(rows), runs, options}.chart();
}

}  // namespace kafkasim::sim
