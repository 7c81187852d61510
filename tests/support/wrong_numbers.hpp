// Compares the numbers of the findings with the figures of the result.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "sim/record/result/result.hpp"

namespace kafkasim::sim {

/// The figure of the result that a finding on latency or lag repeats.
inline std::optional<std::int64_t> repeated_figure(const Finding& finding, const Result& result) {
  using enum Finding::Scope;
  const FindingType type = finding.type();
  if (type == FindingType::end_to_end_max && finding.symptom.find("since") != nullptr)
    return find_figures(result.start_ups, finding.client)->latency.max.count();
  if (const bool produce = is_produce_latency(type);
      is_time(finding.kind) && (produce || is_end_to_end_latency(type))) {
    const LatencyFigures& latency = produce ? *find_figures(result.produce_latency, finding.client)
                                    : !finding.only_for.empty()
                                        ? *find_figures(result.end_to_end_latency, finding.client)
                                        : *find_figures(result.first_delivery, finding.client);
    return (finding.scope == maximum ? latency.max : finding.scope == median ? latency.p50 : latency.p99).count();
  }
  const LagFigures* lag = find_figures(result.lag, finding.client);
  if (finding.kind != SymptomKind::lag || lag == nullptr || type == FindingType::unread) return std::nullopt;
  const bool of_lag = type == FindingType::peak_lag || type == FindingType::failover_lag;
  if (finding.scope == maximum) return of_lag ? lag->peak_committed_lag : lag->peak_lag;
  return (finding.scope == end_of_run ? lag->at_end : lag->with_traffic).value_or(0);
}

/// The findings whose number is not the metric that their headline names, and the metrics that their findings do not
/// add up to.
inline std::vector<std::string> wrong_numbers(const Result& result) {
  std::vector<std::string> wrong;
  const auto compare = [&](const std::string& what, std::int64_t stated, std::int64_t metric) {
    if (stated != metric) wrong.push_back(fmt::format("{}: {} instead of {}", what, stated, metric));
  };
  for (const Finding& finding : result.findings)
    if (const std::optional<std::int64_t> figure = repeated_figure(finding, result))
      compare(finding.symptom.text(), finding.amount, *figure);
  const auto add_up = [&](SymptomKind kind, const std::string& client, std::int64_t metric,
                          std::int64_t uncounted = 0) {
    std::int64_t total = 0;
    for (const Finding& finding : result.findings) {
      // A pipeline has the name of its producer, and its own metrics.
      const bool of_pipeline = finding.symptom.find("pipeline") != nullptr;
      if (finding.kind != kind || finding.client != client || of_pipeline) continue;
      if (finding.explanation.cause == Cause::told_to_go_forward) return;  // the group can come back to these records
      total += finding.amount;
    }
    if (total > metric && total <= metric + uncounted) return;
    compare("the findings on " + std::string{name(kind)} + " records of " + client, total, metric);
  };
  for (const auto& [producer, metrics] : result.records) {
    add_up(SymptomKind::lost, producer, metrics["lost"]);
    add_up(SymptomKind::duplicated, producer, metrics["duplicated"]);
    add_up(SymptomKind::reordered, producer, metrics["reordered"]);
    // A deletion also removes records that were not acknowledged, which the metric leaves out.
    add_up(SymptomKind::removed, producer, metrics["removed"], metrics["sent"] - metrics["acked"]);
  }
  for (const auto& [group, metrics] : result.delivery) {
    add_up(SymptomKind::duplicated, group, metrics["redelivered"]);
    add_up(SymptomKind::skipped, group,
           metrics["skipped"] + metrics["never_processed"] + metrics["missed"] + metrics.abandoned);
  }
  return wrong;
}

}  // namespace kafkasim::sim
