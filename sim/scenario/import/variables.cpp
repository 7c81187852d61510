#include "sim/scenario/import/variables.hpp"

#include <algorithm>

#include "sim/scenario/literals/number_parser.hpp"

namespace kafkasim::sim {
namespace {

bool is_name_character(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_';
}

// Returns the position after the '}' that closes the "${" at the start of `text`, or npos.
std::size_t end_of_variable(std::string_view text) {
  int open = 0;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text.substr(at).starts_with("${")) {
      ++open;
      ++at;
    } else if (text[at] == '}' && --open == 0) {
      return at + 1;
    }
  }
  return std::string_view::npos;
}

// Variables can occur in the defaults and values of other variables, so the depth, work and size are limited.
class VariableExpander {
 public:
  VariableExpander(bool shell, const Variables& known) : shell_{shell}, known_{known} {}

  std::optional<std::string> expand(std::string_view text, int depth = 0) {
    if (--remaining_expansions_ < 0 || depth > kMaxDepth) return std::nullopt;
    std::string expanded;
    while (!text.empty()) {
      const std::size_t dollar = std::min(text.find('$'), text.size());
      expanded += text.substr(0, dollar);
      text.remove_prefix(dollar);
      if (text.empty()) break;
      std::size_t end = 1;
      std::optional<std::string> value{"$"};
      if (text.starts_with("${")) {
        end = end_of_variable(text);
        if (end == std::string_view::npos) return std::nullopt;
        const std::string_view inside = text.substr(2, end - 3);
        value = shell_ ? shell_variable(inside, depth) : placeholder(inside, depth);
      } else if (shell_ && text.starts_with("$$")) {
        end = 2;
      } else if (shell_) {
        while (end < text.size() && is_name_character(text[end])) ++end;
        if (end > 1) value = value_of(text.substr(1, end - 1));
      }
      if (!value || expanded.size() + value->size() > kMaxBytes) return std::nullopt;
      expanded += *value;
      text.remove_prefix(end);
    }
    return expanded;
  }

 private:
  static constexpr int kMaxDepth = 20;
  static constexpr std::size_t kMaxBytes = 10'000;

  std::optional<std::string> value_of(std::string_view name) const {
    const auto found = known_.find(name);
    return found == known_.end() ? std::nullopt : std::optional{found->second};
  }

  // Supports NAME, NAME:-DEFAULT, NAME-DEFAULT, NAME:+VALUE and NAME+VALUE. With NAME:?MESSAGE and NAME?MESSAGE, the
  // variable must be set.
  std::optional<std::string> shell_variable(std::string_view inside, int depth) {
    std::size_t end = 0;
    while (end < inside.size() && is_name_character(inside[end])) ++end;
    const auto value = value_of(inside.substr(0, end));
    std::string_view rest = inside.substr(end);
    if (rest.empty()) return value;
    const bool or_empty = rest.front() == ':';
    if (or_empty) rest.remove_prefix(1);
    const bool is_set = value && !(or_empty && value->empty());
    const char operation = rest.empty() ? ' ' : rest.front();
    if (operation == '-') return is_set ? value : expand(rest.substr(1), depth + 1);
    if (operation == '+' && is_set) return expand(rest.substr(1), depth + 1);
    return operation == '?' && is_set ? value : std::nullopt;
  }

  std::optional<std::string> placeholder(std::string_view inside, int depth) {
    const std::size_t colon = std::min(inside.find(':'), inside.size());
    if (const auto value = value_of(inside.substr(0, colon))) return expand(*value, depth + 1);
    return colon == inside.size() ? std::nullopt : expand(inside.substr(colon + 1), depth + 1);
  }

  bool shell_;
  const Variables& known_;
  int remaining_expansions_ = 1'000;
};

// Returns the quoted value at the start of `text`. Docker expands no variables in single quotes, so '$' is escaped
// there.
std::string quoted_value(std::string_view text) {
  const char quote = text.front();
  std::string value;
  for (std::size_t i = 1; i < text.size() && text[i] != quote; ++i) {
    if (quote == '"' && text[i] == '\\' && i + 1 < text.size()) ++i;
    value += text[i];
    if (quote == '\'' && text[i] == '$') value += '$';
  }
  return value;
}

}  // namespace

std::optional<std::string> expand_shell_variables(std::string_view text, const Variables& known) {
  return VariableExpander{true, known}.expand(text);
}

std::optional<std::string> expand_placeholders(std::string_view text, const Variables& known) {
  return VariableExpander{false, known}.expand(text);
}

Variables parse_env_file(std::string_view text) {
  Variables values;
  if (text.starts_with("\xef\xbb\xbf")) text.remove_prefix(3);  // byte order mark
  while (!text.empty()) {
    const std::size_t end = std::min(text.find_first_of("\r\n"), text.size());
    std::string_view line = trimmed(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
    if (line.starts_with("export ")) line = trimmed(line.substr(7));
    const std::size_t equals = line.find('=');
    if (line.starts_with('#') || equals == std::string_view::npos) continue;
    const std::string name{trimmed(line.substr(0, equals))};
    std::string_view value = trimmed(line.substr(equals + 1));
    if (value.starts_with('"') || value.starts_with('\''))
      values.insert_or_assign(name, quoted_value(value));
    else
      values.insert_or_assign(name, std::string{trimmed(value.substr(0, value.find(" #")))});
  }
  return values;
}

}  // namespace kafkasim::sim
