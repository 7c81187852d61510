#include "sim/experiments/sweep/text_table.hpp"

#include <algorithm>
#include <cmath>

#include "sim/common/text/number_format.hpp"
#include "sim/experiments/sweep/unit_number.hpp"
#include "sim/scenario/schema/setting_path.hpp"

namespace kafkasim::sim {

std::string aligned_table(std::vector<TextRow> rows, std::size_t first_number) {
  std::vector<std::size_t> widths(rows.front().size());
  for (std::size_t row = rows.size(); row-- > 0;)
    for (std::size_t i = 0; i < widths.size(); ++i) {
      rows[row][i] = printable_line(rows[row][i]);
      if (row > 0 || widths[i] > 0) widths[i] = std::max(widths[i], width(rows[row][i]));
    }
  std::string text;
  for (const TextRow& row : rows) {
    std::string line = "  ";
    for (std::size_t i = 0; i < widths.size(); ++i) {
      const bool number = i >= first_number && i + 1 < widths.size();
      if (widths[i] > 0) line += "  " + (number ? pad_left(row[i], widths[i]) : pad_right(row[i], widths[i]));
    }
    text += line.substr(0, line.find_last_not_of(' ') + 1) + "\n";
  }
  return text;
}

TextRow axis_headings(const SweepDefinition& sweep) {
  TextRow endings;
  for (const SweepAxis& axis : sweep.axes) {
    const std::optional<SettingPath> path = setting_path(axis.name);
    endings.emplace_back(path ? std::string{path->setting} : axis.name.substr(axis.name.find('.') + 1));
  }
  TextRow headings = endings;
  for (std::size_t i = 0; i < endings.size(); ++i)
    if (std::ranges::count(endings, endings[i]) > 1) headings[i] = sweep.axes[i].name;
  return headings;
}

TextRow axis_labels(const SweepDefinition& sweep, std::size_t cell) {
  const std::vector<std::size_t> indexes = sweep.coordinates(cell);
  TextRow labels;
  for (std::size_t i = 0; i < indexes.size(); ++i) labels.push_back(sweep.axes[i].values[indexes[i]].text);
  return labels;
}

TextRow setting_texts(const SweepDefinition& sweep, std::size_t cell) {
  TextRow texts = axis_labels(sweep, cell);
  const TextRow headings = axis_headings(sweep);
  for (std::size_t i = 0; i < texts.size(); ++i)
    if (sweep.axes[i].name != kVariantAxis) texts[i] = headings[i] + "=" + texts[i];
  return texts;
}

std::string rounded_text(double number) {
  if (std::abs(number) >= 1e18) return decimal_text(number);
  if (std::abs(number) >= 999.95) return grouped(std::llround(number));
  double scale = 10;
  while (scale < 1e6 && std::abs(number) * scale < 1000) scale *= 10;
  return decimal_text(std::round(number * scale) / scale);
}

std::string counted(std::size_t count, const std::string& noun) {
  return grouped(static_cast<std::int64_t>(count)) + " " + noun + (count == 1 ? "" : "s");
}

std::string indented_paragraph(const std::string& text, int columns) {
  std::string lines;
  for (const std::string& line : wrap(printable(text), static_cast<std::size_t>(columns) - 2))
    lines += "  " + line + "\n";
  return lines;
}

}  // namespace kafkasim::sim
