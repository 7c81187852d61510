#include "sim/present/plot/layout.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

namespace kafkasim::sim {
namespace {

// The size of a plot in lines of text. plots/style.gp sets 1280 by 720 points and a font of 20 points.
constexpr double kWidth = 1280.0 / 20, kHeight = 720.0 / 20;
// The heights of the parts, in lines of text.
constexpr double kHeading = 2.6, kTitle = 1.5, kLabelRow = 1.12, kAboveLabels = 0.5, kPanelGap = 1.0;
constexpr double kTicks = 1.7, kAxisName = 1.4, kLegendRow = 1.7, kFoot = 0.4;
constexpr double kMinPanelHeight = 6;
constexpr double kSmall = 0.85;  // relative font size of marks and remarks
constexpr int kLabelRows = 5;
// Limits in ems for names from the scenario, which leave enough space for the curves.
constexpr double kMaxRowLabelWidth = 15, kMaxLegendWidth = 27;
constexpr double kBold = 1.12;       // width of bold text relative to plain text
constexpr double kBelowPanel = 2.5;  // from a panel to the middle of its axis label

struct PanelPosition {
  double bottom = 0, top = 0;  // of the panel, in lines from the bottom of the plot
  MarkLabels labels;
};

// A panel needs no labels if its marks match those of the panel above it.
bool same_marks(const std::vector<Mark>& a, const std::vector<Mark>& b, double last) {
  return std::equal(a.begin(), a.end(), b.begin(), b.end(), [last](const Mark& mark, const Mark& other) {
    return mark.label == other.label && std::abs(mark.begin - other.begin) < last / 200;
  });
}

// The position of a legend entry below the panels: its row, counted from the top, and its left edge.
struct LegendPosition {
  double row = 0, left = 0;
};

std::vector<LegendPosition> place_legend(const Chart& chart, double left, double right) {
  constexpr double kKey = 2.6, kEntryGap = 1.6;  // widths of the line sample and of the gap between entries
  std::vector<LegendPosition> positions;
  LegendPosition next{0, left};
  for (const LegendEntry& entry : chart.legend) {
    const double width = kKey + text_width(elide_middle(entry.text, kMaxLegendWidth));
    if (next.left > left && next.left + width > right) next = {next.row + 1, left};
    positions.push_back(next);
    next.left += width + kEntryGap;
  }
  return positions;
}

// Headings and axis labels must have exactly one line and must not be empty.
std::string one_line(std::string text) {
  std::replace(text.begin(), text.end(), '\n', ' ');
  return text.empty() ? " " : text;
}

void add_ticks(std::string& rows, const std::vector<Tick>& ticks, double panel) {
  Columns columns;
  for (const Tick& tick : ticks) {
    // gnuplot interprets tick labels as format strings.
    std::string label;
    for (const char c : elide_middle(tick.label, kMaxRowLabelWidth))
      label += c == '%' ? std::string{"%%"} : std::string{c};
    columns.number(panel).number(tick.at).text(label).end_row();
  }
  rows += columns.str();
}

// gnuplot rejects empty data sets, so each set gets a dummy point at this position left of the panel.
double outside(const Chart& chart) { return chart.x.logarithmic ? chart.x.low / 4 : chart.x.low - chart.x.high; }

void add_curves(const Panel& panel, const Chart& chart, Columns& curves, Columns& points) {
  const std::vector<Curve> none{{1, 1, {{outside(chart), chart.y.low}}}};
  for (const Curve& curve : panel.curves.empty() ? none : panel.curves) {
    curves.number(curve.kind).number(curve.colour).end_row();
    for (const Curve::Point& point : curve.points) points.number(point.x).number(point.y).end_row();
    points.end_set();
  }
}

void add_sets(const Panel& panel, double dummy, DataFiles& data_files) {
  Columns bands, lines, bars, boxes;
  bands.number(dummy).number(dummy).end_row();
  lines.number(dummy).end_row();
  bars.number(dummy).number(1).number(1).number(1).end_row();
  boxes.number(dummy).number(dummy).number(1).number(1).number(1).end_row();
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
    data_files[name] += columns->str();
  }
}

double widest_tick_label(const Chart& chart) {
  double label_width = 0;
  for (const Tick& tick : chart.y.ticks) label_width = std::max(label_width, text_width(tick.label));
  for (const Panel& panel : chart.panels)
    for (const Tick& row : panel.rows)
      label_width = std::max(label_width, text_width(elide_middle(row.label, kMaxRowLabelWidth)));
  return label_width;
}

std::string legend_file(const Chart& chart, const std::vector<LegendPosition>& entries, double legend_height,
                        double height) {
  Columns legend;
  legend.number(1).number(1).number(-1).number(-1).text("nowhere").end_row();
  for (std::size_t i = 0; i < entries.size(); ++i) {
    const LegendEntry& entry = chart.legend[i];
    const double y = kFoot + legend_height - kLegendRow * (entries[i].row + 0.5);
    legend.number(entry.kind).number(entry.colour).number(entries[i].left / kWidth).number(y / height);
    legend.text(elide_middle(entry.text, kMaxLegendWidth)).end_row();
  }
  return legend.str();
}

}  // namespace

DataFiles lay_out(const Chart& chart) {
  // The widths come first: the tick labels on the left determine the width that remains for the panels.
  const double left = widest_tick_label(chart) + (chart.y_label.empty() ? 1.5 : 3), right = kWidth - 2.5;

  const std::vector<LegendPosition> entries = place_legend(chart, left, right);
  const double legend_height = entries.empty() ? 0 : kLegendRow * (entries.back().row + 1);

  std::vector<PanelPosition> positions;
  double fixed = kHeading + kTicks + kAxisName + legend_height + kFoot;
  std::size_t flexible = 0;  // panels that share the remaining height
  std::size_t unlabelled = 0;
  for (const Panel& panel : chart.panels) {
    PanelPosition position;
    const bool repeated = !positions.empty() && same_marks(panel.marks, (&panel - 1)->marks, chart.x.high);
    if (!repeated) position.labels = place_labels(panel.marks, chart.x.high, (right - left) / kSmall, kLabelRows);
    unlabelled += position.labels.unlabelled;
    fixed += (panel.title.empty() ? 0 : kTitle) + panel.height + (positions.empty() ? 0 : kPanelGap) +
             (position.labels.rows > 0 ? position.labels.rows * kLabelRow + kAboveLabels : 0);
    flexible += panel.height == 0 ? 1 : 0;
    positions.push_back(std::move(position));
  }
  std::string remark = chart.remark;
  if (unlabelled > 0)
    remark += (remark.empty() ? "" : "; ") + std::to_string(unlabelled) +
              (unlabelled == 1 ? " mark has" : " marks have") + " no room for a label";
  remark = elide_end(remark, (right - left) / kSmall);
  // The remark goes next to the centred axis label if it fits there, and otherwise below it.
  const bool remark_fits = kSmall * (text_width(remark) + text_width(chart.x_label) / 2) + 1 <= (right - left) / 2;
  if (!remark_fits) fixed += kAxisName;
  const double height =
      flexible == 0 ? fixed : std::max(kHeight, fixed + kMinPanelHeight * static_cast<double>(flexible));

  DataFiles data_files;
  Columns panels, points, labels, words, texts, curves;
  double cursor = height - kHeading;
  std::size_t first = 1;
  words.number(0).number(0).number(0).text("nowhere").end_row();
  labels.number(0).number(0).number(0).number(0).number(0).text("nowhere").end_row();
  for (std::size_t p = 0; p < positions.size(); ++p) {
    const Panel& panel = chart.panels[p];
    PanelPosition& position = positions[p];
    const auto number = static_cast<double>(p + 1);
    if (p > 0) cursor -= kPanelGap;
    const double title = cursor - kTitle / 2;
    if (!panel.title.empty()) cursor -= kTitle;
    if (position.labels.rows > 0) cursor -= position.labels.rows * kLabelRow + kAboveLabels;
    position.top = cursor;
    position.bottom = cursor -= panel.height > 0 ? panel.height : (height - fixed) / static_cast<double>(flexible);
    const std::size_t last = first + std::max<std::size_t>(panel.curves.size(), 1) - 1;
    const bool own_axis = !panel.rows.empty();
    panels.number(position.bottom / height).number(position.top / height).number(title / height);
    panels.number(own_axis ? panel.height : chart.y.low).number(own_axis ? 0 : chart.y.high);
    panels.number(static_cast<double>(first)).number(static_cast<double>(last));
    panels.text(one_line(elide_middle(panel.title, (right - left) / kBold))).end_row();
    first = last + 1;
    add_ticks(data_files["rows"], own_axis ? panel.rows : chart.y.ticks, number);
    add_curves(panel, chart, curves, points);
    add_sets(panel, outside(chart), data_files);
    for (const TextLabel& word : panel.labels)
      words.number(number).number(word.x).number(word.y).text(word.text).end_row();
    for (const MarkLabel& label : position.labels.labels) {
      const double y = position.top + 0.3 + kLabelRow * (label.row + 0.5);
      labels.number(number).number((left + label.at * (right - left)) / kWidth).number(y / height);
      labels.number(position.top / height).number(label.left ? 1 : 0).text(label.text).end_row();
    }
  }
  for (const std::string& text : {elide_end(chart.heading, (kWidth - 4) / 1.1), chart.x_label, chart.y_label, remark})
    texts.text(one_line(text)).end_row();
  add_ticks(data_files["ticks"], chart.x.ticks, 0);
  Columns sizes;
  sizes.number(height / kHeight).number(left / kWidth).number(right / kWidth).number(chart.x.low);
  sizes.number(chart.x.high).number(chart.x.logarithmic ? 1 : 0).number(chart.y.logarithmic ? 1 : 0);
  sizes.number(kBelowPanel + (remark_fits ? 0 : kAxisName)).end_row();
  data_files.insert({{"sizes", sizes.str()},
                     {"texts", texts.str()},
                     {"panels", panels.str()},
                     {"curves", curves.str()},
                     {"points", points.str()},
                     {"words", words.str()},
                     {"labels", labels.str()},
                     {"legend", legend_file(chart, entries, legend_height, height)}});
  return data_files;
}

}  // namespace kafkasim::sim
