// Looks the names, arguments and entries of a line up in its scenario.
#include <algorithm>
#include <iterator>
#include <string>
#include <string_view>

#include "sim/common/util/strings.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/run/expect/compiled.hpp"
#include "sim/run/expect/condition.hpp"
#include "sim/run/expect/type_check.hpp"
#include "sim/scenario/expression/lexer.hpp"
#include "sim/scenario/model/admin_verbs.hpp"
#include "sim/scenario/model/challenge.hpp"
#include "sim/scenario/model/control_verbs.hpp"
#include "sim/scenario/model/monitoring_spec.hpp"
#include "sim/scenario/yaml/invalid_definitions.hpp"

namespace kafkasim::sim {
namespace {

struct Mistake {
  ParseError error;
};

std::string call_key(const Expression& call) {
  std::vector<std::string> arguments;
  for (const Argument& argument : call.arguments)
    arguments.push_back((argument.call.empty() ? "" : call_key(argument.call.front())) + joined(argument.words, " "));
  return call.text + "(" + joined(arguments, ", ") + ")";
}

// The file calls a topic, a client, a group or an entry so.
bool is_own_name(const Scenario& scenario, const std::string& word) {
  const auto in = [&word](const auto& all) {
    return std::any_of(all.begin(), all.end(),
                       [&word](const auto& one) { return one.name == word || one.name.starts_with(word + "/"); });
  };
  return in(scenario.topics) || in(scenario.automatic_topics) || in(scenario.producers) || in(scenario.consumers) ||
         in(scenario.queues) || in(scenario.senders) || in(scenario.receivers) ||
         std::any_of(scenario.timeline.begin(), scenario.timeline.end(), [&word](const Entry& entry) {
           const auto* request = entry.get_if<verbs::TopicRequest>();
           return entry.id == word || (request != nullptr && request->topic.name == word);
         });
}

// Values alone: nothing that a run could change.
bool is_constant(const Expression& of) {
  return of.kind != Expression::Kind::name && of.kind != Expression::Kind::function &&
         std::all_of(of.children.begin(), of.children.end(), is_constant);
}

// The first statistic in the term, if it holds no metric that has a value at each instant. Null otherwise.
const Term* lone_statistic(const Term& term) {
  const Term* statistic = nullptr;
  bool changes = false;
  each_name(term, true, [&](const Term& node, bool) {
    if (node.name.name->measure != Measure::statistic)
      changes = true;
    else if (statistic == nullptr)
      statistic = &node;
  });
  return changes ? nullptr : statistic;
}

// Why a function over time has no meaningful value. Empty if it has one.
std::string function_problem(const Term& call) {
  if (call.function == "count") return "";
  if (const Term* statistic = lone_statistic(call))
    return call.function + "() follows a value over time, but " + statistic->key +
           " is a statistic of the whole run; use it without " + call.function + "(), as in " + statistic->key + " > 0";
  if (call.function != "max" && call.function != "min") return "";
  const Term& inner = call.children.front();
  const Dimension dimension = dimension_of(inner);
  if (dimension != Dimension::list && dimension != Dimension::flag && dimension != Dimension::word) return "";
  const std::string problem = call.function + "() follows a number over time, but " +
                              (inner.key.empty() ? "its argument" : inner.key) + " is " +
                              std::string{text_of(dimension)};
  if (dimension != Dimension::list) return problem + "; use the time scope 'ever', 'never' or 'always' instead";
  if (lists_partitions(inner)) return problem + "; name one partition, such as " + inner.name.subject.topic + "-0";
  return problem + "; write " + call.function + "(count(...)) for its length";
}

// Whether the term's value can differ from one instant to the next.
bool varies(const Term& term) {
  bool found = false;
  each_name(term, false, [&found](const Term& node, bool over_time) {
    found = found || (!over_time && node.name.name->measure != Measure::statistic);
  });
  return found;
}

std::string whole_run_problem(const Term& figure) {
  const FigureRow& row = row_of(figure.name.name->figure);
  const std::string_view other =
      row.source.name.empty() ? row.related.substr(0, row.related.find(' ')) : row.source.name;
  return figure.key + " is a figure of the whole run; use it in the top-level 'expect' or 'show' without a time scope" +
         (other.empty() ? "" : ", or use the metric " + std::string{other});
}

// Whether a member can go on without an output for a record. Only the first time of that in a partition is recorded.
bool passes_records(const MemberSpec& member) {
  const OnRecordFailure then = member.failure.then;
  const bool stays = then == OnRecordFailure::retry || then == OnRecordFailure::crash || then == OnRecordFailure::close;
  return (member.failure.given && !stays) || member.deduplicate != Deduplicate::none;
}

bool passes_inputs(const Scenario& scenario, const std::string& pipeline) {
  for (const GroupSpec& group : scenario.consumers)
    for (const MemberSpec& member : group.members)
      if (member.pipeline.name == pipeline)
        return std::any_of(group.members.begin(), group.members.end(), passes_records);
  return false;
}

// Whether the metric has no value for a part of the run.
bool needs_whole_run(const Scenario& scenario, const BoundName& metric) {
  const Name& row = *metric.name;
  if (row.name == "effects") return metric.subject.word == "missing" && passes_inputs(scenario, metric.subject.process);
  const bool is_latency_part = row.name == "latency" && metric.subject.number;
  return row.measure == Measure::statistic && (row.within == nullptr || is_latency_part);
}

// Why the line would ignore its time scope, which is a part of the run. Empty if it would not.
std::string scope_problem(const Scenario& scenario, const Test& test) {
  bool has_state = false;
  each_name(test, false, [&](const Term& node, bool in_function) {
    has_state = has_state || (!in_function && node.name.name->measure == Measure::state);
  });
  std::string problem;
  each_name(test, false, [&](const Term& node, bool in_function) {
    const bool is_statistic = node.name.name->measure == Measure::statistic;
    if (needs_whole_run(scenario, node.name))
      problem = node.key + " has no value for a part of the run; remove the time scope" +
                (is_statistic ? ", or check the run up to a time with 'expect' in the timeline" : "");
    else if (is_statistic && (has_state || in_function))
      problem = "the time scope cannot limit the statistic " + node.key +
                (in_function ? " inside a function" : " beside a state") + "; check it in a line of its own";
  });
  return problem;
}

// The first call of time() or elapsed(), which take no time scope. Null without one.
const Term* unscoped_function(const Term& term) {
  if (term.function == "time" || term.function == "elapsed") return &term;
  for (const Term& child : term.children)
    if (const Term* found = unscoped_function(child)) return found;
  return nullptr;
}

class Compiler {
 public:
  /// `shown`: a value is wanted, no condition. `sampled`: it is evaluated during the run.
  Compiler(const Scenario& scenario, const Place& place, std::vector<ParseError>& warnings, bool shown, bool sampled)
      : scenario_{scenario}, place_{place}, warnings_{warnings}, shown_{shown}, sampled_{sampled} {}

  CompiledLine compile(const Line& line) {
    CompiledLine result;
    result.text = line.text;
    result.test = test(line.comparison, shown_, line.scope.kind == TimeScope::Kind::unchanged_after);
    result.scope = line.scope;
    result.final = line.scope.at_end;
    if (!line.scope.id.empty()) result.entry = entry(line.scope.id, line.scope.id_time);
    if (!line.scope.to.empty()) result.to = entry(line.scope.to, line.scope.to_time);
    each_name(
        result.test, sampled_ || line.scope.kind != TimeScope::Kind::plain, [&](const Term& node, bool over_time) {
          if (over_time && node.name.name->figure != Figure::none)
            throw Mistake{{line.comparison.left.column, whole_run_problem(node)}};
          result.domains |= node.name.name->domains;
          result.final = result.final || node.name.name->measure == Measure::final;
        });
    if (part_of_run(line.scope.kind)) check_scope(result.test, line.comparison.left.column);
    return result;
  }

 private:
  static bool part_of_run(TimeScope::Kind kind) {
    return kind == TimeScope::Kind::at_instant || kind == TimeScope::Kind::at_entry ||
           kind == TimeScope::Kind::before || kind == TimeScope::Kind::after || kind == TimeScope::Kind::during ||
           kind == TimeScope::Kind::from_to;
  }

  // For a line that would pass without checking what it says. A stored scenario of 0.8.0 or earlier still runs.
  void reject(std::size_t column, std::string problem) {
    if (!scenario_.passes_missed_harms) throw Mistake{{column, std::move(problem)}};
    warnings_.push_back({column, std::move(problem)});
  }

  void check_scope(const Test& test, std::size_t column) {
    if (std::string problem = scope_problem(scenario_, test); !problem.empty()) reject(column, std::move(problem));
    for (const Term* side : {&test.left, &test.right, &test.upper})
      if (const Term* call = unscoped_function(*side))
        reject(column, call->function + "() takes no time scope; remove it, and start at an entry with "
                                        "elapsed(ID, CONDITION)");
  }

  EntryInstant entry(std::string id, std::optional<Instant> time = {}) const {
    if (time) return {0, false, time};
    constexpr std::string_view kEnd = ".end";
    const bool end = id.size() > kEnd.size() && id.compare(id.size() - kEnd.size(), kEnd.size(), kEnd) == 0;
    if (end) id.resize(id.size() - kEnd.size());
    std::vector<std::string> ids;
    for (std::size_t i = 0; i < scenario_.timeline.size(); ++i) {
      if (scenario_.timeline[i].id == id) return {i, end};
      if (!scenario_.timeline[i].id.empty()) ids.push_back(scenario_.timeline[i].id);
    }
    throw Mistake{{0, "no timeline entry has the id '" + id + "'" +
                          (id == "end" ? "; for the end of the run, write 'at the end'" : hint(id, ids)),
                   true}};
  }

  // A name followed by `(` is a measure; alone it is what the file calls so, and only then a measure. It is taken for
  // one only where a value would mean nothing: `state(billing) == Stable` stays what it is whatever measures there are.
  Expression measured(const Expression& from) const {
    if (from.kind != Expression::Kind::literal || from.value.kind != Value::Kind::word ||
        is_own_name(scenario_, from.value.text))
      return from;
    Expression call;
    call.kind = Expression::Kind::name;
    call.text = from.value.text;
    call.column = from.column;
    ParseError not_without_arguments;
    return bind_name(call, scenario_, not_without_arguments) ? call : from;
  }

  // `watched`: only whether the left side changes is asked.
  Test test(const Comparison& from, bool shown = false, bool watched = false) {
    const bool constant = is_constant(from.left) && is_constant(from.right) && is_constant(from.upper);
    const auto side = [&](const Expression& of) { return node(constant ? measured(of) : of); };
    Test made;
    made.left = side(from.left);
    made.op = from.op;
    made.negated = from.negated;
    if (from.op != Operator::truth) made.right = side(from.right);
    if (from.op == Operator::between) made.upper = side(from.upper);
    if (shown && from.op != Operator::truth)
      throw Mistake{{0, "'show' needs a value, such as lag(billing); comparisons belong under 'expect'"}};
    const bool value = shown && made.left.kind != Expression::Kind::literal;
    if (from.op == Operator::truth && made.left.kind != Expression::Kind::name && !value)
      throw Mistake{{from.left.column,
                     from.left.kind == Expression::Kind::literal && from.left.value.kind == Value::Kind::word
                         ? "'" + from.left.value.text + "' alone is not a condition; a metric needs parentheses" +
                               hint(from.left.value.text, all_names())
                         : "a comparison is missing (== != < <= > >= between in)"}};
    if (!shown && !(watched && from.op == Operator::truth))
      if (auto wrong = find_type_error(from, made, scenario_)) throw Mistake{std::move(*wrong)};
    if (auto doubtful = find_ambiguous_percentage(from, made)) warnings_.push_back(std::move(*doubtful));
    bool asks = false;
    each_name(made, false, [&asks](const Term&, bool) { asks = true; });
    if (!asks) {
      constexpr const char* kConstant =
          "the condition contains no metric, so its result never changes; a metric needs parentheses, such as "
          "lag(billing)";
      // A word is a misspelled metric. Numbers alone are deliberate, as in the fixed answer of a question.
      if (from.left.value.kind == Value::Kind::word || from.right.value.kind == Value::Kind::word)
        reject(from.left.column, kConstant);
      else
        warnings_.push_back({from.left.column, kConstant});
    }
    if (asks && watched && !varies(made.left))
      throw Mistake{{from.left.column,
                     "'unchanged after' needs a state or a counter on the left; this side has one value for the "
                     "whole run, so compare it and write 'after'"}};
    return made;
  }

  // A line of `show` cannot fail the run, so its problem is only a warning.
  void check_function(const Term& call, std::size_t column) {
    std::string problem = function_problem(call);
    if (problem.empty()) return;
    if (!shown_) throw Mistake{{column, std::move(problem)}};
    warnings_.push_back({column, std::move(problem)});
  }

  void check_anomaly(const std::string& id, std::size_t column) {
    if (std::find(std::begin(kDetectedAnomalies), std::end(kDetectedAnomalies), id) != std::end(kDetectedAnomalies))
      return;
    reject(column,
           "the anomaly " + id + " is not detected, so its count is always 0; use " + joined(kDetectedAnomalies, ", "));
  }

  Term node(const Expression& from) {
    Term made;
    made.kind = from.kind;
    made.value = from.value;
    if (from.kind == Expression::Kind::literal) made.key = from.text;
    made.numerator = from.numerator;
    made.denominator = from.denominator;
    made.function = from.kind == Expression::Kind::function ? from.text : "";
    if (from.kind == Expression::Kind::name) {
      ParseError error;
      auto bound = bind_name(from, scenario_, error);
      if (!bound) throw Mistake{error};
      made.name = std::move(*bound);
      made.key = call_key(from);
      made.name.origin = place_.file + ":" + std::to_string(place_.line) + ": " + made.key;
      if (from.text == "anomalies") check_anomaly(made.name.subject.word, from.column);
    }
    const bool counts = from.kind != Expression::Kind::list;  // differences, products and functions want measures
    for (const Expression& child : from.children) made.children.push_back(node(counts ? measured(child) : child));
    for (const Comparison& inner : from.condition) made.condition.push_back(test(inner));
    if (!from.id.empty()) made.entry = entry(from.id);
    if (from.kind == Expression::Kind::function) check_function(made, from.column);
    return made;
  }

  const Scenario& scenario_;
  const Place& place_;
  std::vector<ParseError>& warnings_;
  bool shown_, sampled_;
};

bool uses_faulty_name(const std::string& text, const InvalidDefinitions& faulty) {
  std::optional<ParseError> bad;
  const std::vector<Token> tokens = tokenize(text, bad);
  return std::any_of(tokens.begin(), tokens.end(),
                     [&](const Token& token) { return token.kind == Token::Kind::word && faulty.covers(token.text); });
}

Condition compiled(const std::string& text, const Place& place, const Scenario& scenario,
                   std::vector<Diagnostic>& diagnostics, bool in_timeline, bool shown,
                   const InvalidDefinitions& faulty = {}) {
  const auto report = [&](Diagnostic::Severity severity, const ParseError& what) {
    Diagnostic found;
    found.severity = severity;
    found.place = place;
    found.place.column += static_cast<int>(what.column);
    found.message = what.message;
    diagnostics.push_back(std::move(found));
  };
  ParseError error;
  const std::optional<Line> line = parse_line(text, error);
  if (line) {
    try {
      std::vector<ParseError> warnings;
      auto made =
          std::make_shared<CompiledLine>(Compiler{scenario, place, warnings, shown, in_timeline}.compile(*line));
      made->place = place;
      for (const ParseError& warning : warnings) report(Diagnostic::Severity::warning, warning);
      // The scope makes the run keep the history from which the curve is computed at its end.
      const bool dated_curve = in_timeline && shown && made->final && made->scope.kind == TimeScope::Kind::plain &&
                               !made->scope.at_end;
      if (dated_curve) made->scope.kind = TimeScope::Kind::ever;
      if (!in_timeline || !made->final || dated_curve) return Condition{std::move(made)};
      error = {0, shown                ? "remove the time scope; --from and --to choose the range"
                  : made->scope.at_end ? "'at the end' is the end of the run; move this condition to the top-level "
                                         "'expect'"
                                       : "this condition uses a metric that is known only at the end of the run; move "
                                         "it to the top-level 'expect'"};
    } catch (const Mistake& failure) {
      error = failure.error;
    }
  }
  if (!error.lookup || !uses_faulty_name(text, faulty)) report(Diagnostic::Severity::error, error);
  return {};
}

Condition compiled_curve(const ShowLine& line, const Scenario& scenario, std::vector<Diagnostic>& diagnostics,
                         const InvalidDefinitions& faulty) {
  Condition curve = compiled(line.text, line.place, scenario, diagnostics, true, true, faulty);
  if (!curve.line()) return curve;
  const Dimension dimension = curve.dimension();
  if (dimension != Dimension::word && dimension != Dimension::list && !is_per_partition(dimension)) return curve;
  Diagnostic& problem = diagnostics.emplace_back();
  problem.severity = Diagnostic::Severity::error;
  problem.place = line.place;
  problem.message = "this is not a single number";
  if (is_per_partition(dimension)) problem.message += "; name one partition";
  if (dimension == Dimension::list) problem.message += "; count() gives the number of its items";
  return {};
}

}  // namespace

Condition compile_condition(const std::string& text, const Place& place, const Scenario& scenario,
                            std::vector<Diagnostic>& diagnostics, bool in_timeline) {
  return compiled(text, place, scenario, diagnostics, in_timeline, false);
}

Condition compile_shown(const ShowLine& shown, const Scenario& scenario, std::vector<Diagnostic>& diagnostics) {
  return compiled(shown.text, shown.place, scenario, diagnostics, false, true);
}

Condition compile_curve(const ShowLine& line, const Scenario& scenario, std::vector<Diagnostic>& diagnostics) {
  return compiled_curve(line, scenario, diagnostics, {});
}

void check_conditions(const Scenario& scenario, std::vector<Diagnostic>& diagnostics,
                      const InvalidDefinitions& faulty) {
  const auto one = [&](const std::string& text, const Place& place, bool in_timeline) {
    if (text.empty()) return;  // its reader has said so
    compiled(text, place, scenario, diagnostics, in_timeline, false, faulty);
  };
  const auto lines = [&](const std::vector<ExpectLine>& all, bool in_timeline) {
    for (const ExpectLine& line : all) {
      if (line.any.empty()) one(line.text, line.place, in_timeline);
      for (const auto& alternative : line.any)
        for (const ExpectLine& item : alternative) one(item.text, item.place, in_timeline);
    }
  };
  for (const Entry& entry : scenario.timeline) {
    if (entry.when.kind == When::Kind::condition) one(entry.when.condition, entry.when.condition_place, true);
    if (const WrittenCondition* awaited = entry.action().awaited_condition()) one(awaited->text, awaited->place, true);
    if (const auto* expect = entry.get_if<verbs::Expect>()) lines(expect->lines, true);
  }
  if (scenario.monitoring)
    for (const AlertSpec& rule : scenario.monitoring->alerts) one(rule.condition, rule.place, true);
  lines(scenario.expect, false);
  for (const AskSpec& ask : scenario.ask)
    for (const AnswerSpec& answer : ask.answers) lines(answer.lines, false);
  for (const ShowLine& line : scenario.show)
    compiled(line.text, line.place, scenario, diagnostics, false, true, faulty);
  if (scenario.challenge) {
    lines(scenario.challenge->goal, false);
    for (const ShowLine& line : scenario.challenge->causes)
      compiled(line.text, line.place, scenario, diagnostics, false, true, faulty);
  }
  for (const ShowLine& line : scenario.curves) compiled_curve(line, scenario, diagnostics, faulty);
}

void check_conditions(const Scenario& scenario, std::vector<Diagnostic>& diagnostics) {
  check_conditions(scenario, diagnostics, {});
}

Domains Condition::domains() const { return line_ ? line_->domains : 0; }

bool Condition::ages() const {
  if (!line_) return false;
  bool found = false;
  const auto goes_on = [](const Term& side) {
    static constexpr std::string_view kTimes[] = {"time", "elapsed", "total", "longest"};
    return std::find(std::begin(kTimes), std::end(kTimes), side.function) != std::end(kTimes);
  };
  each_name(line_->test, false, [&](const Term& node, bool) {
    found = found || element_dimension(node.name.name->dimension) == Dimension::duration;
  });
  return found || goes_on(line_->test.left) || goes_on(line_->test.right);
}

}  // namespace kafkasim::sim
