// The data of the plot `latency-cdf`. The position of a percentile is its rank: 1 / (1 - percentile).
#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/present/plot/plot_table.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace chart_percentiles {
namespace {

// Replaces the distribution of the whole run if the summary leaves out a start-up.
void leave_out_start_up(const RunData& run, LatencyDistribution& distribution) {
  const JsonValue pairs =
      run.presentation[distribution.step == "processed" ? "processed_after_start_up" : "latency_after_start_up"];
  std::vector<LatencyDistribution::Bucket> buckets;
  double slower = 0;  // the records that took at least as long as the previous latency
  for (const JsonValue& pair : pairs[distribution.client].elements())
    if (const std::vector<JsonValue> fields = pair.elements(); fields.size() == 2 && number_of(fields[1]) > 0) {
      const double records = number_of(fields[1]);
      buckets.push_back({number_of(fields[0]) / 1000, std::max(0.0, std::exchange(slower, records) - records)});
    }
  if (buckets.empty()) return;
  buckets.push_back({buckets.back().latency, slower});
  distribution.buckets = std::move(buckets);
}

// The curve passes through the summary's median and p99, and ends at the rank of the slowest record.
DataLine curve_of(const RunData& run, LatencyDistribution distribution, const SlideOptions& options) {
  using Bucket = LatencyDistribution::Bucket;
  stable_order(distribution.buckets, [](const Bucket& a, const Bucket& b) { return a.latency < b.latency; });
  double total = 0, faster = 0;
  for (const Bucket& bucket : distribution.buckets) total += bucket.records;
  DataLine line{.client = distribution.client, .quantity = distribution.step, .colour = Hue::latency, .is_time = true};
  for (const Bucket& bucket : distribution.buckets)
    line.points.push_back({total / std::max(1.0, total - (faster += bucket.records)), bucket.latency});
  const bool is_processed = distribution.step == "processed", is_group = distribution.step != "acknowledged";
  const auto figure = [&](Figure of_processing, Figure of_delivery, Figure of_producer) {
    const Figure own = is_processed ? of_processing : is_group ? of_delivery : of_producer;
    const FigureValue* value = figure_of_line(run, own, line.client, options);
    return value == nullptr ? std::nan("") : static_cast<double>(value->amount) / 1e9;
  };
  using enum Figure;
  const double p99 = figure(p99_time_to_processed, p99_end_to_end, p99_latency);
  for (const Curve::Point& exact :
       {Curve::Point{kMedianRank, figure(median_time_to_processed, median_end_to_end, median_latency)},
        Curve::Point{kP99Rank, p99}}) {
    if (std::isnan(exact.y)) continue;
    std::erase_if(line.points, [&](const Curve::Point& point) { return std::abs(point.x - exact.x) < 1e-6; });
    line.points.push_back(exact);
  }
  stable_order(line.points, [](const Curve::Point& a, const Curve::Point& b) { return a.x < b.x; });
  line.metrics = {is_processed ? "time_to_processed" : is_group ? "first_delivery" : "latency"};
  // A bound of the delivery belongs to this curve only if the processing adds little.
  if (const double delivery = figure(p99_end_to_end, p99_end_to_end, none); is_group && delivery >= 0.9 * p99)
    line.metrics.insert(line.metrics.end(), {"end_to_end", "first_delivery"});
  return line;
}

PlotRow row_of_kind(bool of_groups, const std::vector<RunData>& runs, const SlideOptions& options) {
  PlotRow row{"", Shape::percentile};
  for (std::size_t r = 0; r < runs.size(); ++r) {
    std::map<std::string, LatencyDistribution> clients;  // the instances of a producer count as one client
    for (LatencyDistribution distribution : runs[r].distributions) {
      if ((distribution.step != "acknowledged") != of_groups || !options.includes(distribution.client) ||
          is_member_producer(distribution.client))
        continue;
      if (of_groups) leave_out_start_up(runs[r], distribution);
      const std::string name = without_instance(distribution.client);
      LatencyDistribution& sum = clients.try_emplace(name, LatencyDistribution{name, distribution.step}).first->second;
      sum.buckets.append_range(distribution.buckets);
    }
    for (const auto& [name, distribution] : clients)
      row.lines.emplace_back(curve_of(runs[r], distribution, options)).run = r;
  }
  if (row.lines.empty()) return row;
  const std::string& step = row.lines.front().quantity;
  row.title = "Latency from send() " +
              std::string{!of_groups            ? "to the acknowledgement"
                          : step == "processed" ? "until the record is processed"
                                                : "to the consumer"} +
              ", by percentile";
  // All curves end at the highest percentile with only nines that each of them has a record for.
  double last = HUGE_VAL;
  for (const DataLine& line : row.lines) last = std::min(last, line.points.back().x);
  last = std::max(kP99Rank, std::pow(10.0, std::floor(std::log10(last) + 1e-9)));
  for (DataLine& line : row.lines) {
    line.points.insert(line.points.begin(), {1, line.points.front().y});
    line.points.push_back({std::max(last, line.points.back().x), line.points.back().y});
    line.points = part_of_line(line.points, kMedianRank, last);
  }
  return row;
}

}  // namespace
}  // namespace chart_percentiles

std::vector<PlotRow> percentile_rows(const std::vector<RunData>& runs, const SlideOptions& options) {
  std::vector<PlotRow> rows{chart_percentiles::row_of_kind(true, runs, options)};
  if (rows.front().lines.empty() || !options.clients.empty() || differ_at_the_producer(runs))
    rows.push_back(chart_percentiles::row_of_kind(false, runs, options));
  return rows;
}

}  // namespace kafkasim::sim
