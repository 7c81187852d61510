// What each picture shows: from the runs' files to a layout. A picture without anything to show is not made.
#pragma once

#include <string>
#include <vector>

#include "sim/present/plot/run_data.hpp"
#include "sim/present/plot/sheet.hpp"

namespace kafkasim::sim {

/// All pictures of these runs, side by side on one scale where there are several, in the order in which they are named
/// to the user.
std::vector<Picture> pictures_of(const std::vector<RunData>& runs);

// --- parts ----------------------------------------------------------------------------------------------------------

/// Colours of plots/style.gp.
struct Hue {
  static constexpr int blue = 1, vermilion = 2, green = 3, orange = 5, sky = 6, yellow = 8, grey = 9,
                       pale_vermilion = 10;
};
/// For the i-th of several things, from 0.
int hue_of(std::size_t i);

/// Heading of a picture: the scenario, its variant when there is one run.
std::string heading_of(const std::vector<RunData>& runs);
/// What tells a run from the others; "" when it is alone.
std::string name_of(const std::vector<RunData>& runs, const RunData& run);
/// Panels with titles and marks, and the axis of time.
Chart over_time(const std::vector<RunData>& runs);

void add_latency(const std::vector<RunData>& runs, std::vector<Picture>& pictures);
void add_lag(const std::vector<RunData>& runs, std::vector<Picture>& pictures);
void add_throughput(const std::vector<RunData>& runs, std::vector<Picture>& pictures);
/// availability.cpp
void add_availability(const std::vector<RunData>& runs, std::vector<Picture>& pictures);
/// distributions.cpp: percentiles, and where the time went.
void add_percentiles(const std::vector<RunData>& runs, std::vector<Picture>& pictures);
void add_split(const std::vector<RunData>& runs, std::vector<Picture>& pictures);
/// ways_back.cpp: the parts of pauses.
void add_ways_back(const std::vector<RunData>& runs, std::vector<Picture>& pictures);

}  // namespace kafkasim::sim
