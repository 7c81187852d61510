#include "sim/experiments/sweep/sweep_summary.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <ostream>
#include <set>
#include <utility>

#include "sim/api/exit_code.hpp"
#include "sim/common/text/csv.hpp"
#include "sim/experiments/sweep/unit_number.hpp"

namespace kafkasim::sim {
namespace {

// The values of one cell by metric and seed. NaN means that the run has no value.
using CellValues = std::vector<std::vector<double>>;

CellValues cell_values(const RunStore& store, std::size_t cell, const std::function<void(const RunRecord&)>& visit) {
  const SweepDefinition& sweep = store.sweep();
  CellValues values(sweep.metrics.size(), std::vector<double>(sweep.seeds()));
  for (std::size_t seed = 0; seed < sweep.seeds(); ++seed) {
    const RunRecord record = store.get(sweep.run_number(cell, sweep.first_seed + seed));
    for (std::size_t i = 0; i < values.size(); ++i)
      values[i][seed] = record.value(sweep.metrics[i].name).value_or(std::numeric_limits<double>::quiet_NaN());
    if (visit) visit(record);
  }
  return values;
}

MetricSummary summarize_metric(const SweepMetric& metric, std::vector<double> values,
                               const std::vector<double>& baseline) {
  MetricSummary summary;
  std::vector<double> differences;
  for (std::size_t i = 0; i < baseline.size(); ++i) {
    // The values have six decimals. Rounding keeps equal differences equal.
    const double difference = std::round((values[i] - baseline[i]) * 1e6) / 1e6;
    if (std::isnan(difference)) continue;
    differences.push_back(difference);
    summary.above += difference > 0 ? 1 : 0;
    summary.below += difference < 0 ? 1 : 0;
  }
  for (const std::vector<double>* runs : {&std::as_const(values), &baseline})
    if (std::ranges::contains(*runs, kNotRecoveredMillis)) differences.clear();
  summary.differences = summarize_sample(std::move(differences));
  std::erase_if(values, [](double value) { return std::isnan(value); });
  const auto zeros = static_cast<std::size_t>(std::ranges::count(values, 0.0));
  summary.values = summarize_sample(std::move(values));
  if (metric.name == kFailedMetric && summary.values.count > 0) {
    const ConfidenceInterval share = binomial_interval(summary.values.count - zeros, summary.values.count);
    summary.values.interval = {100 * share.low, 100 * share.high};
    summary.differences.interval.reset();  // Student's interval does not fit outcomes that are only 0 or 100
  }
  return summary;
}

void count_outcome(const RunRecord& record, SweepSummary& summary) {
  RunsWithStatus& runs = summary.statuses[record.status];
  if (runs.count++ == 0) runs.first = record;
  summary.warm_start_helps = summary.warm_start_helps || record.warm_start_helps;
  summary.has_start_up = summary.has_start_up || record.has_start_up;
  for (const std::string& metric : record.summary_rows) summary.summary_rows.insert(metric);
  for (const auto& [key, text] : record.warnings)
    if (RunsWithStatus& warned = summary.warnings[key]; warned.count++ == 0) warned.first = record;
  std::set<std::string> failed;
  for (const auto& [text, holds] : record.expectations)
    if (!holds && failed.insert(text).second) ++summary.failures[text];
}

// The mean and the two ends of its interval.
std::string mean_fields(const SampleSummary& sample) {
  if (sample.count == 0) return ",,";
  return measure_text(sample.mean) + "," +
         (sample.interval ? decimal_text(sample.interval->low) + "," + decimal_text(sample.interval->high) : ",");
}

}  // namespace

std::string axis_columns(const SweepDefinition& sweep, std::size_t axes) {
  std::string text;
  for (std::size_t i = 0; i < axes; ++i) text += csv_field(sweep.axes[i].name) + ",";
  return text;
}

std::string axis_fields(const SweepDefinition& sweep, std::size_t cell, std::size_t axes) {
  const std::vector<std::size_t> indexes = sweep.coordinates(cell);
  std::string text;
  for (std::size_t i = 0; i < axes; ++i) {
    const SweepValue& value = sweep.axes[i].values[indexes[i]];
    text += (value.number ? decimal_text(*value.number) : csv_field(value.text)) + ",";
  }
  return text;
}

int SweepSummary::exit_status() const {
  if (statuses.contains(RunStatus::broken)) return exit_code::broken;
  if (statuses.contains(RunStatus::stalled)) return exit_code::usage;
  return statuses.contains(RunStatus::failed) ? exit_code::fails : exit_code::holds;
}

SweepSummary summarize_sweep(const RunStore& store) {
  const SweepDefinition& sweep = store.sweep();
  SweepSummary summary;
  for (std::size_t cell = 0; cell < sweep.cells(); ++cell) {
    if (!sweep.is_valid(cell)) continue;
    CellSummary row{cell};
    CellValues values = cell_values(store, cell, [&](const RunRecord& record) {
      count_outcome(record, summary);
      if (record.value(kNotTakenMetric).value_or(0) > 0) ++row.saturated_runs;
    });
    const std::optional<std::size_t> other = sweep.baseline_of(cell);
    const CellValues baseline = other ? cell_values(store, *other, nullptr) : CellValues(values.size());
    for (std::size_t i = 0; i < values.size(); ++i)
      row.metrics.push_back(summarize_metric(sweep.metrics[i], std::move(values[i]), baseline[i]));
    summary.cells.push_back(std::move(row));
  }
  return summary;
}

void write_runs_ndjson(std::ostream& out, const RunStore& store) {
  store.for_each([&](const RunRecord& record) { out << record_line(record, store.sweep()); });
}

void write_runs_csv(std::ostream& out, const RunStore& store) {
  const SweepDefinition& sweep = store.sweep();
  out << axis_columns(sweep, sweep.axes.size()) << "seed,measure,value,unit\n";
  store.for_each([&](const RunRecord& record) {
    const std::string start = axis_fields(sweep, record.cell, sweep.axes.size()) + std::to_string(record.seed) + ",";
    for (const SweepMetric& metric : sweep.metrics) {
      if (metric.use == SweepUse::harm) continue;
      const std::optional<double> value = record.value(metric.name);
      out << start << csv_field(metric.name) << "," << (value ? measure_text(*value) : "") << ","
          << csv_field(metric.unit) << "\n";
    }
  });
}

void write_summary_csv(std::ostream& out, const SweepDefinition& sweep, const SweepSummary& summary) {
  out << axis_columns(sweep, sweep.axes.size())
      << "measure,unit,n,missing,mean,mean_low,mean_high,min,median,max,"
         "difference,difference_low,difference_high,above,equal,below,saturated_runs\n";
  for (const CellSummary& row : summary.cells)
    for (std::size_t i = 0; i < row.metrics.size(); ++i) {
      if (sweep.metrics[i].use == SweepUse::harm) continue;
      const auto& [values, differences, above, below] = row.metrics[i];
      out << axis_fields(sweep, row.cell, sweep.axes.size()) << csv_field(sweep.metrics[i].name) << ","
          << csv_field(sweep.metrics[i].unit) << "," << values.count << "," << sweep.seeds() - values.count << ","
          << mean_fields(values);
      for (const double value : {values.min, values.median, values.max})
        out << "," << (values.count > 0 ? measure_text(value) : "");
      out << "," << mean_fields(differences);
      for (const std::size_t seeds : {above, differences.count - above - below, below})
        out << "," << (differences.count > 0 ? std::to_string(seeds) : "");
      out << "," << row.saturated_runs << "\n";
    }
}

}  // namespace kafkasim::sim
