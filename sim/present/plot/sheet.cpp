#include "sim/present/plot/sheet.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

namespace kafkasim::sim {
namespace {

// A slide in lines of its text (plots/style.gp: 1280 by 720 points, text of 20).
constexpr double kWidth = 1280.0 / 20, kHeight = 720.0 / 20;
// The same, in lines.
constexpr double kHeading = 2.6, kTitle = 1.5, kLabelRow = 1.12, kAboveLabels = 0.5, kPanelGap = 1.0;
constexpr double kTicks = 1.7, kAxisName = 1.4, kLegendRow = 1.7, kFoot = 0.4;
constexpr double kLowestPanel = 6;
constexpr double kSmall = 0.85;  // marks and remarks
constexpr int kLabelRows = 5;
// Names of the user's, in ems: the curves need the room.
constexpr double kLongestRow = 15, kLongestEntry = 27;
constexpr double kBold = 1.12;       // as wide as plain text
constexpr double kBelowPanel = 2.5;  // from a panel to the middle of its axis' name

struct Spot {
  double bottom = 0, top = 0;  // of the panel, lines from the bottom of the picture
  MarkLabels labels;
};

// Marks that stand where those of the panel above do need no labels of their own.
bool same_marks(const std::vector<Mark>& a, const std::vector<Mark>& b, double last) {
  return std::equal(a.begin(), a.end(), b.begin(), b.end(), [last](const Mark& one, const Mark& other) {
    return one.label == other.label && std::abs(one.begin - other.begin) < last / 200;
  });
}

// Where the legend's entries stand below the panels: row from the top, and left edge.
struct LegendSpot {
  double row = 0, left = 0;
};

std::vector<LegendSpot> place_legend(const Chart& chart, double left, double right) {
  constexpr double kKey = 2.6, kApart = 1.6;  // the piece of curve before a text; between two entries
  std::vector<LegendSpot> spots;
  LegendSpot next{0, left};
  for (const LegendEntry& entry : chart.legend) {
    const double width = kKey + text_width(shortened(entry.text, kLongestEntry));
    if (next.left > left && next.left + width > right) next = {next.row + 1, left};
    spots.push_back(next);
    next.left += width + kApart;
  }
  return spots;
}

// Texts beside a picture have one line, and are never empty.
std::string one_line(std::string text) {
  std::replace(text.begin(), text.end(), '\n', ' ');
  return text.empty() ? " " : text;
}

void add_ticks(std::string& rows, const std::vector<Tick>& ticks, double panel) {
  Columns columns;
  for (const Tick& tick : ticks) {
    // gnuplot takes labels of ticks for formats.
    std::string label;
    for (const char c : shortened(tick.label, kLongestRow)) label += c == '%' ? std::string{"%%"} : std::string{c};
    columns.number(panel).number(tick.at).text(label).end_row();
  }
  rows += columns.str();
}

// Data sets must not be empty: each gets something that lies left of the panel.
double outside(const Chart& chart) { return chart.x.logarithmic ? chart.x.low / 4 : chart.x.low - chart.x.high; }

void add_curves(const Panel& panel, const Chart& chart, Columns& curves, Columns& points) {
  const std::vector<Curve> none{{1, 1, {{outside(chart), chart.y.low}}}};
  for (const Curve& curve : panel.curves.empty() ? none : panel.curves) {
    curves.number(curve.kind).number(curve.colour).end_row();
    for (const Curve::Point& point : curve.points) points.number(point.x).number(point.y).end_row();
    points.end_set();
  }
}

void add_sets(const Panel& panel, double away, Sheet& sheet) {
  Columns bands, lines, bars, boxes;
  bands.number(away).number(away).end_row();
  lines.number(away).end_row();
  bars.number(away).number(1).number(1).number(1).end_row();
  boxes.number(away).number(away).number(1).number(1).number(1).end_row();
  for (const Mark& mark : panel.marks) {
    if (mark.fault) bands.number(mark.begin).number(mark.end).end_row();
    lines.number(mark.begin).end_row();
  }
  for (const Bar& bar : panel.bars) bars.number(bar.x).number(bar.from).number(bar.to).number(bar.colour).end_row();
  for (const Box& box : panel.boxes)
    boxes.number(box.left).number(box.right).number(box.bottom).number(box.top).number(box.colour).end_row();
  const std::pair<const char*, Columns*> sets[] = {
      {"bands", &bands}, {"lines", &lines}, {"bars", &bars}, {"boxes", &boxes}};
  for (const auto& [name, columns] : sets) {
    columns->end_set();
    sheet[name] += columns->str();
  }
}

}  // namespace

Sheet lay_out(const Chart& chart) {
  // Widths first: names on the left, then the room for labels.
  double names = 0;
  for (const Tick& tick : chart.y.ticks) names = std::max(names, text_width(tick.label));
  for (const Panel& panel : chart.panels)
    for (const Tick& row : panel.rows) names = std::max(names, text_width(shortened(row.label, kLongestRow)));
  const double left = names + (chart.vertical.empty() ? 1.5 : 3), right = kWidth - 2.5;

  const std::vector<LegendSpot> entries = place_legend(chart, left, right);
  const double legend_height = entries.empty() ? 0 : kLegendRow * (entries.back().row + 1);

  std::vector<Spot> places;
  double fixed = kHeading + kTicks + kAxisName + legend_height + kFoot;
  std::size_t open = 0;  // panels that share what is left
  std::size_t without = 0;
  for (const Panel& panel : chart.panels) {
    Spot place;
    const bool repeated = !places.empty() && same_marks(panel.marks, (&panel - 1)->marks, chart.x.high);
    if (!repeated) place.labels = place_labels(panel.marks, chart.x.high, (right - left) / kSmall, kLabelRows);
    without += place.labels.without;
    fixed += (panel.title.empty() ? 0 : kTitle) + panel.height + (places.empty() ? 0 : kPanelGap) +
             (place.labels.rows > 0 ? place.labels.rows * kLabelRow + kAboveLabels : 0);
    open += panel.height == 0 ? 1 : 0;
    places.push_back(std::move(place));
  }
  std::string remark = chart.remark;
  if (without > 0)
    remark += (remark.empty() ? "" : "; ") + std::to_string(without) + (without == 1 ? " mark has" : " marks have") +
              " no room for a label";
  remark = fitted(remark, (right - left) / kSmall);
  // Beside the name of the axis, which stands in the middle, or below it.
  const bool beside = kSmall * (text_width(remark) + text_width(chart.horizontal) / 2) + 1 <= (right - left) / 2;
  if (!beside) fixed += kAxisName;
  const double height = open == 0 ? fixed : std::max(kHeight, fixed + kLowestPanel * static_cast<double>(open));

  Sheet sheet;
  Columns panels, points, labels, words, legend, texts, curves;
  double at = height - kHeading;
  std::size_t first = 1;
  words.number(0).number(0).number(0).text("nowhere").end_row();
  labels.number(0).number(0).number(0).number(0).number(0).text("nowhere").end_row();
  for (std::size_t p = 0; p < places.size(); ++p) {
    const Panel& panel = chart.panels[p];
    Spot& place = places[p];
    const auto number = static_cast<double>(p + 1);
    if (p > 0) at -= kPanelGap;
    const double title = at - kTitle / 2;
    if (!panel.title.empty()) at -= kTitle;
    if (place.labels.rows > 0) at -= place.labels.rows * kLabelRow + kAboveLabels;
    place.top = at;
    place.bottom = at -= panel.height > 0 ? panel.height : (height - fixed) / static_cast<double>(open);
    const std::size_t last = first + std::max<std::size_t>(panel.curves.size(), 1) - 1;
    const bool own_axis = !panel.rows.empty();
    panels.number(place.bottom / height).number(place.top / height).number(title / height);
    panels.number(own_axis ? panel.height : chart.y.low).number(own_axis ? 0 : chart.y.high);
    panels.number(static_cast<double>(first)).number(static_cast<double>(last));
    panels.text(one_line(shortened(panel.title, (right - left) / kBold))).end_row();
    first = last + 1;
    add_ticks(sheet["rows"], own_axis ? panel.rows : chart.y.ticks, number);
    add_curves(panel, chart, curves, points);
    add_sets(panel, outside(chart), sheet);
    for (const Word& word : panel.words) words.number(number).number(word.x).number(word.y).text(word.text).end_row();
    for (const MarkLabel& label : place.labels.labels) {
      const double y = place.top + 0.3 + kLabelRow * (label.row + 0.5);
      labels.number(number).number((left + label.at * (right - left)) / kWidth).number(y / height);
      labels.number(place.top / height).number(label.left ? 1 : 0).text(label.text).end_row();
    }
  }
  legend.number(1).number(1).number(-1).number(-1).text("nowhere").end_row();
  for (std::size_t i = 0; i < entries.size(); ++i) {
    const LegendEntry& entry = chart.legend[i];
    const double y = kFoot + legend_height - kLegendRow * (entries[i].row + 0.5);
    legend.number(entry.kind).number(entry.colour).number(entries[i].left / kWidth).number(y / height);
    legend.text(shortened(entry.text, kLongestEntry)).end_row();
  }
  for (const std::string& text : {fitted(chart.heading, (kWidth - 4) / 1.1), chart.horizontal, chart.vertical, remark})
    texts.text(one_line(text)).end_row();
  add_ticks(sheet["ticks"], chart.x.ticks, 0);
  Columns sizes;
  sizes.number(height / kHeight).number(left / kWidth).number(right / kWidth).number(chart.x.low);
  sizes.number(chart.x.high).number(chart.x.logarithmic ? 1 : 0).number(chart.y.logarithmic ? 1 : 0);
  sizes.number(kBelowPanel + (beside ? 0 : kAxisName)).end_row();
  sheet.insert({{"sizes", sizes.str()},
                {"texts", texts.str()},
                {"panels", panels.str()},
                {"curves", curves.str()},
                {"points", points.str()},
                {"words", words.str()},
                {"labels", labels.str()},
                {"legend", legend.str()}});
  return sheet;
}

}  // namespace kafkasim::sim
