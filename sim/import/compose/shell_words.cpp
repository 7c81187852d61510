#include "sim/import/compose/shell_words.hpp"

#include "sim/common/util/strings.hpp"
#include "sim/import/compose/interpolation.hpp"

namespace kafkasim::sim::compose {
namespace {

constexpr std::int64_t kMaxRange = 1'000;
constexpr std::size_t kMaxWordBytes = 50'000;

Words number_range(std::string_view first, std::string_view last) {
  const auto low = read_integer(first), high = read_integer(last);
  const bool is_padded = first.size() > 1 && first.front() == '0';
  if (!low || !high || is_padded || *low < 0 || *high < *low || *high > kMaxRange) return {{kUnknownText}};
  Words numbers;
  for (auto number = *low; number <= *high; ++number) numbers.push_back(std::to_string(number));
  return numbers;
}

// The output of $(script). Only that of `seq` is known.
Words substitute(std::string_view script, ShellScope& scope) {
  const Words words = list_items(interpolate(script, scope.variables), " ");
  if (words.size() == 2 && words[0] == "seq") return number_range("1", words[1]);
  if (words.size() == 3 && words[0] == "seq") return number_range(words[1], words[2]);
  scope.substitutions.emplace_back(script);
  return {{kUnknownText}};
}

// The values of the expansion at the start of `text`, which is removed. Only arrays and ranges have several values.
Words take_expansion(std::string_view& text, ShellScope& scope) {
  const char kind = text.front() == '`' ? '`' : text[1];
  std::size_t end = std::max<std::size_t>(1 + name_length(text.substr(1)), 2);
  if (kind == '`') end = std::min(text.find('`', 1), text.size() - 1) + 1;
  if (kind == '(' || kind == '{') end = after_bracket(text, 1);
  std::string written{text.substr(0, end)};
  text.remove_prefix(end);
  if (kind == '`') return substitute(written.substr(1, end - 2), scope);
  if (kind == '(') return substitute(written.substr(2, end - 3), scope);
  if (kind == '@' || kind == '*') return scope.arrays["@"];
  if (kind != '{' && !is_name_character(kind)) return {{kUnknownText}};
  std::erase_if(written, [](char c) { return c == '"' || c == '\''; });
  const std::string name = kind == '{' ? written.substr(2, name_length(written.substr(2))) : "";
  if (const auto array = scope.arrays.find(name); array != scope.arrays.end()) {
    const std::string index = written.substr(2 + name.size());
    if (index == "[@]}" || index == "[*]}") return array->second;
    for (std::size_t i = 0; i < array->second.size(); ++i)
      if (index == "[" + std::to_string(i) + "]}") return {array->second[i]};
  }
  const std::string value = interpolate(written, scope.variables);
  if (written.starts_with("${" + name + ":=")) scope.variables[name] = value;
  return {value};
}

// Collects the words that one written word expands to.
struct WordBuilder {
  Words words;
  bool open = false;  // the next character continues the last word
  std::size_t bytes = 0;

  void add(std::string_view text) {
    if (!open) words.emplace_back();
    open = true;
    words.back() += text;
    bytes += text.size() + 1;
  }

  void add_values(const Words& values, bool splits) {
    for (const std::string& value : values) {
      if (&value != values.data()) open = false;
      if (!splits) add(value);
      for (std::size_t i = 0; splits && i < value.size(); ++i)
        if (value[i] == ' ' || value[i] == '\n' || value[i] == '\t')
          open = false;
        else
          add(value.substr(i, 1));
    }
  }
};

}  // namespace

Words expand_word(std::string_view word, ShellScope& scope, bool splits) {
  if (const std::size_t dots = word.find(".."); word.starts_with('{') && word.ends_with('}') && dots < word.size())
    return number_range(word.substr(1, dots - 1), word.substr(dots + 2, word.size() - dots - 3));
  WordBuilder result;
  char quote = 0;
  while (!word.empty()) {
    if (result.bytes > kMaxWordBytes) return {{kUnknownText}};
    const char c = word.front();
    if (quote != '\'' && word.size() > 1 && (c == '`' || (c == '$' && word[1] != '"' && word[1] != ' '))) {
      result.add_values(take_expansion(word, scope), splits && quote == 0);
      continue;
    }
    word.remove_prefix(1);
    if (c == '\\' && quote != '\'' && !word.empty()) {
      if (word.starts_with("\r\n")) word.remove_prefix(1);
      if (quote == '"' && !std::string_view{"\"\\$`\n"}.contains(word.substr(0, 1))) result.add("\\");
      if (word.front() != '\n') result.add(word.substr(0, 1));
      word.remove_prefix(1);
    } else if (quote == 0 ? c == '"' || c == '\'' : c == quote) {
      quote = quote == 0 ? c : '\0';
      result.add("");
    } else {
      result.add({&c, 1});
    }
  }
  return result.words;
}

}  // namespace kafkasim::sim::compose
