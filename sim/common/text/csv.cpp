#include "sim/common/text/csv.hpp"

#include "sim/common/text/number_format.hpp"

namespace kafkasim::sim {
namespace {

// Spreadsheets skip leading white space. Leading apostrophes are skipped too, so that csv_text() is an exact inverse.
bool looks_like_formula(std::string_view text) {
  const std::size_t first = text.find_first_not_of("' \t\r\n");
  return first != std::string_view::npos && std::string_view{"=+-@"}.find(text[first]) != std::string_view::npos;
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

}  // namespace kafkasim::sim
