// Reads the data for the plots from the folder of a run. The folder may come from any release.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "sim/common/util/json_value.hpp"
#include "sim/present/plot/columns.hpp"
#include "sim/present/plot/marks.hpp"

namespace kafkasim::sim {

/// A latency distribution (latency/*.hgrm).
struct LatencyCurve {
  struct Point {
    double rank = 0;     // 1 / (1 - percentile)
    double seconds = 0;  // the latency at this percentile
  };
  std::string client;
  bool end_to_end = false;  // false: produce latency, from send() to the acknowledgement
  std::vector<Point> points;
};

struct RunData {
  std::string scenario, variant;  // names
  std::string version;            // of the program that wrote the result; empty for releases that did not record it
  std::string folder;             // relative to the plotted directory; empty for that directory itself
  std::string label;              // the name among all plotted runs, if a plot has only some of them; see name_of()
  bool has_result = true;         // result.json exists and names a scenario
  double last = 0;                // time of the last sample, in seconds
  std::vector<Mark> marks;
  Csv lag, throughput, latency, availability;  // series/NAME.csv; a missing file gives an empty table
  Csv backlog, records, offsets, changes;      // these series are missing from results of earlier releases
  Csv end_to_end, curves;                      // so are these; `curves` has the metrics of `plot --metric`
  Csv split;                                   // latency/split.csv: the parts of the produce latency
  Csv pauses;                                  // latency/pauses.csv: the times in which a partition had no consumer
  std::vector<LatencyCurve> distributions;
  JsonValue result;  // result.json
  JsonValue presentation;          // series/plots.json
  std::vector<std::string> plots;  // those that the overview must show
  std::filesystem::path path;      // of the run's folder

  /// Returns the scenario's label of a client, or else its name.
  std::string label_of(const std::string& client) const;
};

/// Returns the time of the last sample that covers a start-up of these groups, or 0 if none has one.
double start_up_end(const RunData& run, const std::vector<std::string>& groups);

/// Returns a JSON number, or NaN for any other value.
double number_of(const JsonValue& value);

/// Reads the run in `folder` below `directory`. Throws OutputError if it cannot be read or has no time series.
RunData read_run(const std::filesystem::path& directory, const std::string& folder);

}  // namespace kafkasim::sim
