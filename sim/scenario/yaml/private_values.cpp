#include "sim/scenario/yaml/private_values.hpp"

#include <algorithm>
#include <array>
#include <optional>

#include "sim/scenario/schema/kafka_settings.hpp"
#include "sim/scenario/schema/option_table.hpp"
#include "sim/scenario/schema/unmodelled_settings.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::array kSections = {Section::broker,
                                  Section::topic,
                                  Section::producer,
                                  Section::consumer,
                                  Section::group,
                                  Section::librdkafka_producer,
                                  Section::librdkafka_consumer};

// Whether any section models the setting. Returns nullopt if Kafka has no such setting.
std::optional<bool> is_modelled_anywhere(std::string_view name) {
  if (name == "log.queue") return std::nullopt;  // librdkafka has it, but it also ends the path producers.log.queue
  std::optional<bool> found;
  for (const Section section : kSections)
    if (find_setting(section, name) != nullptr) found = found.value_or(false) || is_modelled(section, name);
  return found;
}

// Tries `lookup` on the key, and then on the suffix after each dot. Returns the first result that converts to true.
template <class Lookup>
auto lookup_by_suffix(std::string_view key, Lookup lookup) -> decltype(lookup(key)) {
  for (;;) {
    if (auto found = lookup(key)) return found;
    const std::size_t dot = key.find('.');
    if (dot == std::string_view::npos) return {};
    key.remove_prefix(dot + 1);
  }
}

bool looks_secret(std::string_view word) {
  const std::array keywords = {"password", "secret", "jaas", "credential", "token"};
  return std::ranges::any_of(keywords, [&](const char* keyword) { return word.contains(keyword); });
}

bool is_setting_character(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '.' || c == '_' || c == '-';
}

std::size_t skip_blanks(std::string_view line, std::size_t at) {
  return std::min(line.find_first_not_of(" \t", at), line.size());
}

// Returns the position after the value that begins at or after `at`.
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

// Returns the position after the ':' or '=' of a key that ends at `at`, or 0 if no key ends there.
std::size_t after_separator(std::string_view line, std::size_t at) {
  const bool quoted = at < line.size() && (line[at] == '"' || line[at] == '\'');
  const std::size_t separator = skip_blanks(line, at + (quoted ? 1 : 0));
  if (separator == line.size() || (line[separator] != ':' && line[separator] != '=')) return 0;
  const bool blank = separator + 1 == line.size() || line[separator + 1] == ' ';
  return line[separator] == '=' || quoted || blank ? separator + 1 : 0;
}

// The reader accepts these settings and ignores their values, although the table of settings lacks them.
bool is_accepted_without_row(std::string_view name) {
  return is_listener_setting(name) || (looks_secret(name) && was_removed(name));
}

// An entry with `gets` can have unknown settings. They keep a value, because the broker must still reject them.
bool hide_unknown_settings(Node& settings) {
  bool found = false;
  for (Field& field : settings.fields) {
    if (!field.value.is_text() || is_modelled_anywhere(field.key).has_value()) continue;
    field.value.text = "hidden";
    found = true;
  }
  return found;
}

}  // namespace

bool hides_value(std::string_view key) {
  if (const auto known = lookup_by_suffix(key, is_modelled_anywhere)) return !*known;
  if (looks_secret(key)) return true;
  if (!key.contains('.')) return false;
  const auto is_option = [](std::string_view suffix) {
    if (suffix == "config") return false;  // its value is a map of settings, which is checked key by key
    const auto& table = option_table();
    return std::ranges::any_of(table, [&](const Option& row) { return row.key() == suffix; });
  };
  return !lookup_by_suffix(key, is_option);
}

bool is_unmodelled_key(std::string_view key) {
  // These two are no secrets, and the listeners of real applications use them.
  if (key.ends_with("sasl.mechanism") || key.ends_with("ssl.client.auth")) return false;
  // Words without a dot may be names that the user chose.
  const auto known = [](std::string_view name) {
    return !name.contains('.') ? std::nullopt : is_modelled_anywhere(name);
  };
  if (const std::optional<bool> modelled = lookup_by_suffix(key, known)) return !*modelled;
  return lookup_by_suffix(key, is_accepted_without_row);
}

bool redact_values(Node& node, bool is_config) {
  bool found = false;
  for (Field& field : node.fields) {
    if (is_unmodelled_key(field.key) || (is_config && !is_modelled_anywhere(field.key).value_or(true))) {
      field.value = Node{};
      field.value.place = field.place;
      found = true;
    } else {
      const std::string_view key = field.key;
      if ((key == "config" || key == "set") && node.find("gets") != nullptr)
        found = hide_unknown_settings(field.value) || found;
      found = redact_values(field.value, key.ends_with("config") || key.ends_with("set")) || found;
    }
  }
  for (Node& item : node.items) found = redact_values(item) || found;
  return found;
}

void attach_source_line(Diagnostic& diagnostic, std::string_view line) {
  std::string shown;
  int braces = 0;
  const auto place = static_cast<std::size_t>(std::max(diagnostic.place.column, 1)) - 1;
  std::size_t column = place;  // the position of the error in `shown`
  for (std::size_t at = 0; at < line.size();) {
    std::size_t end = at;
    while (end < line.size() && is_setting_character(line[end])) ++end;
    const std::size_t value = end > at ? after_separator(line, end) : 0;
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
  diagnostic.source = std::move(shown);
  diagnostic.caret = static_cast<int>(column) + 1;
}

std::string redacted_text(std::string_view text) {
  Diagnostic shown;
  attach_source_line(shown, text);
  return shown.source;
}

bool mentions_unmodelled(std::string_view text) {
  for (std::size_t at = 0; at < text.size();) {
    std::size_t end = at;
    while (end < text.size() && is_setting_character(text[end])) ++end;
    const std::string_view line = text.substr(end, text.find('\n', end) - end);
    if (end > at && after_separator(line, 0) > 0 && is_unmodelled_key(text.substr(at, end - at))) return true;
    at = end + 1;
  }
  return false;
}

}  // namespace kafkasim::sim
