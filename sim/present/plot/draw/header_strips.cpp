#include "sim/present/plot/draw/header_strips.hpp"

#include <algorithm>
#include <cmath>
#include <optional>
#include <string>
#include <utility>

#include "core/base/stable_order.hpp"

namespace kafkasim::sim {
namespace header_drawing {
namespace {

constexpr double kTextLine = 1.1, kBar = 0.36, kLevel = 0.46, kAllLevels = 1.5, kRowGap = 0.25;        // lines
constexpr double kLabelGap = 1.6, kOverhang = 0.8, kArrowHead = 0.7, kShortest = 0.22, kBarGap = 0.3;  // ems
constexpr std::size_t kMaxHeaderRows = 3, kUsualRows = 2, kMaxLabelledBars = 3;

// In ems from the left end of the axis.
struct Extent {
  double left = 0, right = 0;
  bool is_label = false;
};

struct PlacedLabel {
  double left = 0;
  std::vector<std::string> lines;
  int colour = Palette::black;
};

struct HeaderRow {
  std::vector<Extent> taken{};
  std::vector<PlacedLabel> labels{};
  std::vector<TimeBar> bars{};
};

// Puts each item into the first row in which its bars are free, and in which its label covers nothing of another item.
class RowPacker {
 public:
  // A label avoids the start of a later item of `events`, which it would seem to explain.
  RowPacker(const Axis& x, double width, std::vector<HeaderItem> events)
      : x_{x}, width_{width}, events_{std::move(events)} {}

  // Short labels replace the full ones in a crowded header if that helps.
  std::vector<HeaderRow> pack(const std::vector<HeaderItem>& items, const char* others) const {
    const std::vector<HeaderRow> full = rows_of_items(items, others, false), brief = rows_of_items(items, others, true);
    const bool is_crowded = height_of(full) > kUsualRows * (kTextLine + kBar + kRowGap + 0.12);
    return is_crowded && height_of(brief) < height_of(full) ? brief : full;
  }

  static double text_height(const HeaderRow& row) {
    std::size_t lines = 1;
    for (const PlacedLabel& label : row.labels) lines = std::max(lines, label.lines.size());
    return kTextLine * static_cast<double>(lines);
  }

  // Returns the height of one level of bars in the row, and that of all levels.
  static std::pair<double, double> bar_heights(const HeaderRow& row) {
    std::size_t levels = 1;
    for (const TimeBar& bar : row.bars) levels = std::max(levels, bar.level + 1);
    const double level_height = levels > 1 ? std::min(kLevel, kAllLevels / static_cast<double>(levels)) : kBar;
    return {level_height, level_height * static_cast<double>(levels)};
  }

  static double height_of(const std::vector<HeaderRow>& rows) {
    double height = 0;
    for (const HeaderRow& row : rows) height += text_height(row) + bar_heights(row).second + kRowGap;
    return height;
  }

 private:
  double em_at(double time) const { return (time - x_.low) / (x_.high - x_.low) * width_; }

  // The items that find no place share a last row.
  std::vector<HeaderRow> rows_of_items(const std::vector<HeaderItem>& items, const char* others, bool is_short) const {
    std::vector<HeaderRow> rows;
    HeaderItem rest{others, others, Palette::dark_grey};
    for (const HeaderItem& item : items) {
      const bool is_too_long = text_width(item.label) > 1.7 * width_;
      const std::string& text = is_short || is_too_long ? item.short_label : item.label;
      // The last row needs no common label if it has only one item.
      if (place(item, text, kMaxHeaderRows + (&item == &items.back() && rest.bars.empty() ? 1 : 0), rows)) continue;
      for (const TimeBar& bar : item.bars) rest.bars.push_back({bar.begin, bar.end, bar.is_open, Palette::grey});
    }
    place(rest, others, kMaxHeaderRows + 1, rows);
    return rows;
  }

  // Bars can touch, and a label can reach a little over the start of the next bar.
  static bool is_free(const Extent& own, const std::vector<Extent>& taken) {
    for (const Extent& other : taken) {
      const double gap = own.is_label && other.is_label ? kLabelGap : own.is_label || other.is_label ? -0.1 : -0.3;
      if (own.left < other.right + gap && other.left < own.right + gap) return false;
    }
    return true;
  }

  // The label starts at the start of its bar, or else ends with the bar.
  std::optional<Extent> label_place(const Extent& bar, double length, const std::vector<Extent>& taken) const {
    for (const double left : {bar.left, bar.right - length, (bar.left + bar.right - length) / 2}) {
      const double inside = std::max(0.0, std::min(left, width_ + kOverhang - length));
      if (const Extent label{inside, inside + length, true}; is_free(label, taken)) return label;
    }
    return std::nullopt;
  }

  // A bar ends a little before the bar of another item that follows it at once.
  void separate(std::vector<TimeBar>& bars, const std::vector<TimeBar>& others) const {
    const double em = (x_.high - x_.low) / width_;
    for (TimeBar& bar : bars)
      for (const TimeBar& next : others)
        if (next.begin > bar.begin + em) bar.end = std::min(bar.end, next.begin - kBarGap * em);
  }

  // A label gets a second line if it can neither start nor end with its bar, or if that keeps it before the next event.
  std::vector<std::string> lines_of(const std::string& text, const Extent& bar) const {
    const double length = text_width(text);
    double space = std::max({width_ + kOverhang - bar.left, bar.right, 0.7 * width_});
    for (const HeaderItem& event : events_)
      for (const TimeBar& next : event.bars)
        if (const double free = em_at(next.begin) - bar.left; em_at(next.begin) > bar.right && free > 0.65 * length)
          space = std::min(space, free);
    if (length <= space) return {text};
    if (const std::size_t end = text.find("; "); end != std::string::npos && space > 0.65 * length)
      return {text.substr(0, end + 1), text.substr(end + 2)};
    return wrapped_items({text}, std::min(space, 0.75 * length));
  }

  bool place(const HeaderItem& item, const std::string& text, std::size_t max_rows,
             std::vector<HeaderRow>& rows) const {
    if (item.bars.empty()) return false;
    std::vector<Extent> bars;
    for (const TimeBar& bar : item.bars)
      bars.push_back({em_at(bar.begin), std::max(em_at(bar.end), em_at(bar.begin) + 0.5)});
    stable_order(bars, [](const Extent& a, const Extent& b) { return a.left < b.left; });
    const std::vector<std::string> lines = lines_of(text, bars.front());
    double length = 0;
    for (const std::string& line : lines) length = std::max(length, text_width(line));
    for (std::size_t number = 0; number < max_rows; ++number) {
      HeaderRow& row = number < rows.size() ? rows[number] : rows.emplace_back();
      if (!std::ranges::all_of(bars, [&](const Extent& bar) { return is_free(bar, row.taken); })) continue;
      // Each of a few bars has the label. Many bars, and those of variants, share that of the first one.
      const bool labels_each = bars.size() <= kMaxLabelledBars && item.bars.back().level == 0;
      std::vector<Extent> labels;
      bool fits = true;
      for (std::size_t i = 0; i < (labels_each ? bars.size() : 1) && fits; ++i) {
        const std::optional<Extent> label = label_place(bars[i], length, row.taken);
        fits = label.has_value();
        if (label && is_free(*label, labels)) labels.push_back(*label);
      }
      if (!fits) continue;
      for (const Extent& label : labels) row.labels.push_back({label.left, lines, item.colour});
      for (const std::vector<Extent>* own : {&labels, &bars}) row.taken.append_range(*own);
      std::vector<TimeBar> added = item.bars;
      separate(row.bars, added);
      separate(added, row.bars);
      row.bars.append_range(added);
      return true;
    }
    return false;
  }

  const Axis& x_;
  double width_;
  std::vector<HeaderItem> events_;
};

// An instant or a very short bar is a small triangle, and a bar that goes on ends with an arrowhead. `em` is in
// seconds.
void draw_bar(const TimeBar& bar, double top, double height, double em, Panel& strip) {
  const double bottom = top + height, middle = top + height / 2;
  if (bar.end - bar.begin < kShortest * em && !bar.is_open) {
    const double half = 0.3 * em;
    return strip.areas.push_back(
        {bar.colour, {{bar.begin - half, top}, {bar.begin + half, top}, {bar.begin, bottom + 0.15}}});
  }
  const double end = bar.is_open ? bar.end - kArrowHead * em : bar.end;
  if (end > bar.begin) strip.boxes.push_back({bar.begin, end, bottom, top, bar.colour});
  if (bar.is_open)
    strip.areas.push_back({bar.colour, {{end, top - height * 0.6}, {bar.end, middle}, {end, bottom + height * 0.6}}});
}

void draw_rows(const std::vector<HeaderRow>& rows, double top, const Axis& x, double em, Panel& strip) {
  for (const HeaderRow& row : rows) {
    top += RowPacker::text_height(row);
    for (const PlacedLabel& label : row.labels)
      for (std::size_t i = 0; i < label.lines.size(); ++i)
        strip.labels.push_back({x.low + label.left * em,
                                top - kTextLine * (static_cast<double>(label.lines.size() - i) - 0.45), label.lines[i],
                                ink_of(label.colour)});
    const auto [level, bars] = RowPacker::bar_heights(row);
    for (const TimeBar& bar : row.bars)
      draw_bar(bar, top + level * static_cast<double>(bar.level), level < bars ? 0.75 * level : level, em, strip);
    top += bars + kRowGap;
  }
}

bool has_header_items(const std::vector<ChartColumn>& columns) {
  for (const ChartColumn& column : columns)
    if (!column.faults.empty() || !column.causes.empty()) return true;
  return false;
}

}  // namespace
}  // namespace header_drawing

double header_margin(const std::vector<ChartColumn>& columns) {
  return header_drawing::has_header_items(columns) ? 5.2 : 0;
}

std::vector<Panel> figure_strips(const std::vector<ChartColumn>& columns, double width) {
  constexpr double kFigureLine = 1.2;  // lines
  if (columns.size() < 2) return {};
  std::vector<Panel> strips(columns.size(),
                            {.rows = {{0, ""}}, .height = 0.1, .x = Axis{0, width, false, {}}, .framed = false});
  // A figure has the same height in all columns. It breaks before its amount if one of them lacks the space.
  double top = 0;
  for (std::size_t number = 0; number < columns.front().figures.size(); ++number) {
    const double space = (width + 1) / (number == 0 ? kBoldWidth : 1);
    bool fits = true;
    for (const ChartColumn& column : columns) fits = fits && text_width(column.figures[number].text) <= space;
    double bottom = top;
    for (std::size_t i = 0; i < columns.size(); ++i) {
      const Caption& figure = columns[i].figures[number];
      const std::size_t colon = figure.text.rfind(": ");
      const bool breaks = !fits && colon != std::string::npos && text_width(figure.text.substr(0, colon + 1)) <= space;
      double y = top;
      for (const std::string& line : breaks
                                         ? std::vector{figure.text.substr(0, colon + 1), figure.text.substr(colon + 2)}
                                         : wrapped_items({figure.text}, space)) {
        strips[i].labels.push_back({0, y + kFigureLine / 2, line, figure.colour,
                                    number == 0 ? TextLabel::Style::bold : TextLabel::Style::plain});
        y += kFigureLine;
      }
      bottom = std::max(bottom, y);
      strips[i].stated.push_back(figure.figure);
    }
    top = bottom;
  }
  for (std::size_t i = 0; i < columns.size(); ++i) {
    strips[i].title = columns[i].name;
    strips[i].height = std::max(top, 0.1);
  }
  return strips;
}

std::vector<Panel> header_strips(const std::vector<ChartColumn>& columns, const Axis& x, double width) {
  using namespace header_drawing;
  if (!has_header_items(columns)) return {};
  const double em = (x.high - x.low) / width;
  std::vector<Panel> strips(columns.size(), {.rows = {{0, ""}}, .framed = false});
  double top = 0;
  for (const bool of_causes : {false, true}) {
    double height = 0;
    for (std::size_t i = 0; i < columns.size(); ++i) {
      const std::vector<HeaderRow> rows =
          of_causes ? RowPacker{x, width, columns[i].faults}.pack(columns[i].causes, "other causes")
                    : RowPacker{x, width, {}}.pack(columns[i].faults, "other events");
      draw_rows(rows, top, x, em, strips[i]);
      height = std::max(height, RowPacker::height_of(rows));
    }
    const std::string name = of_causes ? "Causes" : "Events";
    if (height > 0)
      strips.front().labels.push_back({x.low - (text_width("Causes") + 1.2) * em, top + 0.6, name, Palette::dark_grey});
    top += height;
  }
  for (Panel& strip : strips) strip.height = top;
  return strips;
}

std::vector<double> header_times(const ChartColumn& column, const Axis& x, double width) {
  const auto max_times = static_cast<std::size_t>(std::max(2.0, width / 7));
  std::vector<double> times;
  const auto add = [&](const std::vector<HeaderItem>& items, double TimeBar::*edge) {
    std::vector<double> more = times;
    for (const HeaderItem& item : items)
      for (const TimeBar& bar : item.bars) {
        const double time = bar.*edge;
        const auto is_near = [&](double other) { return std::abs(other - time) < 2 * (x.high - x.low) / width; };
        if (time > x.low && time < x.high && more.size() <= max_times && std::ranges::none_of(more, is_near))
          more.push_back(time);
      }
    if (more.size() <= max_times) times = std::move(more);
  };
  add(column.faults, &TimeBar::begin);
  add(column.faults, &TimeBar::end);
  // The causes of variants that share a panel end at many different times.
  const auto differs = [](const HeaderItem& cause) { return cause.bars.back().level > 0; };
  if (std::ranges::none_of(column.causes, differs)) add(column.causes, &TimeBar::end);
  return times;
}

}  // namespace kafkasim::sim
