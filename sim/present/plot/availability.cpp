// A strip for each partition: whether somebody serves it; below, thin, what the controller believes.
#include <algorithm>
#include <cmath>
#include <map>

#include "sim/present/plot/pictures.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMostStrips = 24;  // in a picture
constexpr double kRow = 1.9;             // lines of text
constexpr double kStripWidth = 80;       // ems of small text in a panel, roughly

struct Stretch {
  double begin = 0, end = 0;
  std::string value;
};

// Equal neighbours as one. A row's value holds from its instant on: nothing is drawn before its cause.
std::vector<Stretch> stretches(const Csv& series, std::size_t column) {
  std::vector<Stretch> all;
  for (std::size_t row = 0; row < series.rows.size(); ++row) {
    const double at = series.number(row, 0);
    const std::string& value = series.text(row, column);
    if (!all.empty()) all.back().end = at;
    if (all.empty() || all.back().value != value) all.push_back({all.empty() ? 0 : at, at, value});
  }
  return all;
}

int hue_of_state(const std::string& state) {
  return state == "3" ? Hue::green : state == "2" ? Hue::yellow : state == "1" ? Hue::orange : Hue::vermilion;
}

void add_strip(const std::vector<Stretch>& states, double top, double bottom, std::vector<Box>& boxes) {
  for (const Stretch& span : states)
    if (!span.value.empty()) boxes.push_back({span.begin, span.end, bottom, top, hue_of_state(span.value)});
}

// Who leads, where there is room to say it.
void add_leaders(const Csv& series, const std::string& name, double last, double y, std::vector<Word>& words) {
  const std::size_t leader = series.column(name + " leader"), serving = series.column(name + " serving");
  Csv said{{"", ""}, {}};
  std::map<std::string, std::string> short_labels;  // by full label
  for (std::size_t row = 0; row < series.rows.size(); ++row) {
    const std::string& id = series.text(row, leader);
    const bool dead = serving != std::string::npos && series.text(row, serving) == "0";
    const std::string label = id.empty() ? "no leader" : "leader " + id;
    said.rows.push_back({series.text(row, 0), label + (dead && !id.empty() ? " unavailable" : "")});
    short_labels[said.rows.back()[1]] = label;
  }
  for (const Stretch& span : stretches(said, 1)) {
    const double room = (span.end - span.begin) / last * kStripWidth - 1;
    for (const std::string& text : {span.value, short_labels.at(span.value)})
      if (text_width(text) <= room) {
        words.push_back({span.begin + last / kStripWidth / 2, y, text});
        break;
      }
  }
}

// Those with most to tell, in the order of the file.
std::vector<std::string> strips(const Csv& series, std::size_t most, std::size_t& all) {
  constexpr std::string_view kEnding = " state";
  std::vector<std::string> quiet, eventful;
  for (std::size_t i = 0; i < series.names.size(); ++i)
    if (const std::string& column = series.names[i]; column.ends_with(kEnding))
      (stretches(series, i).size() > 1 ? eventful : quiet).push_back(column.substr(0, column.size() - kEnding.size()));
  all = quiet.size() + eventful.size();
  eventful.resize(std::min(eventful.size(), most));
  quiet.resize(std::min(quiet.size(), most - eventful.size()));
  std::vector<std::string> names;
  for (const std::string& column : series.names)
    for (const auto* some : {&eventful, &quiet})
      for (const std::string& name : *some)
        if (column == name + std::string{kEnding}) names.push_back(name);
  return names;
}

}  // namespace

void add_availability(const std::vector<RunData>& runs, std::vector<Picture>& pictures) {
  Chart chart = over_time(runs);
  bool any = false, believed_only = false;
  for (std::size_t r = 0; r < runs.size(); ++r) {
    const Csv& series = runs[r].availability;
    std::size_t all = 0;
    const std::vector<std::string> names = strips(series, std::max<std::size_t>(1, kMostStrips / runs.size()), all);
    if (names.size() < all)
      chart.remark = std::to_string(names.size()) + " of " + std::to_string(all) +
                     " partitions, preferring those that changed state";
    Panel& panel = chart.panels[r];
    panel.height = kRow * static_cast<double>(std::max<std::size_t>(names.size(), 1));
    for (std::size_t i = 0; i < names.size(); ++i) {
      const double top = kRow * static_cast<double>(i);
      const std::size_t truth = series.column(names[i] + " serving"), belief = series.column(names[i] + " state");
      const bool known = truth != std::string::npos;
      believed_only = believed_only || !known;
      add_strip(stretches(series, known ? truth : belief), top + 0.2, top + 1.3, panel.boxes);
      if (known) add_strip(stretches(series, belief), top + 1.4, top + 1.65, panel.boxes);
      add_leaders(series, names[i], chart.x.high, top + 0.75, panel.words);
      panel.rows.push_back({top + 0.85, names[i]});
      any = true;
    }
  }
  if (!any) return;
  chart.legend = {{1, Hue::green, "all replicas in sync"},
                  {1, Hue::yellow, "under-replicated"},
                  {1, Hue::orange, "below min.insync.replicas"},
                  {1, Hue::vermilion, "unavailable"}};
  if (believed_only)
    chart.remark += std::string{chart.remark.empty() ? "" : "; "} + "the controller's view";
  else
    chart.remark += std::string{chart.remark.empty() ? "" : "; "} + "thin bar: the controller's view";
  pictures.push_back({"availability", lay_out(chart)});
}

}  // namespace kafkasim::sim
