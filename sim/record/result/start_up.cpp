#include "sim/record/result/start_up.hpp"

#include <algorithm>

#include "sim/run/check/pauses.hpp"
#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim {
namespace {

bool is_visible_start_up(const StartUpMeter::Group& measured, const GroupHistory& history) {
  for (const auto& [tp, began] : history.began)
    if (began > 0) return true;
  return std::max(measured.longest_latency, measured.longest_gap) >= StartUpFigures::kNoticeable ||
         measured.rebalances > 1;
}

bool can_start_warm(const Scenario& scenario) {
  for (const TopicSpec& topic : scenario.topics)
    if (topic.preload) return false;
  return !scenario.starts_warm;
}

// The latencies that were added since the window last advanced.
LatencyFigures latencies_since(LatencyWindow window, const LatencyHistogram& histogram) {
  window.advance(histogram);
  const auto at = [&](std::int64_t percent) { return window.percentile(percent).value_or(Duration{}); };
  return {.count = window.count(), .p50 = at(50), .p90 = at(90), .p99 = at(99), .max = at(100)};
}

void add_distribution(LatencyWindow window, const LatencyHistogram& histogram, StartUpFigures& figures) {
  window.advance(histogram);
  for (std::int64_t slowest = window.count(); slowest > 0; slowest = slowest * 7 / 8)
    figures.distribution.emplace_back(window.at_rank(window.count() - slowest + 1).value_or(Duration{}), slowest);
}

}  // namespace

StartUpFigures start_up_figures(const World& world, LagMeter& lag, std::size_t group) {
  const StartUpMeter::Group& measured = lag.start_ups().group(group);
  const GroupHistory& history = world.history.group(GroupId{static_cast<std::int32_t>(group)});
  LatencyWindow window = measured.latencies;
  window.advance(history.first_delivery.histogram());
  StartUpFigures figures;
  if (measured.formed != kNever && is_visible_start_up(measured, history)) {
    const bool is_complete = measured.completed != kNever && window.count() > 0;
    figures.kind = is_complete ? StartUpFigures::Kind::separate : StartUpFigures::Kind::mixed;
    figures.formed = measured.formed;
    figures.end = is_complete ? measured.completed : measured.formed;
    figures.longest_latency = measured.longest_latency;
    // The records that waited for the group arrive shortly after it has formed.
    figures.longest_wait = is_complete ? std::max(measured.longest_latency, measured.longest_gap)
                                       : std::min(measured.longest_gap, history.reads_since - kStart) + 1s;
    figures.warm_start_helps = measured.starts_by_default && can_start_warm(world.scenario());
  }
  const bool separate = figures.is_separate();
  static const StartUpMeter::Group kWholeRun;
  const StartUpMeter::Group& since = separate ? measured : kWholeRun;
  figures.latency = latencies_since(since.latencies, history.first_delivery.histogram());
  figures.all_deliveries = latencies_since(since.all_deliveries, history.end_to_end);
  figures.time_to_processed = latencies_since(since.time_to_processed, history.time_to_processed.histogram());
  figures.time_from_first_send =
      latencies_since(since.time_from_first_send, history.time_from_first_send().histogram());
  for (std::size_t i = 0; i < kGroupLatencies; ++i)
    figures.from_due.push_back(
        latencies_since(since.from_due[i], history.latency_from_due(static_cast<GroupLatency>(i))));
  if (separate) add_distribution(since.time_to_processed, history.time_to_processed.histogram(), figures);
  const LagFigures& peaks = lag.finish(world, group);
  if (peaks.measured)
    figures.peak_committed_lag = separate ? peaks.peak_committed_lag_after_start_up : peaks.peak_committed_lag;
  figures.peak_lag = separate ? peaks.peak_lag_after_start_up : peaks.peak_lag;
  const std::size_t first = separate ? measured.rebalances : std::min<std::size_t>(1, history.rebalances.size());
  figures.rebalances = static_cast<std::int64_t>(history.rebalances.size() - first);
  for (const Rebalance::Pause& pause : pauses_of(View{world}, history)) {
    if ((separate && pause.end <= figures.end) || pause.end - pause.begin <= figures.pause) continue;
    figures.pause = pause.end - pause.begin;
    figures.on_assigned = pause.on_assigned;
  }
  return figures;
}

Instant after_start_up(const Result& result, std::string_view group) {
  const StartUpFigures* start_up = find_figures(result.start_ups, group);
  return start_up != nullptr && start_up->is_separate() ? start_up->end : kStart;
}

bool is_start_up_wait(const Result& result, std::string_view group, Duration wait) {
  const StartUpFigures* start_up = find_figures(result.start_ups, group);
  return start_up != nullptr && wait <= start_up->longest_wait;
}

bool is_start_up_effect(const Result& result, const Finding& finding) {
  using enum Finding::Scope;
  const StartUpFigures* start_up = find_figures(result.start_ups, finding.client);
  if (start_up == nullptr || start_up->kind == StartUpFigures::Kind::none || !finding.explanation.impairments.empty())
    return false;
  const Duration time{finding.amount};
  switch (finding.kind) {
    case SymptomKind::passed:  // the members of a disturbed group can get their first positions after the end
      return finding.stamp.at <= later(start_up->end, 1s);
    case SymptomKind::duplicated:
      return start_up->is_separate() && finding.stamp.at <= start_up->formed;
    case SymptomKind::lag:
      return finding.scope == maximum && std::max(finding.stamp.at, finding.to) <= start_up->end;
    case SymptomKind::pause:
      return finding.to <= start_up->end;
    case SymptomKind::outage:
      return time <= start_up->longest_wait && finding.from <= start_up->end;
    case SymptomKind::latency:
      return start_up->is_separate() && finding.scope != incident && time > start_up->latency.max;
    default:
      return false;
  }
}

void add_start_up_label(const Result& result, StoryLine& line) {
  for (const std::size_t index : line.findings)  // the message of unread records names the start itself
    if (const Finding& finding = result.findings[index];
        finding.kind == SymptomKind::passed || !is_start_up_effect(result, finding))
      return;
  if (!line.findings.empty()) line.events.front().message = {"summary.during-start-up", {{"what", line.message()}}};
}

Message warm_start_hint(const Result& result) {
  for (const auto& [group, start_up] : result.start_ups)
    if (start_up.warm_start_helps) return {"summary.warm-start"};
  return {};
}

}  // namespace kafkasim::sim
