#include "sim/scenario/expression/lexer.hpp"

#include <algorithm>
#include <cctype>
#include <string_view>

#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/model/limits.hpp"

namespace kafkasim::sim {
namespace {

struct UnitSuffix {
  std::int64_t factor;
  bool duration;
};

bool is_digit(char c) { return std::isdigit(static_cast<unsigned char>(c)) != 0; }
bool starts_word(char c) { return std::isalpha(static_cast<unsigned char>(c)) != 0 || c == '_'; }
bool in_word(char c) { return starts_word(c) || is_digit(c) || c == '.' || c == '/' || c == '-' || c == '#'; }

class Lexer {
 public:
  explicit Lexer(const std::string& text) : text_{text} {}

  std::vector<Token> run(std::optional<ParseError>& error) {
    while (skip_space(), at_ < text_.size() && !error_) {
      next();
      check_limits();
    }
    add(Token::Kind::end, at_, "");
    error = error_;
    return std::move(tokens_);
  }

 private:
  // These limits bound the size and the height of the tree, and so the recursion of the parser and of every later pass.
  void check_limits() {
    if (error_) return;
    const Token& last = tokens_.back();
    if (last.kind == Token::Kind::symbol) {
      if (last.text == "(" || last.text == "[") ++depth_;
      if ((last.text == ")" || last.text == "]") && depth_ > 0) --depth_;
      if (last.text == "-" || last.text == "*") ++operators_;
    }
    if (depth_ > limit_of(InputLimit::expression_depth))
      error_ = {last.column, "the expression is nested deeper than " + std::to_string(depth_ - 1) + " levels"};
    else if (operators_ > limit_of(InputLimit::expression_operators))
      error_ = {last.column, limit_problem(InputLimit::expression_operators)};
    else if (static_cast<std::int64_t>(at_) > limit_of(InputLimit::expression_length))
      error_ = {last.column, limit_problem(InputLimit::expression_length)};
  }

  void skip_space() {
    while (at_ < text_.size() && std::isspace(static_cast<unsigned char>(text_[at_])) != 0) ++at_;
  }

  Token& add(Token::Kind kind, std::size_t column, std::string text) {
    Token token;
    token.kind = kind;
    token.column = column;
    token.text = std::move(text);
    tokens_.push_back(std::move(token));
    return tokens_.back();
  }

  // After an operand a minus is an operator, elsewhere it may begin a number.
  bool operand_before() const {
    if (tokens_.empty()) return false;
    const Token& last = tokens_.back();
    if (last.kind == Token::Kind::word) return last.text != "between" && last.text != "and" && last.text != "in";
    return last.kind == Token::Kind::number || last.text == ")" || last.text == "]";
  }

  void next() {
    const char c = text_[at_];
    const bool sign = c == '-' && at_ + 1 < text_.size() && is_digit(text_[at_ + 1]) && !operand_before();
    if (is_digit(c) || sign) return number();
    if (starts_word(c)) return word();
    if (c == '"' || c == '\'') return quoted(c);
    return symbol();
  }

  void word() {
    const std::size_t from = at_;
    while (at_ < text_.size() && in_word(text_[at_])) ++at_;
    add(Token::Kind::word, from, text_.substr(from, at_ - from));
  }

  void quoted(char quote) {
    const std::size_t from = at_++;
    const std::size_t end = text_.find(quote, at_);
    if (end == std::string::npos) {
      error_ = {from, "the quotation mark is not closed"};
      return;
    }
    add(Token::Kind::text, from, text_.substr(at_, end - at_));
    at_ = end + 1;
  }

  void number() {
    const std::size_t from = at_;
    const bool negative = text_[at_] == '-';
    if (negative) ++at_;
    std::int64_t numerator = 0, denominator = 1;
    bool point = false;
    int digits = 0;
    for (; at_ < text_.size() && (is_digit(text_[at_]) || text_[at_] == '_' ||
                                  (text_[at_] == '.' && !point && at_ + 1 < text_.size() && is_digit(text_[at_ + 1])));
         ++at_) {
      if (text_[at_] == '_') continue;
      if (text_[at_] == '.') {
        point = true;
        continue;
      }
      if (++digits > 15) {
        error_ = {from, "the number has too many digits"};
        return;
      }
      numerator = numerator * 10 + (text_[at_] - '0');
      if (point) denominator *= 10;
    }
    if (negative) numerator = -numerator;
    const std::size_t unit_at = at_;
    at_ = end_of_unit(at_);
    std::string unit = text_.substr(unit_at, at_ - unit_at);
    if (unit.empty()) unit = spaced_unit();
    finish_number(from, numerator, denominator, unit);
  }

  // `50 ms` and `5 %` are one number, as everywhere in a scenario. No word that may follow a number is a unit's.
  std::string spaced_unit() {
    std::size_t begin = at_;
    while (begin < text_.size() && text_[begin] == ' ') ++begin;
    const std::size_t end = end_of_unit(begin);
    const std::string word = text_.substr(begin, end - begin);
    const bool call = end < text_.size() && text_[end] == '(';
    if (call || (word != "%" && !unit_named(word))) return "";
    at_ = end;
    return word;
  }

  // A unit consists of word characters, '%' and the two forms of the micro sign, each of which has two bytes.
  std::size_t end_of_unit(std::size_t end) const {
    while (end < text_.size()) {
      if (in_word(text_[end]) || text_[end] == '%')
        ++end;
      else if (text_.compare(end, 2, "µ") == 0 || text_.compare(end, 2, "μ") == 0)
        end += 2;
      else
        break;
    }
    return end;
  }

  static std::optional<UnitSuffix> unit_named(std::string_view name) {
    for (const Unit& known : duration_units())
      if (known.name == name) return UnitSuffix{known.factor, true};
    for (const Unit& known : size_units())
      if (known.name == name) return UnitSuffix{known.factor, false};
    if (name == "record" || name == "records") return UnitSuffix{1, false};
    return std::nullopt;
  }

  // `1/3` is a share, `2000/s` a rate.
  static Value quotient(std::int64_t numerator, std::int64_t denominator, std::string_view per) {
    if (const auto unit = unit_named(per); unit && unit->duration) {
      const std::int64_t per_second = 1'000'000'000 / std::min<std::int64_t>(unit->factor, 1'000'000'000);
      const std::int64_t seconds = std::max<std::int64_t>(1, unit->factor / 1'000'000'000);
      const bool overflows = __builtin_mul_overflow(numerator, per_second, &numerator) ||
                             __builtin_mul_overflow(denominator, seconds, &denominator);
      return overflows ? Value::none() : Value::ratio(numerator, denominator);
    }
    std::int64_t whole = 0;
    for (const char c : per) {
      if (!is_digit(c) || whole > 1'000'000'000) return Value::none();
      whole = whole * 10 + (c - '0');
    }
    if (whole == 0 || __builtin_mul_overflow(denominator, whole, &denominator)) return Value::none();
    return Value::share(numerator, denominator);
  }

  void finish_number(std::size_t from, std::int64_t numerator, std::int64_t denominator, const std::string& unit) {
    std::string written = text_.substr(from, at_ - from);
    written.erase(std::remove(written.begin(), written.end(), ' '), written.end());
    Token& token = add(Token::Kind::number, from, std::move(written));
    token.numerator = numerator;
    token.denominator = denominator;
    if (unit.empty()) {
      token.value = Value::ratio(numerator, denominator);
      return;
    }
    token.unit = true;
    if (unit == "%") {
      token.value = Value::share(numerator, denominator * 100);
      return;
    }
    if (unit.front() == '/') {
      token.value = quotient(numerator, denominator, std::string_view{unit}.substr(1));
      if (!token.value.is_none()) return;
    }
    if (const auto known = unit_named(unit)) {
      __extension__ using Wide = __int128;
      const Wide scaled = static_cast<Wide>(numerator) * known->factor;
      if (scaled % denominator == 0 && scaled <= (Wide{1} << 62) && scaled >= -(Wide{1} << 62)) {
        const auto value = static_cast<std::int64_t>(scaled / denominator);
        token.value = known->duration ? Value::duration(Duration{value}) : Value::integer(value);
        return;
      }
    }
    error_ = {from,
              "'" + token.text +
                  "' is not a number with a valid unit (ns us ms s min h d, B KB MB GB TB KiB MiB GiB TiB, %, /s)"};
  }

  void symbol() {
    for (const std::string_view two : {"==", "!=", "<=", ">="})
      if (text_.compare(at_, 2, two) == 0) {
        add(Token::Kind::symbol, at_, std::string{two});
        at_ += 2;
        return;
      }
    if (std::string_view{"()[],-*<>"}.find(text_[at_]) == std::string_view::npos) {
      error_ = {.column = at_, .message = std::string{"unexpected '"} + text_[at_] + "'", .unexpected = true};
      return;
    }
    add(Token::Kind::symbol, at_, std::string(1, text_[at_]));
    ++at_;
  }

  const std::string& text_;
  std::size_t at_ = 0;
  std::int64_t depth_ = 0, operators_ = 0;
  std::vector<Token> tokens_;
  std::optional<ParseError> error_;
};

}  // namespace

std::vector<Token> tokenize(const std::string& text, std::optional<ParseError>& error) {
  return Lexer{text}.run(error);
}

}  // namespace kafkasim::sim
