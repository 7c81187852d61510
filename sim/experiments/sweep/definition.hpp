// The definition of a sweep: everything that sweep.json and the header of a shard say about it. A cell is one
// combination of axis values. Cells are numbered with the last axis innermost, and runs with the seed outermost.
// docs/reference/sweep-reference.md describes the format.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/common/util/json_value.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/experiments/sweep/axis.hpp"
#include "sim/present/stored/stored_documents.hpp"
#include "sim/run/figures/figure.hpp"
#include "sim/scenario/change/change.hpp"

namespace kafkasim::sim {

inline constexpr std::uint64_t kMaxSweepRuns = 10'000'000;

// Every sweep has these metrics after those of the scenario.
inline constexpr const char* kThroughputMetric = "run.throughput";
inline constexpr const char* kNotTakenMetric = "run.not_taken";
inline constexpr const char* kFailedMetric = "run.failed";

/// Why a sweep has a metric. If there are several reasons, the first one counts.
enum class SweepUse : std::uint8_t {
  shown,    // it is a line of `show`, or every sweep has it
  summary,  // the summary of a run can have this figure
  harm,     // the sweep only checks whether `show` hides this harm, so the CSV files do not have it
};

struct SweepMetric {
  std::string name;        // unique in the sweep
  std::string expression;  // in the language of `show`; empty if the metric has none
  std::string unit;
  SweepUse use = SweepUse::shown;
  Figure figure = Figure::none;  // none for a line of `show`
  ClientRole role = ClientRole::none;
  std::string client{};

  bool can_be_summary_row() const { return figure != Figure::none && use != SweepUse::harm; }
};

/// The copy of the scenario, or of a file that it reads.
struct SweepInput {
  std::string name;  // relative to the sweep directory
  std::string text;
};

struct SweepDefinition {
  std::string version;  // of the program that made the runs
  std::string title;
  std::string file;             // the name of the scenario's copy
  std::string hash;             // of everything except the axes and seeds that determines the runs
  std::vector<Change> changes;  // those of --set, adapted to the copy
  std::vector<SweepAxis> axes;
  std::uint64_t first_seed = 1, last_seed = 1;
  std::vector<SweepMetric> metrics;
  std::map<std::size_t, std::size_t> baseline;       // from the index of an axis to the index of its value
  std::map<std::size_t, std::string> invalid_cells;  // with the reason; they have no runs
  /// Set if the sweep searches its last axis: the text of the expectation, or "" for all expectations.
  std::optional<std::string> boundary;

  std::size_t cells() const;
  /// A task is the work for one thread or shard: a run, or a search over consecutive cells with one seed. Its number is
  /// that of its first run.
  std::size_t cells_per_task() const { return boundary ? axes.back().values.size() : 1; }
  std::size_t seeds() const { return static_cast<std::size_t>(last_seed - first_seed) + 1; }
  /// The number of runs, without those of invalid cells.
  std::size_t runs() const { return (cells() - invalid_cells.size()) * seeds(); }
  /// Run numbers are below this. The numbers of invalid cells are unused.
  std::size_t run_numbers() const { return cells() * seeds(); }
  std::size_t run_number(std::size_t cell, std::uint64_t seed) const;
  std::size_t cell_of(std::size_t run) const { return run % cells(); }
  std::uint64_t seed_of(std::size_t run) const { return first_seed + run / cells(); }
  bool is_valid(std::size_t cell) const { return !invalid_cells.contains(cell); }

  /// The index of the cell's value on each axis.
  std::vector<std::size_t> coordinates(std::size_t cell) const;
  std::size_t cell_at(const std::vector<std::size_t>& coordinates) const;
  /// The valid cell with which this one is compared. A cell of the baseline has none.
  std::optional<std::size_t> baseline_of(std::size_t cell) const;
  /// Returns PATH=VALUE for each axis.
  std::vector<Change> assignments(std::size_t cell) const;
  /// Returns a text such as "variant=acks-1, duration=5s".
  std::string cell_text(std::size_t cell) const;
  /// Returns the options that make `run` or `why` repeat a run. They follow the file and its --set options.
  std::string run_options(std::size_t cell, std::uint64_t seed) const;
};

/// Writes a cell as an object from the name of each axis to its value.
void write_cell(JsonWriter& json, const SweepDefinition& sweep, std::size_t cell);
/// Returns nullopt if the sweep has no such cell.
std::optional<std::size_t> read_cell(const JsonValue& json, const SweepDefinition& sweep);

/// Writes the members into an open object.
void write_definition(JsonWriter& json, const SweepDefinition& sweep);
/// Throws OutputError, starting with `source`, if the definition is damaged or has a later format.
SweepDefinition read_definition(const JsonValue& stored, const std::string& source);
/// Throws OutputError if the `format_version` of the object is later than this program's.
void require_known_format(const JsonValue& json, const std::string& source);

/// Says why the runs of `other` cannot be mixed with those of `sweep`. Returns "" if they can.
std::string origin_difference(const SweepDefinition& other, const SweepDefinition& sweep);

/// Returns 32 hexadecimal digits. Stored files contain them, so the function must not change.
std::string content_hash(std::string_view text);

}  // namespace kafkasim::sim
