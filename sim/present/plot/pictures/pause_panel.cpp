#include "sim/present/plot/pictures/pause_panel.hpp"

#include <algorithm>
#include <cmath>

#include "core/base/stable_order.hpp"

namespace kafkasim::sim {
namespace pause_panel {
namespace {

constexpr double kLowestLabel = 0.88;                               // lines
constexpr double kNarrowest = 0.17, kPad = 0.35, kLongestName = 9;  // ems

struct Period {
  double begin = 0, end = 0;
  std::string text, wait;
};

// A change of the owner has no end. Rows that an edit has damaged are left out.
std::vector<Period> periods_of(const JsonValue& table) {
  std::vector<Period> periods;
  for (const JsonValue& row : table.elements())
    if (const std::vector<JsonValue> of = row.elements(); of.size() == 2 && number_of(of[0]) >= 0)
      periods.push_back({number_of(of[0]), HUGE_VAL, of[1].string(), ""});
    else if (of.size() == 4 && number_of(of[0]) <= number_of(of[1]))
      periods.push_back({number_of(of[0]), number_of(of[1]), of[2].string(), of[3].string()});
  return periods;
}

class RowDrawing {
 public:
  RowDrawing(PanelScale scale, double top, double height, Panel& panel)
      : x_{scale.x}, em_{scale.em}, y_{top + height / 2}, height_{height}, panel_{panel} {}

  void draw(const JsonValue& row, double end) {
    const std::vector<Period> owners = periods_of(row["owners"]);
    add_box({owners.empty() ? 0 : owners.front().begin, x_.high, "", ""}, Hue::consumed);
    std::vector<Period> covered;
    for (const char* kind : {"busy", "pauses"})
      for (Period period : periods_of(row[kind])) {
        if (period.end >= end - 1e-3) period.end = x_.high;  // another run can go on for longer
        add_box(period, kind[0] == 'b' ? Hue::owner_busy : Hue::pause);
        covered.push_back(period);
      }
    stable_order(covered, [](const Period& a, const Period& b) { return a.begin < b.begin; });
    if (!owners.empty()) add_owners(owners, covered, x_.high);
  }

  void add_name(const std::string& name) {
    const std::string text = elide_middle(name, kLongestName);
    add_label(x_.low - (text_width(text) + 0.6) * em_, text, Palette::dark_grey);
  }

 private:
  void add_label(double left, const std::string& text, int colour) {
    if (height_ >= kLowestLabel) panel_.labels.push_back({left, y_, text, colour});
  }

  // Each pause is visible, however short it is.
  void add_box(const Period& period, int colour) {
    if (period.end < x_.low || period.begin > x_.high) return;
    const double left = std::clamp(period.begin, x_.low, x_.high - kNarrowest * em_),
                 right = std::clamp(period.end, left + kNarrowest * em_, std::max(x_.high, left + kNarrowest * em_));
    const double half = height_ / 2 - (height_ > 0.3 ? 0.07 : 0);
    panel_.boxes.push_back({left, right, y_ + half, y_ - half, colour});
    if (period.text.empty()) return;
    for (const std::string& text : {period.text + (period.wait.empty() ? "" : ", " + period.wait), period.text})
      if ((text_width(text) + kPad) * em_ <= right - left)
        return add_label((left + right - text_width(text) * em_) / 2, text, text_colour_on(colour));
  }

  // An owner is named in its first stretch without a pause that has space for the name.
  void add_owners(const std::vector<Period>& owners, const std::vector<Period>& covered, double end) {
    std::string named;
    std::size_t next = 0;
    for (std::size_t i = 0; i < owners.size(); ++i) {
      const double until = std::min(end, i + 1 < owners.size() ? owners[i + 1].begin : end);
      const double length = (text_width(owners[i].text) + 1.5 * kPad) * em_;
      double left = std::max(owners[i].begin, x_.low);
      for (; next < covered.size() && covered[next].begin < std::min(left + length, until); ++next)
        left = std::max({left, covered[next].end, covered[next].begin + kNarrowest * em_});
      next -= next > 0 && covered[next - 1].end > until ? 1 : 0;  // it also covers the start of the next owner
      if (left + length > until || owners[i].text == named) continue;
      add_label(left + kPad * em_, owners[i].text, named.empty() ? Palette::dark_grey : Palette::black);
      named = owners[i].text;
    }
  }

  const Axis& x_;
  double em_, y_, height_;
  Panel& panel_;
};

double weight_of(const JsonValue& row) { return std::fmax(1, number_of(row["partitions"])); }

}  // namespace
}  // namespace pause_panel

std::vector<JsonValue> pause_charts(const RunData& run, const SlideOptions& options) {
  std::vector<JsonValue> charts = run.pictures["pauses"].elements();
  std::erase_if(charts, [&](const JsonValue& chart) {
    const std::string group = chart["group"].string();
    return !options.includes_instance_of(group) || std::ranges::contains(run.other_clients, group);
  });
  return charts;
}

double pause_name_width(const JsonValue& chart) {
  double width = 0;
  for (const JsonValue& row : chart["rows"].elements()) width = std::max(width, text_width(row["name"].string()));
  return std::min(width, pause_panel::kLongestName);
}

void draw_pause_rows(const JsonValue& chart, PanelScale scale, double end, bool with_names, Panel& panel,
                     std::vector<LegendEntry>& legend) {
  using namespace pause_panel;
  const std::vector<JsonValue> rows = chart["rows"].elements();
  double total = 0, top = 0;
  for (const JsonValue& row : rows) total += weight_of(row);
  for (const JsonValue& row : rows) {
    const double height = panel.height * weight_of(row) / total;
    RowDrawing drawing{scale, top, height, panel};
    drawing.draw(row, end);
    if (with_names) drawing.add_name(row["name"].string());
    top += height;
  }
  const bool has_owners = panel.height >= kLowestLabel * static_cast<double>(rows.size()) && !panel.labels.empty();
  add_once({Stroke::square, Hue::consumed, has_owners ? "assigned to member C1, C2, ..." : "assigned to a member"},
           legend);
  add_once({Stroke::square, Hue::pause, "paused"}, legend);
  for (const Box& box : panel.boxes)
    if (box.colour == Hue::owner_busy)
      add_once({Stroke::square, Hue::owner_busy, "its owner is in a rebalance listener"}, legend);
}

}  // namespace kafkasim::sim
