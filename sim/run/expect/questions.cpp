#include "sim/run/expect/questions.hpp"

#include "sim/run/expect/compiled.hpp"

namespace kafkasim::sim {
namespace {

struct Questioner {
  const Scenario& scenario;
  std::vector<Question> found;

  void line(const std::string& text, const Place& place, bool acts) {
    if (text.empty()) return;
    std::vector<Diagnostic> unused;
    add(compile_condition(text, place, scenario, unused, false), place, acts);
  }

  void add(const Condition& condition, const Place& place, bool acts) {
    if (!condition.line()) return;
    const CompiledLine& compiled = *condition.line();
    each_name(compiled.test, compiled.scope.kind != TimeScope::Kind::plain, [&](const Term& node, bool over_time) {
      found.push_back({node.name.name, node.key, over_time, acts, place});
    });
  }

  void lines(const std::vector<ExpectLine>& all) {
    for (const ExpectLine& one : all) {
      if (one.any.empty()) line(one.text, one.place, false);
      for (const auto& alternative : one.any) lines(alternative);
    }
  }
};

}  // namespace

std::vector<Question> questions_of(const Scenario& scenario) {
  Questioner asker{scenario, {}};
  for (const Entry& entry : scenario.timeline) {
    if (entry.when.kind == When::Kind::condition) asker.line(entry.when.condition, entry.when.condition_place, true);
    asker.line(entry.condition, entry.condition_place, true);
    asker.lines(entry.lines);
  }
  asker.lines(scenario.expect);
  for (const AskSpec& ask : scenario.ask)
    for (const AnswerSpec& answer : ask.answers) asker.lines(answer.lines);
  std::vector<Diagnostic> unused;
  for (const ShowLine& shown : scenario.show) asker.add(compile_shown(shown, scenario, unused), shown.place, false);
  return std::move(asker.found);
}

std::vector<Condition> closing_lines(const Scenario& scenario) {
  std::vector<Condition> lines;
  std::vector<Diagnostic> unused;
  const auto add = [&](const std::vector<ExpectLine>& all, const auto& again) -> void {
    for (const ExpectLine& line : all) {
      if (line.any.empty()) lines.push_back(compile_condition(line.text, line.place, scenario, unused, false));
      for (const std::vector<ExpectLine>& alternative : line.any) again(alternative, again);
    }
  };
  add(scenario.expect, add);
  for (const AskSpec& ask : scenario.ask)
    for (const AnswerSpec& answer : ask.answers) add(answer.lines, add);
  for (const ShowLine& line : scenario.show) lines.push_back(compile_shown(line, scenario, unused));
  return lines;
}

}  // namespace kafkasim::sim
