// The plot `pauses`: a breakdown of the time from a partition losing its owner until the new owner has caught up.
#include <algorithm>
#include <cmath>
#include <numeric>

#include "core/base/stable_order.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/present/plot/plots.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMaxRecoveries = 12;  // for each run
// The phases of a recovery, in the order of the columns of latency/pauses.csv.
constexpr std::size_t kRecoveryPhases = 9;
constexpr const char* kPhaseLabels[kRecoveryPhases] = {"detection", "offset commit",     "rebalance listeners",
                                                       "JoinGroup", "SyncGroup",         "first fetch",
                                                       "catch-up",  "target assignment", "heartbeat and poll()"};
// The same phases in their order in time. Only a run with the consumer protocol has the last two columns.
constexpr std::size_t kPhaseOrder[kRecoveryPhases] = {0, 1, 2, 3, 4, 7, 8, 5, 6};

// Returns the row indices of the longest pauses, longest first.
std::vector<std::size_t> longest_recoveries(const Csv& pauses) {
  const std::size_t begin = pauses.column("start_s"), end = pauses.column("end_s");
  std::vector<std::size_t> rows(pauses.rows.size());
  std::iota(rows.begin(), rows.end(), std::size_t{0});
  const auto length = [&](std::size_t row) { return pauses.number(row, end) - pauses.number(row, begin); };
  std::erase_if(rows, [&](std::size_t row) { return !(length(row) > 0); });
  stable_order(rows, [&](std::size_t a, std::size_t b) { return length(a) > length(b); });
  if (rows.size() > kMaxRecoveries) rows.resize(kMaxRecoveries);
  return rows;
}

// Adds the stacked bar of one pause and returns its length.
double add_recovery_bar(Panel& panel, const Csv& pauses, std::size_t row, double top) {
  const std::size_t first = pauses.column("end_s") + 1;
  double sum = 0;
  for (const std::size_t phase : kPhaseOrder) {
    if (first + phase >= pauses.rows[row].size()) continue;
    const double length = pauses.number(row, first + phase);
    if (!(length > 0)) continue;
    panel.boxes.push_back({sum, sum + length, top + 1.7, top + 0.3, static_cast<int>(phase) + 1});
    sum += length;
  }
  panel.labels.push_back({sum, top + 1, " " + short_duration(Duration{std::llround(sum * 1e9)})});
  return sum;
}

}  // namespace

void add_recovery_breakdown(const std::vector<RunData>& runs, std::vector<Plot>& plots) {
  Chart chart;
  chart.heading = "Parts of each rebalance pause";
  chart.subheading = heading_of(runs);
  chart.x_label = "time from a partition losing its owner until the new owner has caught up";
  Panel panel;
  double longest = 0;
  for (const RunData& run : runs) {
    const std::vector<std::size_t> rows = longest_recoveries(run.pauses);
    if (rows.size() == kMaxRecoveries && run.pauses.rows.size() > kMaxRecoveries)
      chart.remark = "the " + std::to_string(kMaxRecoveries) + " longest";
    const std::string run_name = name_of(runs, run);
    for (const std::size_t row : rows) {
      const double top = 2.0 * static_cast<double>(panel.rows.size());
      longest = std::max(longest, add_recovery_bar(panel, run.pauses, row, top));
      const std::string& partition = run.pauses.text(row, run.pauses.column("partition"));
      panel.rows.push_back({top + 1, run_name.empty() ? partition : run_name + ": " + partition});
    }
  }
  if (longest == 0) return;
  panel.height = 2.0 * static_cast<double>(panel.rows.size());
  chart.panels.push_back(std::move(panel));
  chart.x = duration_axis(longest);
  chart.legend = legend_of_parts(chart.panels.front(), kPhaseLabels);
  plots.push_back({"pauses", lay_out(chart)});
}

}  // namespace kafkasim::sim
