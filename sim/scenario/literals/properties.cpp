#include "sim/scenario/literals/properties.hpp"

#include <algorithm>
#include <charconv>
#include <set>

#include "sim/common/util/utf8.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::string_view kJavaBlanks = " \t\f";

// A line of the file, joined with its continuation lines. Escapes are not yet resolved.
struct LogicalLine {
  std::string text;
  int line = 0, column = 0;  // the position of its first character
};

bool is_continued(std::string_view line) {
  const std::size_t last = line.find_last_not_of('\\');
  const std::size_t backslashes = last == std::string_view::npos ? line.size() : line.size() - last - 1;
  return backslashes % 2 == 1;
}

std::vector<LogicalLine> logical_lines(std::string_view text) {
  std::vector<LogicalLine> lines;
  bool continued = false;
  for (int number = 1; !text.empty(); ++number) {
    const std::size_t end = std::min(text.find_first_of("\r\n"), text.size());
    std::string_view line = text.substr(0, end);
    const bool crlf = text.substr(end).starts_with("\r\n");
    text.remove_prefix(std::min(end + (crlf ? 2 : 1), text.size()));
    const std::size_t first = std::min(line.find_first_not_of(kJavaBlanks), line.size());
    line.remove_prefix(first);
    if (!continued) {
      if (line.empty() || line.front() == '#' || line.front() == '!') continue;
      lines.push_back({"", number, static_cast<int>(first) + 1});
    }
    continued = is_continued(line);
    if (continued) line.remove_suffix(1);
    lines.back().text += line;
  }
  return lines;
}

std::string unescaped(std::string_view text) {
  std::string plain;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] != '\\' || i + 1 == text.size()) {
      append_utf8(plain, static_cast<unsigned char>(text[i]));
      continue;
    }
    const char c = text[++i];
    std::uint32_t code = 0;
    const char* const digits = text.data() + i + 1;
    if (c == 'u' && i + 4 < text.size() && std::from_chars(digits, digits + 4, code, 16).ptr == digits + 4) {
      append_utf8(plain, code >= 0xD800 && code < 0xE000 ? U'\uFFFD' : code);
      i += 4;
    } else {
      plain += c == 't' ? '\t' : c == 'n' ? '\n' : c == 'r' ? '\r' : c == 'f' ? '\f' : c;
    }
  }
  return plain;
}

}  // namespace

std::vector<Property> parse_properties(std::string_view text) {
  std::vector<Property> properties;
  for (const LogicalLine& line : logical_lines(text)) {
    const std::string_view whole = line.text;
    std::size_t end = 0;
    while (end < whole.size() && !std::string_view{"=: \t\f"}.contains(whole[end])) end += whole[end] == '\\' ? 2 : 1;
    end = std::min(end, whole.size());
    std::size_t value = std::min(whole.find_first_not_of(kJavaBlanks, end), whole.size());
    if (value < whole.size() && (whole[value] == '=' || whole[value] == ':'))
      value = std::min(whole.find_first_not_of(kJavaBlanks, value + 1), whole.size());
    properties.push_back({unescaped(whole.substr(0, end)), unescaped(whole.substr(value)), line.line, line.column});
  }
  std::set<std::string> seen;
  const auto repeated = [&](const Property& property) { return !seen.insert(property.key).second; };
  properties.erase(properties.begin(), std::remove_if(properties.rbegin(), properties.rend(), repeated).base());
  return properties;
}

std::string key_in_first_line(std::string_view text) {
  const std::vector<Property> first = parse_properties(text.substr(0, text.find_first_of("\r\n")));
  return first.empty() ? "" : first.front().key;
}

}  // namespace kafkasim::sim
