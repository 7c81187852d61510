#include "sim/scenario/yaml/private_values.hpp"

#include <algorithm>
#include <array>
#include <optional>

#include "sim/scenario/schema/kafka_settings.hpp"
#include "sim/scenario/schema/option_table.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::array kSections = {Section::broker, Section::topic, Section::producer, Section::consumer,
                                  Section::group};

// Whether a setting is modelled somewhere; none: Kafka has no such setting.
std::optional<bool> modelled(std::string_view name) {
  std::optional<bool> found;
  for (const Section section : kSections)
    if (find_setting(section, name) != nullptr) found = found.value_or(false) || is_modelled(section, name);
  return found;
}

// The first answer for the key, then for what stands behind each of its dots.
template <class Answer>
auto by_ending(std::string_view key, Answer answer) -> decltype(answer(key)) {
  for (;;) {
    if (auto found = answer(key)) return found;
    const std::size_t dot = key.find('.');
    if (dot == std::string_view::npos) return {};
    key.remove_prefix(dot + 1);
  }
}

bool sounds_secret(std::string_view word) {
  const std::array words = {"password", "secret", "jaas", "credential", "token"};
  return std::any_of(words.begin(), words.end(),
                     [&](const char* one) { return word.find(one) != std::string_view::npos; });
}

// For messages: a slip in a setting's name must not show its value either.
bool hides_value(std::string_view key) {
  if (const auto known = by_ending(key, modelled)) return !*known;
  if (sounds_secret(key)) return true;
  if (key.find('.') == std::string_view::npos) return false;
  const auto option = [](std::string_view ending) {
    if (ending == "config") return false;  // what stands behind it is a map, and no value
    const auto& table = option_table();
    return std::any_of(table.begin(), table.end(), [&](const Option& one) { return one.key() == ending; });
  };
  return !by_ending(key, option);
}

bool is_name(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '.' || c == '_' || c == '-';
}

std::size_t skip_blanks(std::string_view line, std::size_t at) {
  return std::min(line.find_first_not_of(" \t", at), line.size());
}

// Behind the value that begins at or after `at`.
std::size_t end_of_value(std::string_view line, std::size_t at, bool in_braces) {
  at = skip_blanks(line, at);
  if (at == line.size()) return at;
  const char quote = line[at];
  if (quote == '"' || quote == '\'') {
    for (++at; at < line.size() && line[at] != quote; ++at)
      if (quote == '"' && line[at] == '\\') ++at;
    return std::min(at + 1, line.size());
  }
  if (!in_braces) return line.size();
  std::size_t end = std::min(line.find_first_of(quote == '[' ? "]" : ",}", at), line.size());
  while (end > at && line[end - 1] == ' ') --end;
  return end;
}

// Behind the ':' or '=' of a key that ends at `at`; 0: it is no key.
std::size_t behind_key(std::string_view line, std::size_t at) {
  const bool quoted = at < line.size() && (line[at] == '"' || line[at] == '\'');
  const std::size_t sign = skip_blanks(line, at + (quoted ? 1 : 0));
  if (sign == line.size() || (line[sign] != ':' && line[sign] != '=')) return 0;
  const bool blank = sign + 1 == line.size() || line[sign + 1] == ' ';
  return line[sign] == '=' || quoted || blank ? sign + 1 : 0;
}

}  // namespace

bool names_unmodelled(std::string_view key) {
  // Words without a dot may be names that the user chose.
  const auto known = [](std::string_view name) {
    return name.find('.') == std::string_view::npos ? std::nullopt : modelled(name);
  };
  return !by_ending(key, known).value_or(true);
}

bool forget_values(Node& node, bool settings) {
  bool found = false;
  for (Field& field : node.fields) {
    if (names_unmodelled(field.key) || (settings && !modelled(field.key).value_or(true))) {
      field.value = Node{};
      field.value.place = field.place;
      found = true;
    } else {
      const std::string_view key = field.key;
      found = forget_values(field.value, key.ends_with("config") || key.ends_with("set")) || found;
    }
  }
  for (Node& item : node.items) found = forget_values(item) || found;
  return found;
}

std::string shown_set(const std::string& set) {
  const std::size_t equals = set.find('=');
  if (equals == std::string::npos) return set;
  const std::string path = set.substr(0, equals);
  if (hides_value(path)) return path;
  Diagnostics ignored;
  Node value = parse_yaml("", std::string_view{set}.substr(equals + 1), ignored);
  return forget_values(value) ? path + "=" + yaml_text(value, YamlStyle::one_line) : set;
}

void show_source(Diagnostic& finding, std::string_view line) {
  std::string shown;
  int braces = 0;
  const auto place = static_cast<std::size_t>(std::max(finding.place.column, 1)) - 1;
  std::size_t column = place;  // in what is shown
  for (std::size_t at = 0; at < line.size();) {
    std::size_t end = at;
    while (end < line.size() && is_name(line[end])) ++end;
    const std::size_t value = end > at ? behind_key(line, end) : 0;
    const std::size_t next = value == 0 ? 0 : skip_blanks(line, value);
    if (value == 0 || next == line.size() || line[next] == '{' || !hides_value(line.substr(at, end - at))) {
      end = std::max(end, at + 1);
      braces += line[at] == '{' ? 1 : line[at] == '}' ? -1 : 0;
      shown += line.substr(at, end - at);
      at = end;
      continue;
    }
    shown.append(line.substr(at, value - at)).append(" ...");
    at = end_of_value(line, value, braces > 0);
    if (place >= at)
      column = shown.size() + place - at;
    else if (place >= value)
      column = shown.size() - 3;
  }
  finding.source = std::move(shown);
  finding.caret = static_cast<int>(column) + 1;
}

bool mentions_unmodelled(std::string_view text) {
  for (std::size_t at = 0; at < text.size();) {
    std::size_t end = at;
    while (end < text.size() && is_name(text[end])) ++end;
    const std::string_view line = text.substr(end, text.find('\n', end) - end);
    if (end > at && behind_key(line, 0) > 0 && names_unmodelled(text.substr(at, end - at))) return true;
    at = end + 1;
  }
  return false;
}

}  // namespace kafkasim::sim
