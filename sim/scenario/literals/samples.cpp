// Reads the samples of an empirical distribution from the first column of a CSV file.
#include <algorithm>
#include <string>

#include "sim/common/util/utf8.hpp"
#include "sim/scenario/literals/hints.hpp"
#include "sim/scenario/literals/spec_parser.hpp"

namespace kafkasim::sim {

namespace {

using Samples = std::vector<std::int64_t>;

/// Detects the column separator. Files with decimal commas use a semicolon or a tab.
char separator_of(std::string_view csv) {
  bool quoted = false;
  char found = ',';
  for (const char c : csv) {
    if (c == '"') quoted = !quoted;
    if (quoted) continue;
    if (c == ';') return c;
    if (c == '\t') found = c;
  }
  return found;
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

bool begins_number(std::string_view text) { return text.find_first_of("0123456789+-.") == 0; }

/// Returns an error for a value such as "0,5ms" in a comma-separated file, which would otherwise be read as 0.
std::string decimal_comma_problem(const SampleRow& row, char separator, Quantity quantity) {
  const std::string_view next = trimmed(row.rest.substr(0, row.rest.find(separator)));
  const bool was_split = separator == ',' && row.first.find_first_not_of("+-0123456789") == std::string::npos &&
                         !next.empty() && next.front() >= '0' && next.front() <= '9' &&
                         next.find_first_not_of("0123456789") != std::string_view::npos &&
                         next.find('.') == std::string_view::npos && read_quantity(next, quantity).ok();
  if (was_split)
    return in_quotes(row.first + "," + std::string{next}) + " has a decimal comma; write " + row.first + "." +
           std::string{next};
  if (separator == ',' && row.first.find(',') != std::string::npos && begins_number(row.first))
    return in_quotes(row.first) + " contains a comma; use a point for decimals and no thousands separator";
  return {};
}

}  // namespace

Read<Samples> read_samples(std::string_view csv, Quantity quantity) {
  if (csv.starts_with("\xef\xbb\xbf")) csv.remove_prefix(3);  // byte order mark
  if (csv.find('\0') != std::string_view::npos || find_invalid_utf8(csv) != std::string_view::npos)
    return unreadable<Samples>("is not UTF-8 text; save it as CSV in UTF-8");
  const char separator = separator_of(csv);
  const char line_end = csv.find('\n') == std::string_view::npos ? '\r' : '\n';
  Samples samples;
  int number = 0;
  while (!csv.empty()) {
    const std::size_t end = csv.find(line_end);
    std::string_view line = csv.substr(0, end);
    csv.remove_prefix(end == std::string_view::npos ? csv.size() : end + 1);
    ++number;
    if (line.ends_with('\r')) line.remove_suffix(1);
    SampleRow row = sample_row(line, separator);
    if (row.first.empty() || row.first.starts_with('#')) continue;
    if (samples.empty() && !begins_number(row.first)) continue;  // a header line
    std::string problem = decimal_comma_problem(row, separator, quantity);
    if (separator != ',' && std::count(row.first.begin(), row.first.end(), ',') == 1 &&
        row.first.find('.') == std::string::npos)
      std::replace(row.first.begin(), row.first.end(), ',', '.');
    const auto value = read_quantity(row.first, quantity);
    if (problem.empty() && !value.ok())
      problem = value.problem + (row.has_more_columns ? " (only the first column is read)" : "");
    if (!problem.empty()) return unreadable<Samples>("line " + std::to_string(number) + ": " + problem);
    samples.push_back(value.value);
  }
  if (samples.empty()) return unreadable<Samples>("has no values in its first column");
  std::sort(samples.begin(), samples.end());
  return {std::move(samples), {}};
}

}  // namespace kafkasim::sim
