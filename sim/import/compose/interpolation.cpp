#include "sim/import/compose/interpolation.hpp"

#include <algorithm>

#include "sim/common/util/strings.hpp"
#include "sim/import/compose/variables.hpp"

namespace kafkasim::sim::compose {
namespace {

constexpr int kMaxNesting = 20;
constexpr std::size_t kMaxAddedBytes = 20'000;  // variables can double each other's size

std::string interpolate_nested(std::string_view text, const Variables& known, int depth);

// The shell's ${X#PATTERN} and ${X%PATTERN}. The pattern is a text, with an optional '*' at the outer end.
std::string without_affix(const std::string& value, std::string_view rule) {
  const bool is_prefix = rule.front() == '#', longest = rule.size() > 1 && rule[1] == rule[0];
  std::string_view pattern = rule.substr(longest ? 2 : 1);
  const bool has_star = is_prefix ? pattern.starts_with('*') : pattern.ends_with('*');
  if (has_star) pattern = pattern.substr(is_prefix ? 1 : 0, pattern.size() - 1);
  if (!is_determined(value) || pattern.find_first_of("*?[$\\\"'") != std::string_view::npos) return {kUnknownText};
  if (!has_star && !(is_prefix ? value.starts_with(pattern) : value.ends_with(pattern))) return value;
  const bool from_end = has_star ? is_prefix == longest : !is_prefix;
  const std::size_t at = from_end ? value.rfind(pattern) : value.find(pattern);
  if (at == std::string::npos) return value;
  return is_prefix ? value.substr(at + pattern.size()) : value.substr(0, at);
}

// `inside` is the text between "${" and "}".
std::string braced_value(std::string_view inside, const Variables& known, int depth) {
  const auto found = known.find(inside.substr(0, name_length(inside)));
  std::string_view rule = inside.substr(name_length(inside));
  std::string value = found == known.end() ? std::string{kUnknownText} : found->second;
  if (rule.empty()) return value;
  if (rule.front() == '#' || rule.front() == '%') return without_affix(value, rule);
  const bool or_empty = rule.front() == ':';
  if (or_empty) rule.remove_prefix(1);
  const bool is_set = found != known.end() && !(or_empty && value.empty());
  const char operation = rule.empty() ? ' ' : rule.front();
  if (operation == '-' || operation == '=')
    return is_set ? value : interpolate_nested(rule.substr(1), known, depth + 1);
  if (operation == '+') return is_set ? interpolate_nested(rule.substr(1), known, depth + 1) : "";
  return operation == '?' && is_set ? value : std::string{kUnknownText};
}

std::string interpolate_nested(std::string_view text, const Variables& known, int depth) {
  if (depth > kMaxNesting) return {kUnknownText};
  std::string result;
  for (std::size_t at = 0; at < text.size();) {
    if (result.size() > text.size() + kMaxAddedBytes) return {kUnknownText};
    const std::string_view rest = text.substr(at + 1);
    if (text[at] != '$' || rest.starts_with('$')) {
      result += text[at];
      at += text[at] == '$' ? 2U : 1U;
    } else if (rest.starts_with('{')) {
      const std::size_t end = after_bracket(rest, 0);
      result += rest[end - 1] == '}' ? braced_value(rest.substr(1, end - 2), known, depth) : std::string{kUnknownText};
      at += end + 1;
    } else {
      const std::size_t length = name_length(rest);
      result += length == 0 ? "$" : braced_value(rest.substr(0, length), known, depth);
      at += length + 1;
    }
  }
  return result;
}

// Removes a quoted value, which can have several lines, from the start of `text`.
std::string take_quoted(std::string_view& text) {
  const char quote = text.front();
  std::string value;
  std::size_t at = 1;
  for (; at < text.size() && text[at] != quote; ++at) {
    const bool escaped = text[at] == '\\' && at + 1 < text.size() && (quote == '"' || text[at + 1] == quote);
    if (escaped) ++at;
    value += escaped && text[at] == 'n' ? '\n' : text[at];
    if (text[at] == '$' && (escaped || quote == '\'')) value += '$';
  }
  text.remove_prefix(std::min(at + 1, text.size()));
  return value;
}

}  // namespace

std::size_t after_bracket(std::string_view text, std::size_t open) {
  const char closing = text[open] == '{' ? '}' : ')';
  int depth = 0;
  for (std::size_t at = open; at < text.size(); ++at) {
    if (text[at] == text[open]) ++depth;
    if (text[at] == closing && --depth == 0) return at + 1;
  }
  return text.size();
}

std::string interpolate(std::string_view text, const Variables& known) { return interpolate_nested(text, known, 0); }

Variables parse_environment_file(std::string_view text, const Variables& known) {
  Variables values, visible = known;
  const auto line_end = [&] { return std::min(text.find_first_of("\r\n"), text.size()); };
  for (; !text.empty(); text.remove_prefix(std::min(line_end() + 1, text.size()))) {
    std::string_view line = trimmed(text.substr(0, line_end()));
    if (line.starts_with("export ")) line = trimmed(line.substr(7));
    if (line.empty() || line.starts_with('#')) continue;
    const std::size_t separator = line.find_first_of("=:");
    const std::string name{trimmed(line.substr(0, separator))};
    if (separator == std::string_view::npos) {
      if (known.contains(name)) values[name] = value_in(known, name);
      continue;
    }
    const std::string_view rest = line.substr(separator + 1), start = trimmed(rest);
    std::string value{trimmed(rest.substr(0, rest.find(" #")))};
    if (start.starts_with('"') || start.starts_with('\'')) {
      text.remove_prefix(static_cast<std::size_t>(start.data() - text.data()));
      value = take_quoted(text);
    }
    values[name] = interpolate(value, visible);
    if (!known.contains(name)) visible[name] = values[name];
  }
  return values;
}

}  // namespace kafkasim::sim::compose

namespace kafkasim::sim {

std::optional<std::string> expand_shell_variables(std::string_view text, const Variables& known) {
  return compose::if_determined(compose::interpolate(text, known));
}

std::vector<std::string> unset_shell_variables(std::string_view text, const Variables& known) {
  std::vector<std::string> names;
  for (std::size_t at = text.find('$'); at != std::string_view::npos && names.size() < 10; at = text.find('$')) {
    text.remove_prefix(at);
    const bool is_braced = text.starts_with("${");
    const std::string_view rest = text.substr(is_braced ? 2 : 1);
    const std::string name{rest.substr(0, compose::name_length(rest))};
    const std::size_t end = is_braced ? compose::after_bracket(text, 1) : text.starts_with("$$") ? 2 : name.size() + 1;
    const std::string_view rule = rest.substr(name.size());  // in ${env:NAME}, env is a config provider
    const bool is_provider = is_braced && rule.starts_with(':') && rule.find_first_of("-=+?") != 1;
    if (!name.empty() && !is_provider && !expand_shell_variables(text.substr(0, end), known) &&
        !std::ranges::contains(names, name))
      names.push_back(name);
    text.remove_prefix(end);
  }
  return names;
}

}  // namespace kafkasim::sim
