// Small operations on the texts and paths of containers.
#pragma once

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/common/util/strings.hpp"
#include "sim/import/compose/container.hpp"
#include "sim/scenario/literals/number_parser.hpp"

namespace kafkasim::sim::compose {

using Words = std::vector<std::string>;

inline bool is_determined(std::string_view text) { return !text.contains(kUnknownText); }

inline std::optional<std::string> if_determined(const std::string& text) {
  return is_determined(text) ? std::optional{text} : std::nullopt;
}

inline bool is_name_character(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_';
}

/// The length of the variable name at the start of `text`.
inline std::size_t name_length(std::string_view text) {
  return static_cast<std::size_t>(std::ranges::find_if_not(text, is_name_character) - text.begin());
}

/// Whether a word of the list `parts` occurs in `text`.
inline bool has_any_part(std::string_view text, std::string_view parts) {
  const Words words = list_items(parts, " ");
  return std::ranges::any_of(words, [&](const std::string& part) { return text.contains(part); });
}

inline std::string base_name(std::string_view path) { return std::string{path.substr(path.find_last_of("/\\") + 1)}; }

/// "kafka-topics" for "/opt/kafka/bin/kafka-topics.sh".
inline std::string program_name(std::string_view path) {
  const std::string name = base_name(path);
  return name.ends_with(".sh") || name.ends_with(".bat") ? name.substr(0, name.rfind('.')) : name;
}

/// Returns the name of a variable or option for messages. A malformed name may contain a password.
inline std::string printable_name(const std::string& name) {
  const bool is_name = std::ranges::all_of(name, [](char c) { return is_name_character(c) || c == '.' || c == '-'; });
  return is_name ? name : "(malformed name)";
}

/// The value of a variable, or "".
inline std::string value_in(const Variables& variables, std::string_view name) {
  const auto found = variables.find(name);
  return found == variables.end() ? "" : found->second;
}

}  // namespace kafkasim::sim::compose
