#include "sim/advice/reruns/rerun_metric.hpp"

#include <algorithm>
#include <utility>

#include "sim/analysis/problems/problem_kinds.hpp"
#include "sim/run/expect/condition.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

// In an expression, {c} is the client, {p} the finding's partition, {t} its topic, {e} its error or exception, and
// {end} the end of its time.
struct MetricRow {
  SymptomKind kind;
  std::string_view expression;
  FindingType finding{};  // the only type that the row applies to
};

// The counts of a kind come from the table of figures. These rows add the metrics that are no figure, and those that
// measure a wait or a lag from the first fault on. The rows of a kind are in the order of preference, and one that does
// not fit the client is left out. The wait of a record ends with its processing, because a change can make poll()
// return a record earlier that is then processed just as late.
constexpr MetricRow kMetricRows[] = {
    {SymptomKind::lost, "not_mirrored()"},
    {SymptomKind::failed, "lost_unacked({c})"},
    {SymptomKind::removed, "removed({c})"},
    {SymptomKind::skipped, "not_mirrored()"},
    {SymptomKind::reordered, "out_of_order({c}, key)", FindingType::key_order},
    {SymptomKind::reordered, "out_of_order({c}, producer)", FindingType::producer_order},
    {SymptomKind::reordered, "out_of_order({c})"},
    {SymptomKind::duplicated, "aborted_reads({c}-group)", FindingType::from_aborted},
    {SymptomKind::duplicated, "mirror_duplicates()"},
    {SymptomKind::errors, "exceptions({c}, {e})"},
    {SymptomKind::errors, "errors({c}, {e})"},
    {SymptomKind::errors, "batch_splits({c})"},
    {SymptomKind::errors, "exceptions({c})"},
    {SymptomKind::retained, "in_log({t})"},
    {SymptomKind::diverged, "diverged()"},

    {SymptomKind::outage, "latency({c}, max)", FindingType::produce_max},
    {SymptomKind::outage, "time_to_processed({c}, max)", FindingType::end_to_end_max},
    {SymptomKind::outage, "first_delivery({c}, max)", FindingType::end_to_end_max},
    {SymptomKind::outage, "partition_gap({c})"},
    {SymptomKind::outage, "gap({c})"},
    {SymptomKind::outage, "failover_time({c})"},
    {SymptomKind::pause, "longest(state({c}) != Stable)", FindingType::long_rebalance},
    {SymptomKind::pause, "rebalance_pause({c})"},
    {SymptomKind::lag, "max(committed_lag({c}))", FindingType::peak_lag},
    {SymptomKind::lag, "max(lag({c}))", FindingType::max_lag},
    {SymptomKind::lag, "max(lag({c}))", FindingType::max_backlog},
    {SymptomKind::lag, "unread({c}){end}", FindingType::unread},
    {SymptomKind::lag, "committed_lag({c}){end}"},
    {SymptomKind::lag, "unread({c})"},
    {SymptomKind::latency, "time_to_processed({c}, max)", FindingType::processed_late},
    {SymptomKind::latency, "latency({c}, p50)", FindingType::produce_median},
    {SymptomKind::latency, "latency({c}, max)", FindingType::produce_max},
    {SymptomKind::latency, "time_to_processed({c}, p50)", FindingType::end_to_end_median},
    {SymptomKind::latency, "time_to_processed({c}, max)", FindingType::end_to_end_max},
    {SymptomKind::latency, "first_delivery({c}, p50)", FindingType::end_to_end_median},
    {SymptomKind::latency, "first_delivery({c}, max)", FindingType::end_to_end_max},
    {SymptomKind::latency, "latency({c}, p99)"},
    {SymptomKind::latency, "time_to_processed({c}, p99)"},
    {SymptomKind::latency, "first_delivery({c}, p99)"},
    {SymptomKind::blocked, "blocked({c}, max)"},
    {SymptomKind::blocked, "partition_gap({c})"},
    {SymptomKind::controller, "longest(not controller_ready())"},
    {SymptomKind::controller, "longest(controller() == none)"},
    {SymptomKind::reassignment, "longest(count(adding({p})) > 0)"},
    {SymptomKind::reassignment, "longest(count(removing({p})) > 0)"},
};

// A time as a scenario writes it, rounded down to a millisecond.
std::string written_time(Instant at) {
  const std::int64_t millis = (at - kStart) / 1ms;
  return millis % 1000 == 0 ? std::to_string(millis / 1000) + "s" : std::to_string(millis) + "ms";
}

// The time from which a wait or a lag is measured: the first fault. Without a fault before it, a group's problem is
// measured from its own start, so that the start-up of the group cannot take its place.
Instant measured_from(const Scenario& scenario, const Result& result, const Symptom& symptom) {
  if (!symptom.finding) return kStart;
  const Finding& finding = *symptom.finding;
  if (symptom.number > 0) return finding.from;
  Instant first = kNever;
  for (std::size_t i = 0; i < result.timeline.size(); ++i)
    if (const Verb& verb = scenario.timeline[i].verb(); !verb.only_observes && !verb.harmless)
      first = std::min(first, result.timeline[i].at.value_or(kNever));
  const bool statistic = finding.scope == Finding::Scope::median || finding.scope == Finding::Scope::p99;
  if (first <= finding.to || (statistic && first != kNever)) return first;
  // The table's longest wait covers all records after the start-up, so a rerun must not leave out the early ones.
  if (const StartUpFigures* start_up = find_figures(result.start_ups, symptom.client);
      start_up != nullptr && start_up->kind == StartUpFigures::Kind::none &&
      finding.type() == FindingType::end_to_end_max)
    return kStart;
  return statistic || find_figures(result.delivery, symptom.client) == nullptr ? kStart : finding.from;
}

// The part of the run in which the reruns measure a wait. It leaves out the client's earlier and later episodes that
// other faults have caused, because the longest of those would hide the effect of a change on the explained one.
Span measured_period(const Result& result, const Symptom& symptom, Instant from) {
  Span period{from, kNever};
  if (!symptom.finding) return period;
  if (symptom.number > 0) return {from, later(symptom.finding->to, 1s)};
  // The times without a controller have no episodes, and a metric can miss the longest one.
  if (symptom.kind == SymptomKind::controller && !symptom.expectation && result.controller_outages.size() > 1)
    return {symptom.finding->from, later(symptom.finding->to, 1s)};
  const Problem* problem = problem_of(result, symptom);
  if (symptom.expectation || problem == nullptr || problem->is_sum || problem->parts.size() < 2) return period;
  const std::vector<Finding>& findings = findings_of(result, *problem);
  Span own = problem->parts.front().span;
  for (const std::size_t index : problem->parts.front().findings)
    own = envelope({own, {findings[index].from, findings[index].to}});
  for (const ProblemPart& episode : problem->parts)
    for (const std::size_t index : episode.findings) {
      const Finding& other = findings[index];
      if (other.entries == symptom.finding->entries) continue;
      if (other.to <= own.begin) period.begin = own.begin;
      if (other.from >= own.end) period.end = std::min(period.end, other.from);
    }
  return period;
}

// Returns "" if the finding has nothing for a placeholder.
std::string expression_of(const MetricRow& row, const Symptom& symptom, const Finding& finding) {
  const MessageArgument* error = finding.symptom.find(finding.symptom.find("error") != nullptr ? "error" : "exception");
  const std::pair<std::string_view, std::string> values[] = {
      {"{c}", symptom.client},
      {"{p}", finding.partition_names.empty() ? "" : finding.partition_names.front()},
      {"{t}", finding.deciding_topic},
      {"{e}", error == nullptr || error->names.empty() ? "" : error->names.front()},
      {"{end}", finding.scope == Finding::Scope::end_of_traffic ? " at " + written_time(finding.to) : ""}};
  std::string text{row.expression};
  // An expectation on the delivery has its own metric.
  if (symptom.expectation && text.starts_with("time_to_processed(") && row.finding != FindingType::processed_late)
    return "";
  if (!finding.only_for.empty() && text.starts_with("first_delivery("))
    text.replace(0, text.find('('), finding.only_for);
  for (const auto& [placeholder, value] : values) {
    const std::size_t at = text.find(placeholder);
    if (at == std::string::npos) continue;
    if (value.empty() && placeholder != "{end}") return "";
    text.replace(at, placeholder.size(), value);
  }
  return text;
}

bool is_valid(const std::string& expression, const Scenario& scenario) {
  std::vector<Diagnostic> problems;
  return compile_shown({"", expression, {}}, scenario, problems).line() && !has_errors(problems);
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

}  // namespace

std::vector<std::string> possible_metrics(const Scenario& scenario, const Result& result, const Symptom& symptom) {
  if (symptom.unrelated) return {};
  if (symptom.figure == Figure::at_risk) return {figure_call(symptom.figure, symptom.client)};
  const Finding finding = symptom.finding.value_or(Finding{});
  const bool is_peak = symptom.kind == SymptomKind::lag && finding.scope == Finding::Scope::maximum;
  const Instant from = is_time(symptom.kind) || is_peak ? measured_from(scenario, result, symptom) : kStart;
  const Span period = measured_period(result, symptom, from);
  const std::string scope = period.end == kNever
                                ? " after " + written_time(period.begin)
                                : " from " + written_time(period.begin) + " to " + written_time(period.end);
  std::vector<std::string> found;
  if (const std::string silence = "gap(" + symptom.client + "/1)";
      symptom.kind == SymptomKind::outage && symptom.number == 0 && has_lost_only_writer(scenario, finding) &&
      is_valid(silence, scenario))
    found.push_back(silence);
  const bool counts = !is_time(symptom.kind) && symptom.kind != SymptomKind::lag;
  const bool has_own_row = finding.type() == FindingType::key_order || finding.type() == FindingType::producer_order;
  for (const FigureRow& row : figure_rows()) {
    // The records in flight at the end have not failed, so lost_unacked stands for those without a result.
    if (!counts || has_own_row || row.why != symptom.kind || !row.is_problem() || row.figure == Figure::indeterminate)
      continue;
    // These figures are not the harm unless the finding is about them.
    const bool is_special = row.figure == Figure::undercounted || row.figure == Figure::overcounted ||
                            row.figure == Figure::missed || row.figure == Figure::out_of_key_order ||
                            row.figure == Figure::unfounded;
    const bool is_own = is_explained_by(row.figure, finding.type());
    const bool comes_first = is_special || row.has_role(ClientRole::pipeline);
    if (const std::string call = figure_call(row.figure, symptom.client);
        (is_own || !is_special) && is_valid(call, scenario))
      found.insert(comes_first ? found.begin() : found.end(), call);
  }
  for (const MetricRow& row : kMetricRows) {
    if (row.kind != symptom.kind || (row.finding != FindingType::none && row.finding != finding.type())) continue;
    const std::string whole = expression_of(row, symptom, finding), scoped = whole + scope;
    if (whole.empty()) continue;
    if ((period.begin >= kStart + 1ms || period.end != kNever) && is_valid(scoped, scenario))
      found.push_back(scoped);
    else if (is_valid(whole, scenario))
      found.push_back(whole);
  }
  return found;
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

void choose_best_metric(const std::vector<std::string>& expressions, const WhatIfRun& run, const Result& result,
                        Symptom& symptom) {
  symptom.fault_targets = run.fault_targets;
  // Of the metrics that show the problem, the first one with the number of the headline is the best.
  const std::int64_t total = amount(result, symptom), own = symptom.finding ? symptom.finding->amount : total;
  const bool counts = !is_time(symptom.kind) && (symptom.kind != SymptomKind::lag || own != total);
  int best = 0;
  for (std::size_t i = 0; i < expressions.size(); ++i) {
    const std::int64_t value = shown_number(run.result, expressions[i]).value_or(0);
    // A redelivery does harm only if its record was already processed.
    if (value > 0 && symptom.metric.starts_with("redelivered(") && expressions[i].starts_with("processed_again(")) {
      symptom.metric = expressions[i];
      symptom.baseline = value;
      symptom.counts_processing = true;
      break;
    }
    const int rank = value <= 0                 ? 0
                     : counts && value == total ? 4
                     : counts && value == own   ? 3
                     : 2 * value >= own         ? 2
                                                : 1;
    // A much shorter time is another wait.
    if (rank <= best || (rank == 1 && is_time(symptom.kind))) continue;
    best = rank;
    symptom.metric = expressions[i];
    symptom.baseline = value;
  }
}

std::shared_ptr<const Scenario> showing_metric(Scenario scenario, const Symptom& symptom) {
  if (!symptom.metric.empty()) scenario.show.push_back({"", symptom.metric, {}});
  return std::make_shared<const Scenario>(std::move(scenario));
}

}  // namespace kafkasim::sim
