#include "sim/experiments/sweep/sweep_text.hpp"

#include <algorithm>
#include <cmath>
#include <map>

#include <fmt/format.h>

#include "sim/common/text/message.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/experiments/sweep/start_up_metrics.hpp"
#include "sim/experiments/sweep/sweep_rows.hpp"
#include "sim/experiments/sweep/text_table.hpp"
#include "sim/present/terminal/command_text.hpp"
#include "sim/present/terminal/style.hpp"
#include "sim/present/terminal/table_layout.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMaxListedItems = 10;
constexpr std::size_t kMaxCellColumns = 12;  // with more cells, each figure gets a table in which they are rows

// Names the cells by the axis values that they share, if no other cell has those values. Otherwise it lists them.
std::string cell_set_text(const SweepDefinition& sweep, const std::vector<std::size_t>& cells) {
  if (cells.size() == 1) return sweep.cell_text(cells.front());
  const std::vector<std::size_t> first = sweep.coordinates(cells.front());
  std::vector<std::string> shared;
  std::size_t matching = sweep.cells();
  for (std::size_t axis = 0; axis < first.size(); ++axis) {
    const auto differs = [&](std::size_t cell) { return sweep.coordinates(cell)[axis] != first[axis]; };
    if (sweep.axes[axis].values.size() == 1 || std::ranges::any_of(cells, differs)) continue;
    shared.push_back(sweep.assignments(cells.front())[axis].text());
    matching /= sweep.axes[axis].values.size();
  }
  if (matching == cells.size()) return "the " + counted(cells.size(), "cell") + " with " + joined(shared, ", ");
  std::vector<std::string> list;
  for (std::size_t i = 0; i < std::min(cells.size(), kMaxListedItems); ++i) list.push_back(sweep.cell_text(cells[i]));
  if (cells.size() > kMaxListedItems) list.push_back(fmt::format("and {} more", cells.size() - kMaxListedItems));
  return counted(cells.size(), "cell") + " (" + joined(list, "; ") + ")";
}

std::string margin_text(const SweepMetric& metric, const SampleSummary& sample) {
  if (sample.interval) return "± " + metric_value_text(metric, sample.interval->high - sample.mean);
  return sample.count > 1 && sample.min == sample.max ? "constant" : "";
}

TextRow metric_row(const SweepDefinition& sweep, const CellSummary& cell, std::size_t index) {
  const SweepMetric& metric = sweep.metrics[index];
  const auto& [values, differences, above, below] = cell.metrics[index];
  TextRow row = axis_labels(sweep, cell.cell);
  row.push_back(values.count > 0 ? metric_value_text(metric, values.mean) : "none");
  row.push_back(margin_text(metric, values));
  for (const double value : {values.min, values.max})
    row.push_back(values.interval || values.min < values.max ? metric_value_text(metric, value) : "");
  if (differences.count > 0) {
    row.push_back((differences.mean > 0 ? "+" : "") + metric_value_text(metric, differences.mean));
    row.push_back(margin_text(metric, differences));
    row.push_back(fmt::format("{}/{}/{}", above, differences.count - above - below, below));
  }
  row.resize(sweep.axes.size() + 7);
  std::string note;
  if (cell.saturated_runs > 0) note = "saturated";
  if (cell.saturated_runs > 0 && cell.saturated_runs < sweep.seeds())
    note += " in " + counted(cell.saturated_runs, "run");
  if (values.count > 0 && values.count < sweep.seeds())
    note += (note.empty() ? "no value in " : ", no value in ") + counted(sweep.seeds() - values.count, "run");
  row.push_back(note);
  return row;
}

std::string metric_text(const SweepDefinition& sweep, const SweepSummary& summary, std::size_t index,
                        const Style& style, bool& shows_difference) {
  const SweepMetric& metric = sweep.metrics[index];
  const std::string unit = metric.figure == Figure::none ? printable_line(metric.unit) : "";
  const std::string heading = "\n  " + style(Colour::bold, printable_line(metric_label(sweep, metric))) +
                              (metric_after_start_up(sweep, summary, index) ? kIncludingStartUp : "");
  const SampleSummary& first = summary.cells.front().metrics[index].values;
  const auto everywhere = [&](const auto& condition) {
    return std::ranges::all_of(summary.cells,
                               [&](const CellSummary& cell) { return condition(cell.metrics[index].values); });
  };
  if (everywhere([](const SampleSummary& values) { return values.count == 0; }))
    return heading + ": no value in any run\n";
  if (everywhere([&](const SampleSummary& values) {
        return values.count == sweep.seeds() && values.min == first.min && values.max == first.min;
      }))
    return heading + ": " + metric_value_text(metric, first.min) + (unit.empty() ? "" : " " + unit) + " in every run\n";
  std::vector<TextRow> rows{axis_headings(sweep)};
  for (const char* name : {"mean", "95 % CI", "min", "max", "difference", "95 % CI", "+/=/-", ""})
    rows.front().push_back(name);
  for (const CellSummary& cell : summary.cells) {
    rows.push_back(metric_row(sweep, cell, index));
    shows_difference = shows_difference || cell.metrics[index].differences.count > 0;
  }
  return heading + (unit.empty() ? "" : " in " + unit) + "\n" + aligned_table(std::move(rows), sweep.axes.size());
}

std::string failure_table(const SweepDefinition& sweep, const SweepSummary& summary, std::size_t metric) {
  std::vector<TextRow> rows{axis_headings(sweep)};
  rows.front().insert(rows.front().end(), {"failed runs", "probability of failure (95 % CI)"});
  for (const CellSummary& cell : summary.cells) {
    const SampleSummary& runs = cell.metrics[metric].values;
    if (runs.count == 0) continue;
    // The bounds are rounded outwards, so that they never claim more than the runs show.
    const double scale = runs.count < 1000 ? 10 : 10'000;
    const std::string low = rounded_text(std::floor(runs.interval->low * scale) / scale) + " %";
    const std::string high = rounded_text(std::ceil(runs.interval->high * scale) / scale) + " %";
    rows.push_back(axis_labels(sweep, cell.cell));
    rows.back().push_back(grouped(std::llround(runs.mean * static_cast<double>(runs.count) / 100)) + " of " +
                          grouped(static_cast<std::int64_t>(runs.count)));
    rows.back().push_back(runs.max == 0 ? "below " + high : runs.min > 0 ? "above " + low : low + " to " + high);
  }
  return rows.size() > 1 ? aligned_table(std::move(rows), sweep.axes.size()) : "";
}

std::string expectations_text(const SweepDefinition& sweep, const SweepSummary& summary, std::size_t metric,
                              const Style& style) {
  const std::string table = failure_table(sweep, summary, metric);
  if (table.empty()) return "";
  std::string text = "\n  " + style(Colour::bold, "expectations") + "\n" + table;
  for (const auto& [expectation, runs] : summary.failures)
    text += fmt::format("    {} in {}: {}\n", style(Colour::red, "FAIL"), counted(runs, "run"),
                        printable_line(expectation));
  return text;
}

std::string explanation_text(const SweepDefinition& sweep, const SweepSummary& summary, bool shows_intervals,
                             bool shows_difference) {
  std::string text = !shows_intervals ? "--all prints each row with its confidence interval and its differences."
                     : sweep.seeds() == 1
                         ? "One seed gives no confidence interval (CI) of a mean."
                         : "Each mean is over the runs of a cell, also for a percentile. A confidence interval (CI) "
                           "covers the variation between seeds, not the error of the simulator's estimated service "
                           "times. About 1 in 20 intervals misses the true value.";
  std::vector<std::string> baseline;
  for (const auto& [axis, value] : sweep.baseline)
    baseline.push_back(sweep.axes[axis].name + "=" + sweep.axes[axis].values[value].text);
  if (shows_difference)
    text += " A difference is from the run with " + joined(baseline) +
            " and the same seed. +/=/- counts the seeds with a higher, equal and lower value.";
  if (std::ranges::any_of(summary.cells, [](const CellSummary& cell) { return cell.saturated_runs > 0; }))
    text +=
        " In a saturated run, a producer was blocked or stopped and did not send all its records. The latency "
        "does not include those records.";
  return text;
}

}  // namespace

std::string command_lines(const std::string& command, const Terminal& terminal) {
  std::string text;
  for (const std::string& row : command_rows({command}, static_cast<std::size_t>(terminal.columns) - 4))
    text += "    " + row + "\n";
  return text;
}

std::string plan_text(const SweepDefinition& sweep, const Terminal& terminal) {
  std::string size = fmt::format("{} ({}..{})", counted(sweep.seeds(), "seed"), sweep.first_seed, sweep.last_seed);
  if (sweep.boundary)
    size = "Boundary search with " + size;
  else
    size = counted(sweep.cells() - sweep.invalid_cells.size(), "cell") + " x " + size + " = " +
           counted(sweep.runs(), "run");
  std::string text = Style{terminal.out_colours}(Colour::bold, printable_line(sweep.title)) + "\n  " + size + "\n";
  for (const SweepAxis& axis : sweep.axes) {
    const std::size_t listed = axis.values.size() > kMaxListedItems ? 3 : kMaxListedItems;
    std::string values;
    for (std::size_t i = 0; i < axis.values.size(); ++i)
      if (i < listed || i + 1 == axis.values.size())
        values += (i == 0 ? "" : i > listed ? ", ..., " : ", ") + axis.values[i].text;
    text += indented_paragraph(axis.name + ": " + values, terminal.columns);
  }
  return text;
}

std::string invalid_cells_text(const SweepDefinition& sweep, const Terminal& terminal) {
  std::vector<std::string> reasons;  // in the order of their first cells
  std::map<std::string, std::vector<std::size_t>> cells;
  for (const auto& [cell, reason] : sweep.invalid_cells) {
    if (!cells.contains(reason)) reasons.push_back(reason);
    cells[reason].push_back(cell);
  }
  std::string text;
  std::size_t unlisted = 0;
  for (std::size_t i = 0; i < reasons.size(); ++i)
    if (i < kMaxListedItems)
      text += indented_paragraph("Left out " + cell_set_text(sweep, cells[reasons[i]]) + ": " + reasons[i],
                                 terminal.columns);
    else
      unlisted += cells[reasons[i]].size();
  if (unlisted > 0) text += "  Left out " + counted(unlisted, "more invalid cell") + ".\n";
  return text;
}

std::string statistics_text(const SweepDefinition& sweep, const SweepSummary& summary, const std::string& scenario,
                            bool all_rows, const Terminal& terminal) {
  const Style style{terminal.out_colours};
  std::string text, expectations;
  bool shows_difference = false, shows_start_up = false;
  for (std::size_t i = 0; i < sweep.metrics.size(); ++i) {
    const SweepMetric& metric = sweep.metrics[i];
    if (metric.name == kFailedMetric) expectations = expectations_text(sweep, summary, i, style);
    if (is_after_start_up(metric) || !has_own_table(metric)) continue;
    const std::optional<std::size_t> after = metric_after_start_up(sweep, summary, i);
    shows_start_up = shows_start_up || after;
    if (after) text += metric_text(sweep, summary, *after, style, shows_difference);
    text += metric_text(sweep, summary, i, style, shows_difference);
  }
  bool shows_intervals = !text.empty();
  FigureSelection figures = select_figures(sweep, summary, all_rows);
  const bool are_hidden_harms = !figures.rows.empty() && summary.summary_rows.empty();
  if (are_hidden_harms) text += "\n  " + style(Colour::yellow, "These harms differ too, and `show` lacks them:") + "\n";
  if (all_rows || summary.cells.size() > kMaxCellColumns) {
    for (const std::size_t row : figures.rows) text += metric_text(sweep, summary, row, style, shows_difference);
    shows_intervals = true;
  } else if (!figures.rows.empty()) {
    text += (are_hidden_harms ? "" : "\n") +
            layout_text(table_of_means(sweep, summary, figures.rows, false),
                        {terminal.out_colours, static_cast<std::size_t>(terminal.columns)});
  }
  if (summary.has_start_up && !summary.summary_rows.empty()) {
    shows_start_up = true;
    figures.notes.push_back(Message{"summary.note.after-start-up"}.sentence());
  }
  for (std::size_t i = 0; i < figures.notes.size(); ++i)
    text += (i == 0 ? "\n" : "") + indented_paragraph(figures.notes[i], terminal.columns);
  text += expectations + "\n" +
          indented_paragraph(explanation_text(sweep, summary, shows_intervals, shows_difference), terminal.columns);
  if (shows_start_up && summary.warm_start_helps)
    text += indented_paragraph(say("summary.warm-start"), terminal.columns);
  if (const auto failed = summary.statuses.find(RunStatus::failed); failed != summary.statuses.end()) {
    const std::string run = scenario + sweep.run_options(failed->second.first.cell, failed->second.first.seed);
    text += "\n  Repeat, explain or reduce the first failed run:\n";
    for (const char* command : {"kafkasim run ", "kafkasim why ", "kafkasim shrink "})
      text += command_lines(command + run, terminal);
  }
  return text;
}

std::string run_diagnostics_text(const SweepDefinition& sweep, const SweepSummary& summary,
                                 const std::string& scenario) {
  std::string text;
  for (const auto& [key, runs] : summary.warnings)
    text += fmt::format("kafkasim: warning in {}: {}\n  replay: kafkasim run {}{}\n", counted(runs.count, "run"),
                        printable_line(runs.first.warnings.at(key)), scenario,
                        sweep.run_options(runs.first.cell, runs.first.seed));
  for (const auto& [status, runs] : summary.statuses)
    if (status == RunStatus::stalled || status == RunStatus::broken)
      text += fmt::format("{}{}: {}\n  replay: kafkasim run {}{}\n",
                          status == RunStatus::broken ? "kafkasim: internal error in " : "kafkasim: error in ",
                          counted(runs.count, "run"), printable(runs.first.error), scenario,
                          sweep.run_options(runs.first.cell, runs.first.seed));
  return text;
}

}  // namespace kafkasim::sim
