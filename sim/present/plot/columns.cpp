#include "sim/present/plot/columns.hpp"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <iterator>

#include <fmt/format.h>

#include "core/base/invariant.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/utf8.hpp"

namespace kafkasim::sim {
namespace {

bool is_alphanumeric(char c) { return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }

}  // namespace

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
  fmt::format_to(std::back_inserter(text_), "{:.15g}", value);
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
