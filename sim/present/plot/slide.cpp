#include "sim/present/plot/slide.hpp"

#include <algorithm>
#include <array>
#include <cmath>

#include "core/base/stable_order.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/present/plot/direct_labels.hpp"
#include "sim/present/plot/lanes.hpp"
#include "sim/present/plot/plots.hpp"
#include "sim/present/plot/relevance.hpp"
#include "sim/present/plot/slide_lines.hpp"

namespace kafkasim::sim {
namespace {

// These plots have a column for each run, as in the overview.
constexpr std::array<std::string_view, 6> kOverviews = {"overview",   "delivery", "effects",
                                                        "throughput", "offsets",  "latency-cdf"};

bool is_overview(const std::string& name) { return std::count(kOverviews.begin(), kOverviews.end(), name) > 0; }
bool is_whole_slide(const std::string& name) { return name == "ownership" || name == "ordering" || name == "values"; }

void check_clients(const std::vector<RunData>& runs, const SlideOptions& options) {
  std::vector<std::string> known;
  for (const RunData& run : runs)
    for (std::size_t i = 1; i < run.records.names.size(); ++i)
      if (std::string name = run.records.names[i].substr(0, run.records.names[i].find(' '));
          std::count(known.begin(), known.end(), name) == 0)
        known.push_back(std::move(name));
  for (const std::string& client : options.clients) {
    const SlideOptions chosen{.clients = {client}};
    if (std::any_of(known.begin(), known.end(), [&](const std::string& name) { return chosen.includes(name); }))
      continue;
    std::string list;
    for (const std::string& name : known) list += (list.empty() ? "" : ", ") + name;
    throw OutputError{"--client: there is no client '" + client + "'; the clients are: " + list};
  }
}

// The run may go on for minutes after its traffic, until it has settled. The default axis leaves that time out.
double last_change(const std::vector<RunData>& runs) {
  double last = 0, end = 0;
  for (const RunData& run : runs) {
    end = std::max(end, run.last);
    for (const Mark& mark : run.marks) last = std::max(last, mark.begin);
    for (const Csv* table : {&run.records, &run.backlog, &run.curves})
      for (std::size_t row = 1; row + 1 < table->rows.size(); ++row)
        if (!std::equal(table->rows[row].begin() + 1, table->rows[row].end(), table->rows[row - 1].begin() + 1,
                        table->rows[row - 1].end()))
          last = std::fmax(last, table->number(row, 0));
  }
  return last > 0 && last < end * 0.7 ? last * 1.2 : end;
}

std::vector<LinePanel> line_panels(const std::vector<RunData>& runs, const SlideOptions& options, const Axis& x) {
  std::vector<LinePanel> panels;
  const auto add = [&](const std::string& name) {
    const std::vector<LinePanel> found = lines_of(name, runs, options, x);
    panels.insert(panels.end(), found.begin(), found.end());
    return !found.empty();
  };
  for (const std::string& name : options.plots)
    if (!add(name))
      throw OutputError{
          "the plot '" + name +
          "' has no data: no chosen client has such records in this time; choose another plot, client or time range"};
  if (!options.plots.empty()) return panels;
  add("lag");
  // Without consumers, the default picture shows the producers.
  if (!add("end-to-end")) add("latency");
  if (panels.empty()) add("acknowledged");
  if (panels.empty()) throw OutputError{"no record was sent or consumed in this time; try --plot overview or --metric"};
  return panels;
}

Chart line_slide(const std::vector<RunData>& runs, const SlideOptions& options) {
  Chart chart = empty_slide(runs, options);
  const std::vector<LinePanel> panels = line_panels(runs, options, chart.x);
  for (const LinePanel& lines : panels) {
    chart.panels.push_back(lines.panel);
    if (!lines.remark.empty()) chart.remark = lines.remark;
  }
  add_fault_strip(runs, chart);
  const double width = label_width(chart), height = flexible_lines(chart);
  for (std::size_t i = 0; i < panels.size(); ++i) {
    Panel& panel = chart.panels[i + 1];
    // A name that is longer than its axis goes above the panel.
    if (text_width(panel.y_label) > height + 1) panel.title = std::exchange(panel.y_label, "");
    label_curves(panel, chart.x, width, height);
  }
  return chart;
}

std::optional<Chart> whole_slide(const std::string& name, const std::vector<RunData>& runs,
                                 const SlideOptions& options) {
  if (name == "ownership") return ownership_slide(runs, options);
  if (name == "values") return values_slide(runs, options);
  return name == "ordering" ? ordering_slide(runs, options) : std::nullopt;
}

}  // namespace

bool SlideOptions::includes(const std::string& client) const {
  return clients.empty() || std::any_of(clients.begin(), clients.end(), [&](const std::string& chosen) {
           return client == chosen || client.starts_with(chosen + "/");
         });
}

void check_slide_options(const SlideOptions& options) {
  if (options.to && *options.to < options.from.value_or(0) + 1e-5)
    throw OutputError{"--to must be later than the start of the time axis"};
  for (const std::string& name : options.plots) {
    const bool alone = is_overview(name) || is_whole_slide(name);
    if (!alone && !is_line_plot(name))
      throw OutputError{"--plot: there is no plot '" + name + "'; kafkasim plot --help lists them"};
    if (alone && options.plots.size() > 1)
      throw OutputError{"--plot: '" + name + "' fills the whole picture; draw the others into another file"};
    if (alone && name != "ownership" && (options.from || options.to))
      throw OutputError{"--plot: '" + name + "' chooses its own range; leave out --from and --to"};
    if ((is_overview(name) || name == "values") && !options.clients.empty())
      throw OutputError{"--plot: '" + name + "' chooses its own clients; leave out --client"};
  }
}

Chart empty_slide(const std::vector<RunData>& runs, const SlideOptions& options) {
  Chart chart;
  chart.heading = options.title.empty() ? heading_of(runs) : options.title;
  chart.slide = true;
  chart.shape = options.height / options.width * 16 / 9;
  chart.scale = options.width / 1920;
  chart.zoom = 0.9 * std::min(1.0, chart.shape);
  double end = 0;
  for (const RunData& run : runs) end = std::max(end, run.last);
  const double from = options.from.value_or(0);
  if (from >= end) throw OutputError{"--from must be before the end of the run at " + short_seconds(end)};
  chart.x = time_axis(from, options.to.value_or(options.from ? end : last_change(runs)));
  return chart;
}

void add_fault_strip(const std::vector<RunData>& runs, Chart& chart) {
  const double tolerance = (chart.x.high - chart.x.low) / 200;
  std::vector<Mark> marks;
  std::vector<std::vector<std::string>> names;  // of the runs that have each mark
  for (const RunData& run : runs)
    for (Mark mark : run.marks) {
      if (mark.end >= run.last) mark.end = std::max(mark.end, chart.x.high);
      const auto same = std::find_if(marks.begin(), marks.end(), [&](const Mark& other) {
        return other.label == mark.label && std::abs(other.begin - mark.begin) <= tolerance &&
               (!mark.fault ||
                std::abs(std::min(other.end, chart.x.high) - std::min(mark.end, chart.x.high)) <= tolerance);
      });
      const auto index = static_cast<std::size_t>(same - marks.begin());
      if (same == marks.end()) {
        marks.push_back(mark);
        names.emplace_back();
      }
      if (names[index].empty() || names[index].back() != name_of(runs, run)) names[index].push_back(name_of(runs, run));
    }
  EventLane lane{"", Palette::black, Palette::pale_grey, 3};
  for (std::size_t i = 0; i < marks.size(); ++i) {
    std::string only;
    for (const std::string& name : names[i]) only += (only.empty() ? " (" : ", ") + name;
    lane.events.push_back({marks[i].begin, marks[i].fault ? marks[i].end : marks[i].begin,
                           marks[i].label + (names[i].size() < runs.size() ? only + ")" : "")});
  }
  std::erase_if(marks, [&](const Mark& mark) { return mark.begin > chart.x.high; });
  stable_order(marks, [](const Mark& a, const Mark& b) { return a.begin < b.begin; });
  for (Panel& panel : chart.panels) panel.marks = marks;
  chart.panels.insert(chart.panels.begin(), strip_of(std::move(lane), chart.x, label_width(chart)));
}

std::optional<Chart> named_slide(const std::vector<RunData>& runs, SlideOptions options) {
  options.plots = runs.front().plots;
  if (options.plots.empty()) return std::nullopt;
  if (is_whole_slide(options.plots.front())) return whole_slide(options.plots.front(), runs, options);
  const Axis x = empty_slide(runs, options).x;
  const bool has_lines = std::all_of(options.plots.begin(), options.plots.end(), [&](const std::string& name) {
    return !lines_of(name, runs, options, x).empty();
  });
  if (!has_lines || named_quantities(runs).size() == options.plots.size()) return std::nullopt;
  return line_slide(runs, options);
}

Chart slide_chart(std::vector<RunData> runs, const SlideOptions& options) {
  check_clients(runs, options);
  const std::string name = options.plots.empty() ? "" : options.plots.front();
  const auto no_data = [&] { return OutputError{"the plot '" + name + "' has no data in this run"}; };
  if (is_whole_slide(name)) {
    std::optional<Chart> chart = whole_slide(name, runs, options);
    if (!chart) throw no_data();
    return std::move(*chart);
  }
  if (!is_overview(name)) return line_slide(runs, options);
  if (name != "overview") {
    runs.front().plots = {name};
    if (named_quantities(runs).empty()) throw no_data();
  }
  return overview_chart(runs, options);
}

}  // namespace kafkasim::sim
