#include "sim/scenario/change/shell_text.hpp"

#include <algorithm>
#include <string_view>

#include <fmt/format.h>

#include "sim/common/text/number_format.hpp"
#include "sim/scenario/yaml/private_values.hpp"

namespace kafkasim::sim {
namespace {

// The value of a valid `config` is a file name or has only known settings, so the rest of it can be shown.
std::string repeatable_text(const Change& change) {
  if (!change.path().ends_with_words("config")) return change.redacted_text();
  Node value = change.value();
  bool redacted = redact_values(value, true);
  for (Node& item : value.items) redacted = redact_values(item, true) || redacted;
  return redacted ? Change{change.path(), std::move(value)}.text() : change.text();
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

std::string set_options(const std::vector<Change>& changes) {
  std::string text;
  for (const Change& change : changes)
    if (!is_unmodelled_key(change.path().text())) text += " --set " + shell_word(repeatable_text(change));
  return text;
}

std::string override_options(const Overrides& overrides) {
  std::string text = set_options(overrides.changes);
  for (const VariedKey& key : overrides.varied) text += " --vary " + shell_word(key.text());
  if (overrides.fault) text += " --fault " + shell_word(overrides.fault->name);
  return text + set_options(overrides.changes_after_fault);
}

std::string variant_options(const std::vector<std::string>& names) {
  std::string words;
  for (const std::string& name : names)
    if (!name.empty()) words += " --variant " + shell_word(name);
  return words;
}

std::string replay_command(const std::string& file, std::uint64_t seed, const Overrides& overrides) {
  return fmt::format("kafkasim run {} --seed {}{}", shell_path(file), seed, override_options(overrides));
}

}  // namespace kafkasim::sim
