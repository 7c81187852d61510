// Reduces the counts of all intervals to the rows and periods that a picture can show.
#include <algorithm>
#include <array>
#include <utility>

#include "sim/record/recorder/flow/flow_counts.hpp"

namespace kafkasim::sim {

// The smaller of the two lines needs no points of its own if it is too low to be seen.
std::vector<WaitingRow> thinned_rows(const std::vector<WaitingRow>& rows, Duration part) {
  constexpr std::int64_t kLowestShare = 20;  // a twentieth
  std::array<std::vector<SeriesPoint>, 2> lines;
  std::array<std::int64_t, 2> highest{};
  for (const WaitingRow& row : rows)
    for (const auto place : {WaitingRow::in_producer, WaitingRow::in_log}) {
      lines[place].push_back({row.at, row.records[place]});
      highest[place] = std::max(highest[place], row.records[place]);
    }
  const std::size_t larger = highest[0] > highest[1] ? 0 : 1, smaller = 1 - larger;
  const std::vector<bool> of_larger = kept_points(lines[larger], part);
  const std::vector<bool> of_smaller =
      highest[smaller] * kLowestShare > highest[larger] ? kept_points(lines[smaller], part) : of_larger;
  std::vector<WaitingRow> kept;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    const bool is_peak = rows[i].records[smaller] == highest[smaller];
    if (is_peak) highest[smaller] = -1;
    if (!of_larger[i] && !of_smaller[i] && !is_peak) continue;
    if (kept.size() > 1 && kept.back().records == rows[i].records && kept[kept.size() - 2].records == rows[i].records)
      kept.pop_back();
    kept.push_back(rows[i]);
  }
  return kept;
}

std::int64_t FlowCounts::total(FlowInterval::Count count) const {
  std::int64_t sum = 0;
  for (const FlowInterval& interval : intervals) sum += interval.counts[count];
  return sum;
}

std::vector<Instant> flow_periods(const FlowGrid& grid, const FlowCounts& client, FlowInterval::Count count,
                                  std::int64_t minimum) {
  std::vector<Instant> edges;
  bool has_other_records = false;  // since the last period; at a low rate, many intervals have no record at all
  for (std::size_t i = 0; i < client.intervals.size(); ++i) {
    if (client.intervals[i].counts[count] <= minimum) {
      has_other_records = has_other_records || client.intervals[i].counts[FlowInterval::sent] > 0;
      continue;
    }
    if (!edges.empty() && grid.edges[i] - edges.back() <= grid.shown / (has_other_records ? 50 : 15))
      edges.pop_back();
    else
      edges.push_back(grid.edges[i]);
    edges.push_back(grid.edges[i + 1]);
    has_other_records = false;
  }
  return edges;
}

std::vector<LatencyRow> latency_rows(const FlowGrid& grid, const FlowCounts& client, std::vector<Instant> cuts) {
  constexpr std::int64_t kEnoughRecords = 30;  // a row with fewer can be three times as long
  std::ranges::sort(cuts);
  std::vector<LatencyRow> rows;
  LatencyRow row;
  CoarseHistogram arrived;
  const auto end_row = [&] {
    const auto percentile = [&](std::int64_t percent) {
      const std::int64_t rank = (row.records * percent + 99) / 100;
      return rank > arrived.count() ? kNeverArrives : arrived.at_rank(rank);
    };
    if (row.records == 0) return;
    rows.push_back({row.from, row.to, row.records, percentile(50), percentile(99), percentile(100),
                    arrived.count() > 0 ? arrived.max() : kNeverArrives});
    row = {};
    arrived = {};
  };
  auto cut = cuts.begin();
  for (std::size_t i = 0; i < client.intervals.size(); ++i) {
    for (; cut != cuts.end() && *cut < grid.edges[i + 1]; ++cut) end_row();
    if (grid.edges[i] - row.from >= grid.shown / (row.records < kEnoughRecords ? 33 : 100)) end_row();
    const FlowInterval& interval = client.intervals[i];
    const std::int64_t records =
        interval.latencies.count() + interval.counts[FlowInterval::explained] + interval.counts[FlowInterval::missing];
    if (records == 0) continue;
    if (row.records == 0) row.from = grid.edges[i];
    row.to = grid.edges[i + 1];
    row.records += records;
    arrived.merge(interval.latencies);
  }
  end_row();
  return rows;
}

std::vector<WaitingRow> waiting_rows(const FlowGrid& grid, const FlowCounts& client,
                                     std::span<const SeriesPoint> lag_peaks) {
  using enum FlowInterval::Count;
  std::vector<WaitingRow> rows;
  FlowInterval sum;
  auto peak = lag_peaks.begin();
  for (std::size_t i = 0; i < client.intervals.size(); ++i) {
    const WaitingRow before = rows.empty() ? WaitingRow{} : rows.back();
    for (; peak != lag_peaks.end() && peak->at < grid.edges[i + 1]; ++peak) {
      rows.push_back({peak->at, before.records, std::min(before.in_consumer, peak->value)});
      rows.back().records[WaitingRow::in_log] = peak->value;
    }
    const auto& now = client.intervals[i].counts;
    auto& total = sum.counts;
    for (const auto count : {sent, before_start, left_producer, arrived, became_lost, became_failed, became_dropped})
      total[count] += now[count];
    const std::int64_t gone = total[before_start] + total[became_lost] + total[became_failed] + total[became_dropped];
    // A group can receive a record before it is acknowledged.
    const std::int64_t left = std::max(total[left_producer], client.flow.is_group ? total[arrived] + gone : 0);
    const std::int64_t in_producer =
        std::max<std::int64_t>(0, total[sent] - left) + now[behind_send] + now[omitted_in_producer];
    rows.push_back({grid.edges[i + 1], {in_producer, now[backlog]}, std::min(now[backlog], now[in_workers])});
  }
  return thinned_rows(rows, grid.shown / 250);
}

// The slowest record of an interval stands for all of them, so the line is exact at its peaks, and otherwise within
// one interval.
std::vector<AgePoint> age_line(const FlowGrid& grid, const FlowCounts& client, LongestWait FlowInterval::* step,
                               bool is_drained) {
  const Instant end = grid.edges.back();
  std::size_t oldest_unfinished = client.intervals.size();
  for (std::int64_t left = client.unfinished; left > 0 && oldest_unfinished > 0;)
    left -= client.intervals[--oldest_unfinished].counts[FlowInterval::missing];
  std::vector<SeriesPoint> points{{kStart}};
  const auto add = [&points](Instant at, Duration age) {
    points.push_back({std::max(at, points.back().at + 1ns), age.count()});
  };
  Instant reach = kStart;
  std::size_t previous = 0;
  for (std::size_t i = 0; i < client.intervals.size(); ++i) {
    LongestWait record = client.intervals[i].*step;
    if (i == oldest_unfinished) record.add(grid.edges[i], end);
    if (record.wait < Duration{}) continue;
    const bool follows = i <= std::exchange(previous, i) + 1;
    if (record.sent + record.wait <= reach) continue;
    // Between the records of steady traffic, the age does not fall.
    if (!follows && record.sent > reach) add(reach, {});
    if (!follows || record.sent > reach + record.wait / 100)
      add(std::max(reach, record.sent), std::max(reach, record.sent) - record.sent);
    reach = record.sent + record.wait;
    add(reach, record.wait);
  }
  if (is_drained && reach < end) {
    add(reach, {});
    add(end, {});
  }
  std::vector<AgePoint> line;
  const std::vector<bool> is_kept = kept_points(points, grid.shown / 250);
  for (std::size_t i = 0; i < points.size(); ++i)
    if (is_kept[i]) line.push_back({points[i].at, Duration{points[i].value}});
  return line;
}

}  // namespace kafkasim::sim
