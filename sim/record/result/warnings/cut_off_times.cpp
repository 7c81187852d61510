// Warnings about times that are too short because the traffic ended while a group was behind. A group catches up faster
// in the settle phase than it would with traffic.
#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/record/result/warnings/warnings.hpp"
#include "sim/run/expect/compiled.hpp"
#include "sim/run/expect/condition.hpp"
#include "sim/run/expect/evaluate.hpp"
#include "sim/run/expect/time_scopes.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/world/timeline.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {
namespace {

// A producer with `stop` or `count` ends its traffic on purpose.
bool has_steady_traffic(const Scenario& scenario) {
  return std::ranges::any_of(scenario.producers, [](const ProducerSpec& producer) {
    return producer.rate.kind != RateSpec::Kind::none && !producer.stop && !producer.count;
  });
}

// True if the test holds while a group is behind, and false if it holds when the group has caught up.
std::optional<bool> means_behind(const Test& test) {
  if (test.left.kind != Expression::Kind::name || test.left.name.subject.group.empty()) return std::nullopt;
  const FigureRow* figure = figure_of_metric(test.left.name.name->name);
  if (figure == nullptr || figure->why != SymptomKind::lag) return std::nullopt;
  if (test.op == Operator::greater || test.op == Operator::greater_equal || test.op == Operator::unequal)
    return !test.negated;
  if (test.op == Operator::less || test.op == Operator::less_equal || test.op == Operator::equal) return test.negated;
  return std::nullopt;
}

class CutOffTimes {
 public:
  CutOffTimes(const View& view, const Verdict& verdict, std::vector<RunWarning>& warnings)
      : view_{view}, verdict_{verdict}, warnings_{warnings}, end_{std::min(view.timeline().traffic_end, view.now())} {}

  void check(const Condition& condition, const std::string& text) {
    if (const auto& line = condition.line())
      for (const Term* side : {&line->test.left, &line->test.right})
        if (const Term* function = find_cut_off(*line, *side)) {
          const std::string& group = function->condition.front().left.name.subject.group;
          return warnings_.push_back({line->place,
                                      {"warning.cut-off-time", {{"text", text}, {"group", group}, {"end", end_}}},
                                      {"warning.advice.recovery"}});
        }
  }

 private:
  const Term* find_cut_off(const CompiledLine& line, const Term& term) const {
    for (const Term& child : term.children)
      if (const Term* found = find_cut_off(line, child)) return found;
    return !term.condition.empty() && is_cut_off(line, term) ? &term : nullptr;
  }

  // A healthy group has a committed lag too. A group is behind if it has the records of more than a second left.
  bool was_behind(const std::string& group) const {
    if (view_.group_spec(group) == nullptr) return false;
    const std::int64_t per_second =
        view_.history().group(group)->delivered / std::max<std::int64_t>(1, (end_ - kStart) / 1s);
    const std::vector<std::int64_t>& backlogs = view_.timeline().backlogs;
    return !backlogs.empty() && backlogs.at(static_cast<std::size_t>(view_.group(group).value())) > per_second + 1;
  }

  bool is_cut_off(const CompiledLine& line, const Term& function) const {
    const Test& test = function.condition.front();
    const std::optional<bool> behind = means_behind(test);
    const Instant last = end_ - 1ns;
    const TimeScopes scopes{view_};
    if (!behind || !was_behind(test.left.name.subject.group) || !scopes.missing(line, true).empty()) return false;
    if (function.function == "total" || function.function == "longest") {
      const std::optional<RunInterval> window = scopes.window_of(line);
      return *behind && (!window || window->holds(end_ + 1ns)) && evaluate_at(line, test, last).holds;
    }
    // `time` and `elapsed` look for the first time at which the group has caught up.
    const Value found = evaluate_at(line, {.left = function}, view_.now()).measured;
    const Instant from = function.function == "elapsed" ? scopes.applied_at(function.entry) : kStart;
    return !*behind && found.is_number() && from < end_ && from + Duration{found.number} > end_;
  }

  Outcome evaluate_at(const CompiledLine& line, const Test& test, Instant at) const {
    CompiledLine inner{line.text, line.place, test, {}, {}, {}};
    inner.scope.kind = TimeScope::Kind::at_instant;
    inner.scope.at = at;
    return evaluate_line(inner, view_, &verdict_);
  }

  const View& view_;
  const Verdict& verdict_;
  std::vector<RunWarning>& warnings_;
  Instant end_;  // of the traffic
};

}  // namespace

void warn_of_cut_off_times(const View& view, const Verdict& verdict, std::vector<RunWarning>& warnings) {
  const Scenario& scenario = view.scenario();
  if (!has_steady_traffic(scenario)) return;
  CutOffTimes times{view, verdict, warnings};
  std::vector<Diagnostic> unused;
  for (const ExpectLine& line : scenario.expect)
    if (line.any.empty()) times.check(compile_condition(line.text, line.place, scenario, unused, false), line.text);
  for (const ShowLine& line : scenario.show) times.check(compile_shown(line, scenario, unused), line.text);
}

}  // namespace kafkasim::sim
