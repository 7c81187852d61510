// Reads series/flow.json: the latency of each client's records by send time, and where they wait.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/common/util/json_value.hpp"
#include "sim/present/plot/layout.hpp"

namespace kafkasim::sim {

/// Times are in seconds. A figure that the client does not have is NaN.
struct FlowData {
  enum LatencyColumn : std::uint8_t { from, to, records, median, p99, maximum, slowest_arrived, kLatencyColumns };
  static constexpr std::size_t kWaitingColumns = 6;
  /// Records with the same outcome, by their send times.
  struct Outcome {
    std::string kind, label;
    std::vector<Mark> times{};

    bool never_arrives() const { return kind == "lost" || kind == "failed" || kind == "missing"; }
  };

  std::string name, note;
  bool is_group = false, consumed = false, sticky = false;
  double start_up_end = 0, p50 = 0, max = 0, max_lag = 0, max_backlog = 0;
  std::vector<std::vector<double>> latency{};  // a record that never arrives has the latency HUGE_VAL
  std::vector<std::vector<double>> waiting{};  // the time, and the records in each place
  std::vector<Outcome> outcomes{};
  std::vector<Mark> lag_gaps{};
  Mark slow_partitions{};  // its label may be empty

  bool has_harm() const;
  /// Whether the records come from a sticky partitioner, and the maximum latency has several dips within [first, last]
  /// that end before the previous slow record arrives.
  bool has_sticky_dips(double first, double last) const;
  /// One latency column as a line within [first, last]. It has a gap where no record was sent for a long time.
  Points latency_line(LatencyColumn column, double first, double last) const;
  /// The sum of the first `places` places.
  Points waiting_line(std::size_t places, double first, double last) const;
};

std::vector<FlowData> read_flows(const JsonValue& document);

}  // namespace kafkasim::sim
