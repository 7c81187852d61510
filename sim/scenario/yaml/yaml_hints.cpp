#include "sim/scenario/yaml/yaml_hints.hpp"

#include <algorithm>

namespace kafkasim::sim {
namespace {

constexpr std::string_view kNoBreakSpace = "\xc2\xa0";

bool is_key_character(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' || c == '-' || c == '.';
}

std::size_t indentation(std::string_view line) { return std::min(line.find_first_not_of(' '), line.size()); }

bool ends_key(std::string_view line, std::size_t colon) {
  return line[colon] == ':' && (colon + 1 == line.size() || line[colon + 1] == ' ');
}

// Whether the line begins with "- " or "key: ". Unless it is indented further, such a line does not continue a string.
bool begins_entry(std::string_view line) {
  line.remove_prefix(indentation(line));
  if (line.starts_with("- ")) return true;
  std::size_t end = 0;
  while (end < line.size() && is_key_character(line[end])) ++end;
  return end > 0 && end < line.size() && ends_key(line, end);
}

// Scans just enough of the YAML syntax to know where quotes and brackets open.
class YamlHintFinder {
 public:
  explicit YamlHintFinder(const SourceLines& lines) : lines_{lines} {}

  std::optional<YamlHint> find() {
    while (!hint_ && at_.line < lines_.size()) {
      scan_block_line();
      at_ = {at_.line + 1, 0};
    }
    return hint_;
  }

 private:
  std::string_view text() const { return lines_[at_.line]; }
  bool at_line_end() const { return at_.column >= text().size(); }
  void skip_blanks() { at_.column = std::min(text().find_first_not_of(' ', at_.column), text().size()); }
  void report(SourcePosition at, std::string_view message) { hint_ = YamlHint{at, std::string{message}}; }

  // Scans a line outside brackets: list item markers, a key and a value.
  void scan_block_line() {
    at_.column = indentation(text());
    std::size_t parent = at_.column;  // the content of this line's value is indented further than this
    if (text().substr(at_.column).starts_with("```"))
      report(at_, "a Markdown code fence is not part of a scenario; remove this line");
    if (text().substr(at_.column).starts_with(kNoBreakSpace)) report_no_break_space(at_.column);
    if (!hint_) check_lookalikes();
    while (text().substr(at_.column).starts_with("- ")) {
      parent = at_.column;
      at_.column += 2;
      skip_blanks();
    }
    if (hint_ || at_line_end() || text()[at_.column] == '#') return;
    if (text()[at_.column] == '"' || text()[at_.column] == '\'') {
      if (!scan_quoted()) return;  // the quoted text may be a key
    } else if (text().find_first_of("{[|>", at_.column) != at_.column) {
      const std::size_t key = at_.column;
      while (!at_line_end() && is_key_character(text()[at_.column])) ++at_.column;
      if (!at_line_end() && text()[at_.column] == ':' && !ends_key(text(), at_.column)) {
        if (text().substr(at_.column + 1).starts_with(kNoBreakSpace))
          report_no_break_space(at_.column + 1);
        else if (key <= last_key_ && !text().substr(at_.column).starts_with("://"))
          report({at_.line, at_.column + 1}, "a space is missing after the colon");
        return;
      }
      if (!at_line_end() && ends_key(text(), at_.column)) parent = last_key_ = key;
    }
    if (!at_line_end() && ends_key(text(), at_.column)) {
      ++at_.column;
      skip_blanks();
    }
    scan_value(parent);
  }

  // Finds the characters of a word processor in the syntax at the start of a line. Prose may contain them anywhere.
  void check_lookalikes() {
    const std::string_view line = text().substr(at_.column);
    const auto has_entry_after = [&](std::string_view start) {
      if (!line.starts_with(start)) return false;
      const std::string_view rest = line.substr(start.size());
      return begins_entry(rest) || rest.substr(indentation(rest)).starts_with('{');
    };
    for (const std::string_view dash : {"\u2010", "\u2011", "\u2012", "\u2013", "\u2014", "\u2212"})
      if (has_entry_after(dash)) return report(at_, "this is a typographic dash; type '-'");
    if (has_entry_after("\u2022")) return report(at_, "this is a bullet; type '-'");
    if (has_entry_after("-\u00a0")) return report_no_break_space(at_.column + 1);
    for (const std::string_view space : {"\u2002", "\u2003", "\u2007", "\u2009", "\u200b", "\u202f", "\u3000"})
      if (line.starts_with(space)) return report(at_, "this is a special or invisible space; type normal spaces");
    std::size_t end = line.starts_with("- ") ? 2 : 0;
    const std::size_t key = end;
    while (end < line.size() && is_key_character(line[end])) ++end;
    if (end > key && line.substr(end).starts_with("\uff1a"))
      report({at_.line, at_.column + end}, "this is a full-width colon; type ':' and a space");
  }

  void scan_value(std::size_t parent) {
    if (at_line_end()) return;
    const char first = text()[at_.column];
    const std::string_view value = text().substr(at_.column);
    for (const std::string_view quote : {"\u201c", "\u201e", "\u2018"})
      if (value.starts_with(quote) && value.contains(": ")) report(at_, "this is a typographic quote; type \" or '");
    if (first == '"' || first == '\'') scan_quoted();
    if (first == '{' || first == '[') scan_brackets();
    if (first != '|' && first != '>') return;
    while (at_.line + 1 < lines_.size()) {  // skip a block scalar, which may contain any text
      const std::string_view next = lines_[at_.line + 1];
      if (indentation(next) <= parent && indentation(next) < next.size()) return;
      ++at_.line;
    }
  }

  bool scan_quoted() {
    const auto end = end_of_quote(lines_, at_);
    if (!end) report(at_, kOpenQuote);
    if (end) at_ = *end;
    return end.has_value();
  }

  // Advances from an opening bracket past the matching closing bracket.
  void scan_brackets() {
    const std::size_t indent = indentation(text());
    std::vector<SourcePosition> open;
    bool commented = false;
    for (bool at_scalar_start = true; !hint_;) {  // a quotation mark opens a string only at the start of a scalar
      skip_blanks();
      const bool comment =
          !at_line_end() && text()[at_.column] == '#' && (at_.column == 0 || text()[at_.column - 1] == ' ');
      if (at_line_end() || comment) {
        commented = commented || comment;
        at_ = {at_.line + 1, 0};
        const bool at_file_end = at_.line == lines_.size();
        if (at_file_end || (indentation(text()) <= indent && begins_entry(text()))) {
          const SourcePosition last = open.back();
          report(last, std::string{"the '"} + lines_[last.line][last.column] + "' that opens here is never closed" +
                           (commented ? "; the text after ' #' is a comment" : ""));
        }
        continue;
      }
      const char c = text()[at_.column];
      if (at_scalar_start && (c == '"' || c == '\'')) {
        scan_quoted();
        at_scalar_start = false;
        continue;
      }
      if (c == '{' || c == '[') open.push_back(at_);
      if (c == '}' || c == ']') {
        const char opened = lines_[open.back().line][open.back().column];
        if (opened != (c == '}' ? '{' : '['))
          report(open.back(), opened == '{' ? "the '{' that opens here is closed by ']'"
                                            : "the '[' that opens here is closed by '}'");
        open.pop_back();
      }
      at_scalar_start = c == '{' || c == '[' || c == ',' || ends_key(text(), at_.column);
      ++at_.column;
      if (open.empty()) return;
    }
  }

  void report_no_break_space(std::size_t column) {
    report({at_.line, column}, "this is a no-break space; type a normal space");
  }

  const SourceLines& lines_;
  SourcePosition at_;
  std::size_t last_key_ = 0;  // the column of the latest key; text that is indented further may be prose
  std::optional<YamlHint> hint_;
};

}  // namespace

std::optional<SourcePosition> end_of_quote(const SourceLines& lines, SourcePosition at) {
  const char quote = lines[at.line][at.column];
  const std::size_t indent = indentation(lines[at.line]);
  std::size_t column = at.column + 1;
  for (std::size_t line = at.line; line < lines.size(); ++line, column = 0) {
    const std::string_view text = lines[line];
    if (line > at.line && indentation(text) <= indent && begins_entry(text)) return std::nullopt;
    for (; column < text.size(); ++column) {
      const bool doubled = quote == '\'' && text.substr(column).starts_with("''");
      if (doubled || (quote == '"' && text[column] == '\\'))
        ++column;
      else if (text[column] == quote)
        return SourcePosition{line, column + 1};
    }
  }
  return std::nullopt;
}

std::optional<YamlHint> find_yaml_hint(const SourceLines& lines) { return YamlHintFinder{lines}.find(); }

}  // namespace kafkasim::sim
