// The quantities that the plots draw as curves. A quantity has one panel for each run, and all panels have the same
// axes. Each quantity is a plot of its own, and can be a row of the overview.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/present/plot/layout.hpp"
#include "sim/present/plot/run_data.hpp"

namespace kafkasim::sim {

struct QuantityPlot {
  std::string name{};           // of the plot's files
  std::string title{}, unit{};  // `unit` names the vertical axis
  std::vector<Panel> panels{};  // each with the legend of its own curves; empty if no run has data
  Axis y{};
  std::optional<Axis> x{};  // empty for the simulated time
  std::string remark{};     // says what the panels omit
  std::string footnote{};   // explains the curves; the overview omits it
};

/// Defined in record_quantities.cpp.
QuantityPlot durability(const std::vector<RunData>& runs);
QuantityPlot delivery(const std::vector<RunData>& runs);
QuantityPlot pipeline_output(const std::vector<RunData>& runs);
QuantityPlot consumer_lag(const std::vector<RunData>& runs);
QuantityPlot log_offsets(const std::vector<RunData>& runs);
/// Defined in rate_quantities.cpp.
QuantityPlot produce_latency(const std::vector<RunData>& runs);
QuantityPlot end_to_end_latency(const std::vector<RunData>& runs);
QuantityPlot throughput(const std::vector<RunData>& runs);
/// Defined in distributions.cpp.
QuantityPlot percentiles(const std::vector<RunData>& runs);

// --- Helpers of the individual quantities ---

/// Gives a name the same colour in all panels.
class Colours {
 public:
  int of(const std::string& name);

 private:
  std::vector<std::string> names_;
};

/// Returns colours in which a client looks the same in all quantities, if the runs have few enough clients.
Colours client_colours(const std::vector<RunData>& runs);

/// Returns the clients whose columns have this ending, such as "checkout" for "checkout p99_ms".
std::vector<std::string> clients_with_column(const Csv& series, std::string_view ending);
/// Returns a column over time. All values are NaN if the column is missing.
Curve curve_of(const Csv& series, const std::string& column, int kind, int colour, double factor = 1);
/// Adds a curve and its legend entry, unless the curve has no value.
void add_curve(Panel& panel, Curve curve, const std::string& label);
/// Returns the highest value of a curve or of all curves, and at least 0.
double highest(const Curve& curve);
double highest(const std::vector<Panel>& panels);
/// Joins the samples of a curve with few records, and leaves a gap only where they pause for unusually long.
Curve without_short_gaps(Curve curve);
/// Returns the samples that have a gap on both sides, as dots. No line shows them.
Curve isolated_points(const Curve& curve);
/// Replaces the names of clients with their labels in the legends and notes.
QuantityPlot with_labels(QuantityPlot quantity, const RunData& run);
/// Removes the legends from the panels, and returns their distinct entries.
std::vector<LegendEntry> take_legends(std::vector<Panel>& panels);
/// Returns a remark such as "the first 4 of 9 producers", or "" if all are shown.
std::string subset_remark(std::size_t shown, std::size_t total, const char* noun);

}  // namespace kafkasim::sim
