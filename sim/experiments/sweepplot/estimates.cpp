#include "sim/experiments/sweepplot/estimates.hpp"

#include <algorithm>
#include <cmath>
#include <set>

#include "sim/common/util/files.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/experiments/sweep/boundary_search.hpp"
#include "sim/experiments/sweep/start_up_metrics.hpp"
#include "sim/experiments/sweep/sweep_directory.hpp"
#include "sim/experiments/sweep/sweep_rows.hpp"
#include "sim/experiments/sweep/text_table.hpp"

namespace kafkasim::sim {
namespace {

[[noreturn]] void refuse_incomplete(const std::filesystem::path& directory, const RunStore& store) {
  const SweepDefinition& sweep = store.sweep();
  throw OutputError{directory.string() + ": the sweep is incomplete, with " + counted(store.size(), "run") +
                    (sweep.boundary ? "" : " of " + rounded_text(static_cast<double>(sweep.runs()))) +
                    "; repeat its `kafkasim sweep` command to finish it"};
}

// As in the table of a search, a seed fails between two tried values if it fails at both.
SweepQuantity failing_seeds(const std::filesystem::path& directory, const RunStore& store) {
  const SweepDefinition& sweep = store.sweep();
  std::vector<std::size_t> failures(sweep.cells());
  std::set<std::string> expectations;
  for (std::size_t task = 0; task < sweep.run_numbers(); task += sweep.cells_per_task()) {
    const auto stored_outcome = [&](std::size_t cell) {
      const std::size_t run = sweep.run_number(cell, sweep.seed_of(task));
      if (!store.has(run)) refuse_incomplete(directory, store);
      const RunRecord record = store.get(run);
      for (const auto& [text, holds] : record.expectations) expectations.insert(text);
      return fails_boundary(record, sweep);
    };
    std::optional<std::size_t> previous;  // the last tried cell, if it fails
    for (const auto& [cell, fails] : search_boundary(sweep, sweep.cell_of(task), stored_outcome)) {
      for (std::size_t between = previous ? *previous + 1 : cell; fails && between <= cell; ++between)
        ++failures[between];
      previous = fails ? std::optional{cell} : std::nullopt;
    }
  }
  SweepQuantity share{{kFailedMetric,
                       expectations.size() == 1 && sweep.boundary->empty() ? *expectations.begin() : *sweep.boundary,
                       "%"}};
  share.cells.resize(sweep.cells());
  for (std::size_t cell = 0; cell < sweep.cells(); ++cell) {
    if (!sweep.is_valid(cell)) continue;
    const ConfidenceInterval interval = binomial_interval(failures[cell], sweep.seeds());
    share.cells[cell] = CellEstimate{100 * static_cast<double>(failures[cell]) / static_cast<double>(sweep.seeds()),
                                     ConfidenceInterval{100 * interval.low, 100 * interval.high}};
  }
  return share;
}

// A picture places a random rate such as poisson(20/s) at its mean.
void place_at_means(SweepAxis& axis) {
  constexpr std::string_view kStart = "poisson(";
  std::vector<std::string> means;
  for (const SweepValue& value : axis.values)
    if (value.text.starts_with(kStart) && value.text.ends_with(')'))
      means.push_back(value.text.substr(kStart.size(), value.text.size() - kStart.size() - 1));
  if (means.size() == axis.values.size()) axis = make_axis(axis.name, means);
}

SweepQuantity quantity_of(const SweepDefinition& sweep, const SweepSummary& summary, std::size_t metric,
                          bool is_difference) {
  SweepQuantity quantity{sweep.metrics[metric], is_difference};
  quantity.cells.resize(sweep.cells());
  for (const CellSummary& row : summary.cells) {
    const SampleSummary& sample = is_difference ? row.metrics[metric].differences : row.metrics[metric].values;
    if (sample.mean == kNotRecoveredMillis)
      ++quantity.not_recovered;
    else if (sample.count > 0)
      quantity.cells[row.cell] =
          CellEstimate{sample.mean,   sample.interval, row.saturated_runs > 0, sample.count < sweep.seeds(), sample.min,
                       sample.median, sample.max};
  }
  return quantity;
}

}  // namespace

bool SweepQuantity::is_latency() const {
  return metric.unit == "ms" &&
         (metric.expression.starts_with("latency(") || metric.expression.starts_with("end_to_end(") ||
          metric.expression.starts_with("first_delivery(") || metric.expression.starts_with("time_to_processed("));
}

double SweepQuantity::relative_range() const {
  std::set<double> means;
  for (const std::optional<CellEstimate>& cell : cells)
    if (cell) means.insert(cell->mean);
  if (means.size() < 2) return 0;
  return (*means.rbegin() - *means.begin()) / std::max(std::abs(*means.begin()), std::abs(*means.rbegin()));
}

bool SweepQuantity::has_values() const {
  return std::ranges::any_of(cells, [](const auto& cell) { return cell.has_value(); });
}

bool SweepQuantity::varies(const SweepDefinition& sweep) const {
  std::set<std::optional<double>> means;
  for (std::size_t cell = 0; cell < cells.size(); ++cell)
    if (sweep.is_valid(cell)) means.insert(cells[cell] ? std::optional{cells[cell]->mean} : std::nullopt);
  return means.size() > 1;
}

bool is_sweep_directory(const std::filesystem::path& directory) {
  std::error_code error;
  return std::filesystem::exists(directory / "sweep.json", error) &&
         !std::filesystem::exists(directory / "result.json", error);
}

SweepEstimates read_estimates(const std::filesystem::path& directory) {
  const std::filesystem::path manifest = directory / "sweep.json";
  SweepEstimates estimates{read_definition(read_json(manifest), manifest.string())};
  const SweepDefinition& sweep = estimates.sweep;
  RunStore store{sweep};
  SweepDirectory::visit_runs(directory, sweep, [&](const RunRecord& record) {
    store.add(record);
    return true;
  });
  if (sweep.boundary) {
    estimates.means.push_back(failing_seeds(directory, store));
    return estimates;
  }
  if (store.size() < sweep.runs()) refuse_incomplete(directory, store);
  const SweepSummary summary = summarize_sweep(store);
  std::vector<std::size_t> metrics = select_figures(sweep, summary).rows;
  for (std::size_t i = 0; i < sweep.metrics.size(); ++i)
    if (sweep.metrics[i].use == SweepUse::shown && !is_after_start_up(sweep.metrics[i])) metrics.push_back(i);
  for (const std::size_t metric : metrics) {
    const auto add = [&](std::size_t index, const char* label) {
      estimates.means.emplace_back(quantity_of(sweep, summary, index, false)).metric.name += label;
      estimates.differences.emplace_back(quantity_of(sweep, summary, index, true)).metric.name += label;
    };
    const std::optional<std::size_t> after = metric_after_start_up(sweep, summary, metric);
    if (after) add(*after, "");
    add(metric, after ? kIncludingStartUp : "");
    if (estimates.means.back().is_failure_share() && summary.failures.size() == 1)
      estimates.means.back().metric.expression = summary.failures.begin()->first;
  }
  for (SweepAxis& axis : estimates.sweep.axes) place_at_means(axis);
  return estimates;
}

}  // namespace kafkasim::sim
