#include "sim/run/expect/type_check.hpp"

#include <algorithm>
#include <cctype>
#include <initializer_list>
#include <iterator>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "sim/scenario/model/admin_verbs.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"

namespace kafkasim::sim {
namespace {

bool is_ordering(Operator op) {
  return op == Operator::less || op == Operator::less_equal || op == Operator::greater ||
         op == Operator::greater_equal || op == Operator::between;
}

// Whether the values are numbers without a unit of time.
bool is_counted(Dimension dimension) {
  return dimension == Dimension::count || dimension == Dimension::size || dimension == Dimension::share ||
         dimension == Dimension::broker;
}

bool is_total(const Term& term) {
  return term.kind == Expression::Kind::name && term.name.name->measure == Measure::counter;
}

// Like dimension_of(), but a literal number gets the dimension of its unit. Zero is compatible with every dimension.
Dimension dimension_or_unit(const Term& term) {
  if (term.kind != Expression::Kind::literal || !term.value.is_number()) return dimension_of(term);
  if (term.value.number == 0) return Dimension::any;
  return term.value.kind == Value::Kind::duration ? Dimension::duration : Dimension::count;
}

std::string term_text(const Term& term) {
  if (term.kind == Expression::Kind::literal) return term.key.empty() ? to_text(term.value) : term.key;
  if (term.kind == Expression::Kind::name) return term.key;
  if (term.kind == Expression::Kind::function && !term.children.empty())
    return term.function + "(" + term_text(term.children.front()) + ")";
  return term.kind == Expression::Kind::function ? term.function + "(...)" : "this";
}

// The words that a metric can have as its value; empty if any word is possible.
std::vector<std::string> allowed_words(const Term& term, const Scenario& scenario) {
  if (term.kind != Expression::Kind::name) return {};
  if (const auto words = term.name.name->words; !words.empty()) return {words.begin(), words.end()};
  std::vector<std::string> members;
  if (term.name.name->name == "owner")
    for (const GroupSpec& group : scenario.consumers)
      if (group.name == term.name.subject.group)
        for (const MemberSpec& member : group.members)
          members.push_back(group.name + "/" + std::to_string(member.number));
  return members;
}

// `10/s` is a rate, but `1/3` is a share.
bool is_rate(const Term& term) {
  const std::size_t slash = term.key.find('/');
  return term.kind == Expression::Kind::literal && term.value.is_number() && slash != std::string::npos &&
         slash + 1 < term.key.size() && std::isdigit(static_cast<unsigned char>(term.key[slash + 1])) == 0;
}

// The metric that counts all records, of which `part` counts some. It is empty if there is no obvious one.
std::string whole_of(const Term& part, const Scenario& scenario) {
  static constexpr std::pair<std::string_view, std::string_view> kParts[] = {
      {"sent", " acked failed indeterminate in_log failed_in_log lost_unacked "},
      {"acked", " lost duplicated reordered removed at_risk "},
      {"acked", " delivered processed skipped unread never_processed lag committed_lag "},
      {"delivered", " redelivered out_of_order failures retried dead_lettered given_up deduplicated "},
      {"processed", " processed_again processed_out_of_order out_of_key_order "},
  };
  if (part.function == "max" || part.function == "min") return whole_of(part.children.front(), scenario);
  if (part.kind != Expression::Kind::name) return "";
  const Subject& subject = part.name.subject;
  for (const auto& [whole, parts] : kParts) {
    if (!parts.contains(" " + std::string{part.name.name->name} + " ")) continue;
    std::string arguments = part.key.substr(part.key.find('(') + 1);
    if (!subject.word.empty()) arguments = arguments.substr(0, arguments.find_first_of(",)")) + ")";
    if (whole != "acked" || subject.group.empty()) return std::string{whole} + "(" + arguments;
    // A group can read all acknowledged records of its topics.
    if (!subject.topic.empty()) return "acked(" + arguments.substr(arguments.rfind(' ') + 1);
    for (const GroupSpec& group : scenario.consumers)
      if (group.name == subject.group && group.topics.size() == 1) return "acked(" + group.topics.front() + ")";
  }
  return "";
}

// "0.005" for "0.5%". It moves the decimal point, so the result is not rounded.
std::string factor_of_percentage(const std::string& percentage) {
  std::string text = "00" + percentage.substr(0, percentage.find_first_not_of("0123456789."));
  const std::size_t point = std::min(text.find('.'), text.size());
  text.erase(point, 1).insert(point - 2, ".");
  text.erase(text.find_last_not_of('0') + 1);
  while (text.starts_with('0') && text[1] != '.') text.erase(0, 1);
  if (text.ends_with('.')) text.pop_back();
  return text;
}

// Whether the term is a list with one item for each running member of a group.
bool lists_members(const Term& term) {
  return term.kind == Expression::Kind::name && term.name.name->name == "assignment" &&
         term.name.subject.member.empty();
}

// Whether the term has a list for each partition or member.
bool lists_lists(const Term& term) {
  return lists_members(term) ||
         (lists_partitions(term) && element_dimension(term.name.name->dimension) == Dimension::list);
}

// Only the list of a single partition or member can be absent.
bool can_be_absent(const Term& list) {
  const Subject& subject = list.name.subject;
  return !lists_partitions(list) && (!subject.member.empty() || (subject.partition >= 0 && subject.group.empty()));
}

// The number of partitions that the topic has throughout the run. It is 0 if the timeline can change that number.
int fixed_partitions(const Scenario& scenario, const std::string& name) {
  for (const Entry& entry : scenario.timeline)
    if (const auto* request = entry.get_if<verbs::TopicRequest>(); request != nullptr && request->topic.name == name)
      return 0;
  for (const TopicSpec& topic : scenario.topics)
    if (topic.name == name) return topic.partitions;
  return 0;
}

// Checks that the right side of a comparison fits the dimension of the left side.
class TypeChecker {
 public:
  TypeChecker(const Term& left, Operator op, const Scenario& scenario)
      : left_{left}, dimension_{dimension_of(left)}, op_{op}, scenario_{scenario} {}

  // Returns the error message, or "" if `right` can be compared with the left side.
  std::string check(const Term& right) const {
    if (dimension_ == Dimension::any) return "";
    if (right.kind == Expression::Kind::list) return check_list(right);
    if (right.kind != Expression::Kind::literal) return check_metric(right);
    const Value& value = right.value;
    if (value.kind == Value::Kind::anything) return "";
    if (value.is_none() && !is_ordering(op_) && (dimension_ != Dimension::list || can_be_absent(left_))) return "";
    if (lists_partitions(left_) || lists_members(left_)) return item_error("");
    if (dimension_ == Dimension::list)
      return error_text("write " + list_of(value) +
                        (value.is_number() ? ", or count(" + term_text(left_) + ") for its length" : ""));
    if (dimension_ == Dimension::flag)
      return value.kind == Value::Kind::boolean && !is_ordering(op_) ? "" : flag_error();
    if (dimension_ == Dimension::word) return check_word(value);
    if (!value.is_number()) return error_text(value.is_none() ? "compare 'none' only with == or !=" : example());
    if (is_rate(right) && dimension_ != Dimension::rate && dimension_ != Dimension::duration) return rate_error(right);
    if (value.number == 0) return "";
    const std::string number = to_text(Value::ratio(value.number, value.divisor));
    if (value.kind == Value::Kind::share && dimension_ != Dimension::share) return percentage_error(right);
    if (dimension_ == Dimension::duration)
      return value.kind == Value::Kind::duration ? "" : error_text("write " + number + "s (or ms, min, h)");
    if (value.kind == Value::Kind::duration) return error_text(example());
    return "";
  }

  // Checks a left side that stands alone or after `not`.
  std::string check_as_condition() const {
    return dimension_ == Dimension::flag || dimension_ == Dimension::any ? ""
                                                                         : error_text("compare it, as in '== ...'");
  }

 private:
  std::string error_text(const std::string& advice) const {
    return term_text(left_) + " is " + std::string{text_of(dimension_)} + ": " + advice;
  }
  std::string flag_error() const { return error_text("write it alone, or 'not " + term_text(left_) + "'"); }

  // A list of another shape would differ from the left side in each run, and so hide the state of an item.
  std::string item_error(const std::string& shape) const {
    const Subject& subject = left_.name.subject;
    const bool of_members = lists_members(left_);
    const std::string example = of_members ? subject.group + "/1" : subject.topic + "-0";
    const std::string kind = of_members ? "member" : "partition";
    return error_text(fmt::format("it has one value for each {}; name one {}, such as {}{}", kind, kind, example,
                                  left_.name.name->name == "leader" && shape.empty()
                                      ? ", or test all with offline() == 0"
                                      : ", or write a list" + shape));
  }

  // The length of `owners`, or 0 if it can change.
  int owned_partitions() const {
    const Subject& subject = left_.name.subject;
    if (!subject.topic.empty()) return subject.partition >= 0 ? 1 : fixed_partitions(scenario_, subject.topic);
    int count = 0;
    for (const GroupSpec& group : scenario_.consumers) {
      if (group.name != subject.group) continue;
      if (group.used_by_timeline || !group.assign.empty()) return 0;
      for (const std::string& topic : group.topics) {
        if (fixed_partitions(scenario_, topic) == 0) return 0;
        count += fixed_partitions(scenario_, topic);
      }
    }
    return count;
  }

  std::string check_items(const Term& list) const {
    if (left_.kind == Expression::Kind::name && left_.name.name->name == "owners")
      if (const int length = owned_partitions(); length > 0 && length != std::ssize(list.children))
        return error_text("it has one value for each partition; write a list of length " + std::to_string(length) +
                          ", or use owner() for one partition");
    if (!lists_partitions(left_) && !lists_members(left_)) return "";
    const bool nested = lists_lists(left_);
    for (const Term& item : list.children) {
      const bool is_list = item.kind == Expression::Kind::list || dimension_of(item) == Dimension::list;
      const bool fits_any =
          item.kind == Expression::Kind::literal && (item.value.is_none() || item.value.kind == Value::Kind::anything);
      if (is_list != nested && !fits_any) return item_error(nested ? " of lists" : " of single values");
    }
    const int partitions = lists_members(left_) ? 0 : fixed_partitions(scenario_, left_.name.subject.topic);
    if (partitions == 0 || partitions == std::ssize(list.children)) return "";
    return item_error(" of length " + std::to_string(partitions));
  }

  std::string percentage_error(const Term& percentage) const {
    if (dimension_ == Dimension::duration || dimension_ == Dimension::broker) return error_text(example());
    const std::string whole = whole_of(left_, scenario_);
    return error_text(whole.empty() ? "compare it with a number, or with a multiple of another metric"
                                    : "write " + factor_of_percentage(term_text(percentage)) + " * " + whole);
  }

  // A total is compared with a rate. The user probably means the metric `throughput`.
  std::string rate_error(const Term& rate) const {
    static constexpr std::string_view kTotals[] = {"sent", "acked", "delivered", "processed"};
    const bool total = left_.kind == Expression::Kind::name && !left_.key.contains(',') &&
                       std::ranges::contains(kTotals, left_.name.name->name);
    const bool client = total && (!left_.name.subject.producers.empty() || !left_.name.subject.group.empty());
    if (client)
      return error_text("write throughput" + left_.key.substr(left_.key.find('(')) + " to compare with " + rate.key);
    return error_text("write " + rate.key.substr(0, rate.key.find('/')));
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

  std::string check_metric(const Term& right) const {
    const Dimension other = dimension_of(right);
    if (dimension_ == Dimension::list && other == Dimension::list) {
      if (is_ordering(op_)) return error_text("compare lists only with == or !=");
      if (lists_lists(left_) && !lists_lists(right)) return item_error(" of lists");
    }
    // A broker id may be compared with a number such as an epoch, but never with a counter.
    const bool brokers = dimension_ == Dimension::broker || other == Dimension::broker;
    const bool counted =
        is_counted(dimension_) && is_counted(other) && !(brokers && (is_total(left_) || is_total(right)));
    if (other == Dimension::any || other == dimension_ || counted) return "";
    return error_text("it cannot be compared with " + term_text(right) + ", " + std::string{text_of(other)});
  }

  std::string check_list(const Term& right) const {
    if (op_ == Operator::in) {
      const TypeChecker equality{left_, Operator::equal, scenario_};  // an item may be a list itself
      for (const Term& item : right.children)
        if (std::string error = equality.check(item); !error.empty()) return error;
      return "";
    }
    if (dimension_ == Dimension::list && !is_ordering(op_)) return check_items(right);
    return dimension_ == Dimension::list ? error_text("compare lists only with == or !=")
                                         : error_text("write one value, or 'in [...]'");
  }

  std::string check_word(const Value& value) const {
    if (is_ordering(op_)) return error_text("compare words only with == or !=");
    if (value.kind != Value::Kind::word) return error_text("write a word, not " + to_text(value));
    const std::vector<std::string> words = allowed_words(left_, scenario_);
    if (words.empty() || std::ranges::contains(words, value.text)) return "";
    if (left_.name.name->name == "owner" && value.text.starts_with(left_.name.subject.group + "/"))
      return "";  // the member may join later
    return term_text(left_) + " is never '" + value.text + "'" + hint(value.text, words);
  }

  const Term& left_;
  Dimension dimension_;
  Operator op_;
  const Scenario& scenario_;
};

bool is_quantity(Dimension dimension) {
  return dimension != Dimension::flag && dimension != Dimension::word && dimension != Dimension::list;
}

// Finds an error within one side: a difference of incompatible values, or count() of a value that is not a list.
std::optional<ParseError> find_operand_error(const Expression& parsed, const Term& term) {
  for (std::size_t i = 0; i < term.children.size(); ++i)
    if (auto error = find_operand_error(parsed.children[i], term.children[i])) return error;
  const auto describe = [](const Term& side, Dimension dimension) {
    return term_text(side) + " is " + std::string{text_of(dimension)};
  };
  if (term.kind == Expression::Kind::function && term.function == "count") {
    const Dimension counted = dimension_or_unit(term.children.front());
    if (counted == Dimension::any || counted == Dimension::list) return std::nullopt;
    return ParseError{parsed.column,
                      "count() needs a list, such as isr(TOPIC-0); " + describe(term.children.front(), counted)};
  }
  if (term.kind == Expression::Kind::product || term.kind == Expression::Kind::difference)
    for (const Term& operand : term.children)
      if (dimension_of(operand) == Dimension::list)
        return ParseError{parsed.column, describe(operand, Dimension::list) + ": a calculation needs a number; " +
                                             (lists_partitions(operand) ? "name one partition" : "use count()")};
  if (term.kind != Expression::Kind::difference) return std::nullopt;
  const Term& minuend = term.children[0];
  const Term& subtrahend = term.children[1];
  const Dimension left = dimension_or_unit(minuend), right = dimension_or_unit(subtrahend);
  if (left == Dimension::any || right == Dimension::any) return std::nullopt;
  const bool same_time_unit = (left == Dimension::duration) == (right == Dimension::duration);
  if (same_time_unit && is_quantity(left) && is_quantity(right)) return std::nullopt;
  const bool without_unit = subtrahend.kind == Expression::Kind::literal && left == Dimension::duration;
  return ParseError{parsed.column,
                    describe(minuend, left) + (without_unit ? ": write " + term_text(subtrahend) + "s (or ms, min, h)"
                                                            : " and " + describe(subtrahend, right) +
                                                                  ": one cannot be subtracted from the other")};
}

bool is_literal_number(const Term& term) { return term.kind == Expression::Kind::literal && term.value.is_number(); }

}  // namespace

Dimension dimension_of(const BoundName& name) {
  const Dimension dimension = name.name->dimension;
  if (!is_per_partition(dimension)) return dimension;
  const Dimension element = element_dimension(dimension);
  // Without a topic, a flag becomes a count of partitions.
  if (name.subject.topic.empty()) return element == Dimension::flag ? Dimension::count : element;
  return name.subject.partition < 0 ? Dimension::list : element;
}

bool lists_partitions(const Term& term) {
  return term.kind == Expression::Kind::name && is_per_partition(term.name.name->dimension) &&
         !term.name.subject.topic.empty() && term.name.subject.partition < 0;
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

std::optional<ParseError> find_type_error(const Comparison& parsed, const Test& test, const Scenario& scenario) {
  const auto error = [](std::size_t column, std::string text) {
    return text.empty() ? std::nullopt : std::optional{ParseError{column, std::move(text)}};
  };
  for (const auto& [expression, term] : {std::pair{&parsed.left, &test.left}, std::pair{&parsed.right, &test.right},
                                         std::pair{&parsed.upper, &test.upper}})
    if (auto found = find_operand_error(*expression, *term)) return found;
  const TypeChecker left{test.left, test.op, scenario};
  if (test.op == Operator::truth) return error(parsed.left.column, left.check_as_condition());
  if (test.op == Operator::in && test.right.kind != Expression::Kind::list)
    return error(parsed.right.column, "'in' needs a list, such as [1, 2]");
  if (auto found = error(parsed.right.column, left.check(test.right))) return found;
  if (test.op != Operator::between && test.op != Operator::in)
    return error(parsed.left.column, TypeChecker{test.right, test.op, scenario}.check(test.left));
  if (test.op == Operator::in) return std::nullopt;
  if (auto found = error(parsed.upper.column, left.check(test.upper))) return found;
  bool comparable = false;
  if (is_literal_number(test.right) && is_literal_number(test.upper) &&
      less(test.upper.value, test.right.value, comparable))
    return ParseError{parsed.right.column, "the lower bound must come first: write 'between " +
                                               to_text(test.upper.value) + " and " + to_text(test.right.value) + "'"};
  return std::nullopt;
}

std::optional<ParseError> find_ambiguous_percentage(const Comparison& parsed, const Test& test) {
  if (dimension_of(test.left) != Dimension::share) return std::nullopt;
  for (const auto& [expression, term] :
       {std::pair{&parsed.right, &test.right}, std::pair{&parsed.upper, &test.upper}}) {
    const bool fraction = term->kind == Expression::Kind::literal && term->value.kind == Value::Kind::integer &&
                          term->value.number > 0 && term->value.number <= term->value.divisor &&
                          term->key.contains('.');
    if (fraction)
      return ParseError{expression->column,
                        fmt::format("{} is a percentage, so {} means {}%; did you mean {}%?", term_text(test.left),
                                    term->key, term->key, to_text(product(100, 1, term->value)))};
  }
  return std::nullopt;
}

}  // namespace kafkasim::sim
