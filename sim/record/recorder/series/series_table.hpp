// The one table of a run's time series. The CSV files, the plots and the report are all made from it.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/time.hpp"

namespace kafkasim::sim {

/// The series of one kind share the file series/NAME.csv. docs/reference/results.md describes their columns.
enum class SeriesKind : std::uint8_t {
  // The first sample of these is one interval after time 0, and their interval is fixed.
  committed_lag,
  throughput,
  latency,
  end_to_end,
  first_delivery,
  availability,
  // These start at time 0. Without a duration, their interval grows with the time.
  lag,
  repeats,
  records,
  offsets,
  curves,
};
inline constexpr std::string_view kSeriesKindNames[] = {"committed_lag",  "throughput",   "latency", "end_to_end",
                                                        "first_delivery", "availability", "lag",     "repeats",
                                                        "records",        "offsets",      "curves"};

constexpr bool starts_at_zero(SeriesKind kind) { return kind >= SeriesKind::lag; }
/// Whether a row of the file has the peak of its interval instead of the sample.
constexpr bool has_peaks(SeriesKind kind) {
  return kind == SeriesKind::lag || kind == SeriesKind::committed_lag || kind == SeriesKind::repeats;
}

using SeriesSample = std::optional<std::int64_t>;

struct SeriesPoint {
  Instant at{};
  std::int64_t value = 0;
};

/// One column. A sample shows the state after all events up to its time. A rate or a latency covers the time since the
/// sample before.
struct SeriesColumn {
  SeriesKind kind = SeriesKind::lag;
  std::string name;
  bool in_millionths = false;                // of the unit, such as nanoseconds in a column of milliseconds
  std::vector<SeriesSample> samples{};       // one for each of SeriesTable::times(), or none at all
  std::vector<SeriesPoint> extremes{};       // between the samples, in the order of time
  std::optional<SeriesPoint> low{}, high{};  // of the current interval

  /// Notes a value between two samples. The times must not decrease.
  void observe(Instant at, SeriesSample value);
  /// Moves the lowest and the highest observed value to `extremes`.
  void end_interval();
  /// Adds an extreme that is an interval of its own.
  void add_extreme(Instant at, std::int64_t value) { extremes.push_back({at, value}); }
};

struct SeriesTable {
  std::deque<SeriesColumn> columns;
  std::vector<Instant> times_from_zero, interval_ends;
  Duration interval{};  // between `interval_ends`, outside a chosen range of time
  std::vector<std::pair<Instant, Instant>> omitted;  // the periods whose load `--focus` has left out

  const std::vector<Instant>& times(SeriesKind kind) const {
    return starts_at_zero(kind) ? times_from_zero : interval_ends;
  }
};

/// The interval for a run of that length: about 400 samples, 1, 2 or 5 times a power of ten, and at least 10 ms.
Duration sampling_interval(Duration length);

/// Thins a line. It keeps both ends, the lowest and the highest point of each `part` of the time, and the feet of each
/// peak, so that no rise seems to begin early. The result says for each point whether it is kept.
std::vector<bool> kept_points(const std::vector<SeriesPoint>& line, Duration part);

}  // namespace kafkasim::sim
