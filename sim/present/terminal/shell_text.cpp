#include "sim/present/terminal/shell_text.hpp"

#include <algorithm>
#include <string_view>

#include <fmt/format.h>

#include "sim/common/text/number_format.hpp"
#include "sim/scenario/reader/fault_sets.hpp"
#include "sim/scenario/reader/varied_values.hpp"
#include "sim/scenario/yaml/private_values.hpp"

namespace kafkasim::sim {
namespace {

// The value of a valid `config` is a file name or has only known settings, so the rest of it can be shown.
std::string repeatable_set(const std::string& set) {
  const std::size_t equals = set.find('=');
  const std::string path = set.substr(0, equals);
  if (equals == std::string::npos || !path.ends_with(".config")) return redacted_set(set);
  Diagnostics ignored;
  Node value = parse_yaml("", std::string_view{set}.substr(equals + 1), ignored);
  bool redacted = redact_values(value, true);
  for (Node& item : value.items) redacted = redact_values(item, true) || redacted;
  return redacted ? path + "=" + yaml_text(value, YamlStyle::one_line) : set;
}

// No shell treats these characters specially, except that zsh expands a word that begins with '='.
bool is_safe_in_shell(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
         std::string_view{"_-./:,+@="}.contains(c);
}

// Lets printf write a word with characters that a terminal must not get: "$(printf 'a\033b')". Not every sh has the
// form $'...'. A command substitution drops final newlines, so these come from the default value of IFS.
std::string escaped_word(std::string_view word) {
  std::string format, newlines;
  for (; word.ends_with('\n'); word.remove_suffix(1)) newlines += "${IFS#??}";
  for (const char c : word) {
    const auto digit = [c](int shift) { return static_cast<char>('0' + (static_cast<unsigned char>(c) >> shift & 7)); };
    const bool is_option = c == '-' && format.empty();
    format += is_safe_in_shell(c) && !is_option ? std::string{c} : std::string{'\\', digit(6), digit(3), digit(0)};
  }
  return "\"$(printf '" + format + "')" + newlines + "\"";
}

}  // namespace

std::string shell_word(const std::string& word) {
  if (!word.empty() && word.front() != '=' && std::ranges::all_of(word, is_safe_in_shell)) return word;
  if (printable_line(word) != word) return escaped_word(word);
  std::string text = "'";
  for (const char c : word) text += c == '\'' ? std::string{"'\\''"} : std::string{c};
  return text + "'";
}

std::string shell_path(const std::string& path) {
  return shell_word(path.starts_with('-') && path != "-" ? "./" + path : path);
}

std::string set_options(const std::vector<std::string>& sets) {
  std::string text;
  for (const std::string& set : sets)
    if (is_fault(set))
      text += " " + std::string{kFaultPrefix} + shell_word(fault_name(set));
    else if (is_varied(set))
      text += " " + std::string{kVaryPrefix} + shell_word(set.substr(kVaryPrefix.size()));
    else if (!is_unmodelled_key(set.substr(0, set.find('='))))
      text += " --set " + shell_word(repeatable_set(set));
  return text;
}

std::string variant_options(const std::vector<std::string>& names) {
  std::string words;
  for (const std::string& name : names)
    if (!name.empty()) words += " --variant " + shell_word(name);
  return words;
}

std::string replay_command(const std::string& file, std::uint64_t seed, const std::vector<std::string>& sets) {
  return fmt::format("kafkasim run {} --seed {}{}", shell_path(file), seed, set_options(sets));
}

}  // namespace kafkasim::sim
