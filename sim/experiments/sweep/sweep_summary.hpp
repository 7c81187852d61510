// The statistics of a complete sweep, and its two CSV files.
#pragma once

#include <cstddef>
#include <iosfwd>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "sim/experiments/sweep/run_store.hpp"
#include "sim/experiments/sweep/statistics.hpp"

namespace kafkasim::sim {

struct MetricSummary {
  SampleSummary values;
  SampleSummary differences;         // from the baseline's run with the same seed
  std::size_t above = 0, below = 0;  // the numbers of positive and negative differences
};

struct CellSummary {
  std::size_t cell = 0;
  std::size_t saturated_runs = 0;        // runs in which a producer could not send at its rate
  std::vector<MetricSummary> metrics{};  // in the order of the definition
};

struct RunsWithStatus {
  std::size_t count = 0;
  RunRecord first;
};

struct SweepSummary {
  std::vector<CellSummary> cells;  // the valid ones
  std::map<RunStatus, RunsWithStatus> statuses;
  std::map<std::string, std::size_t> failures;  // from an expectation to the number of runs in which it failed
  std::map<std::string, RunsWithStatus> warnings;  // by their keys in RunRecord
  bool warm_start_helps = false;                // in at least one run
  bool has_start_up = false;                    // likewise
  std::set<std::string> summary_rows;           // of all runs

  /// As for `run`: the most serious outcome of any run decides.
  int exit_status() const;
};

/// The store must have all runs. The function holds the values of two cells at a time.
SweepSummary summarize_sweep(const RunStore& store);

/// The start of a CSV header and of a row: a field and a comma for each of the first `axes` axes.
std::string axis_columns(const SweepDefinition& sweep, std::size_t axes);
std::string axis_fields(const SweepDefinition& sweep, std::size_t cell, std::size_t axes);

void write_runs_ndjson(std::ostream& out, const RunStore& store);
void write_runs_csv(std::ostream& out, const RunStore& store);
void write_summary_csv(std::ostream& out, const SweepDefinition& sweep, const SweepSummary& summary);

}  // namespace kafkasim::sim
