#include "sim/common/text/csv.hpp"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <limits>
#include <utility>

#include "sim/common/text/number_format.hpp"

namespace kafkasim::sim {
namespace {

// Spreadsheets skip leading white space. Leading apostrophes are skipped too, so that csv_text() is an exact inverse.
bool looks_like_formula(std::string_view text) {
  const std::size_t first = text.find_first_not_of("' \t\r\n");
  return first != std::string_view::npos && std::string_view{"=+-@"}.contains(text[first]);
}

}  // namespace

std::string csv_field(std::string_view text) {
  const std::string safe = (looks_like_formula(text) ? "'" : "") + printable(text);
  if (safe.find_first_of(",;\"\n\t") == std::string::npos) return safe;
  std::string quoted = "\"";
  for (const char c : safe) quoted.append(c == '"' ? 2 : 1, c);
  return quoted + '"';
}

std::string csv_text(std::string field) {
  if (field.starts_with('\'') && looks_like_formula(field)) field.erase(0, 1);
  return field;
}

std::size_t Csv::column(std::string_view name) const {
  const auto found = std::ranges::find(names, name);
  return found == names.end() ? std::string::npos : static_cast<std::size_t>(found - names.begin());
}

const std::string& Csv::text(std::size_t row, std::size_t column) const {
  static const std::string kNone;
  return column < rows.at(row).size() ? rows[row][column] : kNone;
}

double Csv::number(std::size_t row, std::size_t column) const {
  const std::string& field = text(row, column);
  // Emscripten 4.0.9 has no std::from_chars for double. The program never leaves the "C" locale of strtod.
  char* end = nullptr;
  const double value = std::strtod(field.c_str(), &end);
  const bool decimal = !field.empty() && field.find_first_not_of("0123456789.eE+-") == std::string::npos;
  const bool whole = decimal && end == field.data() + field.size() && std::isfinite(value);
  return whole ? value : std::numeric_limits<double>::quiet_NaN();
}

Csv parse_csv(std::string_view text) {
  Csv csv;
  std::vector<std::string> row(1);
  bool quoted = false;
  const auto end_row = [&] {
    for (std::string& field : row)
      if (field.starts_with('\'')) field = csv_text(std::move(field));
    if (row.size() > 1 || !row.front().empty()) (csv.names.empty() ? csv.names : csv.rows.emplace_back()).swap(row);
    row.reserve(csv.names.size());
    row.assign(1, "");
  };
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (quoted) {
      if (c != '"')
        row.back() += c;
      else if (i + 1 < text.size() && text[i + 1] == '"')
        row.back() += text[++i];
      else
        quoted = false;
    } else if (c == '"') {
      quoted = true;
    } else if (c == ',') {
      row.emplace_back();
    } else if (c == '\n') {
      end_row();
    } else if (c == '\r' && i + 1 < text.size() && text[i + 1] == '\n') {  // a Windows line ending
    } else {
      row.back() += c;
    }
  }
  end_row();
  return csv;
}

}  // namespace kafkasim::sim
