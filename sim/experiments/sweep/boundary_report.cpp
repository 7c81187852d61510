#include "sim/experiments/sweep/boundary_report.hpp"

#include <algorithm>
#include <ostream>

#include <fmt/format.h>

#include "sim/common/text/csv.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/experiments/sweep/boundary_search.hpp"
#include "sim/experiments/sweep/sweep_text.hpp"
#include "sim/experiments/sweep/text_table.hpp"
#include "sim/experiments/sweep/unit_number.hpp"

namespace kafkasim::sim {
namespace {

// Consecutive cells in which one seed has the same outcome.
struct OutcomeRange {
  std::size_t first = 0, last = 0;
  bool fails = false;
};

// The place where the outcome of one seed changes.
struct BoundaryEdge {
  std::size_t holding_cell = 0, failing_cell = 0;
  std::uint64_t seed = 0;
};

std::vector<OutcomeRange> outcome_ranges(const RunStore& store, std::size_t first_cell, std::uint64_t seed,
                                         const std::function<void(RunRecord)>& visit = nullptr) {
  const SweepDefinition& sweep = store.sweep();
  const auto stored_outcome = [&](std::size_t cell) {
    const std::size_t run = sweep.run_number(cell, seed);
    if (!store.has(run)) throw OutputError{"the run with" + sweep.run_options(cell, seed) + " is missing"};
    const RunRecord record = store.get(run);
    if (visit) visit(record);
    return fails_boundary(record, sweep);
  };
  std::vector<OutcomeRange> ranges;
  for (const auto& [cell, fails] : search_boundary(sweep, first_cell, stored_outcome)) {
    if (ranges.empty() || ranges.back().fails != fails) ranges.push_back({cell, cell, fails});
    ranges.back().last = cell;
  }
  return ranges;
}

const SweepValue& searched_value(const SweepDefinition& sweep, std::size_t cell) {
  return sweep.axes.back().values[cell % sweep.cells_per_task()];
}

// Adds a row for each range of values in which none, fewer than half, at least half or all of the seeds fail.
void add_band_rows(const SweepDefinition& sweep, std::size_t first_cell, const std::vector<std::size_t>& failures,
                   std::vector<TextRow>& rows) {
  const std::vector<std::size_t> cells = searched_cells(sweep, first_cell);
  const auto seeds_at = [&](std::size_t position) { return failures[cells[position] - first_cell]; };
  const auto level = [&](std::size_t position) {
    const std::size_t seeds = seeds_at(position);
    return seeds == 0                  ? "holds"
           : seeds == sweep.seeds()    ? "fails"
           : 2 * seeds < sweep.seeds() ? "fails sometimes"
                                       : "fails often";
  };
  for (std::size_t first = 0, end = 0; first < cells.size(); first = end) {
    std::size_t fewest = sweep.seeds(), most = 0;
    for (; end < cells.size() && std::string_view{level(end)} == level(first); ++end) {
      fewest = std::min(fewest, seeds_at(end));
      most = std::max(most, seeds_at(end));
    }
    TextRow row = axis_labels(sweep, cells[first]);
    if (end - first > 1) row.back() += " to " + searched_value(sweep, cells[end - 1]).text;
    row.push_back(fmt::format("{}{} of {}", fewest, most > fewest ? " to " + std::to_string(most) : "", sweep.seeds()));
    row.push_back(level(first));
    rows.push_back(std::move(row));
  }
}

std::string edge_text(const RunStore& store, const BoundaryEdge& edge, const std::string& scenario,
                      const Terminal& terminal) {
  const SweepDefinition& sweep = store.sweep();
  const std::string failing = sweep.run_options(edge.failing_cell, edge.seed);
  const std::size_t number =
      failed_expectation_number(store.get(sweep.run_number(edge.failing_cell, edge.seed)), sweep);
  std::string text = fmt::format(
      "\n  At the lowest edge, seed {} holds with {} and fails with {}:\n"
      "{}{}",
      edge.seed, printable_line(searched_value(sweep, edge.holding_cell).text),
      printable_line(searched_value(sweep, edge.failing_cell).text),
      command_lines("kafkasim run " + scenario + sweep.run_options(edge.holding_cell, edge.seed), terminal),
      command_lines("kafkasim run " + scenario + failing, terminal));
  if (number > 0) text += command_lines(fmt::format("kafkasim why {} {}{}", scenario, number, failing), terminal);
  return text;
}

std::string first_steps_text(const SweepDefinition& sweep) {
  std::vector<std::string> values;
  for (std::size_t first = 0; first < sweep.cells() && values.empty(); first += sweep.cells_per_task())
    for (const auto& outcome : search_boundary(sweep, first, [](std::size_t) { return false; }))
      values.push_back(searched_value(sweep, outcome.first).text);
  return joined(values);
}

}  // namespace

SweepSummary summarize_boundary(const RunStore& store) {
  const SweepDefinition& sweep = store.sweep();
  SweepSummary summary;
  for (std::size_t run = 0; run < sweep.run_numbers(); run += sweep.cells_per_task())
    outcome_ranges(store, sweep.cell_of(run), sweep.seed_of(run), [&](RunRecord record) {
      if (!fails_boundary(record, sweep)) record.status = RunStatus::passed;
      if (RunsWithStatus& runs = summary.statuses[record.status]; runs.count++ == 0) runs.first = std::move(record);
    });
  return summary;
}

std::string boundary_text(const RunStore& store, const std::string& scenario, const Terminal& terminal) {
  const SweepDefinition& sweep = store.sweep();
  const std::size_t values = sweep.cells_per_task();
  std::vector<TextRow> rows{axis_headings(sweep)};
  rows.front().insert(rows.front().end(), {"failing seeds", "outcome"});
  std::optional<BoundaryEdge> lowest;
  for (std::size_t first = 0; first < sweep.cells(); first += values) {
    std::vector<std::size_t> failures(values);
    for (std::size_t i = 0; i < sweep.seeds(); ++i) {
      const std::vector<OutcomeRange> ranges = outcome_ranges(store, first, sweep.first_seed + i);
      for (const OutcomeRange& range : ranges)
        for (std::size_t cell = range.first; range.fails && cell <= range.last; ++cell) ++failures[cell - first];
      if (ranges.size() < 2) continue;
      BoundaryEdge edge{ranges[0].last, ranges[1].first, sweep.first_seed + i};
      if (ranges[0].fails) std::swap(edge.holding_cell, edge.failing_cell);
      if (!lowest || edge.failing_cell % values < lowest->failing_cell % values) lowest = edge;
    }
    add_band_rows(sweep, first, failures, rows);
  }
  return fmt::format("\n  {}\n{}\n{}{}", printable_line(sweep.boundary->empty() ? "all expectations" : *sweep.boundary),
                     aligned_table(std::move(rows), sweep.axes.size()),
                     indented_paragraph(std::string{lowest ? "" : "No seed changes its outcome in this range. "} +
                                            "Each search tried " + first_steps_text(sweep) +
                                            (lowest ? ", and bisected where the outcome changed." : ".") +
                                            " A narrow window with another outcome may lie between these values.",
                                        terminal.columns),
                     lowest ? edge_text(store, *lowest, scenario, terminal) : "");
}

void write_boundary_csv(std::ostream& out, const RunStore& store) {
  const SweepDefinition& sweep = store.sweep();
  const std::size_t other_axes = sweep.axes.size() - 1;
  out << axis_columns(sweep, other_axes) << "seed,from,to,unit,outcome\n";
  for (std::size_t run = 0; run < sweep.run_numbers(); run += sweep.cells_per_task())
    for (const OutcomeRange& range : outcome_ranges(store, sweep.cell_of(run), sweep.seed_of(run))) {
      out << axis_fields(sweep, range.first, other_axes) << sweep.seed_of(run) << ",";
      for (const std::size_t cell : {range.first, range.last})
        out << decimal_text(searched_value(sweep, cell).number.value_or(0)) << ",";
      out << csv_field(sweep.axes.back().unit) << (range.fails ? ",fails\n" : ",holds\n");
    }
}

}  // namespace kafkasim::sim
