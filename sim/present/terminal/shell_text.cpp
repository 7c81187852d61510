#include "sim/present/terminal/shell_text.hpp"

#include <algorithm>

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/utf8.hpp"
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

// Quotes a word that contains control characters in the ANSI-C form: $'a\x1bb'.
std::string escaped_word(std::string_view word) {
  constexpr std::string_view kHexDigits = "0123456789abcdef";
  std::string text = "$'";
  while (!word.empty()) {
    const std::string_view piece = word.substr(0, std::max<std::size_t>(first_character(word).bytes, 1));
    if (printable_line(piece) == piece)
      text.append(piece == "'" || piece == "\\" ? "\\" : "").append(piece);
    else
      for (const unsigned char byte : piece) text += {'\\', 'x', kHexDigits[byte / 16], kHexDigits[byte % 16]};
    word.remove_prefix(piece.size());
  }
  return text + "'";
}

}  // namespace

std::string shell_word(const std::string& word) {
  if (printable_line(word) != word) return escaped_word(word);
  if (!word.empty() && word.find_first_of(" '\"$*?[]{}()<>|&;\\") == std::string::npos) return word;
  std::string text = "'";
  for (const char c : word) text += c == '\'' ? std::string{"'\\''"} : std::string{c};
  return text + "'";
}

std::string set_options(const std::vector<std::string>& sets) {
  std::string text;
  for (const std::string& set : sets)
    if (!is_unmodelled_key(set.substr(0, set.find('=')))) text += " --set " + shell_word(repeatable_set(set));
  return text;
}

std::string variant_options(const std::vector<std::string>& names) {
  std::string words;
  for (const std::string& name : names)
    if (!name.empty()) words += " --variant " + shell_word(name);
  return words;
}

std::string replay_command(const std::string& file, std::uint64_t seed, const std::vector<std::string>& sets) {
  return "kafkasim run " + shell_word(file) + " --seed " + std::to_string(seed) + set_options(sets);
}

}  // namespace kafkasim::sim
