#include "sim/advice/why/rerun_measure.hpp"

#include "sim/record/result/table/measurements.hpp"
#include "sim/run/figures/figure.hpp"

namespace kafkasim::sim {
namespace {

// A metric is an expression that the reruns compute, such as "max(lag(billing))". A figure is a value in the summary of
// a run. The function returns whether both measure the same thing.
bool measures_figure(const RerunMetric& metric, const FigureValue& figure) {
  const FigureRow& row = row_of(figure.figure);
  // The summary has several rows for this metric, such as "p99_time_to_processed" and "max_time_to_processed".
  if (metric.name == "time_to_processed")
    return row.section == TableSection::latency && row.name.ends_with(metric.name);
  if (row.figure == Figure::peak_lag) return metric.name == "lag";
  return metric.expression() == figure_call(row.figure, figure.client);
}

// The last row of the summary that shows the symptom's metric with the same value, or null.
const FigureRow* summary_row_of_metric(const Result& result, const Symptom& symptom) {
  const FigureRow* row = nullptr;
  for (const FigureValue& figure : figure_values(result)) {
    const bool has_same_value = figure.client == symptom.client && figure.amount == symptom.original_amount;
    if (has_same_value && measures_figure(symptom.metric, figure)) row = &row_of(figure.figure);
  }
  return row;
}

bool headline_states_metric(const Answer& answer) {
  const Symptom& symptom = answer.symptom;
  // The headline can state the time to delivery while the reruns measure the time to processing. These two times can be
  // equal in this run and differ in a rerun, so equal values are not enough.
  const bool measures_processing = symptom.metric.name == "time_to_processed";
  const bool finding_is_about_processing = answer.finding.type() == FindingType::processed_late;
  if (measures_processing && !finding_is_about_processing) return false;
  const Message measured = amount_message(symptom.kind, symptom.original_amount);
  const Message stated = amount_message(symptom.kind, answer.amount);
  return measured.full_key() == stated.full_key();  // compares the amounts at their printed precision
}

}  // namespace

Message rerun_measure_note(const Result& result, const Answer& answer) {
  const Symptom& symptom = answer.symptom;
  if (symptom.expectation || !symptom.metric || headline_states_metric(answer)) return {};
  const Message value = amount_message(symptom.kind, symptom.original_amount);
  // The note uses the label of the summary if there is one, and otherwise the expression of the metric.
  const FigureRow* row = summary_row_of_metric(result, symptom);
  if (row == nullptr)
    return {"why.measure", {{"label", symptom.metric.expression()}, {"window", ""}, {"value", value}}};
  const bool lasts_to_the_end = symptom.metric.period && symptom.metric.period->end == kNever;
  const std::string window = lasts_to_the_end ? symptom.metric.scope() : "";  // such as "after 10s"
  return {"why.measure", {{"label", row->label}, {"window", window}, {"value", value}}};
}

}  // namespace kafkasim::sim
