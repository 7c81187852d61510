#include "sim/present/plot/slide_lines.hpp"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <tuple>

#include "core/base/stable_order.hpp"
#include "sim/present/plot/key_metrics.hpp"
#include "sim/present/plot/plots.hpp"
#include "sim/present/plot/quantity.hpp"

namespace kafkasim::sim {
namespace {

struct Source {
  std::string_view plot;
  const char* axis;
  Csv RunData::* table;
  const char* ending;  // of the column, after the client's name
};

constexpr Source kSources[] = {
    {"lag", "consumer lag (records)", &RunData::lag, ""},
    {"backlog", "backlog (records)", &RunData::backlog, ""},
    {"end-to-end", "end-to-end latency", &RunData::end_to_end, " p99_ms"},
    {"latency", "produce latency", &RunData::latency, " p99_ms"},
    {"acknowledged", "acknowledged records", &RunData::records, " acked"},
    {"lost", "lost records", &RunData::records, " lost"},
    {"durability", "acknowledged records", &RunData::records, " acked"},
    {"durability", "of these, lost later", &RunData::records, " lost"},
    {"duplicated", "duplicated records", &RunData::records, " duplicated"},
    {"reordered", "reordered records", &RunData::records, " reordered"},
    {"processed", "processed records", &RunData::records, " processed"},
    {"redelivered", "redelivered records", &RunData::records, " redelivered"},
};

// Neighbours differ in both stroke and brightness, and a later line does not hide an equal earlier one.
constexpr std::pair<int, int> kStyles[] = {{Stroke::bold, Palette::blue},    {Stroke::bold_dashed, Palette::orange},
                                           {Stroke::thin, Palette::black},   {Stroke::bold_dotted, Palette::vermilion},
                                           {Stroke::dashed, Palette::green}, {Stroke::thick, Palette::sky}};

struct ClientLine {
  const RunData* run;
  std::string client, detail;
  Curve curve;
  std::string figure{};
};

Curve cropped(const Csv& table, const std::string& column, const Axis& x, bool is_latency) {
  Curve curve = curve_of(table, column, 1, 1, is_latency ? 1e-3 : 1);
  if (is_latency) curve = without_short_gaps(std::move(curve));
  std::erase_if(curve.points, [&](const Curve::Point& point) { return point.x < x.low || point.x > x.high; });
  if (std::all_of(curve.points.begin(), curve.points.end(), [](const auto& point) { return std::isnan(point.y); }))
    curve.points.clear();
  return curve;
}

// The highest value after the start-up.
std::string peak_latency(const ClientLine& line, double start_up, const Axis& x) {
  double peak = 0;
  for (const Curve::Point& point : line.curve.points)
    if (point.x > start_up) peak = std::fmax(peak, point.y);
  return peak == 0 ? "" : "peak " + short_seconds(peak) + (start_up > x.low ? " (without start-up)" : "");
}

std::vector<ClientLine> client_lines(const Source& source, const std::vector<RunData>& runs,
                                     const SlideOptions& options, const Axis& x) {
  const bool is_latency = std::string_view{source.ending} == " p99_ms";
  std::vector<ClientLine> lines;
  for (const RunData& run : runs) {
    // The table of the lag also has partitions, and lacks the consumers of queues.
    const Csv& listed = source.plot == "lag" && !run.backlog.names.empty() ? run.backlog : run.*source.table;
    for (const std::string& client : clients_with_column(listed, source.ending)) {
      if (client == "time_s" || client.find(' ') != std::string::npos || !options.includes(client)) continue;
      ClientLine line{&run, client, is_latency ? "p99" : "",
                      cropped(run.*source.table, client + source.ending, x, is_latency)};
      if (source.plot == "lag" && line.curve.points.empty())
        line = {&run, client, "not yet processed", cropped(run.backlog, client, x, false)};
      if (line.curve.points.empty()) continue;
      if (is_latency)
        line.figure = peak_latency(line, source.plot == "end-to-end" ? start_up_end(run, {client}) : 0, x);
      if (source.table == &RunData::records) line.figure = value_text(line.curve.points.back().y, "");
      lines.push_back(std::move(line));
    }
  }
  return lines;
}

// One or two lines get a second line each: the median of a latency, or the backlog beside the lag.
void add_second_lines(const Source& source, const Axis& x, std::vector<ClientLine>& lines) {
  const std::size_t count = lines.size();
  // Otherwise the backlog replaces a lag that is undefined for much of the time.
  const auto has_long_gap = [](const ClientLine& line) {
    const std::vector<Curve::Point>& points = line.curve.points;
    return 4 * std::count_if(points.begin(), points.end(), [](const auto& point) { return std::isnan(point.y); }) >
           std::ssize(points);
  };
  if (source.plot == "lag" && count > 2 && std::any_of(lines.begin(), lines.end(), has_long_gap))
    for (ClientLine& line : lines)
      if (Curve backlog = cropped(line.run->backlog, line.client, x, false); !backlog.points.empty())
        line = {line.run, line.client, "not yet processed", std::move(backlog)};
  for (std::size_t i = 0; count <= 2 && i < count; ++i) {
    const ClientLine first = lines[i];
    if (first.detail == "p99")
      lines.push_back(
          {first.run, first.client, "median", cropped(first.run->*source.table, first.client + " p50_ms", x, true)});
    if (source.plot != "lag" || !first.detail.empty()) continue;
    Curve backlog = cropped(first.run->backlog, first.client, x, false);
    if (backlog.points.empty()) continue;
    lines[i].detail = "by committed offset";
    lines.push_back({first.run, first.client, "not yet processed", std::move(backlog)});
  }
}

// Names only what distinguishes the line from the others.
std::string line_label(const ClientLine& line, const std::vector<RunData>& runs) {
  const bool is_group = line.run->backlog.column(line.client) != std::string::npos;
  const bool several = clients_with_column(line.run->records, is_group ? " delivered" : " acked").size() > 1;
  const std::string run = name_of(runs, *line.run);
  const bool unnamed = run.empty() && line.detail.empty();
  std::string label;
  for (const std::string& part : {run, several || unnamed ? line.run->label_of(line.client) : "", line.detail})
    if (!part.empty()) label += (label.empty() ? "" : ", ") + part;
  return label + (label.empty() || line.figure.empty() ? "" : ": ") + line.figure;
}

// Keeps the lines with the highest peaks, in their order.
LinePanel panel_of(std::vector<ClientLine> lines, const std::vector<RunData>& runs, const std::string& axis) {
  LinePanel result;
  std::vector<double> peaks;
  for (const ClientLine& line : lines) peaks.push_back(highest(line.curve));
  stable_order(peaks, [](double a, double b) { return a > b; });
  if (lines.size() > std::size(kStyles))
    result.remark = "the " + std::to_string(std::size(kStyles)) + " highest of " + std::to_string(lines.size()) +
                    " lines; choose others with --variant and --client";
  const double limit = peaks[std::min(peaks.size(), std::size(kStyles)) - 1];
  auto ties = std::count(peaks.begin(), peaks.begin() + std::min(std::ssize(peaks), std::ssize(kStyles)), limit);
  for (ClientLine& line : lines) {
    if (const double peak = highest(line.curve); peak < limit || (peak == limit && ties-- <= 0)) continue;
    std::tie(line.curve.kind, line.curve.colour) = kStyles[result.panel.curves.size()];
    result.panel.legend.push_back({line.curve.kind, line.curve.colour, line_label(line, runs)});
    result.panel.curves.push_back(line.curve);
  }
  result.panel.y_label = axis;
  result.panel.y = count_axis(limit < 0 ? 0 : peaks.front() * 1.1);
  for (std::size_t i = 0; i < result.panel.legend.size(); ++i)
    if (Curve dots = isolated_points(result.panel.curves[i]); !dots.points.empty())
      result.panel.curves.push_back(std::move(dots));
  return result;
}

double lowest(const Panel& panel, double above) {
  double low = std::nan("");
  for (const Curve& curve : panel.curves)
    for (const Curve::Point& point : curve.points)
      if (point.y > above) low = std::fmin(low, point.y);
  return low;
}

LinePanel source_panel(const Source& source, std::vector<ClientLine> lines, const std::vector<RunData>& runs,
                       const Axis& x) {
  const bool is_latency = lines.front().detail == "p99";
  double start_up = 0;
  for (const ClientLine& line : lines) start_up = std::max(start_up, start_up_end(*line.run, {line.client}));
  add_second_lines(source, x, lines);
  LinePanel result = panel_of(std::move(lines), runs, source.axis);
  if (!is_latency) return result;
  Panel& panel = result.panel;
  const double high = std::max(1e-6, highest({panel})), low = std::fmin(lowest(panel, 0), high);
  const Axis y = panel.y.emplace(latency_axis(low, high));
  // A peak is often a single sample after an outage, which a line hardly shows.
  for (std::size_t i = 0; i < panel.legend.size(); ++i) {
    const Curve line = panel.curves[i];
    Curve::Point peak{0, 0};
    for (const Curve::Point& point : line.points) peak = point.x > start_up && point.y > peak.y ? point : peak;
    if (peak.y > 10 * low) panel.curves.push_back({Stroke::diamond, line.colour, {peak}});
  }
  if (source.plot != "end-to-end" || start_up <= x.low) return result;
  panel.boxes.push_back({x.low, std::min(start_up, x.high), y.low, y.high, Palette::pale_blue});
  panel.labels.push_back({x.low, y.low * std::pow(y.high / y.low, 0.08), " start-up"});
  return result;
}

// A column of RunData::curves is named "LABEL [UNIT]".
std::vector<LinePanel> metric_panels(const std::vector<RunData>& runs, const Axis& x) {
  std::vector<LinePanel> panels;
  const std::vector<std::string>& columns = runs.front().curves.names;
  for (std::size_t i = 1; i < columns.size(); ++i) {
    std::vector<ClientLine> lines;
    for (const RunData& run : runs)
      if (Curve curve = cropped(run.curves, columns[i], x, false); !curve.points.empty())
        lines.push_back({&run, "", "", std::move(curve)});
    if (lines.empty()) return {};
    const std::size_t bracket = columns[i].rfind(" [");
    const std::string unit = columns[i].substr(bracket + 2, columns[i].size() - bracket - 3);
    const std::string name = columns[i].substr(0, bracket) + (unit.empty() || unit == "s" ? "" : " (" + unit + ")");
    Panel& panel = panels.emplace_back(panel_of(std::move(lines), runs, name)).panel;
    const double high = highest({panel}), low = std::min(0.0, lowest(panel, -HUGE_VAL));
    Axis y = unit == "s" ? duration_axis(std::max(high, -low)) : count_axis(std::max(high, -low) * 1.1);
    for (const Tick& tick : std::vector<Tick>{y.ticks})
      if (tick.at > 0 && -tick.at >= low * 1.1) y.ticks.insert(y.ticks.begin(), {-tick.at, "-" + tick.label});
    y.low = low * 1.1;
    panel.y = y;
  }
  return panels;
}

}  // namespace

bool is_line_plot(const std::string& name) {
  return name == kMetricPlots || std::any_of(std::begin(kSources), std::end(kSources),
                                             [&](const Source& source) { return source.plot == name; });
}

std::vector<LinePanel> lines_of(const std::string& name, const std::vector<RunData>& runs, const SlideOptions& options,
                                const Axis& x) {
  if (name == kMetricPlots) return metric_panels(runs, x);
  std::vector<LinePanel> panels;
  for (const Source& source : kSources)
    if (source.plot == name)
      if (std::vector<ClientLine> lines = client_lines(source, runs, options, x); !lines.empty())
        panels.push_back(source_panel(source, std::move(lines), runs, x));
  return panels;
}

}  // namespace kafkasim::sim
