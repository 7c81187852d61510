// The availability plot. Each partition has a strip that shows whether a broker actually serves it, and below that a
// thin strip with the controller's view.
#include <algorithm>
#include <cmath>
#include <map>
#include <set>

#include "sim/present/plot/plots.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMaxStrips = 24;  // in one plot
constexpr double kStripHeight = 1.9;    // lines of text
constexpr double kStripWidth = 60;      // approximate width of a panel in ems of the small font

struct ValueSpan {
  double begin = 0, end = 0;
  std::string value;
};

// Merges adjacent rows with the same value. A value applies from the time of its row, so no state is drawn before its
// cause.
std::vector<ValueSpan> value_spans(const Csv& series, std::size_t column) {
  std::vector<ValueSpan> spans;
  for (std::size_t row = 0; row < series.rows.size(); ++row) {
    const double at = series.number(row, 0);
    const std::string& value = series.text(row, column);
    if (!spans.empty()) spans.back().end = at;
    if (spans.empty() || spans.back().value != value) spans.push_back({spans.empty() ? 0 : at, at, value});
  }
  return spans;
}

int colour_of_state(const std::string& state) {
  return state == "3"   ? Palette::green
         : state == "2" ? Palette::yellow
         : state == "1" ? Palette::orange
                        : Palette::vermilion;
}

void add_strip(const std::vector<ValueSpan>& states, double top, double bottom, std::vector<Box>& boxes) {
  for (const ValueSpan& span : states)
    if (!span.value.empty()) boxes.push_back({span.begin, span.end, bottom, top, colour_of_state(span.value)});
}

// Labels each period with its leader, if the label fits.
void add_leaders(const Csv& series, const std::string& name, double last, double y, std::vector<TextLabel>& words) {
  const std::size_t leader = series.column(name + " leader"), serving = series.column(name + " serving");
  Csv labels{{"", ""}, {}};
  std::map<std::string, std::string> short_labels;  // by full label
  for (std::size_t row = 0; row < series.rows.size(); ++row) {
    const std::string& id = series.text(row, leader);
    const bool dead = serving != std::string::npos && series.text(row, serving) == "0";
    const bool deleted = serving != std::string::npos && series.text(row, serving).empty();
    const std::string label = deleted ? "deleted" : id.empty() ? "no leader" : "leader " + id;
    labels.rows.push_back({series.text(row, 0), label + (dead && !id.empty() ? " unavailable" : "")});
    short_labels[labels.rows.back()[1]] = label;
  }
  for (const ValueSpan& span : value_spans(labels, 1)) {
    const double available = (span.end - span.begin) / last * kStripWidth - 1;
    for (const std::string& text : {span.value, short_labels.at(span.value)})
      if (text_width(text) <= available) {
        words.push_back({span.begin + last / kStripWidth / 2, y, text});
        break;
      }
  }
}

// Selects at most `limit` partitions, preferring those that changed state, and returns them in the order of the file.
// Sets `total` to the number of all partitions.
std::vector<std::string> select_partitions(const Csv& series, std::size_t limit, std::size_t& total) {
  constexpr std::string_view kEnding = " state";
  std::vector<std::string> quiet, eventful;
  for (std::size_t i = 0; i < series.names.size(); ++i)
    if (const std::string& column = series.names[i]; column.ends_with(kEnding))
      (value_spans(series, i).size() > 1 ? eventful : quiet)
          .push_back(column.substr(0, column.size() - kEnding.size()));
  total = quiet.size() + eventful.size();
  eventful.resize(std::min(eventful.size(), limit));
  quiet.resize(std::min(quiet.size(), limit - eventful.size()));
  std::vector<std::string> names;
  for (const std::string& column : series.names)
    for (const auto* selected : {&eventful, &quiet})
      for (const std::string& name : *selected)
        if (column == name + std::string{kEnding}) names.push_back(name);
  return names;
}

}  // namespace

void add_availability(const std::vector<RunData>& runs, std::vector<Plot>& plots) {
  Chart chart = time_chart(runs, "Availability of each partition");
  std::vector<Panel> panels(runs.size());
  std::set<int> colours;
  bool any = false, believed_only = false;
  for (std::size_t r = 0; r < runs.size(); ++r) {
    const Csv& series = runs[r].availability;
    std::size_t total = 0;
    const std::vector<std::string> names =
        select_partitions(series, std::max<std::size_t>(1, kMaxStrips / runs.size()), total);
    if (names.size() < total)
      chart.remark = std::to_string(names.size()) + " of " + std::to_string(total) +
                     " partitions, preferring those that changed state";
    Panel& panel = panels[r];
    panel.height = kStripHeight * static_cast<double>(std::max<std::size_t>(names.size(), 1));
    for (std::size_t i = 0; i < names.size(); ++i) {
      const double top = kStripHeight * static_cast<double>(i);
      const std::size_t truth = series.column(names[i] + " serving"), belief = series.column(names[i] + " state");
      const bool known = truth != std::string::npos;
      believed_only = believed_only || !known;
      add_strip(value_spans(series, known ? truth : belief), top + 0.2, top + 1.3, panel.boxes);
      if (known) add_strip(value_spans(series, belief), top + 1.4, top + 1.65, panel.boxes);
      add_leaders(series, names[i], chart.x.high, top + 0.75, panel.labels);
      panel.rows.push_back({top + 0.85, names[i]});
      any = true;
    }
    for (const Box& box : panel.boxes) colours.insert(box.colour);
  }
  if (!any) return;
  chart.legend = {{Stroke::square, Palette::green, "all replicas in sync"},
                  {Stroke::square, Palette::yellow, "under-replicated"},
                  {Stroke::square, Palette::orange, "below min.insync.replicas"},
                  {Stroke::square, Palette::vermilion, "unavailable"}};
  std::erase_if(chart.legend, [&](const LegendEntry& entry) { return !colours.contains(entry.colour); });
  stack_runs(runs, std::move(panels), chart);
  if (believed_only)
    chart.remark += std::string{chart.remark.empty() ? "" : "; "} + "the controller's view";
  else
    chart.remark += std::string{chart.remark.empty() ? "" : "; "} + "thin bar: the controller's view";
  plots.push_back({"availability", lay_out(chart)});
}

}  // namespace kafkasim::sim
