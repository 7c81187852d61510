// Reads the samples of an empirical distribution from the first column of a CSV file.
#include <algorithm>
#include <expected>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "sim/common/util/strings.hpp"
#include "sim/scenario/literals/hints.hpp"
#include "sim/scenario/literals/spec_parser.hpp"

namespace kafkasim::sim {

namespace {

using Samples = std::vector<std::int64_t>;

bool begins_number(std::string_view text) { return text.find_first_of("0123456789+-.") == 0; }

constexpr std::string_view kSeparators = ",;\t";

/// Splits the file into rows at LF, CR LF or CR. A field that begins with a quote can contain line breaks.
std::vector<std::string_view> rows_of(std::string_view csv, std::string_view separators) {
  std::vector<std::string_view> rows;
  std::size_t begin = 0;
  bool may_quote = true;  // at the start of a field, or after a closing quote
  for (std::size_t at = 0; at <= csv.size(); ++at) {
    if (at == csv.size() || csv[at] == '\n' || csv[at] == '\r') {
      rows.push_back(csv.substr(begin, at - begin));
      if (csv.substr(at).starts_with("\r\n")) ++at;
      begin = at + 1;
      may_quote = true;
    } else if (csv[at] == '"' && may_quote && csv[begin] != '#') {
      if (const std::size_t close = csv.find('"', at + 1); close != std::string_view::npos) at = close;
    } else {
      may_quote = separators.contains(csv[at]) || (may_quote && csv[at] == ' ');
    }
  }
  return rows;
}

/// The separator is the character that ends the first value. Files with decimal commas use a semicolon or a tab.
char separator_of(const std::vector<std::string_view>& rows) {
  char of_header = 0;
  for (const std::string_view row : rows) {
    if (row.starts_with('#')) continue;
    const bool quoted = row.starts_with('"');
    const std::size_t end = row.find_first_of(kSeparators, quoted ? row.find('"', 1) : 0);
    if (end == std::string_view::npos) continue;
    const std::size_t other = row.substr(0, row.find(",\"", end)).find_first_of(";\t", end);
    const char unless_comma = other == std::string_view::npos ? ',' : row[other];
    if (!begins_number(trimmed(row.substr(quoted ? 1 : 0)))) {
      of_header = unless_comma;
      continue;
    }
    const bool may_be_decimal = row[end] == ',' && row.find_first_not_of(" +-0123456789") == end &&
                                row.find_first_of("0123456789", end) == end + 1;
    if (!may_be_decimal) return row[end];
    return of_header != 0 ? of_header : unless_comma;
  }
  return ',';
}

/// The first column of a line, without its quotes, and the rest of the line.
struct SampleRow {
  std::string first;
  std::string_view rest;
  bool has_more_columns = false;
};

SampleRow sample_row(std::string_view line, char separator) {
  SampleRow row;
  bool quoted = false;
  std::size_t at = 0;
  for (; at < line.size() && (quoted || line[at] != separator); ++at) {
    if (line[at] != '"') {
      row.first += line[at];
    } else if (quoted && line.substr(at).starts_with("\"\"")) {
      row.first += line[++at];
    } else {
      quoted = !quoted;
    }
  }
  row.has_more_columns = at < line.size();
  row.rest = line.substr(std::min(at + 1, line.size()));
  row.first = std::string{trimmed(row.first)};
  return row;
}

/// Returns an error for a value such as "0,5ms" in a comma-separated file, which would otherwise be read as 0.
std::string decimal_comma_problem(const SampleRow& row, char separator, Quantity quantity) {
  const std::string_view next = trimmed(row.rest.substr(0, row.rest.find(separator)));
  const bool was_split = separator == ',' && row.first.find_first_not_of("+-0123456789") == std::string::npos &&
                         !next.empty() && next.front() >= '0' && next.front() <= '9' &&
                         next.find_first_not_of("0123456789") != std::string_view::npos && !next.contains('.') &&
                         read_quantity(next, quantity);
  if (was_split)
    return in_quotes(row.first + "," + std::string{next}) + " has a decimal comma; write " + row.first + "." +
           std::string{next};
  if (separator == ',' && row.first.contains(',') && begins_number(row.first))
    return in_quotes(row.first) + " contains a comma; use a point for decimals and no thousands separator";
  return {};
}

}  // namespace

std::expected<Samples, std::string> read_samples(std::string_view csv, Quantity quantity) {
  const char separator = separator_of(rows_of(csv, kSeparators));
  const std::vector<std::string_view> rows = rows_of(csv, {&separator, 1});
  Samples samples;
  std::ptrdiff_t next_line = 1;
  for (const std::string_view line : rows) {
    const std::ptrdiff_t number = std::exchange(next_line, next_line + 1 + std::ranges::count(line, '\n'));
    SampleRow row = sample_row(line, separator);
    if (row.first.empty() || row.first.starts_with('#')) continue;
    if (samples.empty() && !begins_number(row.first)) continue;  // a header line
    std::string problem = decimal_comma_problem(row, separator, quantity);
    if (separator != ',' && std::ranges::count(row.first, ',') == 1 && !row.first.contains('.'))
      std::ranges::replace(row.first, ',', '.');
    const auto value = read_quantity(row.first, quantity);
    if (problem.empty() && !value)
      problem = value.error() + (row.has_more_columns ? " (only the first column is read)" : "");
    if (!problem.empty()) return std::unexpected(fmt::format("line {}: {}", number, problem));
    samples.push_back(*value);
  }
  if (samples.empty()) return std::unexpected("has no values in its first column");
  std::ranges::sort(samples);
  return samples;
}

}  // namespace kafkasim::sim
