// Reads the data for the plots from the folder of a run.
#pragma once

#include <filesystem>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "sim/common/util/json_value.hpp"
#include "sim/present/plot/flow/flow_data.hpp"
#include "sim/present/plot/layout.hpp"
#include "sim/present/plot/marks.hpp"

namespace kafkasim::sim {

class StoredRun;

/// A file latency/*.hgrm.
struct LatencyDistribution {
  struct Bucket {
    double latency = 0, records = 0;  // the highest latency of these records, in seconds
  };
  std::string client;
  std::string step;  // with which the latency ends: "acknowledged", "delivered" or "processed"
  std::vector<Bucket> buckets{};
};

struct RunData {
  std::string scenario, variant;  // names
  std::string version;            // of the program that wrote the result; empty for releases that did not record it
  std::string folder;             // relative to the plotted directory; empty for that directory itself
  std::string label;              // the name among all plotted runs, if a plot has only some of them; see name_of()
  bool has_result = true;         // result.json exists and names a scenario
  double last = 0;                // time of the last sample, in seconds
  std::vector<Mark> marks;
  Csv committed_lag, throughput, latency, availability;  // series/NAME.csv; a missing file gives an empty table
  Csv lag, records, offsets, changes;      // these series are missing from results of earlier releases
  Csv end_to_end, curves;                      // so are these; `curves` has the metrics of `plot --metric`
  Csv repeats;                                 // the records that each group processes again; also missing there
  Csv split;                                   // latency/split.csv: the parts of the produce latency
  Csv pauses;                                  // latency/pauses.csv: the times in which a partition had no consumer
  std::map<std::string, Points> extremes;      // series/extremes.csv, by "FILE COLUMN"
  std::vector<LatencyDistribution> distributions;  // a group has only that of its last known step
  std::vector<FlowData> flows;             // the worst client first; earlier releases did not record them
  double traffic_end = 0;                  // NaN if it is unknown
  std::vector<std::string> other_clients;  // they have their own columns, so this one omits their events
  std::string own_client{};                // with `other_clients`: the one that this column shows
  bool has_pause_panel = false;            // the picture draws the pauses, so their figure comes first
  JsonValue result;  // result.json
  std::vector<FigureValue> figures;  // its list; the texts of the plots take their figures from here
  JsonValue presentation;          // series/plots.json
  JsonValue pictures;              // series/pictures.json
  std::vector<std::string> plots;  // those that the scenario names
  std::filesystem::path path;      // of the run's folder

  /// Returns the scenario's label of a client, or else its name.
  std::string label_of(const std::string& client) const;
  /// Returns the samples of a column with the extremes between them. All values are NaN if the column is missing.
  /// A consumer lag is NaN while it is the sum of only some partitions.
  Points points(Csv RunData::*series, const std::string& column) const;
};

bool has_flows(const std::vector<RunData>& runs);
/// Whether the time, in seconds, lies before the end of a separate start-up of the group.
bool is_in_start_up(const RunData& run, const std::string& group, double time);
/// Returns the time of the last sample that covers the start-up of the group, or 0 if it has none.
double start_up_end(const RunData& run, const std::string& group);
/// Returns the expressions of the run's `show` and `expect` lines.
std::vector<std::string> expressions_of(const RunData& run);
/// Returns the clients or partitions whose columns have this ending, such as "checkout" for "checkout p99_ms".
std::vector<std::string> clients_with_column(const Csv& series, std::string_view ending);

/// Returns a JSON number, or NaN for any other value.
double number_of(const JsonValue& value);

/// Returns the figure with this name and count. It is Figure::none if there is no such figure.
FigureValue stored_figure(const std::string& name, const JsonValue& count);

/// Reads all but the marks and the distributions.
RunData read_series(const StoredRun& stored);
/// Reads the run in `folder` below `directory`. Throws OutputError if it cannot be read or has no time series.
RunData read_run(const std::filesystem::path& directory, const std::string& folder);

}  // namespace kafkasim::sim
