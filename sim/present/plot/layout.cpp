#include "sim/present/plot/layout.hpp"

#include <algorithm>
#include <cmath>
#include <span>
#include <sstream>
#include <utility>

#include "sim/present/plot/columns.hpp"

namespace kafkasim::sim {
namespace {

// The size of a slide in lines of text at zoom 1. plots/style.gp sets 1280 by 720 points and a font of 20 points.
constexpr double kWidth = 1280.0 / 20, kHeight = 720.0 / 20;
// The heights of the parts, in lines of text.
constexpr double kHeading = 2.6, kTitle = 1.5, kNote = 1.3, kPanelGap = 0.9, kTicks = 1.9, kAxisName = 1.4;
constexpr double kLegendRow = 1.4, kFoot = 0.4, kStripGap = 0.3;
constexpr double kSmall = 0.85, kBold = 1.15, kLarge = 1.15 * kBold;  // widths of text relative to the plain font
// Limits in ems for names from the scenario, which leave enough space for the curves.
constexpr double kMaxRowLabelWidth = 15, kMaxLegendWidth = 27;
constexpr double kColumnGap = 2.6, kMargin = 1, kEntryGap = 1.1, kCaptionGap = 1.5, kWideMargin = 7;  // ems

enum class TextStyle { heading = 1, title, note, axis_name, remark, vertical, caption };

// The horizontal geometry of a chart, in ems.
struct Widths {
  double picture = 0, left = 0, panel = 0, gap = kColumnGap;

  explicit Widths(const Slide& chart) : picture{kWidth / chart.zoom} {
    bool named = !chart.y_label.empty();
    for (const Panel& cell : chart.panels) {
      for (const Tick& tick : !cell.rows.empty() ? cell.rows : cell.y ? cell.y->ticks : chart.y.ticks) {
        // The labels of a panel without a frame may extend above the name of the vertical axis.
        const double label = std::min(text_width(tick.label), kMaxRowLabelWidth);
        left = std::max(left, cell.framed ? label : label - 1.5);
      }
      named = named || !cell.y_label.empty() || !cell.framed;
    }
    left = std::max(chart.left, left + (named ? 3 : 1.5));
    if (chart.has_own_axes) gap = left + 1;
    const auto columns = static_cast<double>(chart.columns);
    panel = (right() - left - gap * (columns - 1)) / columns;
  }
  double right() const { return picture - 2.5; }
  double left_of(std::size_t column) const { return left + (panel + gap) * static_cast<double>(column); }
};

double slide_lines(const Slide& chart) { return kHeight * chart.shape / chart.zoom; }

// Headings and labels must have exactly one line and must not be empty.
std::string one_line(std::string text) {
  std::ranges::replace(text, '\n', ' ');
  return text.empty() ? " " : text;
}

// gnuplot rejects empty data sets, so each set gets a dummy point at this position left of the panel.
double outside(const Axis& x) { return x.logarithmic ? x.low / 4 : x.low - (x.high - x.low); }

void add_sets(const Panel& panel, double dummy, DataFiles& data_files) {
  Columns bars, boxes;
  bars.number(dummy).number(1).number(1).number(1).end_row();
  boxes.number(dummy).number(dummy).number(1).number(1).number(1).end_row();
  for (const Bar& bar : panel.bars) bars.number(bar.x).number(bar.from).number(bar.to).number(bar.colour).end_row();
  for (const Box& box : panel.boxes)
    boxes.number(box.left).number(box.right).number(box.bottom).number(box.top).number(box.colour).end_row();
  for (const auto& [name, columns] : {std::pair{"bars", &bars}, {"boxes", &boxes}}) {
    columns->end_set();
    data_files[name] += columns->str();
  }
}

// Returns the ticks with every n-th label, so that the labels do not touch on an axis of `length` ems.
std::vector<Tick> thinned(const Axis& axis, double length, bool horizontal) {
  const auto position = [&](double at) {
    return length * (axis.logarithmic ? std::log(at / axis.low) / std::log(axis.high / axis.low)
                                      : (at - axis.low) / (axis.high - axis.low));
  };
  std::vector<Tick> ticks = axis.ticks;
  const auto fits = [&](std::size_t stride) {
    for (std::size_t i = stride; i < ticks.size(); i += stride) {
      const double min_distance =
          horizontal ? (text_width(ticks[i].label) + text_width(ticks[i - stride].label)) / 2 + 1.1 : 1.15;
      if (std::abs(position(ticks[i].at) - position(ticks[i - stride].at)) < min_distance) return false;
    }
    return true;
  };
  std::size_t stride = 1;
  while (!fits(stride)) ++stride;
  const bool has_choice = std::ranges::any_of(ticks, [](const Tick& tick) { return tick.keeps_label; });
  for (std::size_t i = 0; i < ticks.size(); ++i)
    if (has_choice ? stride > 1 && !ticks[i].keeps_label : i % stride != 0) ticks[i].label.clear();
  return ticks;
}

// Places the parts of a chart from top to bottom. `height` is that of the picture in lines. The growing rows are
// `growth` times as high as their minimum. A first pass with any height yields used() and growing().
class Placement {
 public:
  Placement(const Slide& chart, double height, double growth)
      : chart_{chart}, widths_{chart}, height_{height}, growth_{growth} {
    // Each file starts with a dummy row, because gnuplot rejects empty files.
    words_.number(0).number(0).number(0).text("none").number(1).number(0).end_row();
    ticks_.number(0).number(0).number(0).text("none").end_row();
    legend_.number(1).number(1).number(-1).number(-1).text("none").number(0).end_row();
    const double max_width = widths_.picture - 2 * kMargin;
    const double left = std::max(
        kMargin, std::min(chart.left > kWideMargin ? 0 : widths_.left, max_width - kLarge * text_width(chart.heading)));
    // A long heading has a second line.
    std::string heading = chart.heading;
    const std::size_t blank = heading.find(' ', heading.size() / 2);
    if (text_width(heading) > max_width / kLarge && blank != std::string::npos) {
      line(TextStyle::heading, left, kHeading, elide_end(heading.substr(0, blank), max_width / kLarge));
      heading.erase(0, blank + 1);
      used_ -= kHeading - kTitle;
    }
    line(TextStyle::heading, left, kHeading, elide_end(heading, max_width / kLarge));
    const double heading_end = left + kLarge * text_width(heading);
    const bool is_beside = chart.captions.empty() || heading_end + 2 + captions_width() <= widths_.right();
    if (is_beside) add_captions(widths_.right() - captions_width(), used_ - kHeading / 2);
    if (!chart.subheading.empty() || !is_beside) used_ -= 0.5;
    std::istringstream subheading{chart.subheading};
    for (std::string sentence; std::getline(subheading, sentence);)
      for (const std::string& words : wrapped_items({sentence}, widths_.picture - left - kMargin))
        line(TextStyle::note, left, kNote, words);
    if (!is_beside) used_ = add_captions(left, used_ + kNote / 2) + kNote / 2;
    const double top = used_;
    const std::span<const Panel> panels{chart.panels};
    for (std::size_t i = 0; i < panels.size(); i += chart.columns) {
      const std::size_t end = std::min(i + chart.columns, panels.size());
      // The labels of the shared horizontal axis go below the last row of a block that uses it.
      const bool lowest = end == panels.size() || panels[end].x.has_value() || !panels[end].header.empty();
      add_row(panels.subspan(i, end - i), lowest);
      if (lowest && end < panels.size() && panels[i].framed) used_ += kFoot;
    }
    text(TextStyle::vertical, kMargin, (top + used_ - kTicks) / 2, chart.y_label);
    add_remark();
    if (!chart.legend.empty()) used_ += kFoot;
    add_legend(chart.legend, widths_.left);
    used_ += kFoot;
  }

  double used() const { return used_; }
  double growing() const { return growing_; }  // the lines of the rows with a frame, before their growth

  DataFiles files() {
    Columns sizes;
    sizes.number(height_ * chart_.zoom / kHeight).number(chart_.zoom).number(chart_.scale).end_row();
    files_.insert({{"sizes", sizes.str()},
                   {"texts", texts_.str()},
                   {"panels", panels_.str()},
                   {"curves", curves_.str()},
                   {"points", points_.str()},
                   {"areas", areas_.str()},
                   {"corners", corners_.str()},
                   {"words", words_.str()},
                   {"ticks", ticks_.str()},
                   {"legend", legend_.str()}});
    return std::move(files_);
  }

 private:
  double screen_y(double from_top) const { return 1 - from_top / height_; }

  void text(TextStyle style, double x, double from_top, const std::string& content, int colour = Palette::black) {
    texts_.number(static_cast<int>(style)).number(x / widths_.picture).number(screen_y(from_top));
    texts_.text(one_line(content)).number(colour).end_row();
  }

  void line(TextStyle style, double x, double lines, const std::string& content) {
    text(style, x, used_ + lines / 2, content);
    used_ += lines;
  }

  static double caption_width(const Caption& caption) { return kSmall * kBold * text_width(caption.text); }

  double captions_width() const {
    double width = -kCaptionGap;
    for (const Caption& caption : chart_.captions) width += caption_width(caption) + kCaptionGap;
    return width;
  }

  // Returns the height of the last line.
  double add_captions(double left, double from_top) {
    const double room = widths_.picture - kMargin - left;
    double x = left;
    for (const Caption& caption : chart_.captions)
      for (const std::string& words : wrapped_items({caption.text}, room / (kSmall * kBold))) {
        if (x > left && x - left + caption_width({words}) > room) {
          x = left;
          from_top += kNote;
        }
        text(TextStyle::caption, x, from_top, words, caption.colour);
        x += caption_width({words}) + kCaptionGap;
      }
    return from_top;
  }

  static double key_width(const LegendEntry& entry) { return entry.kind == Stroke::square ? 1.3 : 2.2; }
  static double entry_width(const LegendEntry& entry) {
    return key_width(entry) + kSmall * std::min(text_width(entry.text), kMaxLegendWidth) + kEntryGap;
  }

  void add_legend(const std::vector<LegendEntry>& entries, double left) {
    double x = left;
    for (const LegendEntry& entry : entries) {
      if (x > left && x + entry_width(entry) > widths_.picture) {
        x = left;
        used_ += kLegendRow;
      }
      legend_.number(entry.kind).number(entry.colour).number(x / widths_.picture);
      legend_.number(screen_y(used_ + kLegendRow / 2)).text(one_line(elide_middle(entry.text, kMaxLegendWidth)));
      legend_.number(key_width(entry)).end_row();
      x += entry_width(entry);
    }
    if (!entries.empty()) used_ += kLegendRow;
  }

  void add_caption(const Panel& first) {
    if (first.caption.empty()) return;
    used_ += 0.2;
    line(TextStyle::title, widths_.left, kLegendRow,
         elide_end(first.caption, (widths_.picture - widths_.left) / kBold));
    double start = widths_.right() + kEntryGap;
    for (const LegendEntry& entry : first.legend) start -= entry_width(entry);
    const bool is_beside = start > widths_.left + kBold * text_width(first.caption) + 1;
    if (is_beside && !first.legend.empty()) used_ -= kLegendRow;
    add_legend(first.legend, is_beside ? start : widths_.left);
  }

  // The remark goes next to the centred axis name if it fits there, and otherwise below it.
  void add_remark() {
    if (chart_.remark.empty()) return;
    const double max_width = widths_.right() - widths_.left;
    if (named_axis_ && kSmall * (text_width(chart_.remark) + text_width(chart_.x_label) / 2) + 1 <= max_width / 2)
      used_ -= kAxisName;
    line(TextStyle::remark, widths_.right(), kAxisName, elide_end(chart_.remark, max_width / kSmall));
  }

  void add_row_texts(std::span<const Panel> row) {
    double lines = 0;
    for (std::size_t column = 0; column < row.size(); ++column) {
      const double x = widths_.left_of(column), max_width = widths_.panel + widths_.gap - 0.5;
      double offset = 0;
      for (const bool header : {true, false}) {
        const std::string& title = header ? row[column].header : row[column].title;
        if (title.empty()) continue;
        text(TextStyle::title, x, used_ + offset + kTitle / 2, elide_middle(title, max_width / kBold),
             row[column].title_colour);
        offset += kTitle;
      }
      for (const std::string& note : row[column].notes) {
        text(TextStyle::note, x, used_ + offset + kNote / 2, elide_end(note, max_width));
        offset += kNote;
      }
      lines = std::max(lines, offset);
    }
    used_ += lines + 0.2;
  }

  void add_row(std::span<const Panel> row, bool lowest) {
    const Panel& first = row.front();
    add_caption(first);
    if (first.attached)
      used_ -= kStripGap;
    else
      add_row_texts(row);
    const double least = first.height > 0 ? first.height : kLeastPanelHeight;
    const double lines = first.framed ? least * growth_ : least;
    if (first.framed) growing_ += least;
    const bool labelled = first.framed && (lowest || first.x);
    for (std::size_t column = 0; column < row.size(); ++column) add_panel(row[column], column, lines, labelled);
    text(TextStyle::vertical, kMargin + 0.4, used_ + lines / 2, first.y_label);
    used_ += lines + (labelled ? kTicks : first.framed ? kPanelGap : kStripGap);
    const std::string& axis_name = first.x_label.empty() ? chart_.x_label : first.x_label;
    named_axis_ = labelled && !axis_name.empty();
    if (named_axis_) line(TextStyle::axis_name, (widths_.left + widths_.right()) / 2, kAxisName, axis_name);
  }

  void add_ticks(int axis, const std::vector<Tick>& ticks, bool labelled) {
    for (const Tick& tick : ticks) {
      // gnuplot interprets tick labels as format strings.
      std::string label;
      for (const char c : labelled ? elide_middle(tick.label, kMaxRowLabelWidth) : "")
        label += c == '%' ? std::string{"%%"} : std::string{c};
      ticks_.number(panel_count_).number(axis).number(tick.at).text(one_line(label)).end_row();
    }
  }

  void add_area(const Area& area) {
    ++area_count_;
    areas_.number(area.colour).number(area.translucent ? 0.22 : 1).end_row();
    for (const Curve::Point& corner : area.corners) corners_.number(corner.x).number(corner.y).end_row();
    corners_.end_set();
  }

  // The position at which the label ends within the picture. `left` is the left edge of its panel.
  double inside_picture(const TextLabel& label, const Axis& x, double left) const {
    using enum TextLabel::Style;
    if (x.logarithmic) return label.x;
    const double em = (x.high - x.low) / widths_.panel;
    const double length = text_width(label.text) * (label.style == large  ? kBold
                                                    : label.style == bold ? kSmall * kBold
                                                                          : kSmall);
    return std::min(label.x, x.low + (widths_.picture - kMargin / 2 - left - length) * em);
  }

  void add_panel(const Panel& panel, std::size_t column, double lines, bool labelled) {
    ++panel_count_;
    const Axis& x = panel.x ? *panel.x : chart_.x;
    const Axis y = !panel.rows.empty() ? Axis{panel.height, 0, false, panel.rows} : panel.y.value_or(chart_.y);
    std::vector<Curve> curves = panel.guides;
    curves.append_range(panel.curves);
    if (curves.empty()) curves.push_back({1, 1, {{outside(x), y.low}}});
    const double left = widths_.left_of(column);
    panels_.number(screen_y(used_ + lines)).number(screen_y(used_));
    panels_.number(left / widths_.picture).number((left + widths_.panel) / widths_.picture);
    for (const Axis* axis : {&x, &y}) panels_.number(axis->low).number(axis->high).number(axis->logarithmic ? 1 : 0);
    panels_.number(curve_count_ + 1);
    curve_count_ += static_cast<double>(curves.size());
    panels_.number(curve_count_).number(panel.framed ? 1 : 0).number(area_count_ + 1);
    add_area({1, {{x.low, y.low}, {x.low, y.low}, {x.low, y.low}}});  // gnuplot needs at least one
    for (const Area& area : panel.areas) add_area(area);
    panels_.number(area_count_).end_row();
    if (panel.framed) add_ticks(1, thinned(x, widths_.panel, true), labelled);
    add_ticks(2, thinned(y, lines, false), column == 0 || chart_.has_own_axes);
    for (const Curve& curve : curves) {
      curves_.number(curve.kind).number(curve.colour).end_row();
      for (const Curve::Point& point : curve.points) points_.number(point.x).number(point.y).end_row();
      points_.end_set();
    }
    add_sets(panel, outside(x), files_);
    for (const TextLabel& word : panel.labels)
      words_.number(panel_count_)
          .number(inside_picture(word, x, left))
          .number(word.y)
          .text(one_line(word.text))
          .number(word.colour)
          .number(static_cast<int>(word.style))
          .end_row();
  }

  const Slide& chart_;
  Widths widths_;
  double height_, growth_;
  double used_ = 0, growing_ = 0, panel_count_ = 0, curve_count_ = 0, area_count_ = 0;
  bool named_axis_ = false;  // the last line so far is the name of a horizontal axis
  DataFiles files_;
  Columns panels_, curves_, points_, areas_, corners_, words_, ticks_, texts_, legend_;
};

// Smaller text also gives longer lines, so the chart needs no more lines than before.
double fitting_zoom(const Slide& chart) {
  return chart.zoom * std::min(1.0, slide_lines(chart) / Placement{chart, 1, 1}.used());
}

}  // namespace

double note_width(const Slide& chart) { return Widths{chart}.panel; }

double label_width(const Slide& chart) { return note_width(chart) / kSmall; }

double highest(const Points& points) {
  double maximum = 0;
  for (const Curve::Point& point : points) maximum = std::fmax(maximum, point.y);
  return maximum;
}

void add_once(const LegendEntry& entry, std::vector<LegendEntry>& legend) {
  for (const LegendEntry& known : legend)
    if (known.kind == entry.kind && known.colour == entry.colour) return;
  legend.push_back(entry);
}

double panel_lines(const Slide& chart) {
  return kLeastPanelHeight * (1 + std::max(0.0, spare_lines(chart)) / std::max(Placement{chart, 1, 1}.growing(), 1.0));
}

double spare_lines(const Slide& chart) { return slide_lines(chart) - Placement{chart, 1, 1}.used(); }

bool is_legible(const Slide& chart) { return fitting_zoom(chart) >= 0.4 * std::min(1.0, chart.shape); }

DataFiles lay_out(Slide chart) {
  if (chart.has_fixed_shape) chart.zoom = fitting_zoom(chart);
  const Placement smallest{chart, 1, 1};
  const double height = std::max(slide_lines(chart), chart.has_fixed_shape ? 0 : smallest.used());
  const double growth = 1 + std::max(0.0, height - smallest.used()) / std::max(smallest.growing(), 1.0);
  return Placement{chart, height, growth}.files();
}

}  // namespace kafkasim::sim
