// What partitions without a reader waited for, until the next one had caught up.
#include <algorithm>
#include <cmath>
#include <numeric>

#include "core/base/stable_order.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/present/plot/pictures.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMostWays = 12;  // of a run
// By the columns of latency/pauses.csv, in their order.
constexpr std::size_t kWaySteps = 7;
constexpr const char* kWayWords[kWaySteps] = {
    "detection", "offset commit", "rebalance listeners", "JoinGroup", "SyncGroup", "first fetch", "catch-up"};

// Rows of the file, the longest first.
std::vector<std::size_t> longest_ways(const Csv& pauses) {
  const std::size_t begin = pauses.column("start_s"), end = pauses.column("end_s");
  std::vector<std::size_t> rows(pauses.rows.size());
  std::iota(rows.begin(), rows.end(), std::size_t{0});
  const auto length = [&](std::size_t row) { return pauses.number(row, end) - pauses.number(row, begin); };
  std::erase_if(rows, [&](std::size_t row) { return !(length(row) > 0); });
  stable_order(rows, [&](std::size_t a, std::size_t b) { return length(a) > length(b); });
  if (rows.size() > kMostWays) rows.resize(kMostWays);
  return rows;
}

// Returns where the bar ends.
double add_way(Panel& panel, const Csv& pauses, std::size_t row, double top) {
  const std::size_t first = pauses.column("end_s") + 1;
  double sum = 0;
  for (std::size_t step = 0; step < kWaySteps; ++step) {
    const double length = pauses.number(row, first + step);
    if (!(length > 0)) continue;
    panel.boxes.push_back({sum, sum + length, top + 1.7, top + 0.3, static_cast<int>(step) + 1});
    sum += length;
  }
  panel.words.push_back({sum, top + 1, " " + short_duration(Duration{std::llround(sum * 1e9)})});
  return sum;
}

}  // namespace

void add_ways_back(const std::vector<RunData>& runs, std::vector<Picture>& pictures) {
  Chart chart;
  chart.heading = heading_of(runs);
  chart.horizontal = "time from a partition losing its owner until the new owner has caught up";
  Panel panel;
  double longest = 0;
  for (const RunData& run : runs) {
    const std::vector<std::size_t> rows = longest_ways(run.pauses);
    if (rows.size() == kMostWays && run.pauses.rows.size() > kMostWays)
      chart.remark = "the " + std::to_string(kMostWays) + " longest";
    const std::string of = name_of(runs, run);
    for (const std::size_t row : rows) {
      const double top = 2.0 * static_cast<double>(panel.rows.size());
      longest = std::max(longest, add_way(panel, run.pauses, row, top));
      const std::string& partition = run.pauses.text(row, run.pauses.column("partition"));
      panel.rows.push_back({top + 1, of.empty() ? partition : of + ": " + partition});
    }
  }
  if (longest == 0) return;
  panel.height = 2.0 * static_cast<double>(panel.rows.size());
  chart.panels.push_back(std::move(panel));
  chart.x = duration_axis(longest);
  for (std::size_t step = 0; step < kWaySteps; ++step)
    chart.legend.push_back({1, static_cast<int>(step) + 1, kWayWords[step]});
  pictures.push_back({"pauses", lay_out(chart)});
}

}  // namespace kafkasim::sim
