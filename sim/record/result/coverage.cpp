#include "sim/record/result/coverage.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "sim/run/expect/condition.hpp"
#include "sim/run/simulation/focus_limits.hpp"
#include "sim/run/simulation/simulation.hpp"

namespace kafkasim::sim {
namespace {

// A value that lacks the omitted load would be false, so it is removed.
void mark_focused_values(const Scenario& scenario, std::vector<ShownValue>& shown,
                         std::vector<ExpectationResult>& unjudged) {
  std::vector<Diagnostic> unused;
  for (std::size_t i = 0; i < shown.size(); ++i) {
    const FocusedValue kind = focused_value(compile_shown(scenario.show[i], scenario, unused));
    shown[i].is_estimate = kind == FocusedValue::estimated && shown[i].measured.is_number();
    if (kind != FocusedValue::unknown) continue;
    shown[i].value = say("coverage.not-measured");
    shown[i].measured = Value::none();
  }
  for (ExpectationResult& expectation : unjudged) {
    const FocusedValue kind = focused_value(compile_condition(expectation.text, {}, scenario, unused, false));
    if (kind == FocusedValue::estimated) expectation.value.insert(0, kEstimateMark);
    if (kind == FocusedValue::unknown) expectation.value.clear();
  }
}

}  // namespace

Duration Coverage::paused() const {
  Duration total{};
  for (const LoadPause& pause : pauses) total += pause.end - pause.begin;
  return total;
}

Message Coverage::title() const {
  if (stop) return {"coverage.title.partial", {{"time", (stop->at - kStart) / 100ms * Duration{100ms}}}};
  return pauses.empty() ? Message{} : Message{"coverage.title.focused", {{"time", paused()}}};
}

void add_coverage(const Simulation& simulation, std::optional<EarlyStop> stop, Result& result) {
  const Scenario& scenario = simulation.world().scenario();
  if (const std::optional<RepeatedStop>& repeated = scenario.repeated_stop; repeated && !stop)
    stop = {repeated->is_timeout ? StopReason::timeout : StopReason::interrupt,
            kStart + *scenario.duration,
            repeated->planned,
            {},
            {}};
  if (!stop && !scenario.focus) return;
  Coverage coverage{std::move(stop), scenario.focus.has_value(), {}, simulation.focus().pauses(), {}};
  if (coverage.is_focused && coverage.pauses.empty()) coverage.obstacle = focus_obstacle(scenario);
  if (coverage.stop) {
    for (LoadPause& pause : coverage.pauses) pause.end = std::min(pause.end, coverage.stop->at);
    for (std::size_t i = 0; i < scenario.timeline.size(); ++i)
      if (const Entry& entry = scenario.timeline[i]; simulation.world().timeline.entries[i].applied_at == kNever)
        coverage.stop->entries.push_back(fmt::format("{} (line {})", entry.verb().name, entry.place.line));
  }
  for (ExpectationResult& expectation : std::exchange(result.expectations, {})) {
    const bool is_judged =
        !coverage.stop &&
        (coverage.pauses.empty() || (is_judged_by_focus(scenario, expectation.text, expectation.holds) &&
                                     is_beyond_chance(scenario, expectation.text, expectation.measured)));
    (is_judged ? result.expectations : coverage.unjudged).push_back(std::move(expectation));
  }
  if (!coverage.pauses.empty()) mark_focused_values(scenario, result.shown, coverage.unjudged);
  if (coverage.stop || !coverage.pauses.empty()) result.asked.clear();
  result.coverage = std::make_shared<const Coverage>(std::move(coverage));
}

}  // namespace kafkasim::sim
