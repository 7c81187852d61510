#include "sim/present/plot/marks.hpp"

#include <algorithm>
#include <cmath>
#include <iterator>

#include "core/base/stable_order.hpp"
#include "sim/present/plot/axis.hpp"

namespace kafkasim::sim {
namespace {

constexpr double kGap = 0.5;           // ems between a line and its text, and after a text
constexpr double kMaxLabelWidth = 34;  // ems

struct LabelBox {
  double from, to;  // ems
  double line;      // position of the mark's line, which rises to the row `top`
  int bottom, top;  // rows
};

// Returns whether the texts overlap, or the line of one label crosses the text of the other.
bool collide(const LabelBox& a, const LabelBox& b) {
  const auto covers = [](const LabelBox& text, const LabelBox& other) {
    return other.line > text.from - kGap && other.line < text.to + kGap && other.top >= text.bottom;
  };
  const bool same_rows = a.bottom <= b.top && b.bottom <= a.top;
  return (same_rows && a.from < b.to + kGap && b.from < a.to + kGap) || covers(a, b) || covers(b, a);
}

// Splits a label into at most `rows` lines, and shortens each line to kMaxLabelWidth.
std::vector<std::string> lines_of(std::string_view label, int rows) {
  std::vector<std::string> lines;
  while (!label.empty()) {
    const std::size_t end = std::min(label.find('\n'), label.size());
    if (std::ssize(lines) == rows) {
      lines.back() = elide_end(lines.back() + " ...", kMaxLabelWidth);
      break;
    }
    if (end > 0) lines.push_back(elide_end(label.substr(0, end), kMaxLabelWidth));
    label.remove_prefix(std::min(end + 1, label.size()));
  }
  return lines;
}

}  // namespace

std::vector<Mark> read_marks(const Csv& faults, double last) {
  const std::size_t begin = faults.column("start_s"), end = faults.column("end_s"), fault = faults.column("fault"),
                    label = faults.column("label");
  std::vector<Mark> marks;
  for (std::size_t row = 0; row < faults.rows.size(); ++row) {
    const double from = faults.number(row, begin), to = faults.number(row, end);
    if (std::isnan(from) || from > last) continue;
    marks.push_back(
        {from, std::isnan(to) ? last : std::min(to, last), faults.text(row, fault) == "1", faults.text(row, label)});
  }
  stable_order(marks, [](const Mark& a, const Mark& b) { return a.begin < b.begin; });
  return marks;
}

MarkLabels place_labels(const std::vector<Mark>& marks, double last, double width, int rows) {
  MarkLabels placed;
  std::vector<LabelBox> boxes;  // only the labels that fit, so the size is bounded
  const auto place = [&](const Mark& mark) {
    const std::vector<std::string> lines = lines_of(mark.label, rows);
    if (lines.empty()) return true;
    const double line = mark.begin / last * width;
    double length = 0;
    std::string text;
    for (const std::string& label_line : lines) {
      length = std::max(length, text_width(label_line));
      text += (text.empty() ? "" : "\n") + label_line;
    }
    const int below = static_cast<int>(lines.size()) - 1;
    // Higher rows are filled first, so that the shorter lines of later marks do not cross the text.
    for (int row = rows - 1; row >= below; --row)
      for (const bool left : {false, true}) {
        const LabelBox box = left ? LabelBox{line - kGap - length, line - kGap, line, row - below, row}
                                  : LabelBox{line + kGap, line + kGap + length, line, row - below, row};
        if (box.from < -2 || box.to > width + 2) continue;
        if (std::any_of(boxes.begin(), boxes.end(), [&](const LabelBox& other) { return collide(box, other); }))
          continue;
        boxes.push_back(box);
        placed.labels.push_back({line / width, row, left, text});
        return true;
      }
    return false;
  };
  for (const bool fault : {true, false})
    for (const Mark& mark : marks)
      if (mark.fault == fault && !place(mark)) ++placed.unlabelled;
  // Moves the labels down if the lowest rows are empty.
  int lowest = rows;
  for (const LabelBox& box : boxes) lowest = std::min(lowest, box.bottom);
  for (MarkLabel& label : placed.labels) {
    label.row -= lowest;
    placed.rows = std::max(placed.rows, label.row + 1);
  }
  return placed;
}

}  // namespace kafkasim::sim
