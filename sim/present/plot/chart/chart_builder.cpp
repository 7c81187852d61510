#include "sim/present/plot/chart/chart_builder.hpp"

#include <algorithm>
#include <cctype>
#include <cmath>
#include <map>
#include <set>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/present/plot/chart/chart_lines.hpp"
#include "sim/present/plot/chart/column_figures.hpp"
#include "sim/present/plot/chart/header.hpp"
#include "sim/present/plot/other_harm.hpp"
#include "sim/present/plot/seed_bands.hpp"

namespace kafkasim::sim {
namespace chart_builder {
namespace {

using Role = DataLine::Role;

constexpr double kAboutASecond = 0.9;

bool is_main(const DataLine& line) { return line.role == Role::main && !line.secondary; }

// Whether a record of the line's flow waits for about a second or longer.
bool has_long_wait(const DataLine& line) {
  return highest(part_of_line(line.flow->age, line.flow->start_up_end, HUGE_VAL)) >= kAboutASecond;
}

bool shows_only_producers(const Arrangement& arrangement) {
  for (const PlotRow& row : arrangement.rows)
    for (const DataLine& line : row.lines)
      if (!arrangement.subjects[line.run].result["records"][line.client]) return false;
  return true;
}

// The age of the oldest record, if a record waits for about a second or never arrives. Otherwise, and for results
// without that age, the percentiles by send time.
std::vector<PlotRow> main_latency_rows(const std::vector<RunData>& runs, const SlideOptions& options) {
  std::vector<PlotRow> ages = rows_of(kAgePlot, runs, options);
  for (const PlotRow& row : ages)
    for (const DataLine& line : row.lines)
      if (line.flow->has_harm() ||
          highest(part_of_line(line.points, line.flow->start_up_end, HUGE_VAL)) >= kAboutASecond)
        return ages;
  return rows_of(options.clients.empty() && differ_at_the_producer(runs) ? "latency" : kMainLatencyPlot, runs, options);
}

// Whether a run has lines in the row that only their clients tell apart.
bool has_several_clients(const PlotRow& row) {
  std::map<std::pair<std::size_t, std::string>, std::string> clients;  // by run and quantity
  for (const DataLine& line : row.lines) {
    const bool counts_alike = row.shape == Shape::total || row.shape == Shape::waiting;
    if (clients.try_emplace({line.run, counts_alike ? "" : line.quantity}, line.client).first->second != line.client)
      return true;
  }
  return false;
}

// Whether a line or a band of the row needs a panel of its own. `by_client`: within each client of a run.
bool has_details(const PlotRow& row, bool by_client) {
  std::set<std::pair<std::size_t, std::string>> seen;
  for (const DataLine& line : row.lines)
    if (has_harm_bands(row, line) || (!line.secondary && !seen.emplace(line.run, by_client ? line.client : "").second))
      return true;
  return false;
}

// Keeps the worst clients, and says so.
void limit_clients(PlotRow& row, Chart& chart) {
  const bool is_progress = !row.lines.empty() && row.lines.front().colour == Hue::recovery;
  std::map<std::string, double> peaks;
  std::vector<std::string> ranked;  // flows come with the worst one first, which decides a tie
  for (const DataLine& line : row.lines) {
    if (!peaks.contains(line.client)) ranked.push_back(line.client);
    const bool is_harmed = line.flow != nullptr && line.flow->has_harm();
    peaks[line.client] =
        is_harmed ? HUGE_VAL : std::max({peaks[line.client], highest(line.points), highest(line.high)});
  }
  stable_order(ranked,
               [&](const auto& a, const auto& b) { return is_progress ? peaks[a] < peaks[b] : peaks[a] > peaks[b]; });
  leave_out(kMaxSharedLines, ranked.size(), is_progress ? "the lowest " : "the highest ",
            row.by_partition ? "partitions" : "clients", row.by_partition ? nullptr : "--client", chart);
  ranked.resize(std::min(ranked.size(), kMaxSharedLines));
  std::erase_if(row.lines, [&](const DataLine& line) { return !std::ranges::contains(ranked, line.client); });
}

// Returns a copy of the run for each client, if all rows have the same few clients.
std::vector<RunData> split_by_client(std::vector<PlotRow>& rows, const RunData& run, std::size_t limit) {
  std::vector<std::string> clients;
  for (const DataLine& line : rows.front().lines)
    if (!std::ranges::contains(clients, line.client) && clients.size() <= limit) clients.push_back(line.client);
  if (clients.size() < 2 || clients.size() > limit) return {};
  for (const PlotRow& row : rows)
    for (const DataLine& line : row.lines)
      if (!std::ranges::contains(clients, line.client) || !has_several_clients(row) || row.by_partition) return {};
  std::vector<RunData> columns(clients.size(), run);
  for (std::size_t i = 0; i < clients.size(); ++i) {
    const std::string words = run.label_of(clients[i]);
    const bool is_group = static_cast<bool>(run.result["delivery"][clients[i]]);
    columns[i].label = words != clients[i] ? words : (is_group ? "group " : "producer ") + words;
    columns[i].own_client = clients[i];
    std::erase(columns[i].other_clients = clients, clients[i]);
    for (PlotRow& row : rows)
      for (DataLine& line : row.lines) line.run = line.client == clients[i] ? i : line.run;
  }
  return columns;
}

// The last time at which the row has something to show. Some records are always on their way, which is no wait.
double last_change(const PlotRow& row) {
  const bool is_wait = row.shape == Shape::age || row.shape == Shape::waiting;
  double usual = row.shape == Shape::age ? 0.1 : 20, last = 0;
  for (const DataLine& line : row.lines) usual = std::max({usual, highest(line.points) / 12, highest(line.high) / 12});
  for (const DataLine& line : row.lines) {
    for (const Points* points : {&line.points, &line.high})
      for (std::size_t i = 1; i < points->size(); ++i) {
        const double before = (*points)[i - 1].y, value = (*points)[i].y;
        const bool has_record = row.shape == Shape::latency || row.shape == Shape::send_time;
        if (is_wait ? std::max(before, value) > usual : !std::isnan(value) && (has_record || value != before))
          last = std::max(last, (*points)[i].x);
      }
    if (has_harm_bands(row, line))
      for (const FlowData::Outcome& outcome : line.flow->outcomes)
        if (!outcome.times.empty()) last = std::max(last, outcome.times.back().end);
  }
  return last;
}

// The axis ends soon after the last change. The latency by send time ends with the traffic, and needs no margin.
Axis time_axis_for(const Arrangement& arrangement, const SlideOptions& options) {
  double last_of_lines = 0, least_end = 0;
  for (const PlotRow& row : arrangement.rows) {
    double& own = row.shape == Shape::send_time ? least_end : last_of_lines;
    if (row.shape != Shape::percentile) own = std::max(own, last_change(row));
  }
  return time_axis_of(arrangement.subjects, options, last_of_lines, least_end);
}

Axis percentile_axis(const PlotRow& row) {
  Axis axis{kMedianRank, row.lines.front().points.back().x, true, {{kMedianRank, "median", true}, {10, "p90"}}};
  std::string label = "p99";
  for (double rank = kP99Rank; rank < axis.high * 1.01; rank *= 10) {
    axis.ticks.push_back({rank, label, rank == kP99Rank});
    label += rank == kP99Rank ? ".9" : "9";
  }
  return axis;
}

std::string heading_of_row(const PlotRow& row, const Arrangement& arrangement) {
  std::set<std::string> quantities, clients;
  for (const DataLine& line : row.lines) {
    quantities.insert(line.quantity);
    clients.insert(line.client);
  }
  if (!row.title.empty()) return row.title;
  std::string heading = *quantities.begin();
  if (row.shape == Shape::waiting && (quantities.size() > 1 || heading != "lag")) return "Records that wait";
  if (row.shape == Shape::waiting)
    return clients.size() > 1 ? "Lag: records in the log that the group has not processed"
                              : "Lag: records in the log that group " + *clients.begin() + " has not processed";
  if (quantities.size() > 1) return "Records, running totals";
  // This line rises before the fault that loses the records.
  const bool is_loss = heading == row_of(Figure::lost).label;
  heading[0] = static_cast<char>(std::toupper(static_cast<unsigned char>(heading[0])));
  if (clients.size() == 1 && arrangement.subjects.front().flows.size() > 2)
    heading += " (" + arrangement.subjects.front().label_of(*clients.begin()) + ")";
  return heading + (is_loss ? ", by the time of the acknowledgement" : ", running total");
}

// A name has the same colour in all rows, unless a row would then have a colour twice.
class NameColours {
 public:
  void begin_row() { in_row_.clear(); }
  int colour_of(const std::string& name) {
    if (const auto own = in_row_.find(name); own != in_row_.end()) return own->second;
    std::size_t number = numbers_.try_emplace(name, numbers_.size()).first->second;
    const auto is_taken = [&](const auto& other) { return other.second == palette_colour(number); };
    while (in_row_.size() < kNameColours.size() && std::ranges::any_of(in_row_, is_taken)) ++number;
    return in_row_[name] = palette_colour(number);
  }

 private:
  std::map<std::string, std::size_t> numbers_;
  std::map<std::string, int> in_row_;
};

ChartRow chart_row(PlotRow row, const Arrangement& arrangement, NameColours& colours, Chart& chart) {
  constexpr std::size_t kMaxOwnersWithDetails = 3;
  const std::vector<RunData>& subjects = arrangement.subjects;
  const bool by_variant = arrangement.is_shared && subjects.size() > 1, by_client = has_several_clients(row);
  limit_clients(row, chart);
  const auto owner_of = [&](const DataLine& line) {
    const std::string variant = by_variant ? name_of(subjects, subjects[line.run]) : "";
    return variant + (by_variant && by_client ? ", " : "") +
           (by_client ? subjects[line.run].label_of(line.client) : "");
  };
  std::set<std::string> owners;
  for (const DataLine& line : row.lines) owners.insert(owner_of(line));
  if (by_variant || by_client) {
    const bool has_room = chart.columns.size() == 1 && owners.size() <= kMaxOwnersWithDetails;
    std::erase_if(row.lines, [&](const DataLine& line) { return has_room ? line.secondary : !is_main(line); });
  }
  ChartRow drawn{heading_of_row(row, arrangement)};
  if (row.shape == Shape::percentile) drawn.percentiles = percentile_axis(row);
  colours.begin_row();
  std::vector<std::vector<NamedLine>> columns(chart.columns.size());
  for (const DataLine& line : row.lines) {
    const std::string owner = owner_of(line);
    const int colour = by_variant && !by_client ? palette_colour(line.run)
                       : owner.empty()          ? (line.colour != 0 ? line.colour : colours.colour_of(line.quantity))
                                                : colours.colour_of(owner);
    columns[arrangement.is_shared ? 0 : line.run].push_back({&line, &subjects[line.run], owner, colour});
  }
  for (const std::vector<NamedLine>& lines : columns)
    drawn.panels.push_back(chart_panel(row, lines, chart.x, columns.size() > 1));
  drawn.y = fit_value_axis(row, drawn.panels);
  return drawn;
}

bool is_stated_by_a_line(const FigureValue& value, const Chart& chart) {
  for (const ChartRow& row : chart.rows)
    for (const ChartLine& line : row.panels.front().lines)
      for (const LineLabel& label : line.labels)
        if (value.figure != Figure::none && label.figure.figure == value.figure && label.figure.amount == value.amount)
          return true;
  return false;
}

}  // namespace
}  // namespace chart_builder

// Runs without flows, such as those of queues and older results, get the problems of the records, the consumer lag and
// a latency. A real group has no latency, so it gets its problems or its committed lag.
std::vector<PlotRow> default_rows(const std::vector<RunData>& runs, const SlideOptions& options) {
  std::vector<PlotRow> rows;
  const auto add = [&](const std::vector<PlotRow>& found) {
    rows.append_range(found);
    return !found.empty();
  };
  const auto add_plot = [&](std::string_view plot) { return add(rows_of(plot, runs, options)); };
  if (has_flows(runs) && runs.front().result["queues"].keys().empty()) {
    add(chart_builder::main_latency_rows(runs, options));
    bool is_real = false, has_lines = false;
    for (const FlowData& flow : runs.front().flows) {
      is_real = is_real || !flow.until.empty();
      has_lines = has_lines || flow.until == "processed";
    }
    // If no record waits, the harm to records replaces the lag. Without a group, the second panel can be empty.
    const auto waits = [](const DataLine& line) {
      return line.flow->age.empty() || chart_builder::has_long_wait(line);
    };
    const auto is_empty = [](const DataLine& line) { return !line.flow->is_group && highest(line.points) < 3; };
    for (const PlotRow& row : rows_of("lag", runs, options)) {
      if (!is_real && std::ranges::none_of(row.lines, waits) && add_plot(kProblemsPlot)) continue;
      if (rows.empty() || !std::ranges::all_of(row.lines, is_empty)) rows.push_back(row);
    }
    if (is_real && !add_plot(kRealProblemsPlot) && has_lines) add_plot("committed_lag");
  } else {
    add_plot(kOutputProblemsPlot);
    add_plot(kProblemsPlot);
    if (!add_plot("lag")) add_plot("committed_lag");
    if (!add_plot("end-to-end")) add_plot("latency");
  }
  if (rows.empty()) add_plot("acknowledged");
  return rows;
}

bool can_share_panels(const std::vector<PlotRow>& rows) {
  return std::ranges::none_of(rows, [](const PlotRow& row) { return chart_builder::has_details(row, false); });
}

Arrangement arrange(std::vector<PlotRow> rows, const std::vector<RunData>& runs, const SlideOptions& options) {
  using namespace chart_builder;
  using Layout = SlideOptions::Layout;
  Arrangement arrangement{std::move(rows), {}};
  std::vector<PlotRow>& plots = arrangement.rows;
  stable_order(plots, [](const PlotRow& a, const PlotRow& b) {
    return a.shape != Shape::percentile && b.shape == Shape::percentile;
  });
  arrangement.subjects = has_several_seeds(runs) ? combine_seeds(runs, plots) : runs;
  const bool wants_columns = options.layout == Layout::columns;
  if (options.layout == Layout::overlay) return arrangement;
  if (runs.size() == 1) {
    const bool needs_columns = std::ranges::any_of(plots, [](const auto& row) { return has_details(row, true); });
    if (!wants_columns && !needs_columns) return arrangement;
    if (std::vector<RunData> columns = split_by_client(plots, runs.front(), kMaxChartColumns - (wants_columns ? 0 : 1));
        !columns.empty())
      return {std::move(plots), std::move(columns), false};
  }
  // More variants than columns share their panels if each has one main line.
  std::vector<PlotRow> main_lines = plots;
  if (arrangement.subjects.size() > kMaxChartColumns)
    for (PlotRow& row : main_lines) {
      std::erase_if(row.lines, [](const DataLine& line) { return !is_main(line); });
      for (DataLine& line : row.lines) line.flow = nullptr;
    }
  arrangement.is_shared = arrangement.subjects.size() == 1 || (!wants_columns && can_share_panels(main_lines));
  return arrangement;
}

Chart chart_of(Arrangement arrangement, const std::vector<RunData>& runs, const SlideOptions& options) {
  using namespace chart_builder;
  Chart chart{.heading = heading_of(runs, options)};
  std::vector<RunData>& subjects = arrangement.subjects;
  const bool has_seeds = has_several_seeds(runs);
  if (has_seeds) chart.subheading = seeds_subheading(runs, subjects.size());
  const std::size_t shown = std::min(subjects.size(), arrangement.is_shared ? kMaxSharedLines : kMaxChartColumns);
  leave_out(shown, subjects.size(), "the first ", "runs", "--variant", chart);
  for (RunData& subject : subjects) subject.label = name_of(subjects, subject);
  subjects.resize(shown);
  for (PlotRow& row : arrangement.rows)
    std::erase_if(row.lines, [&](const DataLine& line) { return line.run >= shown; });
  chart.x = time_axis_for(arrangement, options);
  const bool only_producers = shows_only_producers(arrangement);
  chart.columns = headers_of(subjects, arrangement.is_shared, chart.x, options, only_producers);
  // No single run has the figures of several seeds.
  if (has_seeds)
    chart.captions = other_harm(runs, options, {});
  else
    add_figures(subjects, options, chart);
  if (arrangement.rows.front().shape == Shape::percentile)
    for (const std::string& words : {faults_in_words(subjects), causes_in_words(subjects, options, only_producers)})
      if (!words.empty()) chart.subheading += (chart.subheading.empty() ? "" : "\n") + words;
  NameColours colours;
  for (const PlotRow& row : arrangement.rows)
    if (!row.lines.empty()) chart.rows.push_back(chart_row(row, arrangement, colours, chart));
  std::erase_if(chart.captions, [&](const Caption& caption) { return is_stated_by_a_line(caption.figure, chart); });
  return chart;
}

std::vector<ReportRow> report_rows(const Arrangement& columns, const SlideOptions& options) {
  using namespace chart_builder;
  const std::vector<RunData>& runs = columns.subjects;
  std::vector<PlotRow> plots = has_flows(runs) ? main_latency_rows(runs, options) : std::vector<PlotRow>{};
  std::vector<std::string_view> names{"lag", "committed_lag", "throughput"};
  if (!has_flows(runs)) names.insert(names.begin(), {"end-to-end", "latency"});
  if (!plots.empty() && plots.front().shape == Shape::age) names.insert(names.begin() + 1, kMainLatencyPlot);
  for (const std::string_view name : names)
    for (PlotRow& plot : rows_of(name, runs, options))
      if (name != "committed_lag" || plot.title != "Lag")
        plots.push_back(std::move(plot));  // see replace_missing_lag()
  Chart chart{.x = {0, 0, false, {}}, .columns = std::vector<ChartColumn>(runs.size())};
  for (const RunData& run : runs) chart.x.high = std::max(chart.x.high, run.last);
  NameColours colours;
  std::vector<ReportRow> rows;
  for (const PlotRow& plot : plots) {
    ChartRow row = chart_row(plot, columns, colours, chart);
    rows.push_back({plot.shape, std::move(row), std::exchange(chart.remark, "")});
  }
  return rows;
}

std::optional<Chart> chart_of_plot(const std::vector<RunData>& runs, const SlideOptions& options) {
  std::vector<PlotRow> rows = options.plots.empty() ? default_rows(runs, options) : std::vector<PlotRow>{};
  for (const std::string& name : options.plots) {
    const std::vector<PlotRow> found = rows_of(name, runs, options);
    if (found.empty()) return std::nullopt;
    rows.append_range(found);
  }
  if (rows.empty()) return std::nullopt;
  return chart_of(arrange(std::move(rows), runs, options), runs, options);
}

}  // namespace kafkasim::sim
