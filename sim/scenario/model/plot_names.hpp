// The plots that the key `plots` and the option `plot --plot` can name.
#pragma once

#include <algorithm>
#include <array>
#include <string>
#include <string_view>

namespace kafkasim::sim {

/// In a list of plots, this name stands for all metrics of Scenario::curves.
inline constexpr std::string_view kMetricPlots = "metrics";

struct PlotName {
  std::string_view name;
  bool alone = false;  // it fills the picture, so no other plot can stand beside it
  bool over_time = true;
};

inline constexpr std::array<PlotName, 25> kPlotNames{{
    {"lag"},
    {"committed_lag"},
    {"partition_committed_lag"},
    {"end-to-end"},
    {"latency"},
    {.name = "latency-cdf", .over_time = false},
    {"throughput"},
    {"offsets"},
    {"durability"},
    {"acknowledged"},
    {"lost"},
    {"failed"},
    {"duplicated"},
    {"reordered"},
    {"delivery"},
    {"processed"},
    {"redelivered"},
    {"skipped"},
    {"effects"},
    {.name = "availability", .alone = true},
    {.name = "ownership", .alone = true},
    {.name = "values", .alone = true, .over_time = false},
    {.name = "ordering", .alone = true, .over_time = false},
    {.name = "pauses", .alone = true, .over_time = false},
    {.name = "latency-split", .alone = true, .over_time = false},
}};

/// Returns null for an unknown name.
inline const PlotName* find_plot(std::string_view name) {
  const auto plot = std::ranges::find(kPlotNames, name, &PlotName::name);
  return plot == kPlotNames.end() ? nullptr : &*plot;
}

/// Returns the names of the plots that fill a picture, or of the others, separated by commas.
inline std::string plot_names(bool alone) {
  std::string names;
  for (const PlotName& plot : kPlotNames)
    if (plot.alone == alone) names.append(names.empty() ? "" : ", ").append(plot.name);
  return names;
}

}  // namespace kafkasim::sim
