// The pictures of a result. Each fills one slide, and its data takes most of the area.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/present/plot/layout.hpp"
#include "sim/present/plot/run_data.hpp"
#include "sim/scenario/model/plot_names.hpp"

namespace kafkasim::sim {

struct SlideOptions {
  std::vector<std::string> plots{};    // empty: those of the scenario, or the default ones
  std::vector<std::string> clients{};  // empty: all
  std::optional<double> from{}, to{};  // seconds
  std::string title{};
  double width = 1920, height = 1080;  // pixels
  bool events = false;                 // also elections, rebalances and outages, not only the timeline

  /// Whether the client, or the client of this instance or member, is chosen.
  bool includes(const std::string& client) const;
  /// Whether the client or one of its instances is chosen.
  bool includes_instance_of(const std::string& client) const;
};

/// Throws OutputError for an unknown plot, and for options that do not fit together.
void check_slide_options(const SlideOptions& options);
/// Throws OutputError if the runs have no data for the options.
Chart slide_chart(const std::vector<RunData>& runs, SlideOptions options);
/// Returns the picture of `options.plots`, or nothing if one of them has no data.
std::optional<Chart> named_chart(const std::vector<RunData>& runs, const SlideOptions& options);

// --- Parts ---

/// Returns a name that distinguishes `run` from the other runs, or "" if it is the only one.
std::string name_of(std::span<const RunData> runs, const RunData& run);
/// Returns a chart with its title and size, and without panels.
Chart empty_slide(const std::vector<RunData>& runs, const SlideOptions& options);
/// Returns such a chart with a time axis. `last_change` is the last time at which the drawn data changes.
Chart time_slide(const std::vector<RunData>& runs, const SlideOptions& options, double last_change);
/// If the chart has fewer than all items, it gets a remark such as "the first 8 of 12 runs". If `option` can choose
/// others, it also gets advice for the terminal.
void leave_out(std::size_t shown, std::size_t total, const char* which, const char* noun, const char* option,
               Chart& chart);

// These plots fill the picture. Each returns nothing if the runs have no data for it.

/// Defined in availability.cpp: the state of each partition over time.
std::optional<Chart> availability_slide(const std::vector<RunData>& runs, const SlideOptions& options);
/// Defined in breakdowns.cpp: the parts of the mean produce latency, and of the longest pauses.
std::optional<Chart> latency_split_slide(const std::vector<RunData>& runs, const SlideOptions& options);
std::optional<Chart> pauses_slide(const std::vector<RunData>& runs, const SlideOptions& options);
/// Defined in ownership.cpp: the pauses of each partition, between its owners.
std::optional<Chart> ownership_slide(const std::vector<RunData>& runs, const SlideOptions& options);
/// Defined in ordering.cpp: single records from send() to the log and to the consumer.
std::optional<Chart> ordering_slide(const std::vector<RunData>& runs, const SlideOptions& options);
/// Defined in values_slide.cpp: the values of `show`.
std::optional<Chart> values_slide(const std::vector<RunData>& runs, const SlideOptions& options);
/// Defined in values_slide.cpp: a row for each run, and a column for each of the metrics that differ the most.
std::optional<Chart> bars_slide(const std::vector<RunData>& runs, const SlideOptions& options);

}  // namespace kafkasim::sim
