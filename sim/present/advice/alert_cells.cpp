#include "sim/present/advice/alert_cells.hpp"

#include <set>

#include <fmt/format.h>

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/strings.hpp"

namespace kafkasim::sim {
namespace {

AlertCell alerts_without_fault(const ReviewRow& row) {
  std::set<std::string> names;
  for (const ReviewedRun& run : row.runs)
    for (const RaisedAlert& alert : run.outcome.alerts) names.insert(alert.name + (alert.delay ? "" : " (pending)"));
  if (names.empty()) return {.name = "-"};
  return {.name = joined({std::from_range, names}, ", "), .delay = "(left out of the other rows)"};
}

}  // namespace

AlertCell alert_cell(const DesignReview& review, std::size_t fault) {
  const ReviewRow& row = review.rows[fault];
  if (fault == kRowWithoutFault) return alerts_without_fault(row);
  AlertCell latest{.name = "-"};
  Duration longest{-1};
  std::size_t runs_with_alert = 0;
  bool is_missing = false;
  for (const ReviewedRun& run : row.runs) {
    const RaisedAlert* alert = run.first_alert();
    is_missing = is_missing || run.lacks_alert();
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
