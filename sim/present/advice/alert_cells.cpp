#include "sim/present/advice/alert_cells.hpp"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/scenario/model/monitoring_spec.hpp"

namespace kafkasim::sim {
namespace {

bool needs_alert(const ReviewedRun& run) {
  constexpr Duration kLongWait = kRecoveryGoal / 2;
  const FigureValue* recovery = highest_value(run.outcome.figures, Figure::step_recovery);
  const bool has_harm = std::ranges::any_of(
      run.harms, [](const ReviewedHarm& harm) { return !harm.is_deduplicated() && !harm.is_accepted; });
  return has_harm || run.fails_any_goal() || (recovery != nullptr && Duration{recovery->amount} > kLongWait);
}

AlertCell alerts_without_fault(const ReviewRow& row) {
  std::set<std::string> names;
  for (const ReviewedRun& run : row.runs)
    for (const RaisedAlert& alert : run.outcome.alerts)
      if (alert.delay) names.insert(alert.name);
  if (names.empty()) return {.name = "-"};
  return {.name = joined({std::from_range, names}, ", "), .delay = "(left out of the other rows)"};
}

}  // namespace

bool has_alerts(const DesignReview& review) {
  const auto& monitoring = review.design.scenario->monitoring;
  return monitoring && !monitoring->alerts.empty();
}

const RaisedAlert* first_alert(const ReviewedRun& run) {
  const std::vector<RaisedAlert>& alerts = run.outcome.alerts;
  const auto fired = std::ranges::find_if(alerts, [](const RaisedAlert& alert) { return alert.delay.has_value(); });
  return fired == alerts.end() ? nullptr : &*fired;
}

AlertCell alert_cell(const DesignReview& review, std::size_t fault) {
  const ReviewRow& row = review.rows[fault];
  if (fault == kRowWithoutFault) return alerts_without_fault(row);
  AlertCell latest{.name = "-"};
  Duration longest{-1};
  std::size_t runs_with_alert = 0;
  bool is_missing = false;
  for (const ReviewedRun& run : row.runs) {
    const RaisedAlert* alert = first_alert(run);
    is_missing = is_missing || (alert == nullptr && needs_alert(run));
    if (alert == nullptr) continue;
    ++runs_with_alert;
    if (const Duration delay = alert->delay.value_or(Duration{}); delay > longest) {
      longest = delay;
      latest = {.name = alert->name,
                .delay = fmt::format("after {}{} s", run.scale.is_full_size() ? "" : kEstimateMark,
                                     grouped((delay + 500ms) / 1s))};
    }
  }
  const std::size_t runs = row.runs.size();
  if (is_missing)
    return {.name = "no alert",
            .delay = runs_with_alert == 0 ? "" : fmt::format("in {} of {} runs", runs - runs_with_alert, runs),
            .is_missing = true};
  if (runs_with_alert > 0 && runs_with_alert < runs)
    latest.delay += fmt::format(", in {} of {} runs", runs_with_alert, runs);
  return latest;
}

}  // namespace kafkasim::sim
