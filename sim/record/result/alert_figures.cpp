#include "sim/record/result/alert_figures.hpp"

#include <algorithm>

#include "core/base/stable_order.hpp"
#include "sim/record/result/result.hpp"
#include "sim/run/check/pauses.hpp"
#include "sim/run/world/alert_state.hpp"
#include "sim/run/world/view.hpp"
#include "sim/scenario/model/monitoring_spec.hpp"

namespace kafkasim::sim {
namespace {

// Whether a group received no record, and the cause is neither its start nor its own busy application.
bool is_delivery_outage(const Finding& finding) {
  const Cause cause = finding.explanation.cause;
  const bool starts = cause == Cause::reader_came_late || cause == Cause::initial_rebalance_delay ||
                      cause == Cause::share_assignment_delay;
  return finding.type() == FindingType::consumer_stall && !starts && !has_property(cause, CauseProperty::consumer_busy);
}

// Sorted by their beginnings. They may overlap.
std::vector<Span> affected_spans(const View& view, const Result& result) {
  std::vector<Span> spans;
  for (const auto& [partition, figures] : result.partitions) spans.append_range(figures.windows);
  for (const auto& [group, history] : view.history().groups())
    for (const Rebalance::Pause& pause : pauses_of(view, history))
      if (const Instant end = std::min(pause.end, view.now()); end - pause.begin >= 1s)
        spans.push_back({pause.begin, end});
  for (const Finding& finding : result.findings)
    if (is_delivery_outage(finding)) spans.push_back({finding.from, finding.to});
  stable_order(spans, [](const Span& a, const Span& b) { return a.begin < b.begin; });
  return spans;
}

Duration covered_before(const std::vector<Span>& spans, Instant limit) {
  Duration total{};
  Instant counted = kStart;
  for (const Span& span : spans) {
    const Instant begin = std::max(span.begin, counted), end = std::min(span.end, limit);
    if (end <= begin) continue;
    total += end - begin;
    counted = end;
  }
  return total;
}

}  // namespace

void add_alert_figures(const View& view, Result& result) {
  const Alerts* alerts = view.alerts();
  if (alerts == nullptr) return;
  const MonitoringSpec& spec = *view.scenario().monitoring;
  const std::vector<Span> spans = affected_spans(view, result);
  MonitoringFigures figures;
  figures.rules = spec.alerts.size();
  figures.every = spec.every;
  figures.affected = covered_before(spans, view.now());
  if (!spans.empty()) figures.first_affected = spans.front().begin;
  for (std::size_t i = 0; i < spec.alerts.size(); ++i)
    for (const auto& [subject, periods] : alerts->rules[i].series_periods)
      for (const AlertPeriod& period : periods)
        figures.alerts.push_back({spec.alerts[i].name, subject, period.pending, period.firing, period.end,
                                  period.firing == kNever ? Duration{} : covered_before(spans, period.firing)});
  stable_order(figures.alerts, [](const AlertFigures& a, const AlertFigures& b) {
    return a.firing != b.firing ? a.firing < b.firing : a.pending < b.pending;
  });
  result.monitoring = std::make_shared<const MonitoringFigures>(std::move(figures));
}

}  // namespace kafkasim::sim
