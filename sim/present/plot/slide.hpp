// The single pictures of `kafkasim plot -o`. Each fills one slide, and its data takes most of the area.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/present/plot/layout.hpp"
#include "sim/present/plot/run_data.hpp"

namespace kafkasim::sim {

/// The name in SlideOptions::plots that stands for all columns of RunData::curves.
inline constexpr std::string_view kMetricPlots = "metrics";

struct SlideOptions {
  std::vector<std::string> plots{};    // empty: consumer lag and end-to-end latency
  std::vector<std::string> clients{};  // empty: all
  std::optional<double> from{}, to{};  // seconds
  std::string title{};
  double width = 1920, height = 1080;  // pixels

  /// Whether the client, or the client of this instance or member, is chosen.
  bool includes(const std::string& client) const;
};

/// Throws OutputError for an unknown plot, and for options that do not fit together.
void check_slide_options(const SlideOptions& options);
/// Throws OutputError if the runs have no data for the options.
Chart slide_chart(std::vector<RunData> runs, const SlideOptions& options);

/// Defined in overview.cpp: one slide for a whole result.
Chart overview_chart(const std::vector<RunData>& runs, const SlideOptions& options = {});
/// Returns the plots that the scenario names, unless they have no data or have a column for each run.
std::optional<Chart> named_slide(const std::vector<RunData>& runs, SlideOptions options);

// --- Parts ---

/// Returns a chart with its title, size and time axis, and without panels.
Chart empty_slide(const std::vector<RunData>& runs, const SlideOptions& options);
/// Names the timeline entries of all runs once, above the panels, and shades the faults in the panels.
void add_fault_strip(const std::vector<RunData>& runs, Chart& chart);
/// Defined in ownership.cpp: which member owned each partition over time, and the pauses.
std::optional<Chart> ownership_slide(const std::vector<RunData>& runs, const SlideOptions& options);
/// Defined in ordering.cpp: the order in which records were sent, above the order of their offsets.
std::optional<Chart> ordering_slide(const std::vector<RunData>& runs, const SlideOptions& options);
/// Defined in values_slide.cpp: the values of `show`.
std::optional<Chart> values_slide(const std::vector<RunData>& runs, const SlideOptions& options);
/// Defined in values_slide.cpp: a row for each run, and a column for each of the metrics that differ the most.
std::optional<Chart> bars_slide(const std::vector<RunData>& runs, const SlideOptions& options);

}  // namespace kafkasim::sim
