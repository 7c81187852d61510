#include "sim/present/terminal/table_export.hpp"

#include <algorithm>
#include <cctype>
#include <vector>

#include "sim/common/text/csv.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/present/terminal/expectation_rows.hpp"
#include "sim/present/terminal/table_layout.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::string_view kCsvColumns = "section,label,client,metric,unit";
constexpr std::size_t kCsvTextColumns = 5;

// A negative number needs no protection from spreadsheets.
bool is_plain_number(std::string_view text) {
  return text == kCsvInfinity ||
         text.find_first_not_of("0123456789.", text.starts_with('-') ? 1 : 0) == std::string_view::npos;
}

}  // namespace

// An underscore inside a word is no markup. A backslash also ends a web or mail address, which would become a link.
std::string escaped_for_markdown(const std::string& raw) {
  const std::string text = printable_line(raw);
  std::string escaped;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const std::string_view before{text.data(), i}, rest = std::string_view{text}.substr(i);
    const bool is_in_word = i > 0 && rest.size() > 1 && std::isalnum(static_cast<unsigned char>(text[i - 1])) != 0 &&
                            std::isalnum(static_cast<unsigned char>(text[i + 1])) != 0;
    if (std::string_view{"\\`*[]|~$@#"}.contains(text[i]) || (text[i] == '_' && !is_in_word) ||
        rest.starts_with("://") || (text[i] == '.' && before.ends_with("www")))
      escaped += '\\';
    escaped += text[i] == '<' ? "&lt;" : text[i] == '>' ? "&gt;" : text[i] == '&' ? "&amp;" : rest.substr(0, 1);
  }
  return escaped;
}

std::string table_csv(const PrintedTable& table) {
  std::string text{kCsvColumns};
  for (const std::string& column : table.columns) text += "," + csv_field(column.empty() ? "value" : column);
  for (const TableLine& line : table.lines) {
    text += "\n" + std::string{name(line.section)};
    for (const std::string* field : {&line.label, &line.client, &line.metric, &line.unit})
      text += "," + csv_field(*field);
    for (const std::string& cell : line.cells) text += "," + (is_plain_number(cell) ? cell : csv_field(cell));
  }
  return text + "\n";
}

bool is_table_csv(std::string_view text) {
  if (!text.starts_with(kCsvColumns) || text.contains('\r')) return false;
  const Csv csv = parse_csv(text);
  for (const std::vector<std::string>& row : csv.rows) {
    int section = static_cast<int>(TableSection::expectations);
    while (section >= 0 && row.front() != name(static_cast<TableSection>(section))) --section;
    if (section < 0 || row.size() != csv.names.size()) return false;
    const bool may_have_words = row.front() == name(TableSection::scenario) || row.front() == name(TableSection::other);
    for (std::size_t i = kCsvTextColumns; i < row.size(); ++i)
      if (row.front() == name(TableSection::expectations) ? !is_verdict_cell(row[i])
                                                          : !may_have_words && !is_plain_number(row[i]))
        return false;
  }
  return true;
}

std::string table_markdown(const PrintedTable& table) {
  constexpr std::size_t kFirstNumber = 2;
  const std::size_t note_column = kFirstNumber + table.columns.size();
  std::vector<std::vector<std::string>> rows{{"", table.title}};
  for (const std::string& column : table.columns) rows.front().push_back(column);
  rows.front().emplace_back();
  for (std::size_t i = 0; i < table.lines.size(); ++i) {
    const TableLine& line = table.lines[i];
    const bool begins_section = i == 0 || table.lines[i - 1].section != line.section;
    std::vector<std::string> row{begins_section ? section_title(line.section) : "", line.label};
    for (const std::string& cell : line.cells) row.push_back(cell);
    row.push_back(joined(line.notes, "; "));
    rows.push_back(std::move(row));
  }
  std::vector<std::size_t> widths(note_column + 1);
  for (std::size_t row = 0; row < rows.size(); ++row)
    for (std::size_t i = 0; i < widths.size(); ++i) {
      std::string& cell = rows[row][i] = escaped_for_markdown(rows[row][i]);
      if (i == 1 && row > 0 && table.lines[row - 1].kind == RowKind::part) cell.insert(0, "&emsp;");
      widths[i] = std::max(widths[i], width(cell));
    }
  if (widths.back() == 0) widths.pop_back();
  std::string text;
  for (std::size_t row = 0; row < rows.size(); ++row) {
    std::string rule;
    for (std::size_t i = 0; i < widths.size(); ++i) {
      const bool is_number = i >= kFirstNumber && i < note_column;
      text += "| " + (is_number ? pad_left(rows[row][i], widths[i]) : pad_right(rows[row][i], widths[i])) + " ";
      rule += "|" + std::string(widths[i] + 1, '-') + (is_number ? ":" : "-");
    }
    text += "|\n" + (row == 0 ? rule + "|\n" : "");
  }
  for (std::size_t i = 0; i < table.notes.size(); ++i)
    text += (i == 0 ? "\n- " : "- ") + escaped_for_markdown(table.notes[i]) + "\n";
  return text;
}

}  // namespace kafkasim::sim
