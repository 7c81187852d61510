#include "sim/advice/why/rerun_measure.hpp"

#include "sim/record/result/table/measurements.hpp"
#include "sim/run/figures/figure.hpp"

namespace kafkasim::sim {
namespace {

bool measures_figure(const RerunMetric& metric, const FigureValue& figure) {
  const FigureRow& row = row_of(figure.figure);
  if (metric.name == "time_to_processed")
    return row.section == TableSection::latency && row.name.ends_with(metric.name);
  if (row.figure == Figure::peak_lag) return metric.name == "lag";
  return metric.expression() == figure_call(row.figure, figure.client);
}

// The last row of the summary that shows the symptom's metric with the same value, or null.
const FigureRow* summary_row_of_metric(const Result& result, const Symptom& symptom) {
  const FigureRow* row = nullptr;
  for (const FigureValue& figure : figure_values(result)) {
    const bool has_same_value = figure.client == symptom.client && figure.amount == symptom.baseline;
    if (has_same_value && measures_figure(symptom.metric, figure)) row = &row_of(figure.figure);
  }
  return row;
}

bool headline_states_metric(const Answer& answer) {
  const Symptom& symptom = answer.symptom;
  // The times to delivery and to processing can be equal in this run, and differ in a rerun.
  if (symptom.metric.name == "time_to_processed" && answer.finding.type() != FindingType::processed_late) return false;
  const Message measured = amount_message(symptom.kind, symptom.baseline);
  const Message stated = amount_message(symptom.kind, answer.amount);
  return measured.full_key() == stated.full_key();
}

}  // namespace

Message measure_of(const Result& result, const Answer& answer) {
  const Symptom& symptom = answer.symptom;
  if (symptom.expectation || !symptom.metric || headline_states_metric(answer)) return {};
  const Message value = amount_message(symptom.kind, symptom.baseline);
  const FigureRow* row = summary_row_of_metric(result, symptom);
  if (row == nullptr)
    return {"why.measure", {{"label", symptom.metric.expression()}, {"window", ""}, {"value", value}}};
  const bool lasts_to_the_end = symptom.metric.period && symptom.metric.period->end == kNever;
  return {"why.measure",
          {{"label", row->label}, {"window", lasts_to_the_end ? symptom.metric.scope() : ""}, {"value", value}}};
}

}  // namespace kafkasim::sim
