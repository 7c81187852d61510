// Warnings about conditions that do not mean what they seem to, whatever happens in the run.
#include <algorithm>

#include "sim/record/result/warnings/warnings.hpp"
#include "sim/run/expect/compiled.hpp"
#include "sim/scenario/expression/lexer.hpp"
#include "sim/scenario/model/client_verbs.hpp"
#include "sim/scenario/model/control_verbs.hpp"

namespace kafkasim::sim {
namespace {

// A list of brokers, such as `isr`, whose items are counted for a whole topic. That counts the topic's partitions.
const Term* counted_topic(const Term& term) {
  static constexpr std::string_view kBrokerLists[] = {"isr", "elr", "replicas", "adding", "removing"};
  for (const Term& child : term.children) {
    if (term.function == "count" && child.kind == Expression::Kind::name && child.name.subject.partition < 0 &&
        std::count(std::begin(kBrokerLists), std::end(kBrokerLists), child.name.name->name) > 0)
      return &child;
    if (const Term* found = counted_topic(child)) return found;
  }
  return term.condition.empty() ? nullptr : counted_topic(term.condition.front().left);
}

// Whether the metric compares records by their keys, and no record that it looks at can have one.
bool lacks_keys(const Scenario& scenario, const BoundName& metric) {
  if (!metric.name->signature.ends_with(", key") && metric.name->name != "out_of_key_order" &&
      metric.name->name != "split_keys")
    return false;
  if (scenario.outside || std::any_of(scenario.timeline.begin(), scenario.timeline.end(), verbs::sends_given_keys))
    return false;
  std::vector<std::string> topics;
  for (const GroupSpec& group : scenario.consumers) {
    if (group.name != metric.subject.group) continue;
    topics = group.topics;
    for (const AssignedPartition& assigned : group.assign) topics.push_back(assigned.topic);
  }
  for (const Entry& entry : scenario.timeline)
    if (const auto* subscribe = entry.get_if<verbs::Subscribe>())
      topics.insert(topics.end(), subscribe->topics.begin(), subscribe->topics.end());
  const std::vector<std::string>& named = metric.subject.producers;
  const bool any_keys =
      std::any_of(scenario.producers.begin(), scenario.producers.end(),
                  [](const ProducerSpec& producer) { return producer.key.kind != KeySpec::Kind::none; });
  for (const Entry& entry : scenario.timeline)
    if (const auto* send = entry.get_if<verbs::SendRecords>(); send != nullptr && send->topic && any_keys) return false;
  for (const TopicSpec& topic : scenario.topics)
    if (topic.preload && topic.preload->key.kind != KeySpec::Kind::none) return false;
  return std::none_of(scenario.producers.begin(), scenario.producers.end(), [&](const ProducerSpec& producer) {
    const bool is_meant = metric.subject.group.empty()
                              ? std::count(named.begin(), named.end(), producer.name) > 0
                              : std::find_first_of(topics.begin(), topics.end(), producer.topics.begin(),
                                                   producer.topics.end()) != topics.end();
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

void warn_of_form(const Scenario& scenario, const std::string& text, const Place& place,
                  std::vector<RunWarning>& warnings) {
  std::vector<Diagnostic> unused;
  const Condition condition = compile_condition(text, place, scenario, unused, false);
  if (!condition.line()) return;
  const auto warn = [&](Message problem, std::string_view advice, const std::string& form) {
    RunWarning& warning = warnings.emplace_back(RunWarning{place, std::move(problem)});
    if (!compile_condition(form, place, scenario, unused, false).line()) return;
    warning.advice = {advice, {{"form", form}}};
    warning.suggestion = form;
  };
  const Term& left = condition.line()->test.left;
  if (const Term* list = counted_topic(left)) {
    const std::string& topic = list->name.subject.topic;
    return warn({"warning.form.counts-partitions", {{"metric", list->key}, {"topic", topic}}},
                "warning.advice.partition", with_argument(text, list->name.name->name, topic, topic + "-0"));
  }
  if (left.kind != Expression::Kind::name) return;
  const Subject& subject = left.name.subject;
  const ConditionParts parts = parts_of_condition(text);
  if (lacks_keys(scenario, left.name)) {
    const std::string keyless = subject.group.empty() ? "reordered()" : "out_of_order(" + subject.group + ", producer)";
    return warn({"warning.form.no-keys", {{"metric", left.key}}}, "warning.advice.keys",
                keyless + parts.bound + parts.scope);
  }
  const TimeScope::Kind scope = condition.line()->scope.kind;
  if (left.name.name->measure != Measure::statistic ||
      (scope != TimeScope::Kind::always && scope != TimeScope::Kind::never && scope != TimeScope::Kind::ever))
    return;
  const Test& test = condition.line()->test;
  const bool is_above = (test.op == Operator::greater || test.op == Operator::greater_equal) != test.negated;
  const char* const extreme = is_above == (scope == TimeScope::Kind::always) ? "min" : "max";
  // A maximum or a sum has its highest value at the end of the run, so its scope is harmless.
  const Message problem{"warning.form.statistic", {{"metric", left.key}, {"scope", parts.scope.substr(1)}}};
  if (const Dimension dimension = left.name.name->dimension;
      dimension == Dimension::rate || dimension == Dimension::share)
    warnings.push_back({place, problem, {"warning.advice.range"}});
  else if (left.name.name->signature.ends_with("statistic") && subject.word != "max" && subject.word != "min")
    warn(problem, "warning.advice.each-record",
         with_argument(scope == TimeScope::Kind::never ? text : parts.left + parts.bound, left.name.name->name,
                       subject.word, extreme));
}

void warn_of_lines(const Scenario& scenario, const std::vector<ExpectLine>& lines, std::vector<RunWarning>& warnings) {
  for (const ExpectLine& line : lines) {
    if (line.any.empty()) warn_of_form(scenario, line.text, line.place, warnings);
    for (const std::vector<ExpectLine>& alternative : line.any) warn_of_lines(scenario, alternative, warnings);
  }
}

// `always` in an entry reads like "from then on", but it covers the time before the entry.
void warn_of_early_check(const Scenario& scenario, const Entry& entry, const ExpectLine& line,
                         std::vector<RunWarning>& warnings) {
  if (!line.any.empty() || entry.when.kind == When::Kind::every ||
      (entry.when.kind == When::Kind::previous && !scenario.duration) ||
      (entry.when.kind == When::Kind::at && entry.when.at.low == scenario.duration))
    return;
  const std::string scope = parts_of_condition(line.text).scope;
  if (scope == " always" || scope == " never")
    warnings.push_back({line.place, {"warning.form.until-entry", {{"text", line.text}}}, {"warning.advice.top-level"}});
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
    if (std::count(std::begin(kOperators), std::end(kOperators), token.text) > 0) bound = std::min(bound, token.column);
    if (std::count(std::begin(kScopes), std::end(kScopes), token.text) > 0) scope = std::min(scope, token.column);
  }
  bound = std::min(bound, scope);
  const auto part = [&text](std::size_t from, std::size_t to) {
    std::string words = (from > 0 ? " " : "") + text.substr(from, to - from);
    return words.erase(words.find_last_not_of(' ') + 1);
  };
  return {part(0, bound), part(bound, scope), part(scope, text.size())};
}

void warn_of_forms(const Scenario& scenario, std::vector<RunWarning>& warnings) {
  for (const Entry& entry : scenario.timeline) {
    if (entry.when.kind == When::Kind::condition)
      warn_of_form(scenario, entry.when.condition, entry.when.condition_place, warnings);
    if (const WrittenCondition* awaited = entry.action().awaited_condition())
      warn_of_form(scenario, awaited->text, awaited->place, warnings);
    const auto* expect = entry.get_if<verbs::Expect>();
    if (expect == nullptr) continue;
    warn_of_lines(scenario, expect->lines, warnings);
    for (const ExpectLine& line : expect->lines) warn_of_early_check(scenario, entry, line, warnings);
  }
  warn_of_lines(scenario, scenario.expect, warnings);
}

}  // namespace kafkasim::sim
