#include "sim/present/terminal/command_text.hpp"

#include <utility>

#include "sim/common/text/number_format.hpp"

namespace kafkasim::sim {
namespace {

// Splits a command into words as a shell does. Quoted and escaped parts ('a b', \') stay in one word.
std::vector<std::string> shell_words(const std::string& command) {
  std::vector<std::string> words;
  std::string word;
  bool quoted = false;
  for (std::size_t i = 0; i < command.size(); ++i) {
    const char c = command[i];
    if (c == ' ' && !quoted && !word.ends_with("$(printf")) {
      if (!word.empty()) words.push_back(std::exchange(word, {}));
      continue;
    }
    if (c == '\'') quoted = !quoted;
    word += c;
    if (c == '\\' && !quoted && i + 1 < command.size()) word += command[++i];
  }
  if (!word.empty()) words.push_back(std::move(word));
  return words;
}

// Joins each option with its value, so that "--seed 7" is not wrapped.
std::vector<std::string> with_values(const std::vector<std::string>& words) {
  std::vector<std::string> parts;
  bool value = false;
  for (const std::string& word : words) {
    const bool option = word.starts_with("--");
    if (value && !option)
      parts.back() += " " + word;
    else
      parts.push_back(word);
    value = option;
  }
  return parts;
}

}  // namespace

std::vector<std::string> command_rows(const SuggestedCommand& suggestion, std::size_t columns) {
  const std::string& command = suggestion.command;
  if (const std::string whole = command + "   (" + suggestion.remark.text() + ")";
      suggestion.remark && width(whole) <= columns)
    return {whole};
  if (width(command) <= columns) return {command};
  constexpr std::size_t kIndent = 2, kBackslash = 2;
  std::vector<std::string> rows;
  std::string row;
  for (const std::string& word : with_values(shell_words(command))) {
    const bool next = row.ends_with(';');
    if (next || (!row.empty() && width(row) + 1 + width(word) + kBackslash > columns)) {
      rows.push_back(next ? row : row + " \\");
      row = std::string(next ? 0 : kIndent, ' ') + word;
    } else {
      row += (row.empty() ? "" : " ") + word;
    }
  }
  rows.push_back(std::move(row));
  return rows;
}

}  // namespace kafkasim::sim
