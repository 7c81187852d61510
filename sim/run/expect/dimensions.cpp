#include "sim/run/expect/dimensions.hpp"

#include <algorithm>
#include <cctype>
#include <initializer_list>
#include <iterator>
#include <utility>
#include <vector>

#include "sim/scenario/yaml/diagnostics.hpp"

namespace kafkasim::sim {
namespace {

bool orders(Operator op) {
  return op == Operator::less || op == Operator::less_equal || op == Operator::greater ||
         op == Operator::greater_equal || op == Operator::between;
}

// Numbers without a unit of time.
bool is_counted(Dimension dimension) {
  return dimension == Dimension::count || dimension == Dimension::size || dimension == Dimension::share ||
         dimension == Dimension::broker;
}

bool is_total(const Term& term) {
  return term.kind == Expression::Kind::name && term.name.name->measure == Measure::counter;
}

// Also what a number is by its unit; 0 goes with everything.
Dimension own_dimension(const Term& term) {
  if (term.kind != Expression::Kind::literal || !term.value.is_number()) return dimension_of(term);
  if (term.value.number == 0) return Dimension::any;
  return term.value.kind == Value::Kind::duration ? Dimension::duration : Dimension::count;
}

std::string shown(const Term& term) {
  if (term.kind == Expression::Kind::literal) return term.key.empty() ? to_text(term.value) : term.key;
  if (term.kind == Expression::Kind::name) return term.key;
  if (term.kind == Expression::Kind::function && !term.children.empty())
    return term.function + "(" + shown(term.children.front()) + ")";
  return term.kind == Expression::Kind::function ? term.function + "(...)" : "this";
}

// Words that a name can say; empty: any.
std::vector<std::string> words_of(const Term& term, const Scenario& scenario) {
  if (term.kind != Expression::Kind::name) return {};
  if (term.name.name->name == "state") return {"Empty", "PreparingRebalance", "CompletingRebalance", "Stable", "Dead"};
  if (term.name.name->name == "reason")
    return {"none", "join", "leave", "expired", "rejoin", "subscription", "metadata", "pending_sync"};
  if (term.name.name->name == "burrow") return {"OK", "WARN", "ERR", "STOP", "STALL", "REWIND"};
  std::vector<std::string> members;
  if (term.name.name->name == "owner")
    for (const GroupSpec& group : scenario.consumers)
      if (group.name == term.name.subject.group)
        for (const MemberSpec& member : group.members)
          members.push_back(group.name + "/" + std::to_string(member.number));
  return members;
}

// `10/s`; `1/3` is a share.
bool is_rate(const Term& term) {
  const std::size_t slash = term.key.find('/');
  return term.kind == Expression::Kind::literal && term.value.is_number() && slash != std::string::npos &&
         slash + 1 < term.key.size() && std::isdigit(static_cast<unsigned char>(term.key[slash + 1])) == 0;
}

class Comparing {
 public:
  Comparing(const Term& left, Operator op, const Scenario& scenario)
      : left_{left}, dimension_{dimension_of(left)}, op_{op}, scenario_{scenario} {}

  // What is wrong with that value opposite the left side; "" when nothing is.
  std::string against(const Term& right) const {
    if (dimension_ == Dimension::any) return "";
    if (right.kind == Expression::Kind::list) return against_list(right);
    if (right.kind != Expression::Kind::literal) return against_measure(right);
    const Value& value = right.value;
    if (value.kind == Value::Kind::anything || (value.is_none() && !orders(op_))) return "";
    if (dimension_ == Dimension::list) return needs("write " + list_of(value));
    if (dimension_ == Dimension::flag) return value.kind == Value::Kind::boolean && !orders(op_) ? "" : needs_flag();
    if (dimension_ == Dimension::word) return against_word(value);
    if (!value.is_number()) return needs(value.is_none() ? "compare 'none' only with == or !=" : example());
    if (is_rate(right) && dimension_ != Dimension::rate && dimension_ != Dimension::duration)
      return against_rate(right);
    if (value.number == 0) return "";
    const std::string number = to_text(Value::ratio(value.number, value.divisor));
    if (dimension_ == Dimension::duration)
      return value.kind == Value::Kind::duration ? "" : needs("write " + number + "s (or ms, min, h)");
    if (value.kind == Value::Kind::duration) return needs(example());
    if (value.kind == Value::Kind::share && dimension_ != Dimension::share) return needs("write " + number);
    return "";
  }

  // The left side alone, or behind `not`.
  std::string alone() const {
    return dimension_ == Dimension::flag || dimension_ == Dimension::any ? "" : needs("compare it, as in '== ...'");
  }

 private:
  std::string needs(const std::string& mend) const {
    return shown(left_) + " is " + std::string{text_of(dimension_)} + ": " + mend;
  }
  std::string needs_flag() const { return needs("write it alone, or 'not " + shown(left_) + "'"); }

  // A total against a rate: what was meant has a name of its own.
  std::string against_rate(const Term& rate) const {
    static constexpr std::string_view kTotals[] = {"sent", "acked", "delivered", "processed"};
    const bool total = left_.kind == Expression::Kind::name && left_.key.find(',') == std::string::npos &&
                       std::find(std::begin(kTotals), std::end(kTotals), left_.name.name->name) != std::end(kTotals);
    const bool client = total && (!left_.name.subject.producers.empty() || !left_.name.subject.group.empty());
    if (client)
      return needs("write throughput" + left_.key.substr(left_.key.find('(')) + " to compare with " + rate.key);
    return needs("write " + rate.key.substr(0, rate.key.find('/')));
  }

  std::string example() const {
    switch (dimension_) {
      case Dimension::duration:
        return "write a time with its unit, such as 10s";
      case Dimension::share:
        return "write a share, such as 12%";
      case Dimension::broker:
        return "write a broker id, or none";
      default:
        return "write a number without a unit of time";
    }
  }

  static std::string list_of(const Value& value) {
    return value.is_none() ? "a list, such as []" : "a list, such as [" + to_text(value) + "]";
  }

  std::string against_measure(const Term& right) const {
    const Dimension other = dimension_of(right);
    // A broker's number can be that of an epoch, never a total.
    const bool brokers = dimension_ == Dimension::broker || other == Dimension::broker;
    const bool counted =
        is_counted(dimension_) && is_counted(other) && !(brokers && (is_total(left_) || is_total(right)));
    if (other == Dimension::any || other == dimension_ || counted) return "";
    return needs("it cannot be compared with " + shown(right) + ", " + std::string{text_of(other)});
  }

  std::string against_list(const Term& right) const {
    if (op_ == Operator::in) {
      const Comparing equality{left_, Operator::equal, scenario_};  // an item may be a list itself
      for (const Term& item : right.children)
        if (std::string wrong = equality.against(item); !wrong.empty()) return wrong;
      return "";
    }
    if (dimension_ == Dimension::list && !orders(op_)) return "";
    return dimension_ == Dimension::list ? needs("compare lists only with == or !=")
                                         : needs("write one value, or 'in [...]'");
  }

  std::string against_word(const Value& value) const {
    if (orders(op_)) return needs("compare words only with == or !=");
    if (value.kind != Value::Kind::word) return needs("write a word, not " + to_text(value));
    const std::vector<std::string> words = words_of(left_, scenario_);
    if (words.empty() || std::find(words.begin(), words.end(), value.text) != words.end()) return "";
    if (left_.name.name->name == "owner" && value.text.starts_with(left_.name.subject.group + "/"))
      return "";  // joins later
    return shown(left_) + " is never '" + value.text + "'" + hint(value.text, words);
  }

  const Term& left_;
  Dimension dimension_;
  Operator op_;
  const Scenario& scenario_;
};

bool is_quantity(Dimension dimension) {
  return dimension != Dimension::flag && dimension != Dimension::word && dimension != Dimension::list;
}

// What is wrong within one side: a difference of two kinds, a count of what is no list.
std::optional<ParseError> ill_made(const Expression& from, const Term& term) {
  for (std::size_t i = 0; i < term.children.size(); ++i)
    if (auto wrong = ill_made(from.children[i], term.children[i])) return wrong;
  const auto is = [](const Term& side, Dimension dimension) {
    return shown(side) + " is " + std::string{text_of(dimension)};
  };
  if (term.kind == Expression::Kind::function && term.function == "count") {
    const Dimension counted = own_dimension(term.children.front());
    if (counted == Dimension::any || counted == Dimension::list) return std::nullopt;
    return ParseError{from.column, "count() needs a list, such as isr(TOPIC-0); " + is(term.children.front(), counted)};
  }
  if (term.kind != Expression::Kind::difference) return std::nullopt;
  const Term& whole = term.children[0];
  const Term& taken = term.children[1];
  const Dimension left = own_dimension(whole), right = own_dimension(taken);
  if (left == Dimension::any || right == Dimension::any) return std::nullopt;
  const bool times = (left == Dimension::duration) == (right == Dimension::duration);
  if (times && is_quantity(left) && is_quantity(right)) return std::nullopt;
  const bool without_unit = taken.kind == Expression::Kind::literal && left == Dimension::duration;
  return ParseError{from.column, is(whole, left) + (without_unit ? ": write " + shown(taken) + "s (or ms, min, h)"
                                                                 : " and " + is(taken, right) +
                                                                       ": one cannot be subtracted from the other")};
}

bool is_literal_number(const Term& term) { return term.kind == Expression::Kind::literal && term.value.is_number(); }

}  // namespace

Dimension dimension_of(const BoundName& name) {
  const Dimension dimension = name.name->dimension;
  if (!is_each(dimension)) return dimension;
  const Dimension one = one_of(dimension);
  if (name.subject.topic.empty()) return one == Dimension::flag ? Dimension::count : one;  // how many partitions
  return name.subject.partition < 0 ? Dimension::list : one;
}

Dimension dimension_of(const Term& term) {
  switch (term.kind) {
    case Expression::Kind::name:
      return dimension_of(term.name);
    case Expression::Kind::product:
      return dimension_of(term.children.front());
    case Expression::Kind::difference: {
      const Dimension left = dimension_of(term.children[0]), right = dimension_of(term.children[1]);
      return left == Dimension::any || right == Dimension::duration ? right : left;
    }
    case Expression::Kind::function:
      if (term.function == "count") return Dimension::count;
      if (term.function == "max" || term.function == "min") return dimension_of(term.children.front());
      return Dimension::duration;
    case Expression::Kind::literal:
    case Expression::Kind::list:
      break;
  }
  return Dimension::any;
}

std::optional<ParseError> incomparable(const Comparison& from, const Test& test, const Scenario& scenario) {
  const auto wrong = [](std::size_t column, std::string text) {
    return text.empty() ? std::nullopt : std::optional{ParseError{column, std::move(text)}};
  };
  for (const auto& [expression, term] :
       {std::pair{&from.left, &test.left}, std::pair{&from.right, &test.right}, std::pair{&from.upper, &test.upper}})
    if (auto found = ill_made(*expression, *term)) return found;
  const Comparing left{test.left, test.op, scenario};
  if (test.op == Operator::truth) return wrong(from.left.column, left.alone());
  if (test.op == Operator::in && test.right.kind != Expression::Kind::list)
    return wrong(from.right.column, "'in' needs a list, such as [1, 2]");
  if (auto found = wrong(from.right.column, left.against(test.right))) return found;
  if (test.op != Operator::between && test.op != Operator::in)
    return wrong(from.left.column, Comparing{test.right, test.op, scenario}.against(test.left));
  if (test.op == Operator::in) return std::nullopt;
  if (auto found = wrong(from.upper.column, left.against(test.upper))) return found;
  bool comparable = false;
  if (is_literal_number(test.right) && is_literal_number(test.upper) &&
      less(test.upper.value, test.right.value, comparable))
    return ParseError{from.right.column, "the lower bound must come first: write 'between " +
                                             to_text(test.upper.value) + " and " + to_text(test.right.value) + "'"};
  return std::nullopt;
}

std::optional<ParseError> doubtful_share(const Comparison& from, const Test& test) {
  if (dimension_of(test.left) != Dimension::share) return std::nullopt;
  for (const auto& [expression, term] : {std::pair{&from.right, &test.right}, std::pair{&from.upper, &test.upper}}) {
    const bool fraction = term->kind == Expression::Kind::literal && term->value.kind == Value::Kind::integer &&
                          term->value.number > 0 && term->value.number <= term->value.divisor &&
                          term->key.find('.') != std::string::npos;
    if (fraction)
      return ParseError{expression->column, shown(test.left) + " is a percentage, so " + term->key + " means " +
                                                term->key + "%; did you mean " + to_text(product(100, 1, term->value)) +
                                                "%?"};
  }
  return std::nullopt;
}

}  // namespace kafkasim::sim
