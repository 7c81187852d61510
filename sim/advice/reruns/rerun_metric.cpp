// The possible metrics have two sources: the figures of the run summary that count records (counting_figures()), and
// the table kMetricRows. A candidate is kept only if it compiles for the scenario.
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
  /// The expression, as a format for fmt. {client} is the symptom's client. {partition}, {topic} and {error} come from
  /// the finding. {end} is a time scope such as " at 30s" if the finding is about the end of the traffic, else empty.
  std::string_view call;
  FindingType finding{};  // if set, the only type that the row applies to
};

// The metrics that are not figures of the summary, and those that measure a wait or a lag from the first fault on. The
// rows of a kind are in the order of preference.
//
// time_to_processed comes before first_delivery, because a change can make poll() return a record earlier although the
// record is then processed just as late.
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

bool metric_row_applies(const MetricRow& row, const Symptom& symptom, const Finding& finding) {
  if (row.kind != symptom.kind) return false;
  if (row.finding != FindingType::none && row.finding != finding.type()) return false;
  // An expectation on the delivery time is measured by the delivery time, and not by the time until the processing.
  const bool replaces_delivery_time = row.name == "time_to_processed" && row.finding != FindingType::processed_late;
  return !(symptom.expectation && replaces_delivery_time);
}

// The name of the error or the exception that the finding reports. It is empty if the finding reports none.
std::string error_named_by_finding(const Finding& finding) {
  const MessageArgument* argument = finding.symptom.find("error");
  if (argument == nullptr) argument = finding.symptom.find("exception");
  if (argument == nullptr || argument->names.empty()) return "";
  return argument->names.front();
}

// Fills in the row's placeholders. Returns nothing if the row does not apply, or if a placeholder has no value.
std::optional<RerunMetric> metric_of_row(const MetricRow& row, const Symptom& symptom, const Finding& finding) {
  if (!metric_row_applies(row, symptom, finding)) return std::nullopt;
  const std::string error = error_named_by_finding(finding);
  const std::string partition = finding.partition_names.empty() ? "" : finding.partition_names.front();
  const auto lacks = [&](std::string_view placeholder, const std::string& value) {
    return value.empty() && row.call.contains(placeholder);
  };
  if (lacks("{client}", symptom.client) || lacks("{partition}", partition) ||
      lacks("{topic}", finding.deciding_topic) || lacks("{error}", error))
    return std::nullopt;
  const std::string end = finding.scope == Finding::Scope::end_of_traffic ? " at " + written_time(finding.to) : "";
  const std::string call =
      fmt::format(fmt::runtime(row.call), fmt::arg("client", symptom.client), fmt::arg("partition", partition),
                  fmt::arg("topic", finding.deciding_topic), fmt::arg("error", error), fmt::arg("end", end));
  // A finding can be about another metric of the delivery, which `only_for` names. That metric gets the arguments of
  // the row: for example, "first_delivery(billing, max)" becomes "end_to_end(billing, max)".
  if (!finding.only_for.empty() && row.name == "first_delivery") {
    const std::string other_metric{finding.only_for};
    const std::string arguments = call.substr(row.name.size());
    return RerunMetric{.name = other_metric, .call = other_metric + arguments};
  }
  return RerunMetric{.name = std::string{row.name}, .call = call};
}

RerunMetric metric_of_figure(Figure figure, const std::string& client) {
  std::string call = figure_call(figure, client);
  return {.name = call.substr(0, call.find('(')), .call = std::move(call)};
}

bool metric_compiles(const RerunMetric& metric, const Scenario& scenario) {
  std::vector<Diagnostic> problems;
  return compile_shown(show_line_of(metric), scenario, problems).line() && !has_errors(problems);
}

// Whether a fault has stopped the topic's only producer inside a transaction. The consumers then get no new records,
// even if a change releases the records of that transaction.
bool has_lost_only_writer(const Scenario& scenario, const Finding& finding) {
  const auto writes = [&](const ProducerSpec& producer) {
    return std::ranges::contains(producer.topics, finding.deciding_topic);
  };
  return finding.explanation.cause == Cause::open_transaction && !finding.explanation.impairments.empty() &&
         std::ranges::count_if(scenario.producers, writes) == 1;
}

// The figures that count the records of the symptom's kind. The specific figures and those of a pipeline come first.
std::vector<RerunMetric> counting_figures(const Symptom& symptom, const Finding& finding) {
  // A specific figure measures the symptom only if the finding explains that figure.
  constexpr Figure kSpecificFigures[] = {Figure::undercounted, Figure::overcounted, Figure::missed,
                                         Figure::out_of_key_order, Figure::unfounded};
  const bool is_count = !is_time(symptom.kind) && symptom.kind != SymptomKind::lag;
  const bool has_own_metric_row =
      finding.type() == FindingType::key_order || finding.type() == FindingType::producer_order;
  if (!is_count || has_own_metric_row) return {};
  std::vector<RerunMetric> metrics;
  for (const FigureRow& row : figure_rows()) {
    if (row.why != symptom.kind || !row.is_problem()) continue;
    // This figure includes the records in flight at the end, which have not failed. The row lost_unacked replaces it.
    if (row.figure == Figure::indeterminate) continue;
    const bool is_specific = std::ranges::contains(kSpecificFigures, row.figure);
    if (is_specific && !is_explained_by(row.figure, finding.type())) continue;
    const bool comes_first = is_specific || row.has_role(ClientRole::pipeline);
    metrics.insert(comes_first ? metrics.begin() : metrics.end(), metric_of_figure(row.figure, symptom.client));
  }
  return metrics;
}

// The metrics of kMetricRows. Each is limited to the measured period, unless that metric accepts no time scope.
std::vector<RerunMetric> metrics_from_rows(const Scenario& scenario, const Symptom& symptom, const Finding& finding,
                                           Span period) {
  const bool is_whole_run = period.begin < kStart + 1ms && period.end == kNever;  // a scope has whole milliseconds
  std::vector<RerunMetric> metrics;
  for (const MetricRow& row : kMetricRows) {
    const std::optional<RerunMetric> unscoped = metric_of_row(row, symptom, finding);
    if (!unscoped) continue;
    const RerunMetric scoped{.name = unscoped->name, .call = unscoped->call, .period = period};
    if (!is_whole_run && metric_compiles(scoped, scenario))
      metrics.push_back(scoped);
    else if (metric_compiles(*unscoped, scenario))
      metrics.push_back(*unscoped);
  }
  return metrics;
}

// How well the value of a metric shows the symptom, from the worst to the best.
enum class MetricFit : std::uint8_t { none, small_part, most_of_finding, whole_finding, whole_symptom };

// `total` is the amount of the symptom, and `of_finding` is the part of it that the finding explains. For example, with
// 100 lost records of which the finding explains 80, the values 100, 80, 40 and 10 have the fits from the best down.
MetricFit fit_of(std::int64_t value, SymptomKind kind, std::int64_t total, std::int64_t of_finding) {
  if (value <= 0) return MetricFit::none;
  // An exact match ranks higher only for a count. A lag is treated as one only if the finding has another amount.
  const bool prefers_exact_match = kind == SymptomKind::lag ? of_finding != total : !is_time(kind);
  if (prefers_exact_match && value == total) return MetricFit::whole_symptom;
  if (prefers_exact_match && value == of_finding) return MetricFit::whole_finding;
  const bool is_at_least_half = 2 * value >= of_finding;
  if (is_at_least_half) return MetricFit::most_of_finding;
  return is_time(kind) ? MetricFit::none : MetricFit::small_part;  // a much shorter time is another wait
}

}  // namespace

std::vector<RerunMetric> possible_metrics(const Scenario& scenario, const Result& result, const Symptom& symptom) {
  if (symptom.unrelated) return {};
  if (symptom.figure == Figure::at_risk) return {metric_of_figure(symptom.figure, symptom.client)};
  const Finding finding = symptom.finding.value_or(Finding{});
  std::vector<RerunMetric> metrics = counting_figures(symptom, finding);
  const bool is_longest_outage = symptom.kind == SymptomKind::outage && symptom.number == 0;
  if (is_longest_outage && has_lost_only_writer(scenario, finding))
    metrics.push_back({.name = "gap", .call = "gap(" + symptom.client + "/1)"});  // of the group's first member
  std::erase_if(metrics, [&](const RerunMetric& metric) { return !metric_compiles(metric, scenario); });

  const Span period = measured_period(scenario, result, symptom);
  for (RerunMetric& metric : metrics_from_rows(scenario, symptom, finding, period))
    metrics.push_back(std::move(metric));
  return metrics;
}

void choose_best_metric(const std::vector<RerunMetric>& metrics, const WhatIfRun& unchanged, const Result& original,
                        Symptom& symptom) {
  symptom.fault_targets = unchanged.fault_targets;
  symptom.counts_processing = false;
  const std::int64_t total = amount(original, symptom);
  const std::int64_t of_finding = symptom.finding ? symptom.finding->amount : total;
  MetricFit best_fit = MetricFit::none;
  for (const RerunMetric& metric : metrics) {
    const std::int64_t value = shown_number(unchanged.result, metric.expression()).value_or(0);
    // A redelivery is a problem only if its record was already processed. If there are such records, processed_again
    // therefore replaces redelivered as the final choice, even if it fits worse.
    if (symptom.metric.name == "redelivered" && metric.name == "processed_again" && value > 0) {
      symptom.metric = metric;
      symptom.original_amount = value;
      symptom.counts_processing = true;
      return;
    }
    const MetricFit fit = fit_of(value, symptom.kind, total, of_finding);
    if (fit <= best_fit) continue;
    best_fit = fit;
    symptom.metric = metric;
    symptom.original_amount = value;
  }
}

ShowLine show_line_of(const RerunMetric& metric) { return {.label = "", .text = metric.expression(), .place = {}}; }

std::shared_ptr<const Scenario> showing_metric(Scenario scenario, const Symptom& symptom) {
  if (symptom.metric) scenario.show.push_back(show_line_of(symptom.metric));
  return std::make_shared<const Scenario>(std::move(scenario));
}

}  // namespace kafkasim::sim
