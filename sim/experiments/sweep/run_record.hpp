// What a sweep keeps of one run, and its line in runs.ndjson and in a shard. A line names its cell and its metrics, so
// it remains valid when the sweep gets more values or seeds.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/experiments/sweep/definition.hpp"

namespace kafkasim::sim {

/// `stalled`: the simulated time stopped advancing, or the warm start failed.
/// `broken`: the simulator violated an invariant.
enum class RunStatus : std::uint8_t { passed, failed, stalled, broken };

struct RunRecord {
  std::size_t cell = 0;
  std::uint64_t seed = 0;
  std::string fingerprint{};  // empty if the run did not finish
  RunStatus status = RunStatus::passed;
  std::vector<std::pair<std::string, bool>> expectations{};  // the text, and whether it holds
  std::map<std::string, double> values{};                    // by metric; without those that have no value
  std::string error{};                                       // why the run did not finish
  bool has_start_up = false;                                 // the figures leave out the start-up of a group
  bool warm_start_helps = false;                             // `start: warm` would leave out the start-up of a group
  std::map<std::string, std::string> warnings{};             // the texts, by RunWarning::key()
  std::vector<std::string> summary_rows{};                   // the metrics of the figures that its summary has

  std::optional<double> value(const std::string& metric) const;
};

/// Whether two builds gave the same events, and the same value for each metric that both have.
bool same_outcome(const RunRecord& a, const RunRecord& b);

/// Returns the line with its line break.
std::string record_line(const RunRecord& record, const SweepDefinition& sweep);

/// Whether the value is the line of a run, of this sweep or of another one.
bool is_record(const JsonValue& line);
/// Returns nullopt if the value is not the line of a run of this sweep.
std::optional<RunRecord> read_run_record(const JsonValue& stored, const SweepDefinition& sweep);

}  // namespace kafkasim::sim
