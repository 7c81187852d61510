// The scale at which each row of a design runs.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "sim/advice/review/scale/scale_model.hpp"
#include "sim/run/figures/figure.hpp"

namespace kafkasim::sim {

/// The default value runs all rows at full size.
struct DesignScale {
  ScaleModel usual{};                 // the model of most rows
  std::vector<ScaleModel> of_rows{};  // one for each of Design::faults, or none
  /// What has lowered the factor of the busiest clients, such as "the key commit of group billing". It can be empty.
  std::string limit{};
  /// Set if the design is large, and runs at full size nevertheless: a rough estimate of the review's CPU time.
  std::optional<Duration> time_at_full_size{};
  /// The latency and the lag of a short run at full size without a fault. It is empty if no such run was needed.
  std::vector<FigureValue> control_figures{};

  ScaleModel of_row(std::size_t fault) const { return of_rows.empty() ? ScaleModel{} : of_rows[fault]; }
};

}  // namespace kafkasim::sim
