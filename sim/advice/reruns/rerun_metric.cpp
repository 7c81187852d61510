#include "sim/advice/reruns/rerun_metric.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "sim/advice/reruns/measured_period.hpp"
#include "sim/advice/symptoms/finding_choice.hpp"
#include "sim/analysis/problems/problem_kinds.hpp"
#include "sim/run/expect/condition.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

struct MetricRow {
  SymptomKind kind;
  std::string_view name;  // as in RerunMetric
  /// A format for fmt. The partition, the topic and the error are those of the finding. {end} is a time scope for the
  /// end of the traffic, if the finding is about that time.
  std::string_view call;
  FindingType finding{};  // if set, the only type that the row applies to
};

// The counts of a kind come from the table of figures. These rows add the metrics that are no figure, and those that
// measure a wait or a lag from the first fault on. The rows of a kind are in the order of preference, and one that does
// not fit the client is left out. The wait of a record ends with its processing, because a change can make poll()
// return a record earlier that is then processed just as late.
constexpr MetricRow kMetricRows[] = {
    {SymptomKind::lost, "not_mirrored", "not_mirrored()"},
    {SymptomKind::failed, "lost_unacked", "lost_unacked({client})"},
    {SymptomKind::removed, "removed", "removed({client})"},
    {SymptomKind::skipped, "not_mirrored", "not_mirrored()"},
    {SymptomKind::reordered, "out_of_order", "out_of_order({client}, key)", FindingType::key_order},
    {SymptomKind::reordered, "out_of_order", "out_of_order({client}, producer)", FindingType::producer_order},
    {SymptomKind::reordered, "out_of_order", "out_of_order({client})"},
    {SymptomKind::duplicated, "aborted_reads", "aborted_reads({client}-group)", FindingType::from_aborted},
    {SymptomKind::duplicated, "mirror_duplicates", "mirror_duplicates()"},
    {SymptomKind::errors, "exceptions", "exceptions({client}, {error})"},
    {SymptomKind::errors, "errors", "errors({client}, {error})"},
    {SymptomKind::errors, "batch_splits", "batch_splits({client})"},
    {SymptomKind::errors, "exceptions", "exceptions({client})"},
    {SymptomKind::retained, "in_log", "in_log({topic})"},
    {SymptomKind::diverged, "diverged", "diverged()"},

    {SymptomKind::outage, "latency", "latency({client}, max)", FindingType::produce_max},
    {SymptomKind::outage, "time_to_processed", "time_to_processed({client}, max)", FindingType::end_to_end_max},
    {SymptomKind::outage, "first_delivery", "first_delivery({client}, max)", FindingType::end_to_end_max},
    {SymptomKind::outage, "partition_gap", "partition_gap({client})"},
    {SymptomKind::outage, "gap", "gap({client})"},
    {SymptomKind::outage, "failover_time", "failover_time({client})"},
    {SymptomKind::pause, "state", "longest(state({client}) != Stable)", FindingType::long_rebalance},
    {SymptomKind::pause, "rebalance_pause", "rebalance_pause({client})"},
    {SymptomKind::lag, "committed_lag", "max(committed_lag({client}))", FindingType::peak_lag},
    {SymptomKind::lag, "lag", "max(lag({client}))", FindingType::max_lag},
    {SymptomKind::lag, "lag", "max(lag({client}))", FindingType::max_backlog},
    {SymptomKind::lag, "unread", "unread({client}){end}", FindingType::unread},
    {SymptomKind::lag, "committed_lag", "committed_lag({client}){end}"},
    {SymptomKind::lag, "unread", "unread({client})"},
    {SymptomKind::latency, "time_to_processed", "time_to_processed({client}, max)", FindingType::processed_late},
    {SymptomKind::latency, "latency", "latency({client}, p50)", FindingType::produce_median},
    {SymptomKind::latency, "latency", "latency({client}, max)", FindingType::produce_max},
    {SymptomKind::latency, "time_to_processed", "time_to_processed({client}, p50)", FindingType::end_to_end_median},
    {SymptomKind::latency, "time_to_processed", "time_to_processed({client}, max)", FindingType::end_to_end_max},
    {SymptomKind::latency, "first_delivery", "first_delivery({client}, p50)", FindingType::end_to_end_median},
    {SymptomKind::latency, "first_delivery", "first_delivery({client}, max)", FindingType::end_to_end_max},
    {SymptomKind::latency, "latency", "latency({client}, p99)"},
    {SymptomKind::latency, "time_to_processed", "time_to_processed({client}, p99)"},
    {SymptomKind::latency, "first_delivery", "first_delivery({client}, p99)"},
    {SymptomKind::blocked, "blocked", "blocked({client}, max)"},
    {SymptomKind::blocked, "partition_gap", "partition_gap({client})"},
    {SymptomKind::controller, "controller_ready", "longest(not controller_ready())"},
    {SymptomKind::controller, "controller", "longest(controller() == none)"},
    {SymptomKind::reassignment, "adding", "longest(count(adding({partition})) > 0)"},
    {SymptomKind::reassignment, "removing", "longest(count(removing({partition})) > 0)"},
};

// Returns nothing if the row does not apply, or if the finding lacks one of its arguments.
std::optional<RerunMetric> metric_of_row(const MetricRow& row, const Symptom& symptom, const Finding& finding) {
  if (row.kind != symptom.kind || (row.finding != FindingType::none && row.finding != finding.type()))
    return std::nullopt;
  // An expectation on the delivery has its own metric.
  if (symptom.expectation && row.name == "time_to_processed" && row.finding != FindingType::processed_late)
    return std::nullopt;
  const MessageArgument* thrown =
      finding.symptom.find(finding.symptom.find("error") != nullptr ? "error" : "exception");
  const std::string error = thrown == nullptr || thrown->names.empty() ? "" : thrown->names.front();
  const std::string partition = finding.partition_names.empty() ? "" : finding.partition_names.front();
  const auto lacks = [&](std::string_view argument, const std::string& value) {
    return value.empty() && row.call.contains(argument);
  };
  if (lacks("{client}", symptom.client) || lacks("{partition}", partition) ||
      lacks("{topic}", finding.deciding_topic) || lacks("{error}", error))
    return std::nullopt;
  const std::string end = finding.scope == Finding::Scope::end_of_traffic ? " at " + written_time(finding.to) : "";
  RerunMetric metric{
      std::string{row.name},
      fmt::format(fmt::runtime(row.call), fmt::arg("client", symptom.client), fmt::arg("partition", partition),
                  fmt::arg("topic", finding.deciding_topic), fmt::arg("error", error), fmt::arg("end", end))};
  // A finding that was made for another metric of the delivery is measured by that one, with the same arguments.
  if (!finding.only_for.empty() && row.name == "first_delivery")
    return RerunMetric{std::string{finding.only_for},
                       std::string{finding.only_for} + metric.call.substr(row.name.size())};
  return metric;
}

RerunMetric metric_of_figure(Figure figure, const std::string& client) {
  std::string call = figure_call(figure, client);
  return {call.substr(0, call.find('(')), std::move(call)};
}

bool is_valid(const RerunMetric& metric, const Scenario& scenario) {
  std::vector<Diagnostic> problems;
  return compile_shown({"", metric.expression(), {}}, scenario, problems).line() && !has_errors(problems);
}

// Whether a fault has stopped the topic's only producer inside a transaction. Its consumers then get no new records,
// even if a change releases those of the transaction.
bool has_lost_only_writer(const Scenario& scenario, const Finding& finding) {
  const auto writes = [&](const ProducerSpec& producer) {
    return std::ranges::contains(producer.topics, finding.deciding_topic);
  };
  return finding.explanation.cause == Cause::open_transaction && !finding.explanation.impairments.empty() &&
         std::ranges::count_if(scenario.producers, writes) == 1;
}

// The figures that count the records of the symptom's kind. Those of a pipeline and the special ones come first.
std::vector<RerunMetric> counting_figures(const Symptom& symptom, const Finding& finding) {
  // These are not the harm unless the finding is about them.
  constexpr Figure kSpecial[] = {Figure::undercounted, Figure::overcounted, Figure::missed, Figure::out_of_key_order,
                                 Figure::unfounded};
  const bool counts = !is_time(symptom.kind) && symptom.kind != SymptomKind::lag;
  const bool has_own_row = finding.type() == FindingType::key_order || finding.type() == FindingType::producer_order;
  std::vector<RerunMetric> metrics;
  if (!counts || has_own_row) return metrics;
  for (const FigureRow& row : figure_rows()) {
    // The records in flight at the end have not failed, so lost_unacked stands for those without a result.
    if (row.why != symptom.kind || !row.is_problem() || row.figure == Figure::indeterminate) continue;
    const bool is_special = std::ranges::contains(kSpecial, row.figure);
    if (is_special && !is_explained_by(row.figure, finding.type())) continue;
    const bool comes_first = is_special || row.has_role(ClientRole::pipeline);
    metrics.insert(comes_first ? metrics.begin() : metrics.end(), metric_of_figure(row.figure, symptom.client));
  }
  return metrics;
}

// How well the value of a metric shows the symptom, from the worst to the best.
enum class MetricFit : std::uint8_t { none, small_part, most_of_finding, whole_finding, whole_symptom };

// `total` is the amount in the headline, and `of_finding` the part of it that the finding explains.
MetricFit fit_of(std::int64_t value, SymptomKind kind, std::int64_t total, std::int64_t of_finding) {
  if (value <= 0) return MetricFit::none;
  const bool is_count = !is_time(kind) && (kind != SymptomKind::lag || of_finding != total);
  if (is_count && value == total) return MetricFit::whole_symptom;
  if (is_count && value == of_finding) return MetricFit::whole_finding;
  if (2 * value >= of_finding) return MetricFit::most_of_finding;
  return is_time(kind) ? MetricFit::none : MetricFit::small_part;  // a much shorter time is another wait
}

}  // namespace

std::vector<RerunMetric> possible_metrics(const Scenario& scenario, const Result& result, const Symptom& symptom) {
  if (symptom.unrelated) return {};
  if (symptom.figure == Figure::at_risk) return {metric_of_figure(symptom.figure, symptom.client)};
  const Finding finding = symptom.finding.value_or(Finding{});
  std::vector<RerunMetric> metrics = counting_figures(symptom, finding);
  if (symptom.kind == SymptomKind::outage && symptom.number == 0 && has_lost_only_writer(scenario, finding))
    metrics.push_back({"gap", "gap(" + symptom.client + "/1)"});
  std::erase_if(metrics, [&](const RerunMetric& metric) { return !is_valid(metric, scenario); });

  const Span period = measured_period(scenario, result, symptom);
  const bool is_whole_run = period.begin < kStart + 1ms && period.end == kNever;
  for (const MetricRow& row : kMetricRows) {
    const std::optional<RerunMetric> whole = metric_of_row(row, symptom, finding);
    if (!whole) continue;
    // Not every metric has a time scope.
    if (const RerunMetric scoped{whole->name, whole->call, period}; !is_whole_run && is_valid(scoped, scenario))
      metrics.push_back(scoped);
    else if (is_valid(*whole, scenario))
      metrics.push_back(*whole);
  }
  return metrics;
}

Instant first_fixed_fault(const Scenario& scenario, const Result& result, const Symptom& symptom) {
  if (!symptom.finding) return kNever;
  Instant first = kNever;
  bool is_fixed = false;
  for (const std::size_t entry : symptom.finding->entries)
    if (const Instant at = result.timeline.at(entry).at.value_or(kNever); at < first) {
      first = at;
      is_fixed = scenario.timeline[entry].when.kind == When::Kind::at;
    }
  return is_fixed ? first : kNever;
}

void choose_best_metric(const std::vector<RerunMetric>& metrics, const WhatIfRun& run, const Result& result,
                        Symptom& symptom) {
  symptom.fault_targets = run.fault_targets;
  const std::int64_t total = amount(result, symptom);
  const std::int64_t of_finding = symptom.finding ? symptom.finding->amount : total;
  MetricFit best = MetricFit::none;
  for (const RerunMetric& metric : metrics) {
    const std::int64_t value = shown_number(run.result, metric.expression()).value_or(0);
    const MetricFit fit = fit_of(value, symptom.kind, total, of_finding);
    // A redelivery does harm only if its record was already processed.
    symptom.counts_processing = value > 0 && symptom.metric.name == "redelivered" && metric.name == "processed_again";
    if (fit <= best && !symptom.counts_processing) continue;
    best = fit;
    symptom.metric = metric;
    symptom.baseline = value;
    if (symptom.counts_processing) return;
  }
}

std::shared_ptr<const Scenario> showing_metric(Scenario scenario, const Symptom& symptom) {
  if (symptom.metric) scenario.show.push_back({"", symptom.metric.expression(), {}});
  return std::make_shared<const Scenario>(std::move(scenario));
}

}  // namespace kafkasim::sim
