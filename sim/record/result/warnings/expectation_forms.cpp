// Finds the conditions that do not mean what they seem to, whatever happens in the run.
#include <algorithm>
#include <optional>
#include <utility>

#include "core/base/invariant.hpp"
#include "sim/record/result/warnings/warnings.hpp"
#include "sim/run/expect/compiled.hpp"
#include "sim/scenario/expression/lexer.hpp"
#include "sim/scenario/model/admin_verbs.hpp"
#include "sim/scenario/model/client_verbs.hpp"
#include "sim/scenario/model/control_verbs.hpp"

namespace kafkasim::sim {
namespace {

bool lists_brokers(const Term& term) {
  static constexpr std::string_view kBrokerLists[] = {"isr", "elr", "replicas", "adding", "removing"};
  return term.kind == Expression::Kind::name && std::ranges::count(kBrokerLists, term.name.name->name) > 0;
}

// A list of brokers, such as `isr`, whose items are counted for a whole topic. That counts the topic's partitions.
const Term* counted_topic(const Term& term) {
  for (const Term& child : term.children) {
    if (term.function == "count" && lists_brokers(child) && child.name.subject.partition < 0) return &child;
    if (const Term* found = counted_topic(child)) return found;
  }
  return term.condition.empty() ? nullptr : counted_topic(term.condition.front().left);
}

// Whether the metric compares records by their keys, and no record that it looks at can have one.
bool lacks_keys(const Scenario& scenario, const BoundName& metric) {
  if (!metric.name->signature.ends_with(", key") && metric.name->name != "out_of_key_order" &&
      metric.name->name != "split_keys")
    return false;
  if (scenario.outside || std::ranges::any_of(scenario.timeline, verbs::sends_given_keys)) return false;
  std::vector<std::string> topics;
  for (const GroupSpec& group : scenario.consumers) {
    if (group.name != metric.subject.group) continue;
    topics = group.topics;
    for (const AssignedPartition& assigned : group.assign) topics.push_back(assigned.topic);
  }
  for (const Entry& entry : scenario.timeline)
    if (const auto* subscribe = entry.get_if<verbs::Subscribe>()) topics.append_range(subscribe->topics);
  const std::vector<std::string>& named = metric.subject.producers;
  const bool any_keys = std::ranges::any_of(
      scenario.producers, [](const ProducerSpec& producer) { return producer.key.kind != KeySpec::Kind::none; });
  for (const Entry& entry : scenario.timeline)
    if (const auto* send = entry.get_if<verbs::SendRecords>(); send != nullptr && send->topic && any_keys) return false;
  for (const TopicSpec& topic : scenario.topics)
    if (topic.preload && topic.preload->key.kind != KeySpec::Kind::none) return false;
  return std::ranges::none_of(scenario.producers, [&](const ProducerSpec& producer) {
    const bool is_meant = metric.subject.group.empty()
                              ? std::ranges::contains(named, producer.name)
                              : std::ranges::find_first_of(topics, producer.topics) != topics.end();
    // A producer inside a consumer passes on the keys of its input.
    return is_meant && (producer.member.empty() ? producer.key.kind != KeySpec::Kind::none : any_keys);
  });
}

// Replaces one argument in the calls of a metric.
std::string with_argument(std::string text, std::string_view metric, const std::string& old,
                          const std::string& replacement) {
  std::optional<ParseError> unused;
  std::size_t growth = 0;
  bool is_inside = false;
  for (const Token& token : tokenize(text, unused)) {
    is_inside = token.text == metric || (is_inside && token.text != ")");
    if (!is_inside || token.kind != Token::Kind::word || token.text != old) continue;
    text.replace(token.column + growth, old.size(), replacement);
    growth += replacement.size() - old.size();
  }
  return text;
}

// The advice is left out if its form does not load.
RunWarning advised(const Scenario& scenario, const Place& place, Message problem, std::string_view advice,
                   const std::string& form) {
  std::vector<Diagnostic> unused;
  if (!compile_condition(form, place, scenario, unused, false).line()) return {place, std::move(problem)};
  return {place, std::move(problem), {advice, {{"form", form}}}, form};
}

std::optional<MisleadingForm> counted_partitions(const Scenario& scenario, const CompiledLine& line) {
  const Term* list = counted_topic(line.test.left);
  if (list == nullptr) return std::nullopt;
  const std::string& topic = list->name.subject.topic;
  return MisleadingForm{advised(scenario, line.place,
                                {"warning.form.counts-partitions", {{"metric", list->key}, {"topic", topic}}},
                                "warning.advice.partition",
                                with_argument(line.text, list->name.name->name, topic, topic + "-0"))};
}

bool always_exists(const Scenario& scenario, const std::string& topic) {
  for (const Entry& entry : scenario.timeline)
    if (const auto* request = entry.get_if<verbs::TopicRequest>(); request != nullptr && request->topic.name == topic)
      return false;
  return std::ranges::any_of(scenario.topics, [&](const TopicSpec& declared) { return declared.name == topic; });
}

// The test in which `none` stands for an empty list, or null. `== none` is a sound test of whether the list exists.
const Test* none_for_empty(const Scenario& scenario, const Test& test) {
  const Term& left = test.left;
  if (!left.condition.empty()) return none_for_empty(scenario, left.condition.front());
  if (left.kind != Expression::Kind::name || test.right.kind != Expression::Kind::literal ||
      !test.right.value.is_none())
    return nullptr;
  if (test.op == Operator::unequal && (lists_brokers(left) || left.name.name->name == "assignment")) return &test;
  const bool is_never_none = lists_brokers(left) && always_exists(scenario, left.name.subject.topic);
  return test.op == Operator::equal && is_never_none ? &test : nullptr;
}

std::optional<MisleadingForm> empty_list(const Scenario& scenario, const CompiledLine& line) {
  const Test* test = none_for_empty(scenario, line.test);
  if (test == nullptr) return std::nullopt;
  std::optional<ParseError> unused;
  const std::vector<Token> tokens = tokenize(line.text, unused);
  const auto first = std::ranges::adjacent_find(tokens, [&](const Token& name, const Token& next) {
    return name.text == test->left.name.name->name && next.text == "(";
  });
  const auto closing = std::find_if(first, tokens.end(), [](const Token& token) { return token.text == ")"; });
  INVARIANT(tokens.end() - closing > 2, "the operator and 'none' follow the metric");
  const Token& none = closing[2];
  const std::string form = line.text.substr(0, first->column) + "count(" + test->left.key + ")" +
                           (test->op == Operator::equal ? " == 0" : " > 0") +
                           line.text.substr(none.column + none.text.size());
  return MisleadingForm{advised(scenario, line.place, {"warning.form.empty-list", {{"metric", test->left.key}}},
                                "warning.advice.count", form),
                        form};
}

std::optional<MisleadingForm> statistic_over_time(const Scenario& scenario, const CompiledLine& line) {
  const Test& test = line.test;
  const Term& left = test.left;
  const TimeScope::Kind scope = line.scope.kind;
  if (left.kind != Expression::Kind::name || left.name.name->measure != Measure::statistic ||
      (scope != TimeScope::Kind::always && scope != TimeScope::Kind::never && scope != TimeScope::Kind::ever))
    return std::nullopt;
  const ConditionParts parts = parts_of_condition(line.text);
  const Message problem{"warning.form.statistic", {{"metric", left.key}, {"scope", parts.scope.substr(1)}}};
  // A statistic that is beyond its bound shows that some value was, so a true line with `ever` misses nothing.
  const bool is_ever = scope == TimeScope::Kind::ever;
  if (const Name& metric = *left.name.name; metric.dimension == Dimension::rate ||
                                            metric.dimension == Dimension::share ||
                                            metric.dimension == Dimension::word || metric.name.ends_with("_per_s"))
    return MisleadingForm{
        {line.place, problem, {metric.within != nullptr ? "warning.advice.range" : "warning.advice.no-scope"}},
        is_ever ? line.text : ""};
  // A maximum or a sum has its highest value at the end of the run, so its scope is harmless.
  const std::string& word = left.name.subject.word;
  if (!left.name.name->signature.ends_with("statistic") || word == "max" || word == "min") return std::nullopt;
  const bool is_above = (test.op == Operator::greater || test.op == Operator::greater_equal) != test.negated;
  const std::string form =
      with_argument(scope == TimeScope::Kind::never ? line.text : parts.left + parts.bound, left.name.name->name, word,
                    is_above == (scope == TimeScope::Kind::always) ? "min" : "max");
  const RunWarning warning = advised(scenario, line.place, problem, "warning.advice.each-record", form);
  return MisleadingForm{warning, is_ever ? line.text : warning.suggestion};
}

std::optional<MisleadingForm> keyless_records(const Scenario& scenario, const CompiledLine& line) {
  const Term& left = line.test.left;
  if (left.kind != Expression::Kind::name || !lacks_keys(scenario, left.name)) return std::nullopt;
  const std::string& group = left.name.subject.group;
  const ConditionParts parts = parts_of_condition(line.text);
  const std::string keyless = group.empty() ? "reordered()" : "out_of_order(" + group + ", producer)";
  return MisleadingForm{advised(scenario, line.place, {"warning.form.no-keys", {{"metric", left.key}}},
                                "warning.advice.keys", keyless + parts.bound + parts.scope)};
}

// `always` in an entry reads like "from then on", but it covers the time before the entry.
std::optional<MisleadingForm> early_check(const Scenario& scenario, const CompiledLine& line, const Entry& entry) {
  if ((line.scope.kind != TimeScope::Kind::always && line.scope.kind != TimeScope::Kind::never) ||
      entry.when.kind == When::Kind::every || (entry.when.kind == When::Kind::previous && !scenario.duration) ||
      (entry.when.kind == When::Kind::at && entry.when.at.low == scenario.duration))
    return std::nullopt;
  return MisleadingForm{
      {line.place, {"warning.form.until-entry", {{"text", line.text}}}, {"warning.advice.top-level"}}, line.text};
}

void warn_of_form(const Scenario& scenario, const ExpectLine& written, const Entry* entry,
                  std::vector<RunWarning>& warnings) {
  for (const std::vector<ExpectLine>& alternative : written.any)
    for (const ExpectLine& part : alternative) warn_of_form(scenario, part, entry, warnings);
  if (!written.any.empty()) return;
  if (std::optional<MisleadingForm> form = misleading_form(scenario, written, entry))
    warnings.push_back(std::move(form->warning));
}

}  // namespace

ConditionParts parts_of_condition(const std::string& text) {
  static constexpr std::string_view kOperators[] = {"==", "!=", "<", "<=", ">", ">=", "between", "in"};
  static constexpr std::string_view kScopes[] = {"at",   "before", "after",  "during",   "from",
                                                 "ever", "never",  "always", "unchanged"};
  std::size_t bound = text.size(), scope = text.size();
  std::optional<ParseError> unused;
  int depth = 0;
  for (const Token& token : tokenize(text, unused)) {
    if (token.kind == Token::Kind::text) continue;
    depth += token.text == "(" || token.text == "[" ? 1 : token.text == ")" || token.text == "]" ? -1 : 0;
    if (depth > 0) continue;
    if (std::ranges::count(kOperators, token.text) > 0) bound = std::min(bound, token.column);
    if (std::ranges::count(kScopes, token.text) > 0) scope = std::min(scope, token.column);
  }
  bound = std::min(bound, scope);
  const auto part = [&text](std::size_t from, std::size_t to) {
    std::string words = (from > 0 ? " " : "") + text.substr(from, to - from);
    return words.erase(words.find_last_not_of(' ') + 1);
  };
  return {part(0, bound), part(bound, scope), part(scope, text.size())};
}

std::optional<MisleadingForm> misleading_form(const Scenario& scenario, const ExpectLine& line, const Entry* entry) {
  std::vector<Diagnostic> unused;
  const auto compiled = compile_condition(line.text, line.place, scenario, unused, false).line();
  if (!compiled) return std::nullopt;
  if (auto form = counted_partitions(scenario, *compiled)) return form;
  if (auto form = keyless_records(scenario, *compiled)) return form;
  if (auto form = empty_list(scenario, *compiled)) return form;
  if (auto form = statistic_over_time(scenario, *compiled)) return form;
  return entry == nullptr ? std::nullopt : early_check(scenario, *compiled, *entry);
}

void warn_of_forms(const Scenario& scenario, std::vector<RunWarning>& warnings) {
  for (const Entry& entry : scenario.timeline) {
    if (entry.when.kind == When::Kind::condition)
      warn_of_form(scenario, {entry.when.condition, entry.when.condition_place, {}}, nullptr, warnings);
    if (const WrittenCondition* awaited = entry.action().awaited_condition())
      warn_of_form(scenario, {awaited->text, awaited->place, {}}, nullptr, warnings);
    if (const auto* expect = entry.get_if<verbs::Expect>())
      for (const ExpectLine& line : expect->lines) warn_of_form(scenario, line, &entry, warnings);
  }
  for (const ExpectLine& line : scenario.expect) warn_of_form(scenario, line, nullptr, warnings);
}

}  // namespace kafkasim::sim
