// Adds the records that `--focus` has left out to the intervals of a flow.
#include <algorithm>

#include "sim/record/recorder/flow/flow_counts.hpp"
#include "sim/run/kernel/wide.hpp"
#include "sim/run/progress/omitted_load.hpp"

namespace kafkasim::sim {

void add_omitted_records(const FlowGrid& grid, const OmittedPeriod& period, const ClientLoad& load, Instant until,
                         FlowCounts& client) {
  using enum FlowInterval::Count;
  const bool is_group = client.flow.is_group;
  const LatencyHistogram& latency = load.latencies[is_group ? ClientLoad::first_delivery : ClientLoad::produce];
  CoarseHistogram sample;
  for (const auto& [top, count] : latency.buckets()) sample.add_run(std::min(top, latency.max()), {}, count);
  // By Little's law, the number of records on their way is their rate times their mean latency.
  const std::int64_t on_their_way =
      multiply_divide(load.records, latency.mean().count(), (period.end - period.begin).count());
  const Instant end = std::min(period.end, until);
  const auto first = std::ranges::upper_bound(grid.edges, period.begin) - grid.edges.begin() - 1;
  for (auto i = static_cast<std::size_t>(first); i < client.intervals.size() && grid.edges[i] < end; ++i) {
    FlowInterval& interval = client.intervals[i];
    if (grid.edges[i + 1] <= end) {
      interval.counts[backlog] = load.lag;
      interval.counts[omitted_in_producer] += std::max<std::int64_t>(0, on_their_way - load.lag);
    }
    const Instant from = std::max(grid.edges[i], period.begin), to = std::min(grid.edges[i + 1], end);
    const std::int64_t records = period.before(to, load.records) - period.before(from, load.records);
    if (records == 0) continue;
    for (const auto count : {sent, left_producer, arrived}) interval.counts[count] += records;
    interval.latencies.add_copies(sample, records);
    interval.to_arrive.add(from, from + latency.max());
    if (is_group) interval.to_process.add(from, from + load.latencies[ClientLoad::time_to_processed].max());
  }
}

}  // namespace kafkasim::sim
