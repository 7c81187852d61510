#include <algorithm>
#include <array>
#include <string_view>

#include "sim/scenario/expression/expression.hpp"
#include "sim/scenario/expression/expression_hints.hpp"
#include "sim/scenario/expression/lexer.hpp"
#include "sim/scenario/literals/number_parser.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::array<std::string_view, 5> kOverSide = {"max", "min", "first", "last", "count"};
constexpr std::array<std::string_view, 4> kOverCondition = {"time", "elapsed", "total", "longest"};
constexpr std::array<std::string_view, 10> kScopeWords = {"at",   "before", "after",  "during",    "from",
                                                          "ever", "never",  "always", "unchanged", "and"};

struct ParseFailure {
  ParseError error;
};

class Parser {
 public:
  Parser(std::vector<Token> tokens, std::string text) : tokens_{std::move(tokens)}, text_{std::move(text)} {}

  Line line() {
    Line result;
    result.text = text_;
    result.comparison = comparison();
    result.scope = scope();
    if (peek().kind != Token::Kind::end) fail_unexpected(" after the condition");
    return result;
  }

 private:
  const Token& peek(std::size_t ahead = 0) const { return tokens_[std::min(at_ + ahead, tokens_.size() - 1)]; }
  Token take() { return tokens_[at_ < tokens_.size() - 1 ? at_++ : at_]; }
  bool is(std::string_view symbol) const { return peek().kind == Token::Kind::symbol && peek().text == symbol; }
  bool is_word(std::string_view word) const { return peek().kind == Token::Kind::word && peek().text == word; }
  bool accept(std::string_view symbol) {
    if (!is(symbol)) return false;
    take();
    return true;
  }
  bool accept_word(std::string_view word) {
    if (!is_word(word)) return false;
    take();
    return true;
  }
  void expect(std::string_view symbol) {
    if (!accept(symbol))
      fail(peek().kind == Token::Kind::end ? "'" + std::string{symbol} + "' is missing at the end of the line"
                                           : "expected '" + std::string{symbol} + "' before '" + peek().text + "'");
  }
  [[noreturn]] void fail(std::string message) const { throw ParseFailure{{peek().column, std::move(message)}}; }
  [[noreturn]] void fail_unexpected(const std::string& where) const {
    throw ParseFailure{
        {.column = peek().column, .message = "unexpected '" + peek().text + "'" + where, .unexpected = true}};
  }
  [[noreturn]] void fail_at(std::size_t column, std::string message) const {
    throw ParseFailure{{column, std::move(message)}};
  }

  Comparison comparison() {
    Comparison result;
    result.negated = is_word("not") && peek(1).kind != Token::Kind::end;
    if (result.negated) take();
    result.left = side();
    result.op = comparison_operator();
    if (result.op == Operator::truth) return result;
    result.right = side();
    if (result.op == Operator::between) {
      if (!accept_word("and")) fail("'between' needs 'and': between A and B");
      result.upper = side();
    }
    return result;
  }

  Operator comparison_operator() {
    static constexpr std::array<std::pair<std::string_view, Operator>, 6> kSymbols = {
        {{"==", Operator::equal},
         {"!=", Operator::unequal},
         {"<", Operator::less},
         {"<=", Operator::less_equal},
         {">", Operator::greater},
         {">=", Operator::greater_equal}}};
    for (const auto& [symbol, op] : kSymbols)
      if (accept(symbol)) return op;
    if (accept_word("between")) return Operator::between;
    if (accept_word("in")) return Operator::in;
    return Operator::truth;
  }

  Expression side() {
    Expression left = term();
    while (is("-")) {
      const std::size_t column = take().column;
      Expression whole;
      whole.kind = Expression::Kind::difference;
      whole.column = column;
      whole.children.push_back(std::move(left));
      whole.children.push_back(term());
      left = std::move(whole);
    }
    return left;
  }

  Expression term() {
    if (peek().kind == Token::Kind::number && peek(1).kind == Token::Kind::symbol && peek(1).text == "*") {
      const Token factor = take();
      take();
      if (factor.unit) fail_at(factor.column, "a factor must not have a unit");
      Expression whole;
      whole.kind = Expression::Kind::product;
      whole.column = factor.column;
      whole.numerator = factor.numerator;
      whole.denominator = factor.denominator;
      whole.children.push_back(term());
      return whole;
    }
    return primary();
  }

  Expression literal(Value value, std::size_t column) {
    Expression made;
    made.value = std::move(value);
    made.column = column;
    return made;
  }

  Expression primary() {
    const Token token = peek();
    if (token.kind == Token::Kind::number) {
      take();
      Expression number = literal(token.value, token.column);
      number.text = token.text;
      return number;
    }
    if (token.kind == Token::Kind::text) {
      take();
      return literal(Value::word(token.text), token.column);
    }
    if (accept("[")) return list(token.column);
    if (token.kind == Token::Kind::end) fail("a value is missing at the end of the line");
    if (token.kind != Token::Kind::word) fail_unexpected("");
    take();
    if (accept("(")) return is_function(token.text) ? function(token) : name(token);
    // A deleted value is written as null where records are spelt out.
    if (token.text == "none" || token.text == "null") return literal(Value::none(), token.column);
    if (token.text == "_") return literal(Value::anything(), token.column);
    if (const auto truth = read_boolean(token.text)) return literal(Value::boolean(*truth), token.column);
    return literal(Value::word(token.text), token.column);
  }

  static bool is_function(std::string_view word) {
    return std::ranges::contains(kOverSide, word) || std::ranges::contains(kOverCondition, word);
  }

  Expression list(std::size_t column) {
    Expression made;
    made.kind = Expression::Kind::list;
    made.column = column;
    while (!accept("]")) {
      if (!made.children.empty()) expect(",");
      made.children.push_back(side());
    }
    return made;
  }

  Expression function(const Token& called) {
    Expression made;
    made.kind = Expression::Kind::function;
    made.text = called.text;
    made.column = called.column;
    if (std::ranges::contains(kOverSide, called.text)) {
      made.children.push_back(side());
    } else {
      if (called.text == "elapsed") {
        if (peek().kind != Token::Kind::word)
          fail("elapsed(ID, CONDITION): the first argument must be the id of a timeline entry");
        made.id = take().text;
        expect(",");
      }
      made.condition.push_back(comparison());
    }
    expect(")");
    return made;
  }

  Expression name(const Token& called) {
    Expression made;
    made.kind = Expression::Kind::name;
    made.text = called.text;
    made.column = called.column;
    while (!accept(")")) {
      if (!made.arguments.empty()) expect(",");
      made.arguments.push_back(argument());
    }
    return made;
  }

  Argument argument() {
    Argument made;
    made.column = peek().column;
    while (peek().kind == Token::Kind::word || peek().kind == Token::Kind::number || peek().kind == Token::Kind::text) {
      const Token token = take();
      if (made.words.empty() && accept("(")) {
        made.call.push_back(name(token));
        return made;
      }
      made.words.push_back(token.text);
    }
    if (made.words.empty())
      fail(peek().kind == Token::Kind::end ? "')' is missing at the end of the line"
                                           : "an argument is missing before '" + peek().text + "'");
    return made;
  }

  bool is_time() const { return peek().kind == Token::Kind::number && peek().value.kind == Value::Kind::duration; }

  // One end of a time scope. `time` is set if it is a time and not an entry.
  std::string scope_end(std::optional<Instant>& time) {
    if (peek().kind != Token::Kind::number) return entry_id();
    if (!is_time() && peek().value.number != 0) fail("a time needs a unit, such as " + peek().text + "s");
    if (peek().value.number < 0) fail("a time cannot be negative");
    time = kStart + Duration{peek().value.number};
    return take().text;
  }

  std::string entry_id() {
    // An entry may be called `before`: with another word behind it it is none.
    const bool scope_word = std::ranges::contains(kScopeWords, peek().text) && peek(1).kind == Token::Kind::word;
    if (peek().kind != Token::Kind::word || (scope_word && peek(1).text != "to"))
      fail("the id of a timeline entry is missing");
    return take().text;
  }

  TimeScope scope() {
    TimeScope made;
    if (accept_word("ever"))
      made.kind = TimeScope::Kind::ever;
    else if (accept_word("never"))
      made.kind = TimeScope::Kind::never;
    else if (accept_word("always"))
      made.kind = TimeScope::Kind::always;
    else if (accept_word("at"))
      at_scope(made);
    else if (accept_word("before"))
      named(made, TimeScope::Kind::before);
    else if (accept_word("after"))
      named(made, TimeScope::Kind::after);
    else if (accept_word("during"))
      named(made, TimeScope::Kind::during);
    else if (accept_word("unchanged")) {
      if (!accept_word("after")) fail("'unchanged' needs 'after ID'");
      named(made, TimeScope::Kind::unchanged_after);
    } else if (accept_word("from")) {
      named(made, TimeScope::Kind::from_to);
      if (!accept_word("to")) fail("'from' needs 'to', as in 'from 0s to 5s' or 'from ID to ID'");
      const std::size_t column = peek().column;
      made.to = scope_end(made.to_time);
      if (made.id_time && made.to_time && *made.to_time <= *made.id_time)
        fail_at(column, "the end of the time window must be after its start");
    }
    return made;
  }

  void named(TimeScope& made, TimeScope::Kind kind) {
    made.kind = kind;
    if (kind == TimeScope::Kind::during && is_time())
      fail("'during' takes the id of a timeline entry; for times write 'from 0s to " + peek().text + "'");
    made.id = scope_end(made.id_time);
  }

  void at_scope(TimeScope& made) {
    if (is_time() || (peek().kind == Token::Kind::number && peek().value.number == 0)) {
      made.kind = TimeScope::Kind::at_instant;
      made.at = kStart + Duration{take().value.number};
    } else if (is_word("the") && peek(1).kind == Token::Kind::word) {
      take();
      if (!accept_word("end")) fail("write 'at the end', 'at TIME' or 'at ID'");
      made.at_end = true;
    } else {
      named(made, TimeScope::Kind::at_entry);
    }
  }

  std::vector<Token> tokens_;
  std::string text_;
  std::size_t at_ = 0;
};

}  // namespace

std::optional<Line> parse_line(const std::string& text, ParseError& error) {
  std::optional<ParseError> bad;
  std::vector<Token> tokens = tokenize(text, bad);
  if (bad) {
    error = with_hint(text, *bad);
    return std::nullopt;
  }
  try {
    return Parser{std::move(tokens), text}.line();
  } catch (const ParseFailure& failure) {
    error = with_hint(text, failure.error);
    return std::nullopt;
  }
}

}  // namespace kafkasim::sim
