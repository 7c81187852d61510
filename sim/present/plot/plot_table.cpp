#include "sim/present/plot/plot_table.hpp"

#include <algorithm>
#include <cmath>
#include <set>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/present/files/figure_lines.hpp"
#include "sim/present/plot/key_metrics.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

// The columns "CLIENT ENDING" of a series. A line has the label and the colour of its figure, unless it has its own.
struct SeriesColumns {
  Figure figure;
  Csv RunData::*series;
  const char* ending;
  int colour = 0;
  const char* name = nullptr;
};

constexpr SeriesColumns kCommittedLag{Figure::peak_committed_lag, &RunData::committed_lag, "", Palette::dark_grey,
                                      "committed lag"};
constexpr SeriesColumns kLag{Figure::peak_lag, &RunData::lag, "", 0, "lag"};
constexpr SeriesColumns kAcknowledged{Figure::acked, &RunData::records, " acked", Hue::recovery};
constexpr SeriesColumns kLost{Figure::lost, &RunData::records, " lost"};
constexpr SeriesColumns kLostCopies{Figure::none, &RunData::records, " lost_copies", Hue::lost, "lost in a queue"};
constexpr SeriesColumns kFailed{Figure::failed, &RunData::records, " failed"};
constexpr SeriesColumns kDuplicated{Figure::duplicated, &RunData::records, " duplicated"};
constexpr SeriesColumns kReordered{Figure::reordered, &RunData::records, " reordered"};
constexpr SeriesColumns kAtRisk{Figure::at_risk, &RunData::records, " at_risk"};
constexpr SeriesColumns kRemoved{Figure::none, &RunData::records, " removed", 0, "removed by cleanup"};
constexpr SeriesColumns kProcessed{Figure::processed, &RunData::records, " processed", Hue::recovery};
constexpr SeriesColumns kRedelivered{Figure::redelivered, &RunData::records, " redelivered"};
constexpr SeriesColumns kRefetched{Figure::refetched, &RunData::records, " refetched", Palette::grey};
constexpr SeriesColumns kProcessedAgain{Figure::processed_again, &RunData::records, " processed_again"};
constexpr SeriesColumns kSkipped{Figure::skipped, &RunData::records, " skipped", Hue::not_delivered};
constexpr SeriesColumns kUnprocessed{Figure::never_processed, &RunData::records, " never_processed",
                                     Palette::light_red};
constexpr SeriesColumns kOutOfOrder{Figure::processed_out_of_order, &RunData::records, " processed_out_of_order"};
constexpr SeriesColumns kTwice{Figure::twice, &RunData::records, " effects_twice"};
constexpr SeriesColumns kMissing{Figure::missing, &RunData::records, " effects_missing"};

enum class ColumnUse : std::uint8_t { always, if_any, secondary };  // `if_any`: unless it is 0 in all runs

struct PlotDefinition {
  std::string_view plot;
  const char* title;  // "": the quantities name the panel
  Shape shape;
  std::vector<std::pair<SeriesColumns, ColumnUse>> quantities;
};

// A plot has a panel for each of its rows.
const std::vector<PlotDefinition>& plot_table() {
  constexpr ColumnUse always = ColumnUse::always, if_any = ColumnUse::if_any, secondary = ColumnUse::secondary;
  static const std::vector<PlotDefinition> table{
      {"committed_lag",
       "Committed lag: records after the committed offsets",
       Shape::level,
       {{kCommittedLag, always}, {kLag, secondary}}},
      {"lag", "Lag: records that are not processed yet", Shape::level, {{kLag, always}}},
      {"end-to-end",
       "End-to-end latency by delivery time",
       Shape::latency,
       {{{Figure::none, &RunData::end_to_end, " max_ms", Palette::light_indigo, "slowest record"}, always},
        {{Figure::none, &RunData::end_to_end, " p50_ms", Hue::latency, "median"}, secondary}}},
      {"latency",
       "Produce latency by acknowledgement time",
       Shape::latency,
       {{{Figure::none, &RunData::latency, " max_ms", Palette::light_indigo, "slowest record"}, always},
        {{Figure::none, &RunData::latency, " p50_ms", Hue::latency, "median"}, secondary}}},
      {"throughput",
       "Throughput in records per second",
       Shape::rate,
       {{{Figure::none, &RunData::throughput, " sent", Palette::grey, "sent"}, secondary},
        {{Figure::none, &RunData::throughput, " acked", Hue::recovery, "acknowledged"}, always},
        {{Figure::none, &RunData::throughput, " delivered", 0, "delivered"}, always}}},
      {kProblemsPlot,
       "",
       Shape::total,
       {{kLost, if_any}, {kLostCopies, if_any}, {kFailed, if_any}, {kSkipped, if_any}, {kDuplicated, if_any}}},
      {kOutputProblemsPlot, "", Shape::total, {{kTwice, if_any}, {kMissing, if_any}}},
      {"durability", "", Shape::total, {{kAcknowledged, always}}},
      {"durability",
       "",
       Shape::total,
       {{kLost, always},
        {kLostCopies, if_any},
        {kFailed, if_any},
        {kDuplicated, if_any},
        {kReordered, if_any},
        {kRemoved, if_any},
        {kAtRisk, if_any}}},
      {"delivery", "", Shape::total, {{kProcessed, always}}},
      {"delivery",
       "",
       Shape::total,
       {{kRedelivered, if_any},
        {kSkipped, if_any},
        {kUnprocessed, if_any},
        {kOutOfOrder, if_any},
        {kProcessedAgain, if_any},
        {kRefetched, if_any}}},
      {kRealProblemsPlot, "", Shape::total, {{kSkipped, if_any}, {kUnprocessed, if_any}, {kProcessedAgain, if_any}}},
      {"effects", "", Shape::total, {{kTwice, always}, {kMissing, always}}},
      {"acknowledged", "", Shape::total, {{kAcknowledged, always}}},
      {"lost", "", Shape::total, {{kLost, always}, {kLostCopies, if_any}}},
      {"failed", "", Shape::total, {{kFailed, always}}},
      {"duplicated", "", Shape::total, {{kDuplicated, always}}},
      {"reordered", "", Shape::total, {{kReordered, always}}},
      {"processed", "", Shape::total, {{kProcessed, always}}},
      {"redelivered", "", Shape::total, {{kRedelivered, always}}},
      {"skipped", "", Shape::total, {{kSkipped, always}}}};
  return table;
}

bool has_value(const Points& points) {
  return std::ranges::any_of(points, [](const Curve::Point& point) { return !std::isnan(point.y); });
}

Points in_range(Points points, const SlideOptions& options) {
  std::erase_if(points, [&](const Curve::Point& point) {
    return point.x < options.from.value_or(0) || point.x > options.to.value_or(HUGE_VAL);
  });
  return points;
}

// Adds another instance of a producer. Counts add up, and each interval keeps the highest latency.
void add_instance(const Points& instance, Shape shape, Points& sum) {
  for (std::size_t i = 0; i < std::min(sum.size(), instance.size()); ++i)
    sum[i].y = shape == Shape::latency ? std::fmax(sum[i].y, instance[i].y) : sum[i].y + instance[i].y;
}

std::vector<DataLine> lines_of(const SeriesColumns& quantity, Shape shape, const std::vector<RunData>& runs,
                               const SlideOptions& options) {
  std::vector<DataLine> lines;
  for (std::size_t r = 0; r < runs.size(); ++r)
    for (const std::string& name : clients_with_column(runs[r].*quantity.series, quantity.ending)) {
      if (!options.includes(name)) continue;
      Points points = in_range(runs[r].points(quantity.series, name + quantity.ending), options);
      if (shape == Shape::latency)
        for (Curve::Point& point : points) point.y /= 1000;
      const std::string client = without_instance(name);
      if (!lines.empty() && lines.back().run == r && lines.back().client == client) {
        add_instance(points, shape, lines.back().points);
        continue;
      }
      // The column of a real group has the same name for another figure.
      const bool is_real = quantity.figure == Figure::never_processed &&
                           value_with_id(runs[r].figures, id_of(Figure::unprocessed), client) != nullptr;
      const Figure figure = is_real ? Figure::unprocessed : quantity.figure;
      lines.push_back(
          {.run = r,
           .client = client,
           .quantity = std::string{quantity.name != nullptr ? quantity.name : row_of(figure).label},
           .points = std::move(points),
           .colour = quantity.colour != 0 || figure == Figure::none ? quantity.colour : figure_colour(figure),
           .value = figure_of_line(runs[r], figure, client, options),
           .is_time = shape == Shape::latency});
      if (shape == Shape::total && figure != Figure::none) lines.back().metrics = {std::string{row_of(figure).name}};
      if (shape == Shape::level) lines.back().metrics = {figure == Figure::peak_lag ? "lag" : "committed_lag"};
    }
  return lines;
}

// A group that never commits has no committed lag, and neither has a queue. The lag takes its place.
void replace_missing_lag(PlotRow& row) {
  std::set<std::pair<std::size_t, std::string>> with_lag;
  for (const DataLine& line : row.lines)
    if (!line.secondary) with_lag.emplace(line.run, line.client);
  for (DataLine& line : row.lines) line.secondary = line.secondary && with_lag.contains({line.run, line.client});
  if (with_lag.empty()) row.title = "Lag: records that are not processed yet";
}

// With several quantities and clients, most combinations are 0 in every run and say nothing.
void drop_zero_lines(std::vector<DataLine>& lines) {
  std::set<std::string> clients, quantities;
  std::set<std::pair<std::string, std::string>> nonzero;
  for (const DataLine& line : lines) {
    clients.insert(line.client);
    quantities.insert(line.quantity);
    if (highest(line.points) > 0) nonzero.emplace(line.client, line.quantity);
  }
  if (clients.size() > 1 && quantities.size() > 1 && !nonzero.empty())
    std::erase_if(lines, [&](const DataLine& line) { return !nonzero.contains({line.client, line.quantity}); });
}

// The summary has the records at risk if a broker fails and nothing is lost.
bool has_row_at_risk(const RunData& run, const std::string& producer) {
  const FigureValue* value = value_with_id(run.figures, id_of(Figure::at_risk), producer);
  return value != nullptr && value->in_summary;
}

PlotRow plot_row(const PlotDefinition& definition, const std::vector<RunData>& runs, const SlideOptions& options) {
  PlotRow row{definition.title, definition.shape};
  row.has_start_up = definition.plot == "end-to-end" || definition.shape == Shape::level;
  for (const auto& [quantity, use] : definition.quantities) {
    std::vector<DataLine> lines = lines_of(quantity, row.shape, runs, options);
    const auto is_zero = [](const DataLine& line) { return highest(line.points) == 0; };
    if (use == ColumnUse::if_any && std::ranges::all_of(lines, is_zero)) continue;
    for (DataLine& line : lines) {
      if (quantity.figure == Figure::at_risk && !has_row_at_risk(runs[line.run], line.client)) continue;
      line.secondary = use == ColumnUse::secondary;
      row.lines.push_back(std::move(line));
    }
  }
  std::erase_if(row.lines, [](const DataLine& line) { return !has_value(line.points); });
  if (definition.plot == "committed_lag") {
    replace_missing_lag(row);
    row.has_lag_gaps = true;
  }
  if (row.shape == Shape::total) drop_zero_lines(row.lines);
  return row;
}

// Returns the partition that the scenario's lines name most often, or else the first one with the most records.
std::string featured_partition(const std::vector<RunData>& runs) {
  std::string best;
  std::pair<std::ptrdiff_t, double> best_rank{0, 0};
  for (const RunData& run : runs) {
    const std::vector<std::string> lines = expressions_of(run);
    for (const std::string& partition : clients_with_column(run.offsets, " log_end")) {
      const auto names_it = [&](const std::string& line) { return line.contains("(" + partition); };
      const std::pair rank{std::ranges::count_if(lines, names_it),
                           highest(run.points(&RunData::offsets, partition + " log_end"))};
      if (rank.second == 0 || !(rank > best_rank)) continue;
      best = partition;
      best_rank = rank;
    }
  }
  return best;
}

// The largest truncation has two points at the same time.
std::string truncation_figure(const std::string& broker, const Points& log_end) {
  double largest = 0;
  std::string figure;
  for (std::size_t i = 1; i < log_end.size(); ++i)
    if (const Curve::Point &from = log_end[i - 1], &to = log_end[i]; from.x == to.x && from.y - to.y > largest) {
      largest = from.y - to.y;
      figure = broker + " truncates " + value_text(largest, "") + " records";
    }
  return figure;
}

PlotRow offsets_row(const std::vector<RunData>& runs, const SlideOptions& options) {
  const std::string partition = featured_partition(runs), replica = partition + " log_end on ";
  PlotRow row{"Offsets of " + partition, Shape::offset};
  bool start_moves = false;
  for (const RunData& run : runs)
    start_moves = start_moves || highest(run.points(&RunData::offsets, partition + " log_start")) > 0;
  for (std::size_t r = 0; r < runs.size() && !partition.empty(); ++r) {
    const auto points = [&](const std::string& column) {
      return in_range(runs[r].points(&RunData::offsets, column), options);
    };
    const Points watermark = points(partition + " high_watermark"), start = points(partition + " log_start"),
                 stable = points(partition + " last_stable_offset");
    row.lines.push_back({r, "", "high watermark", watermark, Palette::grey});
    for (const std::string& column : runs[r].offsets.names)
      if (column.starts_with(replica)) {
        const std::string broker = column.substr(replica.size());
        row.lines.push_back({r, "", "log end on " + broker, points(column)});
        row.lines.back().figure = truncation_figure(broker, row.lines.back().points);
      }
    if (!std::ranges::equal(stable, watermark,
                            [](const Curve::Point& a, const Curve::Point& b) { return !(a.y < b.y); }))
      row.lines.push_back({r, "", "last stable offset", stable});
    if (start_moves) row.lines.push_back({r, "", "log start", start});
  }
  return row;
}

// A column of RunData::committed_lag is named "GROUP PARTITION".
PlotRow partition_lag_row(const std::vector<RunData>& runs, const SlideOptions& options) {
  PlotRow row{.title = "Committed lag of each partition", .shape = Shape::level, .by_partition = true};
  for (std::size_t r = 0; r < runs.size(); ++r) {
    for (const Mark& mark : runs[r].marks)
      if (mark.verb.contains("partitions")) row.title = "Committed lag of each initial partition";
    const bool has_groups = clients_with_column(runs[r].committed_lag, "").size() > 1;
    for (const std::string& column : runs[r].committed_lag.names)
      if (const std::size_t blank = column.find(' ');
          blank != std::string::npos && options.includes(column.substr(0, blank)))
        row.lines.push_back({r, has_groups ? column : column.substr(blank + 1), kCommittedLag.name,
                             in_range(runs[r].points(&RunData::committed_lag, column), options), kCommittedLag.colour});
  }
  return row;
}

// Returns the functions that an expression starts with: "count(isr())" for "count(isr(t-0))".
std::string outer_functions(const std::string& expression) {
  std::string names = expression.substr(0, expression.find_first_not_of("abcdefghijklmnopqrstuvwxyz_("));
  names.erase(names.rfind('(') + 1);
  if (names.empty()) return expression;
  return names.append(static_cast<std::size_t>(std::ranges::count(names, '(')), ')');
}

// A column of RunData::curves is named "LABEL [UNIT]". Metrics share a panel if they have the same unit and heading.
// The heading is the start of a label "HEADING, LINE", or else the function.
std::vector<PlotRow> metric_rows(const std::vector<RunData>& runs, const SlideOptions& options) {
  const std::vector<std::string> labels = runs.front().presentation["metric_labels"].strings(),
                                 expressions = runs.front().presentation["metrics"].strings();
  std::vector<PlotRow> rows;
  std::vector<std::string> keys;  // of the rows
  for (std::size_t i = 0; i < std::min(labels.size(), expressions.size()); ++i)
    for (const std::string& column : runs.front().curves.names) {
      const std::string& label = labels[i];
      if (!column.starts_with(label) || column.rfind(" [") != label.size()) continue;
      const std::string unit = column.substr(label.size() + 2, column.size() - label.size() - 3);
      const std::size_t comma = label.starts_with(expressions[i]) ? std::string::npos : label.find(", ");
      const bool has_heading = comma != std::string::npos && label.substr(comma) != ", cumulative";
      const std::string heading = has_heading ? label.substr(0, comma) : outer_functions(expressions[i]);
      const auto index = static_cast<std::size_t>(std::ranges::find(keys, heading + unit) - keys.begin());
      if (index == keys.size()) {
        keys.push_back(heading + unit);
        rows.push_back({.title = "", .shape = Shape::metric});
      }
      PlotRow& row = rows[index];
      row.title = (row.lines.empty() ? label : heading) + (unit.empty() || unit == "s" ? "" : " (" + unit + ")");
      for (std::size_t r = 0; r < runs.size(); ++r)
        row.lines.push_back({.run = r,
                             .quantity = has_heading ? label.substr(comma + 2) : label,
                             .points = in_range(runs[r].points(&RunData::curves, column), options),
                             .is_time = unit == "s",
                             .metrics = {expressions[i]}});
    }
  return rows;
}

}  // namespace

const FigureValue* figure_of_line(const RunData& run, Figure figure, const std::string& client,
                                  const SlideOptions& options) {
  return options.from || options.to || !options.includes(client) ? nullptr
                                                                 : value_with_id(run.figures, id_of(figure), client);
}

std::vector<PlotRow> rows_of(std::string_view plot, const std::vector<RunData>& runs, const SlideOptions& options) {
  std::vector<PlotRow> rows;
  const bool has_queues = !runs.front().result["queues"].keys().empty();  // their consumers have no flow
  const bool draws_flows =
      has_flows(runs) && (plot == "end-to-end" || plot == "latency" || (plot == "lag" && !has_queues) ||
                          plot == kMainLatencyPlot || plot == kAgePlot);
  if (draws_flows) rows.push_back(flow_row(plot, runs, options));
  if (plot == "partition_committed_lag") rows.push_back(partition_lag_row(runs, options));
  for (const PlotDefinition& definition : plot_table())
    if (definition.plot == plot && !draws_flows) rows.push_back(plot_row(definition, runs, options));
  if (plot == "offsets") rows.push_back(offsets_row(runs, options));
  if (plot == "latency-cdf") rows = percentile_rows(runs, options);
  if (plot == kMetricPlots) rows = metric_rows(runs, options);
  for (PlotRow& row : rows) {
    std::erase_if(row.lines, [](const DataLine& line) { return !has_value(line.points); });
    stable_order(row.lines, [](const DataLine& a, const DataLine& b) {
      return std::pair{a.run, a.secondary} < std::pair{b.run, b.secondary};
    });
  }
  std::erase_if(rows, [](const PlotRow& row) {
    return std::ranges::all_of(row.lines, [](const DataLine& line) { return line.secondary; });
  });
  return rows;
}

}  // namespace kafkasim::sim
