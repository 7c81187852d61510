#include "sim/present/advice/markdown_parts.hpp"

#include <cctype>
#include <string_view>

#include "sim/present/terminal/table_export.hpp"

namespace kafkasim::sim {
namespace {

std::string link_target(const std::string& path) {
  constexpr std::string_view kDigits = "0123456789ABCDEF";
  std::string target;
  for (const char c : path)
    if (const auto byte = static_cast<unsigned char>(c); std::isalnum(byte) != 0 || c == '/' || c == '.' || c == '-')
      target += c;
    else
      target += {'%', kDigits[byte / 16], kDigits[byte % 16]};
  return target;
}

}  // namespace

std::string markdown_grid(const std::vector<std::vector<std::string>>& rows, std::size_t first_number) {
  std::string text;
  for (const std::vector<std::string>& row : rows) {
    for (const std::string& cell : row) text += "| " + cell + " ";
    text += "|\n";
    if (&row != &rows.front()) continue;
    for (std::size_t i = 0; i < row.size(); ++i) text += i >= first_number ? "|--:" : "|---";
    text += "|\n";
  }
  return text + "\n";
}

std::string markdown_list(const std::vector<std::string>& items) {
  std::string text;
  for (const std::string& item : items) text += "- " + escaped_for_markdown(item) + "\n";
  return items.empty() ? "" : text + "\n";
}

std::string markdown_verdict(RowVerdict verdict) {
  return verdict == RowVerdict::failed ? "**FAIL**" : verdict == RowVerdict::passed ? "pass" : "not tested";
}

std::string markdown_picture(const std::string& path) {
  return path.empty() ? "" : "![The table as a picture](" + link_target(path) + ")\n\n";
}

}  // namespace kafkasim::sim
