#include "sim/present/files/flow_json.hpp"

#include <algorithm>

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/json_writer.hpp"
#include "sim/present/files/figure_lines.hpp"
#include "sim/record/recorder/flow/flow.hpp"
#include "sim/record/result/outside_figures.hpp"
#include "sim/record/result/result.hpp"
#include "sim/record/result/table/measurements.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

JsonText flow_seconds(Duration time) {
  if (time == kNeverArrives) return {"-1"};
  std::string text = seconds_text(time - time % 1us);
  text.erase(text.find_last_not_of('0') + 1);
  if (text.ends_with('.')) text.pop_back();
  return {text};
}

JsonText flow_time(Instant at) { return at == kNever ? JsonText{"null"} : flow_seconds(at - kStart); }

// Whether the latency rises again while the records of its last peak still wait, or rises too often for a line.
bool alternates(const Flow& flow, Duration LatencyRow::*column) {
  constexpr int kStep = 5, kMostRises = 8;
  constexpr Duration kLongestDip = 10s, kSlow = 50ms;  // a slow record may never arrive
  int rises = 0;
  Instant waits_until = kStart;
  for (std::size_t i = 1; i < flow.latency.size(); ++i) {
    const LatencyRow &before = flow.latency[i - 1], &row = flow.latency[i];
    if (before.*column / kStep > row.*column)
      waits_until = std::max(waits_until, before.to + std::min(before.*column, kLongestDip));
    if (row.*column >= kSlow && row.*column / kStep > before.*column &&
        (row.from < waits_until || ++rises > kMostRises))
      return true;
  }
  return false;
}

// Whether the records are single sends, or slow and fast ones alternate. A line would then show one incident as many.
bool needs_dots(const Flow& flow) {
  constexpr std::size_t kFewRows = 12;
  return (!flow.latency.empty() && flow.latency.size() < kFewRows) || alternates(flow, &LatencyRow::p50) ||
         alternates(flow, &LatencyRow::max);
}

// The figures that the summary prints. Of several instances, the highest value counts.
void write_flow_figures(JsonWriter& json, const Flow& flow, const Result& result) {
  LatencyFigures latency;
  const StartUpFigures* group = flow.is_group ? find_figures(result.start_ups, flow.name) : nullptr;
  if (flow.until != nullptr) {
    std::int64_t peak_lag = 0;
    for (const WaitingRow& row : flow.waiting) peak_lag = std::max(peak_lag, row.records[WaitingRow::in_log]);
    json.fields({{"until", flow.until},
                 {"peak_committed_lag", find_figures(result.outside->groups, flow.name)->known("peak_committed_lag")},
                 {"peak_lag", peak_lag}});
  } else if (group != nullptr) {
    const StartUpFigures& figures = *group;
    latency = figures.latency;
    json.fields({{"start_up_end_s", flow_time(figures.is_separate() ? figures.end : kStart)},
                 {"peak_committed_lag", figures.peak_committed_lag},
                 {"peak_lag", figures.peak_lag}});
  } else {
    json.field("consumed", flow.consumed);
    if (const auto found = result.client_latency.find(flow.name); found != result.client_latency.end())
      latency = found->second;
  }
  json.fields({{"p50_s", latency.count > 0 ? flow_seconds(latency.p50) : JsonText{"null"}},
               {"max_s", latency.count > 0 ? flow_seconds(latency.max) : JsonText{"null"}}});
  // The latency until poll() can hide a long wait in the application.
  const bool is_late = group != nullptr && group->has_late_processing() && group->time_to_processed.max >= 1s;
  json.fields({{"is_processed_late", is_late}, {"dots", needs_dots(flow)}});
}

// A mark has the label of its figure only if it has the same count, for one client or for all.
bool has_count_of_figure(const FlowMark& mark, std::span<const FigureValue> figures) {
  std::int64_t total = 0;
  for (const FigureValue& value : figures) {
    if (value.figure == mark.figure && value.amount == mark.records) return true;
    total += value.figure == mark.figure ? value.amount : 0;
  }
  return total > 0 && total == mark.records;
}

void write_flow(JsonWriter& json, const Flow& flow, const Result& result, std::span<const FigureValue> figures) {
  static constexpr const char* kReasons[] = {"no leader", "no committed offset", "the coordinator loads the offsets"};
  json.begin_object();
  json.fields({{"name", flow.name}, {"kind", flow.is_group ? "group" : "producer"}});
  write_flow_figures(json, flow, result);
  if (flow.note) json.field("note", flow.note.text());
  json.key("latency").list(flow.latency, [&](const LatencyRow& row) {
    json.row({flow_time(row.from), flow_time(row.to), row.records, flow_seconds(row.p50), flow_seconds(row.p99),
              flow_seconds(row.max), flow_seconds(row.slowest_arrived)});
  });
  json.key("marks").list(flow.marks, [&](const FlowMark& mark) {
    json.begin_object();
    const bool is_figure = has_count_of_figure(mark, figures);
    json.fields({{"kind", mark.kind},
                 {"label", is_figure ? labelled_count(mark.figure, mark.records, figures) : mark.label.text()}});
    if (is_figure) json.fields({{"figure", row_of(mark.figure).name}, {"records", mark.records}});
    if (mark.still_waits) json.field("still_waits", true);
    if (mark.partitions > 0) json.fields({{"partitions", mark.partitions}, {"all_partitions", mark.all_partitions}});
    json.key("times").begin_array();
    for (std::size_t i = 0; i < mark.edges.size(); i += 2)
      json.row({flow_time(mark.edges[i]), flow_time(mark.edges[i + 1])});
    json.end_array();
    json.end_object();
  });
  for (const FlowMark& mark : flow.marks)
    if (mark.in_transit) json.field("in_transit_from_s", flow_time(mark.edges.front()));
  json.key("waiting").list(flow.waiting, [&](const WaitingRow& row) {
    json.row({flow_time(row.at), row.records[0], row.records[1]});
  });
  if (std::ranges::any_of(flow.waiting, [](const WaitingRow& row) { return row.in_consumer > 0; }))
    json.key("in_consumer").list(flow.waiting, [&](const WaitingRow& row) { json.integer(row.in_consumer); });
  if (!flow.age.empty()) {
    json.field("age_until", flow.age_until);
    json.key("age").list(flow.age,
                         [&](const AgePoint& point) { json.row({flow_time(point.at), flow_seconds(point.age)}); });
  }
  json.key("committed_lag_gaps").list(flow.committed_lag_gaps, [&](const LagGap& gap) {
    json.row({flow_time(gap.from), flow_time(std::min(gap.to, kStart + result.simulated + 1us)),
              kReasons[static_cast<std::size_t>(gap.reason)]});
  });
  json.end_object();
}

}  // namespace

std::string flow_json(const Result& result, std::size_t limit) {
  JsonWriter json{JsonWriter::Style::one_line};
  json.begin_object();
  json.fields({{"format", 2}, {"traffic_end_s", flow_time(result.flows->traffic_end)}});
  const std::vector<FigureValue> figures = figure_values(result);
  std::size_t groups = 0, producers = 0;
  json.key("clients").list(result.flows->clients, [&](const Flow& flow) {
    if ((flow.is_group ? groups : producers)++ < limit) write_flow(json, flow, result, figures);
  });
  json.end_object();
  return json.take();
}

}  // namespace kafkasim::sim
