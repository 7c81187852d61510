// Selects the flows that a plot draws, and makes their lines.
#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/present/plot/chart/line_shapes.hpp"
#include "sim/present/plot/plot_table.hpp"
#include "sim/present/plot/seed_bands.hpp"

namespace kafkasim::sim {
namespace {

// All runs show the same clients, so that their columns can be compared.
bool is_main_flow(const FlowData& flow, const std::vector<RunData>& runs, const SlideOptions& options) {
  constexpr double kSlow = 1;  // seconds
  if (flow.is_group || !options.clients.empty()) return true;
  bool has_group = false;
  for (const RunData& run : runs)
    for (const FlowData& other : run.flows) {
      has_group = has_group || (other.is_group && (!other.latency.empty() || other.peak_lag > 0));
      if (!other.is_group && other.name == flow.name && !other.consumed && (other.has_harm() || other.max > kSlow))
        return true;
    }
  return !has_group;
}

// The series of the lag has no real groups.
Points lag_line(const RunData& run, const FlowData& flow, double first, double last) {
  if (!flow.until.empty() || run.lag.column(flow.name) >= run.lag.names.size())
    return flow.waiting_line(FlowData::in_log, first, last);
  Points line = run.points(&RunData::lag, flow.name);
  std::erase_if(line, [](const Curve::Point& point) { return std::isnan(point.y); });
  return part_of_line(line, first, last);
}

// Records that never arrive have no age. While no other record is sent, a low line would suggest a healthy client.
Points age_line(const FlowData& flow, double first, double last) {
  Points line = part_of_line(flow.age, first, last);
  for (const FlowData::Outcome& outcome : flow.outcomes) {
    if (!outcome.never_arrives() || outcome.still_waits || outcome.partitions != outcome.all_partitions) continue;
    for (const auto& period : outcome.times) {
      if (period.end - period.begin < 1 || highest(part_of_line(flow.age, period.begin, period.end)) >= 1) continue;
      Points rest = part_of_line(line, first, period.begin);
      const Points after = part_of_line(line, period.end, last);
      if (rest.empty() && after.empty()) continue;
      rest.push_back({std::max(first, period.begin), std::nan("")});
      rest.append_range(after);
      if (period.begin < last && first < period.end) line = std::move(rest);
    }
  }
  return line;
}

// The names of the line's latency in conditions. The delivery stands for the processing unless that ends much later.
std::vector<std::string> latency_metrics(const FlowData& flow, Shape shape) {
  if (!flow.is_group) return {"latency", "peak_age"};
  if (shape == Shape::send_time) return {"end_to_end", "first_delivery"};
  if (flow.is_processed_late) return {"time_to_processed", "peak_age"};
  return {"time_to_processed", "peak_age", "end_to_end", "first_delivery"};
}

// The age counts from the due time, so after overdue sends its peak is higher than any latency.
Figure figure_of_age(const RunData& run, const FlowData& flow) {
  const Figure latency = !flow.is_group                  ? Figure::max_latency
                         : flow.age_until == "processed" ? Figure::max_time_to_processed
                                                         : Figure::max_end_to_end;
  const auto distance = [&](Figure figure) {
    const FigureValue* value = figure_of_line(run, figure, flow.name, {});
    return value == nullptr ? HUGE_VAL : std::abs(static_cast<double>(value->amount) / 1e9 - highest(flow.age));
  };
  return distance(Figure::peak_age) + 0.1 < distance(latency) ? Figure::peak_age : latency;
}

void add_flow_lines(const std::vector<RunData>& runs, std::size_t run, const FlowData& flow,
                    const SlideOptions& options, PlotRow& row) {
  using enum DataLine::Role;
  const double first = options.from.value_or(0), last = options.to.value_or(HUGE_VAL);
  const auto add = [&](const char* quantity, Points points, int colour, Figure figure, DataLine::Role role = main) {
    // The summary's peak of the age can lie within a chosen time.
    const SlideOptions chosen{.from = row.shape == Shape::age ? std::nullopt : options.from,
                              .to = row.shape == Shape::age ? std::nullopt : options.to};
    row.lines.push_back(
        {.run = run,
         .client = flow.name,
         .quantity = quantity,
         .points = std::move(points),
         .colour = colour,
         .secondary = role == repeats,
         .flow = &flow,
         .value = figure == Figure::none ? nullptr : figure_of_line(runs[run], figure, flow.name, chosen),
         .role = role,
         .is_time = row.shape != Shape::waiting,
         .metrics = row.shape == Shape::waiting ? std::vector<std::string>{"lag"} : latency_metrics(flow, row.shape)});
  };
  if (row.shape == Shape::age) {
    add("oldest record", age_line(flow, first, last), Hue::latency, figure_of_age(runs[run], flow));
  } else if (row.shape == Shape::send_time) {
    add("p99", flow.latency_line(FlowData::p99, first, last), Palette::purple,
        flow.is_group ? Figure::p99_end_to_end : Figure::p99_latency);
    add("median", flow.latency_line(FlowData::median, first, last), Hue::latency,
        flow.is_group ? Figure::median_end_to_end : Figure::median_latency, median);
  } else if (!flow.is_group) {
    add("in the producer", flow.waiting_line(FlowData::in_producer, first, last), Palette::pale_orange, Figure::none);
  } else {
    add("lag", lag_line(runs[run], flow, first, last), Hue::in_log, Figure::peak_lag);
    add("in the producer", flow.waiting_line(FlowData::in_producer, first, last), Palette::pale_orange, Figure::none,
        in_producer);
    add("to be processed again", part_of_line(runs[run].points(&RunData::repeats, flow.name), first, last),
        Hue::repeated, Figure::none, repeats);
  }
}

// Batches that pass through the producer all the time are no wait of their own, and neither are a few records. The
// seeds of a variant must have the same lines.
void drop_slight_waits(PlotRow& row, bool has_seeds) {
  constexpr double kFew = 20;  // records
  double top = 0;
  for (const DataLine& line : row.lines) top = std::max(top, highest(line.points));
  std::set<std::pair<std::size_t, DataLine::Role>> visible;
  double lag = 0;  // of the client's main line, which comes first
  for (const DataLine& line : row.lines) {
    const double peak = highest(line.points);
    if (line.role == DataLine::Role::main) lag = peak;
    const bool is_usual = peak < kFew || (peak < 2 * lag && jitters(line.points));
    if (line.role == DataLine::Role::repeats ? peak > top / 40 : peak > top / 12 && !is_usual)
      visible.emplace(has_seeds ? 0 : line.run, line.role);
  }
  std::erase_if(row.lines, [&](const DataLine& line) {
    return line.role != DataLine::Role::main && !visible.contains({has_seeds ? 0 : line.run, line.role});
  });
}

// The builder of the chart names the records that wait, unless a real group does not show what it has processed.
std::string flow_title(const PlotRow& row) {
  const FlowData& first = *row.lines.front().flow;
  bool is_mixed = false, ends_early = false;
  for (const DataLine& line : row.lines) {
    const FlowData& flow = *line.flow;
    is_mixed =
        is_mixed || (row.shape == Shape::age ? flow.age_until != first.age_until : flow.is_group != first.is_group);
    ends_early = ends_early || flow.is_processed_late;
    if (row.shape == Shape::waiting && !flow.until.empty() && flow.until != "processed")
      return row.lines.size() == 1 ? "Lag: records in the log that are not " + flow.until
                                   : "Lag: records that are not committed or not fetched";
  }
  if (row.shape == Shape::waiting) return "";
  if (row.shape == Shape::age)
    return "Latency: age of the oldest un" + (is_mixed ? "finished" : first.age_until) + " record";
  if (is_mixed) return "Latency of the groups and the producers, by send time";
  return std::string{"Latency from send() to "} +
         (!first.is_group ? "the acknowledgement"
          : ends_early    ? "poll()"
                          : "the consumer") +
         ", by send time";
}

// The highest median of the runs divided by the lowest one.
double median_ratio(const std::vector<RunData>& runs, Figure median) {
  double low = HUGE_VAL, high = 0;
  for (const RunData& run : runs) {
    double worst = 0;
    for (const FigureValue& value : run.figures)
      if (value.figure == median) worst = std::max(worst, static_cast<double>(value.amount));
    low = std::min(low, worst);
    high = std::max(high, worst);
  }
  return low > 0 ? high / low : 1;
}

}  // namespace

Points part_of_line(const Points& line, double first, double last) {
  Points part;
  for (std::size_t i = 0; i < line.size(); ++i) {
    for (const double edge : {first, last})
      if (const Curve::Point& before = line[i > 0 ? i - 1 : 0]; before.x < edge && edge < line[i].x)
        part.push_back({edge, std::lerp(before.y, line[i].y, (edge - before.x) / (line[i].x - before.x))});
    if (line[i].x >= first && line[i].x <= last) part.push_back(line[i]);
  }
  return part;
}

PlotRow flow_row(std::string_view plot, const std::vector<RunData>& runs, const SlideOptions& options) {
  PlotRow row{"", plot == "lag" ? Shape::waiting : plot == kAgePlot ? Shape::age : Shape::send_time};
  for (std::size_t r = 0; r < runs.size(); ++r)
    for (const FlowData& flow : runs[r].flows) {
      const bool is_wanted = plot == "end-to-end" || plot == "latency" ? flow.is_group == (plot == "end-to-end")
                                                                       : is_main_flow(flow, runs, options);
      if (!is_wanted || !options.includes_instance_of(flow.name)) continue;
      if (flow.latency.empty() && !(row.shape == Shape::waiting && flow.peak_lag > 0)) continue;
      add_flow_lines(runs, r, flow, options, row);
      row.has_dots = row.has_dots || (row.shape == Shape::send_time && flow.has_dots);
    }
  if (row.lines.empty()) return row;
  if (row.shape == Shape::waiting) drop_slight_waits(row, has_several_seeds(runs));
  std::map<std::string, std::size_t> places;  // the clients have the same order in all runs
  for (const DataLine& line : row.lines) places.try_emplace(line.client, places.size());
  stable_order(row.lines, [&](const DataLine& a, const DataLine& b) { return places[a.client] < places[b.client]; });
  row.title = flow_title(row);
  return row;
}

bool differ_at_the_producer(const std::vector<RunData>& runs) {
  return !has_several_seeds(runs) && median_ratio(runs, Figure::median_latency) >
                                         std::max(1.1, 1.1 * median_ratio(runs, Figure::median_end_to_end));
}

}  // namespace kafkasim::sim
