// Selects the flows that a plot draws, and words their figures.
#include <algorithm>
#include <cmath>
#include <map>

#include "core/base/stable_order.hpp"
#include "sim/common/text/message.hpp"
#include "sim/present/files/figure_lines.hpp"
#include "sim/present/files/flow_figures.hpp"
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

// The stored figures are those of the summary. A chosen time, and a result of an earlier release, get drawn peaks.
std::string latency_figure(const FlowData& flow, const SlideOptions& options) {
  const bool is_part = options.from || options.to;
  if (!is_part && !flow.latency_figure.empty()) return flow.latency_figure;
  double slowest = -1;
  bool has_never = false;
  for (const std::vector<double>& row : flow.latency) {
    if (row[FlowData::from] >= options.to.value_or(HUGE_VAL)) break;
    if (row[FlowData::to] <= (is_part ? options.from.value_or(0) : flow.start_up_end)) continue;
    if (row[FlowData::slowest_arrived] < HUGE_VAL) slowest = std::max(slowest, row[FlowData::slowest_arrived]);
    has_never = has_never || row[FlowData::maximum] == HUGE_VAL;
  }
  if (slowest < 0) return say(flow.is_group ? "picture.latency.no-arrival" : "picture.latency.no-acknowledgement");
  return (has_never ? say(flow.is_group ? "picture.latency.missing" : "picture.latency.failing") + "; " : "") +
         say("picture.latency.peak", {{"max", short_seconds(slowest)}}) +
         (!is_part && flow.start_up_end > 0 ? say("picture.after-start-up") : "");
}

// `lag` is the figure of the whole run, or null.
std::string waiting_figure(const FlowData& flow, const FigureValue* lag, const SlideOptions& options) {
  if (!options.from && !options.to && flow.max_in_producer >= 0) return flow.waiting_figure;
  if (lag != nullptr) return labelled_amount(lag->figure, lag->amount);
  const double peak = highest(flow.own_waiting_line(options.from.value_or(0), options.to.value_or(HUGE_VAL)));
  return say(flow.is_group ? "picture.waiting.lag" : "picture.waiting.in-producer",
             {{"records", value_text(std::round(peak), "")}});
}

const char* waiting_title(bool has_group, bool waits_in_producer, bool has_loss) {
  if (!has_group) return has_loss ? "Sent, but not acknowledged, or lost" : "Sent, but not acknowledged";
  return waits_in_producer ? "Lag and records waiting in the producer" : "Lag";
}

const char* latency_title(bool has_group, bool has_producer) {
  if (!has_group) return "Produce latency by send time";
  return has_producer ? "End-to-end (group) and produce (producer) latency by send time"
                      : "End-to-end latency by send time";
}

DataLine flow_line(const std::vector<RunData>& runs, std::size_t run, const FlowData& flow, bool is_waiting,
                   const SlideOptions& options) {
  const double first = options.from.value_or(0), last = options.to.value_or(HUGE_VAL);
  const Figure peak = is_waiting ? Figure::peak_lag : flow.is_group ? Figure::max_end_to_end : Figure::max_latency;
  const FigureValue* value = figure_of_line(runs[run], peak, flow.name, options);
  return {.run = run,
          .client = flow.name,
          .quantity = !is_waiting     ? "slowest record"
                      : flow.is_group ? "lag"
                                      : "waiting in the producer",
          .points = is_waiting ? flow.top_line(first, last) : flow.latency_line(FlowData::maximum, first, last),
          .colour = is_waiting ? 0 : Hue::latency,
          .flow = &flow,
          .figure = is_waiting ? waiting_figure(flow, value, options) : latency_figure(flow, options),
          .value = value};
}

}  // namespace

PlotRow flow_row(std::string_view plot, const std::vector<RunData>& runs, const SlideOptions& options) {
  const bool is_waiting = plot == "waiting";
  const double first = options.from.value_or(0), last = options.to.value_or(HUGE_VAL);
  PlotRow row{"", is_waiting ? Shape::waiting : Shape::send_time};
  bool has_group = false, has_producer = false, waits_in_producer = false, has_loss = false, ends_early = false;
  for (std::size_t r = 0; r < runs.size(); ++r)
    for (const FlowData& flow : runs[r].flows) {
      const bool is_wanted = is_waiting || plot == kMainLatencyPlot ? is_main_flow(flow, runs, options)
                                                                    : flow.is_group == (plot == "end-to-end");
      if (!is_wanted || !options.includes_instance_of(flow.name)) continue;
      if (flow.latency.empty() && !(is_waiting && flow.max_backlog > 0)) continue;
      (flow.is_group ? has_group : has_producer) = true;
      ends_early = ends_early || flow.is_processed_late;
      has_loss = has_loss || (!flow.outcomes.empty() && flow.outcomes.front().kind == "lost");
      if (is_waiting) {
        const double in_producer = highest(flow.waiting_line(FlowData::in_producer, first, last));
        waits_in_producer =
            waits_in_producer || is_notable_in_producer(std::llround(in_producer),
                                                        std::llround(highest(flow.own_waiting_line(first, last))));
      }
      row.lines.push_back(flow_line(runs, r, flow, is_waiting, options));
      row.has_dots = row.has_dots || (!is_waiting && flow.has_dots);
    }
  std::map<std::string, std::size_t> places;  // the clients have the same order in all runs
  for (const DataLine& line : row.lines) places.try_emplace(line.client, places.size());
  stable_order(row.lines, [&](const DataLine& a, const DataLine& b) { return places[a.client] < places[b.client]; });
  row.title = is_waiting ? waiting_title(has_group, has_producer || waits_in_producer, has_loss)
                         : latency_title(has_group, has_producer);
  if (is_waiting && !has_producer)
    for (const DataLine& line : row.lines)
      if (const std::string& until = line.flow->until; !until.empty() && until != "processed")
        row.title = row.lines.size() == 1 ? "Lag (in the log, but not " + until + ")"
                                          : "Lag (without witness lines: not committed or not fetched)";
  if (!is_waiting && ends_early && !has_producer) row.title = "End-to-end latency until poll(), by send time";
  return row;
}

void keep_own_waiting_records(PlotRow& row, const SlideOptions& options) {
  if (row.shape != Shape::waiting) return;
  bool has_group = false, has_producer = false;
  for (DataLine& line : row.lines) {
    if (line.flow == nullptr) return;
    (line.flow->is_group ? has_group : has_producer) = true;
    line.points = line.flow->own_waiting_line(options.from.value_or(0), options.to.value_or(HUGE_VAL));
  }
  if (!row.lines.empty() && row.lines.front().flow->until.empty())
    row.title = waiting_title(has_group, has_producer, false);
}

}  // namespace kafkasim::sim
