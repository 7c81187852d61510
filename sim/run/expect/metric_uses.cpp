#include "sim/run/expect/metric_uses.hpp"

#include "sim/run/expect/compiled.hpp"
#include "sim/scenario/model/control_verbs.hpp"
#include "sim/scenario/model/monitoring_spec.hpp"

namespace kafkasim::sim {
namespace {

struct MetricUseCollector {
  const Scenario& scenario;
  std::vector<MetricUse> found;

  void add_line(const std::string& text, const Place& place, bool triggers) {
    if (text.empty()) return;
    std::vector<Diagnostic> unused;
    add(compile_condition(text, place, scenario, unused, false), place, triggers);
  }

  void add(const Condition& condition, const Place& place, bool triggers) {
    if (!condition.line()) return;
    const CompiledLine& compiled = *condition.line();
    each_name(compiled.test, compiled.scope.kind != TimeScope::Kind::plain, [&](const Term& node, bool over_time) {
      found.push_back({node.name.name, node.key, over_time, triggers, place});
    });
  }

  void add_lines(const std::vector<ExpectLine>& items) {
    for (const ExpectLine& item : items) {
      if (item.any.empty()) add_line(item.text, item.place, false);
      for (const auto& alternative : item.any) add_lines(alternative);
    }
  }
};

}  // namespace

std::vector<ShowLine> sampled_curves(const Scenario& scenario) {
  if (scenario.curves.empty() || scenario.curves.front().place != Place{}) return {};
  return scenario.curves;
}

std::vector<MetricUse> metric_uses(const Scenario& scenario) {
  MetricUseCollector collector{scenario, {}};
  for (const Entry& entry : scenario.timeline) {
    if (entry.when.kind == When::Kind::condition)
      collector.add_line(entry.when.condition, entry.when.condition_place, true);
    if (const WrittenCondition* awaited = entry.action().awaited_condition())
      collector.add_line(awaited->text, awaited->place, true);
    if (const auto* expect = entry.get_if<verbs::Expect>()) collector.add_lines(expect->lines);
  }
  if (scenario.monitoring)
    for (const AlertSpec& rule : scenario.monitoring->alerts) collector.add_line(rule.condition, rule.place, false);
  collector.add_lines(scenario.expect);
  for (const AskSpec& ask : scenario.ask)
    for (const AnswerSpec& answer : ask.answers) collector.add_lines(answer.lines);
  std::vector<Diagnostic> unused;
  for (const ShowLine& shown : scenario.show) collector.add(compile_shown(shown, scenario, unused), shown.place, false);
  for (const ShowLine& curve : sampled_curves(scenario))
    collector.add(compile_curve(curve, scenario, unused), curve.place, true);
  return std::move(collector.found);
}

std::vector<Condition> final_expressions(const Scenario& scenario) {
  std::vector<Condition> lines;
  std::vector<Diagnostic> unused;
  const auto add = [&](const std::vector<ExpectLine>& items, const auto& recurse) -> void {
    for (const ExpectLine& line : items) {
      if (line.any.empty()) lines.push_back(compile_condition(line.text, line.place, scenario, unused, false));
      for (const std::vector<ExpectLine>& alternative : line.any) recurse(alternative, recurse);
    }
  };
  add(scenario.expect, add);
  for (const AskSpec& ask : scenario.ask)
    for (const AnswerSpec& answer : ask.answers) add(answer.lines, add);
  for (const ShowLine& line : scenario.show) lines.push_back(compile_shown(line, scenario, unused));
  for (const ShowLine& line : sampled_curves(scenario)) lines.push_back(compile_curve(line, scenario, unused));
  return lines;
}

}  // namespace kafkasim::sim
