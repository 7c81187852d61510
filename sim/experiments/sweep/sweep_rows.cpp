#include "sim/experiments/sweep/sweep_rows.hpp"

#include <algorithm>
#include <cmath>

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/experiments/sweep/start_up_metrics.hpp"
#include "sim/experiments/sweep/text_table.hpp"
#include "sim/experiments/sweep/unit_number.hpp"
#include "sim/run/figures/figure_comparison.hpp"

namespace kafkasim::sim {
namespace {

// The range of the means of the cells. No figure is negative.
struct MeanRange {
  double low = -1, high = -1;  // -1 if no cell has a value
  double margin = 0;           // the widest half of a confidence interval
  bool lacks_cell = false;

  void add(const SweepSummary& summary, std::size_t metric) {
    for (const CellSummary& cell : summary.cells) {
      const SampleSummary& values = cell.metrics[metric].values;
      lacks_cell = lacks_cell || values.count == 0;
      if (values.count == 0) continue;
      low = low < 0 ? values.mean : std::min(low, values.mean);
      high = std::max(high, values.mean);
      if (values.interval) margin = std::max(margin, values.interval->high - values.mean);
    }
  }
};

bool differs_between_cells(const FigureRow& row, const MeanRange& range) {
  const double difference = range.high - range.low;
  // Small waits and a small lag do not count. A run without a settle phase always ends with some records in flight.
  const SymptomKind kind = row.figure == Figure::indeterminate ? SymptomKind::lag : row.why.value_or(SymptomKind::lost);
  if (kind != SymptomKind::latency &&
      !is_clearly_worse(kind, row.is_time(), 0, std::llround(std::ceil(difference * (row.is_time() ? 1e6 : 1)))))
    return false;
  // A few seeds give wide intervals, so these cannot hide a harm or a large difference.
  return difference > range.high / 20 &&
         (row.harm < Harm::wait || difference > range.margin || difference > range.high / 4);
}

// The values decide, because a line of `show` has many ways to name a harm.
bool is_covered_by_show(const SweepDefinition& sweep, const SweepSummary& summary, std::size_t harm) {
  for (std::size_t i = 0; i < sweep.metrics.size(); ++i) {
    bool is_equal = has_own_table(sweep.metrics[i]);
    for (const CellSummary& cell : summary.cells)
      is_equal = is_equal && cell.metrics[i].values.mean == cell.metrics[harm].values.mean;
    if (is_equal) return true;
  }
  return false;
}

std::string client_text(const SweepMetric& metric) {
  return metric.role == ClientRole::group_producers ? say("summary.client.group-producers", {{"name", metric.client}})
                                                    : metric.client;
}

std::string cell_heading(const SweepDefinition& sweep, std::size_t cell) {
  const TextRow settings = setting_texts(sweep, cell);
  std::vector<std::string> parts;
  for (std::size_t i = 0; i < settings.size(); ++i)
    if (sweep.axes[i].values.size() > 1) parts.push_back(printable_line(settings[i]));
  std::erase(parts, "");
  return joined(parts, ", ");
}

class FigureSelector {
 public:
  FigureSelector(const SweepDefinition& sweep, const SweepSummary& summary, bool all_rows, bool with_waits)
      : sweep_{sweep}, summary_{summary}, all_{all_rows}, with_waits_{with_waits} {}

  FigureSelection select() {
    for (const FigureRow& row : figure_rows()) add_figure(row);
    if (!zeros_.empty()) selection_.notes.push_back("0 in every run: " + joined(zeros_, "; ") + ".");
    if (!similar_.empty()) selection_.notes.push_back("Similar in all cells: " + joined(similar_, "; ") + ".");
    if (!folded_.empty())
      selection_.notes.push_back("Only the client with the highest mean: " + joined(folded_, "; ") + ".");
    return std::move(selection_);
  }

 private:
  bool is_selected(const FigureRow& row, std::size_t metric, const MeanRange& range) const {
    const bool differs = differs_between_cells(row, range);
    if (sweep_.metrics[metric].use == SweepUse::harm) return differs && !is_covered_by_show(sweep_, summary_, metric);
    if (all_ || summary_.cells.size() == 1) return true;
    return differs || (range.high > 0 && (range.lacks_cell || row.harm < Harm::wait));
  }

  void add_figure(const FigureRow& row) {
    std::vector<std::size_t>& rows = selection_.rows;
    const std::size_t first = rows.size();
    std::size_t worst = 0;
    double highest = -1;
    MeanRange others;
    const SweepMetric* other = nullptr;
    for (std::size_t i = 0; i < sweep_.metrics.size(); ++i) {
      const SweepMetric& metric = sweep_.metrics[i];
      if (metric.figure != row.figure || metric.use == SweepUse::shown) continue;
      MeanRange range;
      range.add(summary_, i);
      // The summary also has each wait that its findings show to be a problem. A sweep has no findings.
      const bool may_be_problem = with_waits_ && row.is_time() && row.is_problem() && range.high > 0;
      if (metric.can_be_summary_row() && !summary_.summary_rows.contains(metric.name) && !may_be_problem) continue;
      if (is_selected(row, i, range)) {
        rows.push_back(i);
        if (range.high > highest) worst = i;
        highest = std::max(highest, range.high);
      } else if (metric.can_be_summary_row()) {
        others.add(summary_, i);
        other = &metric;
      }
    }
    std::string label{row.label};
    if (!all_ && rows.size() - first > kMaxSeparateClients) {
      rows.resize(first);
      rows.push_back(worst);
      folded_.push_back(label);
    }
    if (other == nullptr || others.high < 0) return;
    if (rows.size() > first) label += " (other clients)";
    if (others.high == 0) return zeros_.push_back(label);
    const std::string low = metric_value_text(*other, others.low), high = metric_value_text(*other, others.high);
    const bool is_close = others.high - others.low <= others.high / 20;
    similar_.push_back(label + " " + (low == high ? "" : is_close ? "~" : low + " to ") + high);
  }

  const SweepDefinition& sweep_;
  const SweepSummary& summary_;
  bool all_, with_waits_;
  FigureSelection selection_;
  std::vector<std::string> zeros_, similar_, folded_;  // labels
};

}  // namespace

FigureSelection select_figures(const SweepDefinition& sweep, const SweepSummary& summary, bool all_rows) {
  return FigureSelector{sweep, summary, all_rows, all_rows}.select();
}

bool has_own_table(const SweepMetric& metric) {
  if (metric.name == kThroughputMetric || metric.name == kNotTakenMetric || metric.name == kFailedMetric) return false;
  return metric.use == SweepUse::shown;
}

std::string metric_label(const SweepDefinition& sweep, const SweepMetric& metric) {
  if (metric.figure == Figure::none) return metric.name;
  const FigureRow& row = row_of(metric.figure);
  for (const SweepMetric& other : sweep.metrics)
    if (row.has_role(other.role) && other.figure != Figure::none && other.client != metric.client)
      return std::string{row.label} + " (" + client_text(metric) + ")";
  return std::string{row.label};
}

std::string metric_value_text(const SweepMetric& metric, double value) {
  if (value == kNotRecoveredMillis) return kNotRecoveredText;
  if (metric.figure == Figure::none) return rounded_text(value);
  if (row_of(metric.figure).is_time()) return amount_text(metric.figure, std::llround(value * 1e6));
  // The mean of a rare harm must not look like 0.
  const double size = std::abs(value), scale = size >= 100 ? 1 : size >= 0.1 ? 10 : 1e6;
  return rounded_text(std::round(value * scale) / scale) + (metric.unit.empty() ? "" : " " + metric.unit);
}

PrintedTable table_of_means(const SweepDefinition& sweep, const SweepSummary& summary,
                            const std::vector<std::size_t>& metrics, bool plain) {
  PrintedTable table{sweep.seeds() == 1 ? say("summary.measurements") : "Mean of " + counted(sweep.seeds(), "seed"),
                     {}};
  std::vector<std::string> saturated;
  for (const CellSummary& cell : summary.cells) {
    table.columns.push_back(cell_heading(sweep, cell.cell));
    if (cell.saturated_runs > 0) saturated.push_back(summary.cells.size() > 1 ? table.columns.back() : "yes");
  }
  if (!saturated.empty()) table.notes.push_back("saturated: " + joined(saturated, "; "));
  for (const std::size_t index : metrics) {
    const SweepMetric& metric = sweep.metrics[index];
    const FigureRow& row = row_of(metric.figure == Figure::none ? Figure::shown : metric.figure);
    const bool is_figure = metric.figure != Figure::none;
    TableLine line{row.section, row.kind, printable_line(metric_label(sweep, metric)), {}};
    if (plain && is_figure) line.label = row.label;
    if (metric.name == kFailedMetric) line.label = "runs with a failed expectation";
    line.client = client_text(metric);
    line.metric = metric.expression.empty() ? metric.name : metric.expression;
    line.unit = metric.unit;
    std::size_t missing = 0;
    for (const CellSummary& cell : summary.cells) {
      const SampleSummary& values = cell.metrics[index].values;
      if (values.count > 0) missing += sweep.seeds() - values.count;
      const bool has_unit = !is_figure && !metric.unit.empty() && values.mean != kNotRecoveredMillis;
      const std::string unit = has_unit ? " " + printable_line(metric.unit) : "";
      line.cells.push_back(values.count == 0 ? (plain ? "" : "-")
                           : plain           ? measure_text(values.mean)
                                             : metric_value_text(metric, values.mean) + unit);
    }
    if (missing > 0) line.notes.push_back("no value in " + counted(missing, "run"));
    table.lines.push_back(std::move(line));
  }
  return table;
}

PrintedTable exported_sweep_table(const SweepDefinition& sweep, const SweepSummary& summary, bool all_rows,
                                  bool plain) {
  std::vector<std::size_t> metrics;
  for (std::size_t i = 0; i < sweep.metrics.size(); ++i) {
    const SweepMetric& metric = sweep.metrics[i];
    MeanRange range;
    if (metric.name == kFailedMetric) range.add(summary, i);
    if (range.high >= 0) metrics.push_back(i);
    if (!has_own_table(metric) || is_after_start_up(metric)) continue;
    if (const auto after = metric_after_start_up(sweep, summary, i)) metrics.push_back(*after);
    metrics.push_back(i);
  }
  const FigureSelection figures = FigureSelector{sweep, summary, all_rows || plain, all_rows}.select();
  for (const std::size_t row : figures.rows) metrics.push_back(row);
  PrintedTable table = table_of_means(sweep, summary, metrics, plain);
  for (const std::string& note : figures.notes) table.notes.push_back(note);
  return table;
}

}  // namespace kafkasim::sim
