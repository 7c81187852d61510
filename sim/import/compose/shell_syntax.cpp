#include "sim/import/compose/shell_syntax.hpp"

#include "sim/common/util/strings.hpp"
#include "sim/import/compose/interpolation.hpp"

namespace kafkasim::sim::compose {
namespace {

bool is_any_of(char c, std::string_view characters) { return characters.contains(c); }

class ShellParser {
 public:
  explicit ShellParser(std::string_view script) : text_{script} {}

  std::vector<ShellStatement> parse() {
    while (at_ < text_.size()) {
      const char c = text_[at_];
      if (skip("\\\n") || skip("\\\r\n") || skip(" ") || skip("\t") || skip("\r")) continue;
      if (c == '#') {
        at_ = std::min(text_.find('\n', at_), text_.size());
      } else if (c == '<' || c == '>') {
        read_redirection();
      } else if (skip("()")) {
        statements_.back().words.emplace_back("()");
        end_statement();
      } else if (is_any_of(c, "\n;&|()")) {
        ++at_;
        end_statement();
        if (c == '\n') read_documents();
      } else {
        add_word(read_word());
      }
    }
    return std::move(statements_);
  }

 private:
  bool skip(std::string_view start) {
    const bool found = text_.substr(at_).starts_with(start);
    if (found) at_ += start.size();
    return found;
  }

  void end_statement() { statements_.emplace_back(); }

  void add_word(std::string word) {
    Words& words = statements_.back().words;
    if (word.size() == 1 && is_any_of(word[0], "012") && text_.substr(at_).starts_with('>')) return;  // a descriptor
    if (word == "{" && words.size() == 2 && words[0] == "function") {
      words.emplace_back("()");
      end_statement();
    }
    const bool is_keyword =
        statements_.back().words.empty() && has_word("if then elif else while until do { } !", word);
    statements_.back().words.push_back(std::move(word));
    if (is_keyword) end_statement();
  }

  std::string read_word() {
    const std::size_t start = at_;
    char quote = 0;
    while (at_ < text_.size()) {
      const char c = text_[at_], previous = at_ > start ? text_[at_ - 1] : ' ';
      const bool opens = (previous == '$' && (c == '(' || c == '{')) || (quote == 0 && previous == '=' && c == '(');
      if (opens && quote != '\'') {
        at_ = after_bracket(text_, at_);
        continue;
      }
      if (quote == 0 && is_any_of(c, " \t\r\n;&|()<>")) break;
      if (c == '\\' && quote != '\'')
        at_ += text_.substr(at_).starts_with("\\\r\n") ? 2U : 1U;
      else if (quote == 0 ? is_any_of(c, "\"'`") : c == quote)
        quote = quote == 0 ? c : '\0';
      at_ = std::min(at_ + 1, text_.size());
    }
    return std::string{text_.substr(start, at_ - start)};
  }

  void read_redirection() {
    const auto target = [&] {
      while (skip(" ") || skip("&")) continue;
      return read_word();
    };
    ShellStatement& statement = statements_.back();
    if (skip("<<<")) {
      statement.input_word = target();
    } else if (skip("<<-") || skip("<<")) {
      std::string end = target();
      std::erase_if(end, [](char c) { return is_any_of(c, "\"'\\"); });
      documents_.emplace_back(statements_.size() - 1, end);
    } else if (skip("<")) {
      target();
    } else {
      statement.appends = skip(">>");
      skip(">");
      statement.output = target();
    }
  }

  void read_documents() {
    for (const auto& [statement, last_line] : documents_)
      while (at_ < text_.size()) {
        const std::string_view line = text_.substr(at_, text_.find('\n', at_) - at_);
        at_ = std::min(at_ + line.size() + 1, text_.size());
        if (trimmed(line) == last_line) break;
        statements_[statement].document += std::string{line} + "\n";
      }
    documents_.clear();
  }

  std::string_view text_;
  std::size_t at_ = 0;
  std::vector<ShellStatement> statements_{1};
  std::vector<std::pair<std::size_t, std::string>> documents_;  // the here-documents that start on the next line
};

}  // namespace

std::vector<ShellStatement> parse_shell(std::string_view script) { return ShellParser{script}.parse(); }

Words split_command(std::string_view text, bool& has_operator) {
  Words words;
  bool in_word = false;
  char quote = 0;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const bool escaped = text[at] == '\\' && quote != '\'' && at + 1 < text.size();
    if (escaped) ++at;
    const char c = text[at];
    if (escaped && c == '\n') continue;
    if (quote == 0 && is_any_of(c, " \t\r\n")) {
      in_word = false;
      continue;
    }
    if (!in_word) words.emplace_back();
    in_word = true;
    has_operator = has_operator || (quote == 0 && !escaped && is_any_of(c, ";&|"));
    if (!escaped && (quote == 0 ? is_any_of(c, "\"'") : c == quote))
      quote = quote == 0 ? c : '\0';
    else
      words.back() += c;
  }
  return words;
}

}  // namespace kafkasim::sim::compose
