#include "sim/present/plot/value_rows.hpp"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <map>
#include <optional>

#include "core/base/stable_order.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/present/plot/key_metrics.hpp"

namespace kafkasim::sim {
namespace {

constexpr double kItemPadding = 0.4, kItemGap = 0.25, kMaxItemWidth = 14;  // ems

// Breaks a text at blanks, or after a dot or "=" in a word that is too long. The last line takes the rest.
std::vector<std::string> cell_lines(std::string text, double width, double max_lines) {
  std::vector<std::string> lines;
  while (text_width(text) > width && static_cast<double>(lines.size()) + 2 <= max_lines) {
    const std::size_t fitting = elide_end(text, width).size() - 3;
    std::size_t end = text.rfind(' ', fitting);
    if (end == std::string::npos) end = text.find_last_of(".=-", fitting);
    if (end == std::string::npos) break;
    lines.push_back(text.substr(0, end + 1));
    text.erase(0, end + 1);
  }
  if (!text.empty()) lines.push_back(elide_middle(text, width));
  return lines;
}

// Returns the items of the line "LABEL: [a, b]", or nothing if there is no such line with a flat list.
std::optional<std::vector<std::string>> items_in_lines(const std::vector<std::string>& lines,
                                                       const std::string& label) {
  const std::string start = label + ": [";
  const auto line = std::ranges::find_if(lines, [&](const std::string& text) { return text.starts_with(start); });
  if (line == lines.end() || line->find_first_of("[]\"", start.size()) != line->size() - 1) return std::nullopt;
  std::vector<std::string> items;
  for (std::size_t begin = start.size(); begin + 1 < line->size();) {
    const std::size_t end = std::min(line->find(", ", begin), line->size() - 1);
    items.push_back(line->substr(begin, end - begin));
    begin = end + 2;
  }
  return items;
}

// Adds an item for each missing offset, or a single item for a long gap.
std::vector<std::string> with_offset_gaps(const std::vector<std::string>& offsets) {
  constexpr long long kMaxGapItems = 3;
  std::vector<std::string> items;
  for (const std::string& offset : offsets) {
    const long long gap =
        items.empty() ? 0
                      : std::strtoll(offset.c_str(), nullptr, 10) - std::strtoll(items.back().c_str(), nullptr, 10) - 1;
    if (gap > 0) items.insert(items.end(), static_cast<std::size_t>(gap > kMaxGapItems ? 1 : gap), "gap");
    items.push_back(offset);
  }
  return items;
}

std::vector<ValueRow> list_rows(const std::vector<RunData>& runs) {
  const std::vector<std::vector<std::string>> lines = measured_lines(runs);
  std::vector<ValueRow> rows;
  for (const std::string& line : lines.front()) {
    ValueRow row{line.substr(0, line.rfind(": ["))};
    const bool records =
        row.label.starts_with("values(") || row.label.starts_with("read(") || row.label.starts_with("offsets(");
    const std::string expression = runs.front().result["shown_values"][row.label]["expression"].string();
    const bool offsets = row.label.starts_with("offsets(") || expression.starts_with("offsets(");
    row.records = (records && !offsets) || expression.starts_with("values(") || expression.starts_with("read(");
    const JsonValue shown = runs.front().result["shown_values"];
    if (!shown[row.label] && !(records && shown.keys().empty())) continue;
    for (std::size_t r = 0; r < runs.size(); ++r) {
      std::optional<std::vector<std::string>> items = items_in_lines(lines[r], row.label);
      if (!items) break;
      // Only a line of `show` has its items as JSON, in which an item can contain a comma.
      if (const JsonValue list = runs[r].result["shown_values"][row.label]["value"]; !list.elements().empty()) {
        items->clear();
        for (const JsonValue& item : list.elements()) items->push_back(item.text());
      }
      row.lists.push_back(offsets ? with_offset_gaps(*items) : std::move(*items));
    }
    if (row.lists.size() == runs.size()) rows.push_back(std::move(row));
  }
  return rows;
}

// Returns the lines of `show` whose values are words, such as the value of a key.
std::vector<ValueRow> word_rows(const std::vector<RunData>& runs) {
  std::vector<ValueRow> rows;
  for (const std::string& label : runs.front().result["shown_values"].keys()) {
    ValueRow row{label};
    bool other = false;
    for (const RunData& run : runs) {
      const JsonValue line = run.result["shown_values"][label];
      const std::string text = line["text"].text();
      other = other || text.starts_with("[") || text == kNotRecoveredText ||
              (line["value"].string().empty() && !std::isnan(number_of(line["value"])));
      row.lists.push_back({text});
    }
    if (!other) rows.push_back(std::move(row));
  }
  return rows;
}

// "read(billing) at 5 s" becomes "read by billing at 5 s".
std::string in_words(std::string label, const RunData& run) {
  if (const std::size_t end = label.find(')'); label.starts_with("read(") && end != std::string::npos)
    label.replace(5, end - 5, run.label_of(label.substr(5, end - 5)));
  using Words = std::pair<std::string_view, std::string_view>;
  for (const auto& [call, words] :
       {Words{"values(", "values in "}, Words{"read(", "read by "}, Words{"offsets(", "offsets of "}})
    if (label.starts_with(call) && label.rfind(')') != std::string::npos)
      return label.erase(label.rfind(')'), 1).replace(0, call.size(), words);
  return label;
}

bool varies(const ValueRow& row) {
  return std::ranges::any_of(row.numbers, [&](double number) {
    return value_text(number, row.unit) != value_text(row.numbers.front(), row.unit);
  });
}

// Numbers of one unit share a scale. Between runs, a row gets its own scale if its bars would be too short to compare.
void assign_scales(std::vector<ValueRow>& rows) {
  constexpr double kMinLength = 0.01;  // of the longest bar
  std::map<std::string, double> longest;
  for (const ValueRow& row : rows) longest[row.unit] = std::max(longest[row.unit], highest_number(row.numbers));
  for (ValueRow& row : rows)
    row.scale =
        varies(row) && highest_number(row.numbers) < kMinLength * longest[row.unit] ? "row " + row.label : row.unit;
}

std::vector<ValueRow> number_rows(const std::vector<RunData>& runs) {
  std::vector<ValueRow> rows;
  const JsonValue shown = runs.front().result["shown_values"];
  for (const std::string& label : shown.keys()) {
    ValueRow row{label};
    for (const RunData& run : runs) {
      const JsonValue line = run.result["shown_values"][label];
      const double number = shown_number(line);
      if (number >= 0) row.unit = line["unit"].string();
      const std::string text = line["text"].string();
      if (number >= 0 || text == "none" || text == kNotRecoveredText) row.numbers.push_back(number);
    }
    if (row.numbers.size() < runs.size()) continue;
    if (row.unit.empty()) row.unit = shown[label]["unit"].string();
    rows.push_back(std::move(row));
  }
  assign_scales(rows);
  return rows;
}

int colour_of_item(const ValueRow& row, std::size_t run, std::size_t index) {
  const std::vector<std::string>& items = row.lists[run];
  if (!row.records && (items[index] == "none" || items[index] == "gap")) return Palette::pale_grey;
  if (row.records && &*std::ranges::find(items, items[index]) != &items[index]) return Hue::repeated;
  for (const std::vector<std::string>& other : row.lists) {
    if (!row.records && other.size() == 1 && other[0] == "none") continue;  // its grey box shows the difference
    if (!std::ranges::contains(other, items[index])) return Palette::purple;
  }
  return Palette::pale_blue;
}

// Draws the items from left to right in `area`, and counts those that do not fit.
void draw_items(const ValueRow& row, std::size_t run, double min_width, const Box& area, Slide& chart) {
  constexpr double kRestWidth = 4.5;  // ems
  Panel& panel = chart.panels.back();
  const std::vector<std::string>& items = row.lists[run];
  const auto width_of = [&](const std::string& item) {
    return std::max(std::min(text_width(item), kMaxItemWidth) + 2 * kItemPadding, min_width);
  };
  const auto fits = [&] {
    double right = area.left - kItemGap;
    for (const std::string& item : items) right += width_of(item) + kItemGap;
    return right <= area.right;
  };
  if (!fits()) min_width = 0;
  const double limit = area.right - (fits() ? 0 : kRestWidth), y = (area.top + area.bottom) / 2;
  if (items.empty()) panel.labels.push_back({area.left, y, row.records ? "no records" : "(empty)"});
  double x = area.left;
  for (std::size_t i = 0; i < items.size(); ++i) {
    const std::string text = elide_middle(items[i], kMaxItemWidth);
    const double right = x + width_of(items[i]);
    if (right > limit) return panel.labels.push_back({x, y, std::to_string(items.size() - i) + " more"});
    const int colour = colour_of_item(row, run, i);
    panel.boxes.push_back({x, right, area.bottom, area.top, colour});
    panel.labels.push_back({(x + right - text_width(text)) / 2, y, text, text_colour_on(colour)});
    const auto explains = [&](const LegendEntry& entry) { return entry.colour == colour; };
    if ((colour == Hue::repeated || colour == Palette::purple) && std::ranges::none_of(chart.legend, explains))
      chart.legend.push_back({Stroke::square, colour,
                              colour == Hue::repeated ? "repeated value" : "value that another variant does not have"});
    x = right + kItemGap;
  }
}

int colour_of_bar(const ValueRow& row, const std::vector<ValueRow>& rows) {
  if (row.colour != Hue::neutral) return row.colour;
  std::vector<std::string> scales;
  for (const ValueRow& other : rows)
    if (other.lists.empty() && other.colour == Hue::neutral && !std::ranges::contains(scales, other.scale))
      scales.push_back(other.scale);
  const auto index = std::ranges::find(scales, row.scale) - scales.begin();
  return palette_colour(static_cast<std::size_t>(index));
}

void draw_number(const ValueRow& row, std::size_t run, const std::vector<ValueRow>& rows, Box area, Panel& panel) {
  double high = 0, text = 0;
  for (const ValueRow& other : rows)
    for (const double number : other.numbers) {
      if (other.scale == row.scale) high = std::fmax(high, number);
      text = std::max(text, text_width(value_text(number, other.unit)) + 1);
    }
  constexpr double kMinCountScale = 4;  // a single record does not fill the column
  if (row.unit.empty() || row.unit == "records") high = std::max(high, high >= 1 ? kMinCountScale : 0);
  const double number = row.numbers[run];
  area.right = area.left + (number > 0 ? (area.right - area.left - text) * number / high : 0);
  if (number > 0) panel.boxes.push_back(area);
  panel.bars.push_back({area.left, area.bottom, area.top, Palette::grey});
  panel.labels.push_back({area.right + 0.4, (area.top + area.bottom) / 2, value_text(number, row.unit)});
}

}  // namespace

std::vector<ValueRow> value_rows(const std::vector<RunData>& runs) {
  std::vector<ValueRow> rows = number_rows(runs);
  for (ValueRow& row : word_rows(runs))
    if (std::ranges::none_of(rows, [&](const ValueRow& other) { return other.label == row.label; }))
      rows.push_back(std::move(row));
  for (ValueRow& row : list_rows(runs)) rows.push_back(std::move(row));
  const std::vector<std::string> labels = runs.front().result["shown_values"].keys();
  stable_order(rows, [&](const ValueRow& a, const ValueRow& b) {
    return std::ranges::find(labels, a.label) < std::ranges::find(labels, b.label);
  });
  for (ValueRow& row : rows)
    row.words = in_words(row.label, runs.front()) + (row.scale == row.unit ? "" : " (own scale)");
  return rows;
}

void add_value_rows(const std::vector<ValueRow>& rows, Slide& chart, double pitch,
                    const std::vector<std::pair<std::string, std::string>>& headers) {
  constexpr double kMaxThickness = 5, kLine = 0.95;  // lines of text
  constexpr double kGutter = 1.2;                    // ems
  if (rows.empty()) return;
  Panel& panel = chart.panels.emplace_back();
  panel.framed = false;
  panel.rows.push_back({0, ""});
  const std::size_t columns = std::max<std::size_t>(1, headers.size());
  const double width = label_width(chart), max_label = width * (columns == 1 ? 0.42 : columns == 2 ? 0.32 : 0.24);
  panel.x = Axis{0, width, false, {}};
  double left = 0, most_items = 3, top = 0;
  for (const ValueRow& row : rows) {
    left = std::max(left, std::min(text_width(row.words), max_label) + kGutter);
    for (const std::vector<std::string>& list : row.lists)
      most_items = std::max(most_items, static_cast<double>(list.size()));
  }
  const double column = (width - left) / static_cast<double>(columns), cell = column - kGutter;
  const auto write = [&](const std::vector<std::string>& lines, double x, double y, TextLabel::Style style) {
    for (const std::string& line : lines) {
      panel.labels.push_back({x, y + kLine / 2, line, Palette::black, style});
      y += kLine;
    }
    return y;
  };
  for (std::size_t run = 0; run < headers.size(); ++run) {
    const double x = left + column * static_cast<double>(run);
    const double y = write(cell_lines(headers[run].first, cell / 1.1, 3), x, 0.3, TextLabel::Style::bold);
    top = std::max(top, write(cell_lines(headers[run].second, cell, 4), x, y, TextLabel::Style::plain) + 0.2);
  }
  for (const ValueRow& row : rows) {
    const double y = top + pitch / 2, half = std::min(0.7 * pitch, kMaxThickness) / 2;
    if (top > 0) panel.guides.push_back({Stroke::hairline, Palette::grey, {{0, top}, {width, top}}});
    const std::vector<std::string> lines = cell_lines(row.words, max_label, pitch / kLine);
    write(lines, 0, y - kLine * static_cast<double>(lines.size()) / 2, TextLabel::Style::plain);
    for (std::size_t run = 0; run < columns; ++run) {
      const double x = left + column * static_cast<double>(run);
      const Box area{x, x + cell, y + half, y - half, colour_of_bar(row, rows)};
      if (row.lists.empty())
        draw_number(row, run, rows, area, panel);
      else
        draw_items(row, run, cell / most_items - kItemGap, area, chart);
    }
    top += pitch;
  }
  panel.height = top;
  for (std::size_t run = 1; run < columns; ++run) {
    const double x = left + column * static_cast<double>(run) - kGutter / 2;
    panel.guides.push_back({Stroke::hairline, Palette::grey, {{x, 0}, {x, top}}});
  }
}

}  // namespace kafkasim::sim
