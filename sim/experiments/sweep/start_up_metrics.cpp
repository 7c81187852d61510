#include "sim/experiments/sweep/start_up_metrics.hpp"

#include <cmath>
#include <string>

#include "sim/record/result/result.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

constexpr const char* kAfterStartUp = " after start-up";

// An expression is `before`, the name of a group and `after`. A negative value means that there is none.
struct StartUpRow {
  const char *before, *after;
  std::int64_t (*value)(const StartUpFigures&);
};

template <LatencyFigures StartUpFigures::*latency, Duration LatencyFigures::*statistic>
std::int64_t known_latency(const StartUpFigures& of) {
  return (of.*latency).count == 0 ? -1 : (of.*latency.*statistic).count();
}

constexpr StartUpRow kStartUpRows[] = {
    {"end_to_end(", ",p50)", known_latency<&StartUpFigures::all_deliveries, &LatencyFigures::p50>},
    {"end_to_end(", ",p90)", known_latency<&StartUpFigures::all_deliveries, &LatencyFigures::p90>},
    {"end_to_end(", ",p99)", known_latency<&StartUpFigures::all_deliveries, &LatencyFigures::p99>},
    {"end_to_end(", ",max)", known_latency<&StartUpFigures::all_deliveries, &LatencyFigures::max>},
    {"first_delivery(", ",p50)", known_latency<&StartUpFigures::latency, &LatencyFigures::p50>},
    {"first_delivery(", ",p90)", known_latency<&StartUpFigures::latency, &LatencyFigures::p90>},
    {"first_delivery(", ",p99)", known_latency<&StartUpFigures::latency, &LatencyFigures::p99>},
    {"first_delivery(", ",max)", known_latency<&StartUpFigures::latency, &LatencyFigures::max>},
    {"time_to_processed(", ",p50)", known_latency<&StartUpFigures::time_to_processed, &LatencyFigures::p50>},
    {"time_to_processed(", ",p90)", known_latency<&StartUpFigures::time_to_processed, &LatencyFigures::p90>},
    {"time_to_processed(", ",p99)", known_latency<&StartUpFigures::time_to_processed, &LatencyFigures::p99>},
    {"time_to_processed(", ",max)", known_latency<&StartUpFigures::time_to_processed, &LatencyFigures::max>},
    {"max(committed_lag(", "))", [](const StartUpFigures& of) { return of.peak_committed_lag.value_or(-1); }},
    {"max(lag(", "))", [](const StartUpFigures& of) { return of.peak_lag; }},
    {"rebalances(", ")", [](const StartUpFigures& of) { return of.rebalances; }},
    {"rebalance_pause(", ")", [](const StartUpFigures& of) { return nanoseconds(of.pause); }}};

struct StartUpSource {
  const StartUpRow* row = nullptr;  // null if no start-up affects the metric
  std::size_t group = 0;
};

StartUpSource start_up_source(const Scenario& scenario, std::string expression) {
  std::erase(expression, ' ');
  for (const StartUpRow& row : kStartUpRows)
    for (std::size_t group = 0; expression.starts_with(row.before) && group < scenario.consumers.size(); ++group)
      if (expression == row.before + scenario.consumers[group].name + row.after) return {&row, group};
  return {};
}

bool can_have_start_up(const Scenario& scenario, std::size_t group) {
  for (const MemberSpec& member : scenario.consumers[group].members)
    if (member.start) return true;
  return !scenario.starts_warm;
}

}  // namespace

std::vector<SweepMetric> start_up_metrics(const Scenario& scenario, const std::vector<SweepMetric>& metrics) {
  std::vector<SweepMetric> added;
  for (const SweepMetric& metric : metrics)
    if (const auto [row, group] = start_up_source(scenario, metric.expression);
        row != nullptr && can_have_start_up(scenario, group))
      added.push_back({metric.name + kAfterStartUp, metric.expression + kAfterStartUp, metric.unit, metric.use});
  return added;
}

void record_after_start_up(const Scenario& scenario, const Result& result, const SweepMetric& metric,
                           RunRecord& record) {
  const auto [row, group] = start_up_source(scenario, metric.expression);
  if (row == nullptr) return;
  const StartUpFigures& figures = result.start_ups[group].second;
  if (const std::int64_t value = row->value(figures); value >= 0 && figures.kind != StartUpFigures::Kind::mixed)
    record.values[metric.name + kAfterStartUp] = static_cast<double>(value) / (metric.unit == "ms" ? 1e6 : 1);
}

std::optional<std::size_t> metric_after_start_up(const SweepDefinition& sweep, const SweepSummary& summary,
                                                 std::size_t metric) {
  for (std::size_t i = 0; i < sweep.metrics.size(); ++i) {
    if (!is_after_start_up(sweep.metrics[i]) || sweep.metrics[i].name != sweep.metrics[metric].name + kAfterStartUp)
      continue;
    for (const CellSummary& cell : summary.cells) {
      const SampleSummary &whole = cell.metrics[metric].values, &after = cell.metrics[i].values;
      if (after.count > 0 && std::abs(whole.mean - after.mean) > whole.mean / 100) return i;
    }
  }
  return std::nullopt;
}

bool is_after_start_up(const SweepMetric& metric) { return metric.expression.ends_with(kAfterStartUp); }

}  // namespace kafkasim::sim
