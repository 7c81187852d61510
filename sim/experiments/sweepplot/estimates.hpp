// The numbers that the pictures of a sweep show: for each quantity, an estimate in each cell.
#pragma once

#include <filesystem>
#include <optional>
#include <vector>

#include "sim/experiments/sweep/definition.hpp"
#include "sim/experiments/sweep/statistics.hpp"

namespace kafkasim::sim {

struct CellEstimate {
  double mean = 0;
  std::optional<ConfidenceInterval> interval{};
  bool saturated = false;  // at least one run of the cell is saturated
  bool partial = false;    // some runs of the cell have no value
  double min = 0, median = 0, max = 0;  // of the seeds
};

struct SweepQuantity {
  SweepMetric metric;          // the expression of the share of failed runs is the only failing expectation, or empty
  bool is_difference = false;  // from the baseline, paired by seed
  std::vector<std::optional<CellEstimate>> cells{};  // nullopt for a cell that is invalid or has no value
  std::size_t not_recovered = 0;  // the cells that have no value because a client did not recover

  bool is_failure_share() const { return metric.name == kFailedMetric; }
  bool is_latency() const;
  bool has_values() const;
  /// The range of the means, as a share of the largest absolute mean.
  double relative_range() const;
  /// Whether the valid cells differ in their means, or in having a value.
  bool varies(const SweepDefinition& sweep) const;
};

struct SweepEstimates {
  SweepDefinition sweep;
  /// Both have the figures that the sweep prints, and then the metrics of `show`. A boundary search
  /// has only one mean, the share of failing seeds.
  std::vector<SweepQuantity> means{}, differences{};
};

bool is_sweep_directory(const std::filesystem::path& directory);

/// Reads sweep.json and the runs, and changes no file. Throws OutputError if the sweep is damaged or incomplete.
SweepEstimates read_estimates(const std::filesystem::path& directory);

}  // namespace kafkasim::sim
