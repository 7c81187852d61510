#include "sim/scenario/rewrites/error_site.hpp"

#include <algorithm>

#include "sim/scenario/yaml/yaml_hints.hpp"

namespace kafkasim::sim {
namespace {

bool is_indicator(std::string_view line, std::size_t at, char indicator) {
  return at < line.size() && line[at] == indicator && (at + 1 == line.size() || line[at + 1] == ' ');
}

std::size_t end_of_plain_scalar(std::string_view line, std::size_t at, bool in_brackets) {
  for (int open = 0; at < line.size() && !is_indicator(line, at, ':') && line.substr(at, 2) != " #"; ++at) {
    const char c = line[at];
    if (in_brackets && open <= 0 && (c == ',' || c == ']' || c == '}')) break;
    if (c == '(' || c == '[') ++open;
    if (c == ')' || c == ']') --open;
  }
  return at;
}

// Whether the line seems to be inside a map in braces that began on an earlier line.
bool continues_braces(std::string_view line) {
  return line.ends_with(',') || std::ranges::count(line, '}') > std::ranges::count(line, '{');
}

}  // namespace

std::vector<LineScalar> scalars_of(std::string_view line) {
  std::vector<LineScalar> scalars;
  std::string open = continues_braces(line) ? "{" : "";
  bool follows_key = false;
  for (std::size_t at = 0; at < line.size() && line[at] != '#';) {
    const char c = line[at];
    if (c == '{' || c == '[') open += c;
    if ((c == '}' || c == ']') && !open.empty()) open.pop_back();
    if (std::string_view{" {}[],:"}.contains(c) || is_indicator(line, at, '-')) {
      if (c != ' ') follows_key = c == ':' && !scalars.empty();
      ++at;
      continue;
    }
    LineScalar scalar{{at, at}, false, c == '"' || c == '\'', follows_key, open.empty() ? '\0' : open.back()};
    if (scalar.quoted) {
      const auto end = end_of_quote({line}, {0, scalar.begin++});
      if (!end) break;
      at = end->column;
      scalar.end = at - 1;
    } else {
      at = end_of_plain_scalar(line, at, !open.empty());
      scalar.end = line.find_last_not_of(' ', at - 1) + 1;
    }
    scalar.is_key = is_indicator(line, at, ':');
    scalars.push_back(scalar);
  }
  return scalars;
}

std::optional<ErrorSite> site_of(const std::vector<std::string>& lines, const TextError& error) {
  if (error.line >= lines.size()) return std::nullopt;
  const std::string& line = lines[error.line];
  const std::vector<LineScalar> scalars = scalars_of(line);
  if (scalars.empty()) return std::nullopt;
  std::size_t first = 0;
  while (first + 1 < scalars.size() && scalars[first].end < error.column) ++first;
  ErrorSite site{lines, error, scalars[first]};

  const auto continues_value = [&](std::size_t i) {
    return i > 0 && i < scalars.size() && scalars[i].bracket == '{' && !scalars[i].is_key &&
           line.find_first_not_of(", ", scalars[i - 1].end) == scalars[i].begin;
  };
  while (continues_value(first)) --first;
  if (scalars[first].follows_key) --first;
  site.item = scalars[first];
  if (scalars[first].is_key) {
    site.key = scalars[first++];
    if (first == scalars.size() || !scalars[first].follows_key) return site;
  }
  std::size_t last = first;
  while (continues_value(last + 1)) ++last;
  site.phrase = site.value = {scalars[first].begin, scalars[last].end};
  site.item.end = site.value.end + (scalars[last].quoted && !site.key.empty() ? 1 : 0);
  if (line.find('(', site.value.begin) < error.column && error.column < site.value.end)
    site.phrase = {error.column, std::min(line.find_first_of(",)", error.column), site.value.end)};
  return site;
}

}  // namespace kafkasim::sim
