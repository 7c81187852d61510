// The commands `sweep` and `merge`.
#include <algorithm>
#include <bit>
#include <chrono>
#include <ostream>

#include <fmt/format.h>

#include "sim/cli/command_line.hpp"
#include "sim/cli/output/table_output.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/parallel.hpp"
#include "sim/common/util/run_limits.hpp"
#include "sim/course/lessons/installed_files.hpp"
#include "sim/experiments/sweep/boundary_report.hpp"
#include "sim/experiments/sweep/boundary_search.hpp"
#include "sim/experiments/sweep/shard.hpp"
#include "sim/experiments/sweep/sweep_directory.hpp"
#include "sim/experiments/sweep/sweep_rows.hpp"
#include "sim/experiments/sweep/sweep_runs.hpp"
#include "sim/experiments/sweep/sweep_text.hpp"
#include "sim/experiments/sweep/text_table.hpp"
#include "sim/scenario/change/shell_text.hpp"

namespace kafkasim::sim {
namespace {

TableOutput table_output(const SweepOutput& output) {
  return {output.table, output.csv ? "--csv" : output.json ? "--json" : nullptr};
}

// Completes the directory, if there is one, prints the results and returns the exit status.
int report_sweep(const RunStore& store, SweepDirectory* directory, const SweepOutput& output,
                 const std::string& scenario, const Terminal& terminal) {
  const SweepDefinition& sweep = store.sweep();
  const SweepSummary summary = sweep.boundary ? summarize_boundary(store) : summarize_sweep(store);
  if (directory != nullptr) directory->finish(summary);
  const TableOutput table = table_output(output);
  if (table.is_requested()) table.write(exported_sweep_table(sweep, summary, output.all, table.is_csv()), terminal.out);
  if (output.csv) {
    write_runs_csv(terminal.out, store);
  } else if (output.json) {
    write_runs_ndjson(terminal.out, store);
  } else if (!table.is_printed()) {
    terminal.out << plan_text(sweep, terminal)
                 << (sweep.boundary ? boundary_text(store, scenario, terminal)
                                    : statistics_text(sweep, summary, scenario, output.all, terminal));
    if (directory != nullptr)
      terminal.out << "\n  The results are in " << printable_line(output.directory) << ". To draw them:\n"
                   << command_lines("kafkasim plot " + shell_path(output.directory), terminal);
  }
  terminal.err << run_diagnostics_text(sweep, summary, scenario);
  return summary.exit_status();
}

[[noreturn]] void refuse_other_build(const std::string& directory) {
  throw OutputError{directory + ": has runs that another build of kafkasim made, because the same run has another " +
                    "result now; choose another directory for --out"};
}

// Two builds can have the same version and still simulate differently, so one stored run is repeated.
void require_same_build(const SweepGrid& grid, const std::string& directory) {
  SweepDirectory::visit_runs(directory, grid.definition, [&](const RunRecord& stored) {
    if (stored.fingerprint.empty()) return true;
    if (!same_outcome(simulate_run(*grid.scenarios[stored.cell], stored.seed), stored)) refuse_other_build(directory);
    return false;
  });
}

int dry_run(const SweepGrid& grid, const SweepOptions& options, const ShardId& shard, std::size_t jobs,
            const Terminal& terminal) {
  const SweepDefinition& sweep = grid.definition;
  std::vector<bool> stored(sweep.run_numbers());
  if (const std::string& directory = options.output.directory; !directory.empty()) {
    SweepDirectory::check(directory, sweep, grid.inputs);
    SweepDirectory::visit_runs(directory, sweep, [&](const RunRecord& record) {
      stored[sweep.run_number(record.cell, record.seed)] = true;
      return true;
    });
  }
  std::vector<std::size_t> cells;
  for (std::size_t cell = 0; cell < sweep.cells(); ++cell)
    if (sweep.is_valid(cell)) cells.push_back(cell);
  const std::size_t tasks = open_tasks(
                                sweep, [&](std::size_t task) { return shard.contains(sweep, task); },
                                [&](std::size_t run) -> bool { return stored[run]; })
                                .size();
  // A search with one edge bisects one of its first steps.
  const std::size_t runs_per_search = std::min<std::size_t>(
      sweep.cells_per_task(), kBoundarySteps + std::bit_width(sweep.cells_per_task() / (kBoundarySteps - 1)));
  const std::size_t missing = tasks * runs_per_search;
  terminal.out << plan_text(sweep, terminal) << (sweep.boundary ? "  about " : "  ") << counted(missing, "run")
               << (sweep.boundary ? " in total\n" : " to do\n") << std::flush;
  if (missing == 0) return exit_code::holds;
  const std::size_t cell = cells[cells.size() / 2], threads = std::min({jobs, tasks, all_cores()});
  const auto start = std::chrono::steady_clock::now();
  simulate_run(*grid.scenarios[cell], sweep.first_seed);
  const auto time = std::chrono::duration_cast<Duration>(std::chrono::steady_clock::now() - start);
  terminal.out << indented_paragraph(
      fmt::format("One run of {} took {}. At that speed the sweep takes {} on {}.", sweep.cell_text(cell),
                  short_duration(time),
                  short_duration(time * static_cast<std::int64_t>((missing + threads - 1) / threads)),
                  counted(threads, "thread")),
      terminal.columns);
  return exit_code::holds;
}

int run_grid(const SweepGrid& grid, const SweepOutput& output, const std::string& scenario, std::size_t jobs,
             const Terminal& terminal) {
  std::optional<SweepDirectory> directory;
  std::optional<RunStore> temporary;
  if (!output.directory.empty()) {
    directory.emplace(output.directory, grid.definition, grid.inputs);
    require_same_build(grid, output.directory);
  }
  RunStore& store = directory ? directory->begin() : temporary.emplace(grid.definition);
  const auto stored_runs = [&] {
    if (grid.definition.boundary) return output.directory + " has " + counted(store.size(), "run");
    return output.directory + " has " + grouped(static_cast<std::int64_t>(store.size())) + " of " +
           counted(grid.definition.runs(), "run");
  };
  if (store.size() > 0) terminal.err << "kafkasim: resuming: " << printable_line(stored_runs()) << "\n";
  try {
    simulate_missing_runs(grid, [](std::size_t) { return true; }, jobs, store, terminal);
  } catch (const RunStopped& stopped) {
    throw RunStopped{stopped.reason(), stopped.what() + std::string{*stopped.what() == '\0' ? "" : "\n  "} +
                                           (directory ? stored_runs() + "; repeat the command to resume"
                                                      : "no runs were saved; with --out DIR a sweep can resume")};
  }
  return report_sweep(store, directory ? &*directory : nullptr, output, scenario, terminal);
}

// A condition that a variant lacks replaces the list `expect`, so that the suggested commands test it too.
void add_expectation(const std::string& selection, const std::vector<ScenarioPtr>& variants, SweepRequest& request) {
  if (!selection.empty()) request.expectation = boundary_expectation(selection, variants);
  const auto has_expectation = [&](const ScenarioPtr& variant) {
    return std::ranges::any_of(
        variant->expect, [&](const ExpectLine& line) { return selection.empty() || line.text == request.expectation; });
  };
  if (std::ranges::all_of(variants, has_expectation)) return;
  if (selection.empty())
    throw OutputError{"--boundary needs an expectation; add one to 'expect', or give it with --of"};
  request.changes.push_back(Change::of_scenario("expect", "[" + json_string(request.expectation) + "]"));
}

}  // namespace

int sweep_command(const SweepOptions& options, const Terminal& terminal) {
  const ShardId shard = options.shard ? read_shard_id(*options.shard) : ShardId{};
  SweepRequest request{scenario_file(options.file),
                       options.overrides.changes,
                       options.variants,
                       options.vary,
                       options.baseline,
                       options.seeds,
                       options.boundary,
                       options.precision};
  std::vector<SweepSource> sources = load_sweep_sources({request}, terminal);
  if (sources.empty()) return exit_code::usage;
  SweepSource& source = sources.front();
  keep_variants(source.variants, request.variants);
  if (request.boundary) add_expectation(options.expectation, source.variants, request);
  const std::optional<SweepGrid> grid = load_grid(request, source.text, source.variants, terminal);
  if (!grid) return exit_code::usage;
  table_output(options.output);  // it fails before the first run
  const SweepDefinition& sweep = grid->definition;
  terminal.err << invalid_cells_text(sweep, terminal);
  const std::size_t jobs = options.jobs == 0 ? all_cores() : options.jobs;
  const std::string scenario = shell_path(short_name(request.file)) + set_options(request.changes);
  if (options.dry_run) return dry_run(*grid, options, shard, jobs, terminal);
  if (!options.shard) return run_grid(*grid, options.output, scenario, jobs, terminal);
  RunStore store{sweep};
  simulate_missing_runs(*grid, [&](std::size_t task) { return shard.contains(sweep, task); }, jobs, store, terminal);
  write_shard(terminal.out, shard, grid->inputs, store);
  return exit_code::holds;  // a job scheduler would repeat a shard with any other status
}

int merge_command(const std::vector<std::string>& files, const SweepOutput& output, const Terminal& terminal) {
  const MergedShards shards{files};
  const SweepDefinition& sweep = shards.store().sweep();
  if (table_output(output).is_requested() && sweep.boundary)
    throw OutputError{"--table: a boundary search has no such table; --out DIR writes boundary.csv"};
  terminal.err << invalid_cells_text(sweep, terminal);
  const std::filesystem::path copy{sweep.file};
  if (output.directory.empty())
    return report_sweep(shards.store(), nullptr, output,
                        shell_path(copy.filename().string()) + set_options(sweep.changes), terminal);
  SweepDirectory directory{output.directory, sweep, shards.inputs()};
  SweepDirectory::visit_runs(output.directory, sweep, [&](const RunRecord& stored) {
    const std::size_t run = sweep.run_number(stored.cell, stored.seed);
    if (shards.store().has(run) && !same_outcome(shards.store().get(run), stored)) refuse_other_build(output.directory);
    return true;
  });
  RunStore& store = directory.begin();
  shards.store().for_each([&](const RunRecord& record) { store.add(record); });
  return report_sweep(store, &directory, output,
                      shell_path((output.directory / copy).string()) + set_options(sweep.changes), terminal);
}

}  // namespace kafkasim::sim
