// Selects the flows that a plot draws, and words their figures.
#include <algorithm>
#include <cmath>
#include <map>

#include "core/base/stable_order.hpp"
#include "sim/present/plot/key_metrics.hpp"
#include "sim/present/plot/plot_table.hpp"

namespace kafkasim::sim {
namespace {

// All runs show the same clients, so that their columns can be compared.
bool is_main_flow(const FlowData& flow, const std::vector<RunData>& runs, const SlideOptions& options) {
  constexpr double kSlow = 1;  // seconds
  if (flow.is_group || !options.clients.empty()) return true;
  bool has_group = false;
  for (const RunData& run : runs)
    for (const FlowData& other : run.flows) {
      has_group = has_group || (other.is_group && (!other.latency.empty() || other.max_backlog > 0));
      if (!other.is_group && other.name == flow.name && !other.consumed && (other.has_harm() || other.max > kSlow))
        return true;
    }
  return !has_group;
}

// Without a chosen time, the figures are those of the summary.
std::string latency_figure(const FlowData& flow, const SlideOptions& options) {
  const bool is_part = options.from || options.to;
  const double first = is_part ? options.from.value_or(0) : flow.start_up_end;
  double slowest = -1, at_start_up = 0;
  bool has_never = false;
  std::string repeats;
  for (const std::vector<double>& row : flow.latency) {
    if (row[FlowData::from] >= options.to.value_or(HUGE_VAL)) break;
    double& peak = row[FlowData::to] > first ? slowest : at_start_up;
    if (row[FlowData::slowest_arrived] < HUGE_VAL) peak = std::max(peak, row[FlowData::slowest_arrived]);
    has_never = has_never || (row[FlowData::maximum] == HUGE_VAL && (!is_part || row[FlowData::to] > first));
  }
  if (slowest < 0 || std::isnan(flow.max)) return flow.is_group ? "no record arrives" : "no acknowledgement";
  for (const FlowData::Outcome& outcome : flow.outcomes)
    if (flow.is_group && (outcome.kind == "redelivered" || outcome.kind == "duplicated"))
      repeats +=
          std::string{repeats.empty() ? "" : " and "} + (outcome.kind == "duplicated" ? "duplicates" : "redeliveries");
  const std::string maximum = short_seconds(is_part || !repeats.empty() ? slowest : flow.max);
  const char* missing = flow.is_group ? "not all arrive, the others within " : "not all succeed, the others within ";
  std::string text = (has_never ? missing
                      : is_part ? "max "
                                : "median " + value_text(flow.p50, "s") + ", max ") +
                     maximum;
  if (is_part) return text;
  if (maximum != short_seconds(flow.max)) text += " (" + short_seconds(flow.max) + " with " + repeats + ")";
  return at_start_up > flow.max ? text + " after start-up" : text;
}

std::string waiting_figure(const FlowData& flow, const RunData& run, bool is_compared, const SlideOptions& options) {
  if (!flow.is_group) return "";
  const bool has_lag = !std::isnan(flow.max_lag);
  double peak = has_lag ? flow.max_lag : flow.max_backlog, drawn = 0;
  for (const Curve::Point& point : run.points(has_lag ? &RunData::lag : &RunData::backlog, flow.name))
    if (point.x >= options.from.value_or(0) && point.x <= options.to.value_or(HUGE_VAL))
      drawn = std::fmax(drawn, point.y);
  if (options.from || options.to) peak = drawn;
  if (has_lag && drawn < peak) return "max committed lag " + value_text(peak, "") + " or more";  // a partial sum
  // The start-up of another run may not be separate, and its figure then includes it.
  if (drawn > peak && is_compared)
    return (has_lag ? "max committed lag " : "max unprocessed ") + value_text(drawn, "") + " (" + value_text(peak, "") +
           " after start-up)";
  return (has_lag ? "max committed lag " : "max unprocessed ") + value_text(peak, "") +
         (drawn > peak ? " after start-up" : "");
}

const char* waiting_title(bool has_group, bool has_producer, bool has_loss) {
  if (!has_group) return has_loss ? "Sent, but not acknowledged, or lost" : "Sent, but not acknowledged";
  return has_producer ? "Sent, but not processed (group) or not acknowledged (producer)" : "Sent, but not processed";
}

const char* latency_title(bool has_group, bool has_producer) {
  if (!has_group) return "Produce latency by send time";
  return has_producer ? "End-to-end (group) and produce (producer) latency by send time"
                      : "End-to-end latency by send time";
}

}  // namespace

PlotRow flow_row(std::string_view plot, const std::vector<RunData>& runs, const SlideOptions& options) {
  const bool is_waiting = plot == "waiting";
  const double first = options.from.value_or(0), last = options.to.value_or(HUGE_VAL);
  PlotRow row{"", is_waiting ? Shape::waiting : Shape::send_time};
  bool has_group = false, has_producer = false, has_loss = false;
  for (std::size_t r = 0; r < runs.size(); ++r)
    for (const FlowData& flow : runs[r].flows) {
      const bool is_wanted = is_waiting || plot == kMainLatencyPlot ? is_main_flow(flow, runs, options)
                                                                    : flow.is_group == (plot == "end-to-end");
      if (!is_wanted || !options.includes_instance_of(flow.name)) continue;
      if (flow.latency.empty() && !(is_waiting && flow.max_backlog > 0)) continue;
      (flow.is_group ? has_group : has_producer) = true;
      has_loss = has_loss || (!flow.outcomes.empty() && flow.outcomes.front().kind == "lost");
      row.lines.push_back(
          {.run = r,
           .client = flow.name,
           .quantity = is_waiting ? "waiting records" : "slowest record",
           .points = is_waiting ? flow.waiting_line(FlowData::kWaitingColumns - 1, first, last)
                                : flow.latency_line(FlowData::maximum, first, last),
           .colour = is_waiting ? 0 : Hue::latency,
           .flow = &flow,
           .figure = is_waiting ? waiting_figure(flow, runs[r], runs.size() > 1, options)
                                : latency_figure(flow, options) + (flow.note.empty() ? "" : "; " + flow.note)});
    }
  std::map<std::string, std::size_t> places;  // the clients have the same order in all runs
  for (const DataLine& line : row.lines) places.try_emplace(line.client, places.size());
  stable_order(row.lines, [&](const DataLine& a, const DataLine& b) { return places[a.client] < places[b.client]; });
  row.title = is_waiting ? waiting_title(has_group, has_producer, has_loss) : latency_title(has_group, has_producer);
  return row;
}

}  // namespace kafkasim::sim
