#include "sim/present/page/page_charts.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>

#include <fmt/format.h>

#include "sim/common/util/json_writer.hpp"
#include "sim/present/page/page_file.hpp"

namespace kafkasim::sim {
namespace page_charts {
namespace {

constexpr int kTimeDigits = 7, kValueDigits = 5;

JsonText rounded(double number, int digits) {
  return {std::isfinite(number) ? fmt::format("{:.{}g}", number, digits) : "null"};
}

// The report has a dark theme, and its lag has the colour that the diagram gives it. So it gets the meaning of a
// colour.
std::string colour_class(int colour) {
  static const std::map<int, const char*> kClasses{
      {Hue::in_log, "in-log"},           {Palette::pale_orange, "in-producer"},
      {Hue::latency, "main-latency"},    {Palette::dark_grey, "is-ink"},
      {Palette::grey, "is-soft"},        {Hue::recovery, "is-good"},
      {Hue::start_up, "start-up"},       {Palette::pale_vermilion, "is-lost"},
      {Palette::palest_red, "is-failed"}};
  for (std::size_t i = 0; i < kNameColours.size(); ++i)
    if (kNameColours[i] == colour) return "name" + std::to_string(i + 1);
  return kClasses.contains(colour) ? kClasses.at(colour) : "before";
}

void write_line(JsonWriter& json, const ChartLine& line) {
  static constexpr const char* kStyles[] = {"curve",        "curve widest", "curve wide", "curve thin", "curve dashed",
                                            "curve dotted", "area",         "dots large", "dots"};
  json.begin_object();
  json.fields({{"style", kStyles[static_cast<std::size_t>(line.style)]},
               {"colour", colour_class(line.colour)},
               {"client", line.client}});
  const Points& points = line.points;
  json.key("points").begin_array();
  for (std::size_t i = 0; i < points.size(); ++i) {
    const bool is_flat =
        i > 0 && i + 1 < points.size() && points[i - 1].y == points[i].y && points[i].y == points[i + 1].y;
    if (is_flat && line.style < LineStyle::large_dots) continue;
    json.value(rounded(points[i].x, kTimeDigits));
    json.value(rounded(points[i].y, kValueDigits));
  }
  json.end_array();
  json.key("labels").list(line.labels, [&](const LineLabel& label) {
    json.begin_object();
    json.fields({{"text", label.text}, {"dot", label.has_dot}});
    if (label.at) json.key("at").row({rounded(label.at->x, kTimeDigits), rounded(label.at->y, kValueDigits)});
    json.end_object();
  });
  json.end_object();
}

const char* chart_id(const ReportRow& plot) {
  if (plot.shape == Shape::age) return "age";
  if (plot.shape == Shape::rate) return "throughput";
  if (plot.shape == Shape::send_time || plot.shape == Shape::latency) return "latency";
  return plot.row.heading.starts_with("Committed") ? "committed-lag" : "waiting";
}

void write_row(JsonWriter& json, const ReportRow& plot, const ChartPanel& panel, const RunData& run) {
  const Axis& y = plot.row.y;
  json.begin_object();
  json.fields({{"id", chart_id(plot)},
               {"heading", plot.row.heading},
               {"low", rounded(y.low, kValueDigits)},
               {"high", rounded(y.high, kValueDigits)},
               {"logarithmic", y.logarithmic}});
  json.key("ticks").list(y.ticks, [&](const Tick& tick) { json.row({rounded(tick.at, kValueDigits), tick.label}); });
  json.key("lines").list(panel.lines, [&](const ChartLine& line) { write_line(json, line); });
  json.key("bands").list(panel.bands, [&](const ChartBand& band) {
    json.begin_object();
    json.fields({{"label", band.label}, {"colour", colour_class(band.colour)}, {"height", rounded(band.height, 2)}});
    json.key("periods").list(band.periods, [&](const TimeBar& period) {
      json.row({rounded(period.begin, kTimeDigits), rounded(period.end, kTimeDigits)});
    });
    json.end_object();
  });
  json.key("bounds").list(panel.bounds, [&](const ChartBound& bound) {
    json.row({rounded(bound.value, kValueDigits), bound.label});
  });
  std::set<std::string> notes{plot.remark};
  for (const FlowData& flow : run.flows)
    for (const ChartLine& line : panel.lines)
      if (line.client == flow.name && (plot.shape == Shape::age || plot.shape == Shape::send_time))
        notes.insert(flow.note);
  notes.erase("");
  json.key("notes").list(notes, [&](const std::string& note) { json.string(note); });
  json.end_object();
}

// The worst clients of one kind. A report with many runs has fewer, so that it stays small enough to share.
std::vector<std::string> worst_clients(const std::vector<RunData>& runs, bool is_group) {
  const std::size_t limit = std::max<std::size_t>(3, 8 / runs.size());
  std::vector<std::string> names;
  for (const RunData& run : runs)
    for (const FlowData& flow : run.flows)
      if (flow.is_group == is_group && names.size() < limit && !std::ranges::contains(names, flow.name))
        names.push_back(flow.name);
  return names;
}

std::set<std::string> clients_beside_throughput(const std::vector<ReportRow>& plots) {
  std::set<std::string> clients;
  for (const ReportRow& plot : plots)
    for (const ChartPanel& panel : plot.row.panels)
      for (const ChartLine& line : panel.lines)
        if (plot.shape != Shape::rate) clients.insert(line.client);
  return clients;
}

}  // namespace
}  // namespace page_charts

PageCharts::PageCharts(const std::vector<PageRun>& runs, std::size_t count) {
  using namespace page_charts;
  if (count == 0) return;
  for (std::size_t i = 0; i < count; ++i) columns_.subjects.push_back(read_series(runs[i].stored));
  views_.push_back({"overview", report_rows(columns_, {})});
  const std::set<std::string> in_overview = clients_beside_throughput(views_.front().rows);
  for (const bool is_group : {true, false}) {
    const std::vector<std::string> names = worst_clients(columns_.subjects, is_group);
    if (!is_group && names.size() > 1 && !in_overview.contains(names.front()))
      views_.push_back({"producers", report_rows(columns_, {.clients = names})});
    for (const std::string& name : names) {
      const std::string label = (is_group ? "group " : "producer ") + name;
      if (in_overview == std::set<std::string>{name})
        views_.front().label = label;
      else
        views_.push_back({label, report_rows(columns_, {.clients = {name}})});
    }
  }
}

void PageCharts::write(JsonWriter& json, std::size_t run) const {
  json.key("charts").list(views_, [&](const ClientView& view) {
    json.begin_object();
    json.field("label", view.label);
    json.key("rows").list(view.rows, [&](const ReportRow& plot) {
      if (const ChartPanel& panel = plot.row.panels[run]; !panel.lines.empty())
        page_charts::write_row(json, plot, panel, columns_.subjects[run]);
    });
    json.end_object();
  });
}

}  // namespace kafkasim::sim
