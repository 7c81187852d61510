// Measured values from a file, as spreadsheets and tools save them: the first column counts.
#include <algorithm>
#include <string>

#include "sim/common/util/utf8.hpp"
#include "sim/scenario/literals/hints.hpp"
#include "sim/scenario/literals/model_text.hpp"

namespace kafkasim::sim {

namespace {

using Samples = std::vector<std::int64_t>;

/// The separator of a file's columns: where commas stand in numbers, it is another one.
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

/// The first column and what follows it. In quotes a doubled one stands for itself.
struct SampleRow {
  std::string first;
  std::string_view rest;
  bool more = false;  // there are other columns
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
  row.more = at < line.size();
  row.rest = line.substr(std::min(at + 1, line.size()));
  row.first = std::string{trimmed(row.first)};
  return row;
}

bool begins_number(std::string_view text) { return text.find_first_of("0123456789+-.") == 0; }

/// "0,5ms" in a file whose columns commas part: its value is not 0.
std::string decimal_comma(const SampleRow& row, char separator, Quantity quantity) {
  const std::string_view next = trimmed(row.rest.substr(0, row.rest.find(separator)));
  const bool cut = separator == ',' && row.first.find_first_not_of("+-0123456789") == std::string::npos &&
                   !next.empty() && next.front() >= '0' && next.front() <= '9' &&
                   next.find_first_not_of("0123456789") != std::string_view::npos &&
                   next.find('.') == std::string_view::npos && read_quantity(next, quantity).ok();
  if (cut)
    return in_quotes(row.first + "," + std::string{next}) + " has a decimal comma; write " + row.first + "." +
           std::string{next};
  if (separator == ',' && row.first.find(',') != std::string::npos && begins_number(row.first))
    return in_quotes(row.first) + " contains a comma; use a point for decimals and no thousands separator";
  return {};
}

}  // namespace

Read<Samples> read_samples(std::string_view csv, Quantity quantity) {
  if (csv.starts_with("\xef\xbb\xbf")) csv.remove_prefix(3);  // a mark that says UTF-8
  if (csv.find('\0') != std::string_view::npos || broken_utf8(csv) != std::string_view::npos)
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
    if (samples.empty() && !begins_number(row.first)) continue;  // names of the columns
    std::string problem = decimal_comma(row, separator, quantity);
    if (separator != ',' && std::count(row.first.begin(), row.first.end(), ',') == 1 &&
        row.first.find('.') == std::string::npos)
      std::replace(row.first.begin(), row.first.end(), ',', '.');
    const auto value = read_quantity(row.first, quantity);
    if (problem.empty() && !value.ok()) problem = value.problem + (row.more ? " (only the first column is read)" : "");
    if (!problem.empty()) return unreadable<Samples>("line " + std::to_string(number) + ": " + problem);
    samples.push_back(value.value);
  }
  if (samples.empty()) return unreadable<Samples>("has no values in its first column");
  std::sort(samples.begin(), samples.end());
  return {std::move(samples), {}};
}

}  // namespace kafkasim::sim
