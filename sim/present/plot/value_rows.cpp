#include "sim/present/plot/value_rows.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <optional>

#include "core/base/stable_order.hpp"
#include "sim/present/plot/key_metrics.hpp"

namespace kafkasim::sim {
namespace {

constexpr double kRowLabelLine = 1.2;  // height of a label above its row

// Returns the items of the line "LABEL: [a, b]", or nothing if there is no such line with a flat list.
std::optional<std::vector<std::string>> items_in_lines(const std::vector<std::string>& lines,
                                                       const std::string& label) {
  const std::string start = label + ": [";
  const auto line =
      std::find_if(lines.begin(), lines.end(), [&](const std::string& text) { return text.starts_with(start); });
  if (line == lines.end() || line->find_first_of("[]\"", start.size()) != line->size() - 1) return std::nullopt;
  std::vector<std::string> items;
  for (std::size_t begin = start.size(); begin + 1 < line->size();) {
    const std::size_t end = std::min(line->find(", ", begin), line->size() - 1);
    items.push_back(line->substr(begin, end - begin));
    begin = end + 2;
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
    row.records = records || expression.starts_with("values(") || expression.starts_with("read(");
    if (!records && !runs.front().result["shown"][row.label]) continue;
    for (std::size_t r = 0; r < runs.size(); ++r) {
      std::optional<std::vector<std::string>> items = items_in_lines(lines[r], row.label);
      if (!items) break;
      // Only a line of `show` has its items as JSON, in which an item can contain a comma.
      if (const JsonValue list = runs[r].result["shown_values"][row.label]["value"]; !list.elements().empty()) {
        items->clear();
        for (const JsonValue& item : list.elements()) items->push_back(item.text());
      }
      row.lists.push_back(std::move(*items));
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
      const std::string text = run.result["shown"][label].text();
      other =
          other || text.starts_with("[") || (line["value"].string().empty() && !std::isnan(number_of(line["value"])));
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
  return std::any_of(row.numbers.begin(), row.numbers.end(), [&](double number) {
    return value_text(number, row.unit) != value_text(row.numbers.front(), row.unit);
  });
}

// Numbers of one unit share a scale. Between runs, a row gets its own scale if its bars would be too short to compare.
void assign_scales(std::vector<ValueRow>& rows) {
  constexpr double kMinLength = 0.05;  // of the longest bar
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
      const double number = line["value"].string().empty() ? number_of(line["value"]) : std::nan("");
      if (number >= 0) row.unit = line["unit"].string();
      if (number >= 0 || run.result["shown"][label].string() == "none") row.numbers.push_back(number);
    }
    if (row.numbers.size() < runs.size()) continue;
    if (row.unit.empty()) row.unit = shown[label]["unit"].string();
    rows.push_back(std::move(row));
  }
  assign_scales(rows);
  return rows;
}

// Draws the items from left to right in `area`, and counts those that do not fit. Returns whether a value repeats.
bool draw_items(const std::vector<std::string>& items, bool records, double min_width, const Box& area, Panel& panel) {
  constexpr double kPadding = 0.6, kGap = 0.3, kMaxItemWidth = 14, kRestWidth = 5.5;  // ems
  const double y = (area.top + area.bottom) / 2;
  if (items.empty()) panel.labels.push_back({area.left, y, "(empty)"});
  bool repeats = false;
  double x = area.left;
  for (auto item = items.begin(); item != items.end(); ++item) {
    const std::string text = elide_middle(*item, kMaxItemWidth);
    const double right = x + std::max(text_width(text) + 2 * kPadding, min_width);
    if (right > area.right - (item + 1 == items.end() ? 0 : kRestWidth)) {
      panel.labels.push_back({x, y, std::to_string(items.end() - item) + " more"});
      break;
    }
    const bool repeated = records && std::find(items.begin(), item, *item) != item;
    repeats = repeats || repeated;
    panel.boxes.push_back({x, right, area.bottom, area.top, repeated ? Hue::repeated : Palette::pale_blue});
    panel.labels.push_back({(x + right - text_width(text)) / 2, y, text, text_colour_on(panel.boxes.back().colour)});
    x = right + kGap;
  }
  return repeats;
}

int colour_of_bar(const ValueRow& row, const std::vector<ValueRow>& rows) {
  if (row.colour != Hue::neutral) return row.colour;
  std::vector<std::string> scales;
  for (const ValueRow& other : rows)
    if (other.lists.empty() && other.colour == Hue::neutral &&
        std::count(scales.begin(), scales.end(), other.scale) == 0)
      scales.push_back(other.scale);
  const auto index = std::find(scales.begin(), scales.end(), row.scale) - scales.begin();
  return palette_colour(static_cast<std::size_t>(index));
}

void draw_number(const ValueRow& row, std::size_t run, const std::vector<ValueRow>& rows, Box area, Panel& panel) {
  double high = 0, text = 0;
  for (const ValueRow& other : rows)
    for (const double number : other.numbers) {
      if (other.scale == row.scale) high = std::fmax(high, number);
      text = std::max(text, text_width(value_text(number, other.unit)) + 1);
    }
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
    if (std::none_of(rows.begin(), rows.end(), [&](const ValueRow& other) { return other.label == row.label; }))
      rows.push_back(std::move(row));
  for (ValueRow& row : list_rows(runs)) rows.push_back(std::move(row));
  const std::vector<std::string> labels = runs.front().result["shown_values"].keys();
  stable_order(rows, [&](const ValueRow& a, const ValueRow& b) {
    return std::find(labels.begin(), labels.end(), a.label) < std::find(labels.begin(), labels.end(), b.label);
  });
  for (ValueRow& row : rows)
    row.words = in_words(row.label, runs.front()) + (row.scale == row.unit ? "" : " (own scale)");
  return rows;
}

// A single run has each label to the left of its row. Several runs share one label above the row.
void add_value_rows(const std::vector<ValueRow>& rows, Chart& chart, double pitch) {
  constexpr double kMaxThickness = 6;  // lines of text
  if (rows.empty()) return;
  const bool single = chart.columns == 1;
  const double width = label_width(chart), above = single ? 0 : kRowLabelLine;
  const double max_label = single ? width * 0.55 : width * static_cast<double>(chart.columns);
  double left = 0;
  for (const ValueRow& row : rows) left = single ? std::max(left, std::min(text_width(row.words), max_label) + 2.5) : 0;
  double most_items = 3;
  for (const ValueRow& row : rows)
    for (const std::vector<std::string>& list : row.lists)
      most_items = std::max(most_items, static_cast<double>(list.size()));
  const double item_width = (width - left) / (most_items + 2) - 0.3;
  bool repeats = false;
  for (std::size_t run = 0; run < chart.columns; ++run) {
    Panel& panel = chart.panels.emplace_back();
    panel.framed = false;
    panel.x = Axis{0, width, false, {}};
    panel.height = pitch * static_cast<double>(rows.size());
    panel.rows.push_back({0, ""});
    for (std::size_t i = 0; i < rows.size(); ++i) {
      const ValueRow& row = rows[i];
      const double height = std::min(pitch, above + kMaxThickness);
      const double top = pitch * static_cast<double>(i) + (pitch - height) / 2;
      Box area{left, width, top + height - 0.2, top + above + 0.1};
      if (run == 0)
        panel.labels.push_back({0, top + (single ? height : above) / 2, elide_middle(row.words, max_label)});
      if (row.lists.empty()) {
        area.colour = colour_of_bar(row, rows);
        draw_number(row, run, rows, area, panel);
      } else {
        repeats = draw_items(row.lists[run], row.records, item_width, area, panel) || repeats;
      }
    }
  }
  if (repeats) chart.legend = {{Stroke::square, Hue::repeated, "repeated value"}};
}

}  // namespace kafkasim::sim
