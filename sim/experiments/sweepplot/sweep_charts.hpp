// The kinds of chart for a sweep. Each function shows one quantity, on as many slides as it needs.
#pragma once

#include <string>
#include <vector>

#include "sim/experiments/sweep/text_table.hpp"
#include "sim/experiments/sweepplot/estimates.hpp"
#include "sim/present/plot/layout.hpp"

namespace kafkasim::sim {

/// The kinds of curves that plots/sweep.gp draws. `key` and `hollow_key` are for the legend.
struct SweepStroke {
  static constexpr int line = 1, point = 2, hollow = 3, key = 4, hollow_key = 5, zero = 6;
  static constexpr int large_point = 7;  // the first of three sizes
};

/// A cell of a heat map. Its centre is at the number of its column and row.
struct HeatTile {
  std::size_t column = 0, row = 0;
  double shade = 0;  // from 0 for the lowest value to at most 1; NaN without a value
  bool invalid = false;
  int colour = Hue::neutral;
};

struct SweepChart {
  Slide chart;  // has one panel
  std::vector<HeatTile> tiles{};
  std::string name{};  // of the files
};

/// The cells that differ only in one axis, in the ascending order of a numeric axis.
using CellLine = std::vector<std::size_t>;
std::vector<CellLine> lines_along(const SweepDefinition& sweep, std::size_t axis);
/// Joins the texts of the axes that have several values, except `skipped`.
std::string varying_text(const SweepDefinition& sweep, const TextRow& texts, std::size_t skipped);

/// The quantity over a numeric axis, with a line for each combination of the other axes.
std::vector<SweepChart> curve_charts(const SweepDefinition& sweep, const SweepQuantity& quantity, std::size_t axis);

/// A latency over the achieved throughput. Each line joins its points in the order of the offered rate on `axis`.
std::vector<SweepChart> load_charts(const SweepDefinition& sweep, const SweepQuantity& latency,
                                    const SweepQuantity& throughput, std::size_t axis);

/// A column for each value of `axis`, and a row for each combination of the other axes.
std::vector<SweepChart> heat_maps(const SweepDefinition& sweep, const SweepQuantity& quantity, std::size_t axis);

/// A row for each cell, with its mean and interval.
std::vector<SweepChart> interval_charts(const SweepDefinition& sweep, const SweepQuantity& quantity);

/// Lays out the chart for plots/sweep.gp.
Plot sweep_plot(const SweepChart& chart);

}  // namespace kafkasim::sim
