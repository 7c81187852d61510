#include "sim/present/plot/columns.hpp"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <cstdlib>
#include <limits>

#include "core/base/invariant.hpp"
#include "sim/common/text/csv.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/utf8.hpp"

namespace kafkasim::sim {
namespace {

bool is_alphanumeric(char c) { return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }

}  // namespace

std::size_t Csv::column(std::string_view name) const {
  const auto found = std::find(names.begin(), names.end(), name);
  return found == names.end() ? std::string::npos : static_cast<std::size_t>(found - names.begin());
}

const std::string& Csv::text(std::size_t row, std::size_t column) const {
  static const std::string kNone;
  return column < rows.at(row).size() ? rows[row][column] : kNone;
}

double Csv::number(std::size_t row, std::size_t column) const {
  const std::string& field = text(row, column);
  // libc++ has no std::from_chars for double. The program never leaves the "C" locale, so strtod is as reliable.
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
    for (std::string& field : row) field = csv_text(std::move(field));
    if (row.size() > 1 || !row.front().empty()) (csv.names.empty() ? csv.names : csv.rows.emplace_back()) = row;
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

std::string gnuplot_field(std::string_view value) {
  const std::string shown = printable(value);
  std::string field = "\"";
  bool escaped = false;  // gnuplot reads any number of octal digits, so a digit after an escape is escaped too
  for (std::string_view text = shown; !text.empty();) {
    const std::size_t length = first_character(text).bytes;
    INVARIANT(length > 0, "what can be printed is UTF-8");
    const auto byte = static_cast<unsigned char>(text.front());
    const bool digit = byte >= '0' && byte <= '9';
    const bool plain = length > 1 || (is_alphanumeric(text.front()) && !(escaped && digit));
    if (plain)
      field += text.substr(0, length);
    else
      field += {'\\', static_cast<char>('0' + byte / 64), static_cast<char>('0' + byte / 8 % 8),
                static_cast<char>('0' + byte % 8)};
    escaped = !plain;
    text.remove_prefix(length);
  }
  return field + '"';
}

void Columns::separate() {
  if (row_begun_) text_ += '\t';
  row_begun_ = true;
}

Columns& Columns::number(double value) {
  separate();
  if (!std::isfinite(value)) {
    text_ += "NaN";
    return *this;
  }
  char digits[32];
  const auto [end, error] = std::to_chars(digits, digits + sizeof digits, value);
  text_.append(digits, end);
  return *this;
}

Columns& Columns::text(std::string_view value) {
  separate();
  text_ += gnuplot_field(value);
  return *this;
}

void Columns::end_row() {
  text_ += '\n';
  row_begun_ = false;
}

}  // namespace kafkasim::sim
