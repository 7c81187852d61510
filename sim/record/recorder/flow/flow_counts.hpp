// The counts from which a Flow is made. They are kept for each interval of time, so their size does not depend on the
// number of records.
#pragma once

#include <array>
#include <cstdint>
#include <set>
#include <span>
#include <vector>

#include "core/base/id_map.hpp"
#include "sim/record/recorder/flow/coarse_histogram.hpp"
#include "sim/record/recorder/flow/flow.hpp"
#include "sim/record/recorder/series/series_table.hpp"
#include "sim/run/history/interval_set.hpp"
#include "sim/run/net/topology.hpp"

namespace kafkasim::sim {

struct ClientLoad;
struct OmittedPeriod;

/// The slowest of some records.
struct LongestWait {
  Instant sent{};
  Duration wait{-1};  // negative if there is no record

  void add(Instant record_sent, Instant reached) {
    if (reached - record_sent > wait) *this = {record_sent, reached - record_sent};
  }
};

struct FlowInterval {
  enum Count : std::uint8_t {
    // The records that were sent in the interval. A lost or failed record may have been delivered.
    sent,
    lost,
    failed,
    resent,  // failed, and sent again by the application; a group waits for the new record instead
    duplicated,
    redelivered,
    explained,     // lost or failed, and not delivered
    replaced,      // resent, and not delivered, or delivered after another copy
    before_start,  // below the group's first position
    filtered,      // aborted or compacted
    missing,       // not delivered for any other reason
    // The changes during the interval. The last three cover only records that are never delivered.
    left_producer,
    arrived,
    became_lost,
    became_failed,
    became_dropped,
    blocked_ns,
    // The levels at its end.
    backlog,
    in_workers,   // delivered to a member with worker threads, and not finished
    behind_send,  // due, and waiting for a blocked call
    omitted_in_producer,  // the estimate of `--focus`
    kCounts
  };
  std::array<std::int64_t, kCounts> counts{};
  CoarseHistogram latencies;  // of the records that were sent in it
  LongestWait to_arrive, to_process;  // of the same records, from their due times
};

struct FlowCounts {
  Flow flow;
  std::vector<FlowInterval> intervals{1};
  std::int64_t pending = 0, dropped = 0;  // undelivered records without a response; `dropped`: their process has ended
  std::int64_t copies = 0;                // as the metric `duplicated` counts them
  std::int64_t unfinished = 0;            // records that still wait for their arrival at the end
  IdMap<HostIndex, IntervalSet> received{};  // the records that a group has got from each producer with `resend.after`
  std::set<TopicPartition> partitions{}, with_lost{}, with_failed{};  // of all its records, and of the harmed ones

  std::int64_t total(FlowInterval::Count count) const;
};

/// The intervals of a finished run.
struct FlowGrid {
  std::vector<Instant> edges;  // interval i is [edges[i], edges[i + 1])
  Duration shown{};            // the length of the time axis that the result is meant for
};

/// Adds the client's records of an omitted period, as far as they lie before `until`. Defined in flow_estimates.cpp.
void add_omitted_records(const FlowGrid& grid, const OmittedPeriod& period, const ClientLoad& load, Instant until,
                         FlowCounts& client);

// Defined in flow_rows.cpp.

/// Returns the starts and the ends of the periods in which the count is above `minimum`, without short interruptions.
std::vector<Instant> flow_periods(const FlowGrid& grid, const FlowCounts& client, FlowInterval::Count count,
                                  std::int64_t minimum = 0);
/// Merges the intervals into about 100 rows. An interval that contains one of the `cuts` starts a row.
std::vector<LatencyRow> latency_rows(const FlowGrid& grid, const FlowCounts& client, std::vector<Instant> cuts);
/// Thins the lines of the lag and of the records in the producer; see kept_points().
std::vector<WaitingRow> thinned_rows(const std::vector<WaitingRow>& rows, Duration part);
std::vector<WaitingRow> waiting_rows(const FlowGrid& grid, const FlowCounts& client,
                                     std::span<const SeriesPoint> lag_peaks);
/// `step` selects the end of a record's wait. `is_drained`: no record waits at the end of the run.
std::vector<AgePoint> age_line(const FlowGrid& grid, const FlowCounts& client, LongestWait FlowInterval::* step,
                               bool is_drained);

}  // namespace kafkasim::sim
