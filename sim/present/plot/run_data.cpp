#include "sim/present/plot/run_data.hpp"

#include <algorithm>
#include <cmath>
#include <optional>
#include <sstream>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/common/util/files.hpp"
#include "sim/common/util/json_value.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/present/files/stored_figures.hpp"
#include "sim/present/stored/stored_run.hpp"

namespace kafkasim::sim {
namespace {

namespace fs = std::filesystem;

// Maps a file name to its producer. The file of checkout/1 is "checkout-1", or "checkout+1" if another producer is
// called checkout-1.
std::string producer_of(const std::string& stem, const Csv& throughput) {
  std::string plain = stem;
  std::ranges::replace(plain, '+', '-');
  for (const std::string& column : throughput.names) {
    std::string name = column.substr(0, column.find(' '));
    if (name == stem) return name;
    std::string file = name;
    std::ranges::replace(file, '/', '-');
    if (file == plain) return name;
  }
  return stem;
}

// The last row has the percentile 1 and the number of all records.
std::vector<LatencyDistribution::Bucket> read_buckets(const fs::path& file) {
  std::vector<LatencyDistribution::Bucket> buckets;
  std::istringstream lines{read_file(file)};
  double below = 0, total = 0;
  for (std::string line; std::getline(lines, line);) {
    std::istringstream fields{line};
    double millis = 0, percentile = 0, count = 0;
    if (!(fields >> millis >> percentile >> count) || millis < 0 || percentile < below || percentile > 1) continue;
    buckets.push_back({millis / 1000, percentile - std::exchange(below, percentile)});
    total = count;
  }
  for (LatencyDistribution::Bucket& bucket : buckets) bucket.records *= total;
  return total >= 1 ? buckets : std::vector<LatencyDistribution::Bucket>{};
}

std::vector<LatencyDistribution> read_distributions(const fs::path& folder, const Csv& throughput) {
  // A later kind replaces an earlier one of the same group.
  constexpr std::pair<std::string_view, const char*> kKinds[] = {{"produce.", "acknowledged"},
                                                                 {"end_to_end.", "delivered"},
                                                                 {"first_delivery.", "delivered"},
                                                                 {"time_to_processed.", "processed"}};
  std::map<std::pair<bool, std::string>, LatencyDistribution> found;
  std::error_code ignored;
  for (const auto& [prefix, step] : kKinds)
    for (const auto& entry : fs::directory_iterator{folder, ignored}) {
      const std::string name = entry.path().stem().string();
      if (entry.path().extension() != ".hgrm" || !name.starts_with(prefix)) continue;
      const bool is_group = prefix != kKinds[0].first;
      const std::string stem = name.substr(prefix.size()), client = is_group ? stem : producer_of(stem, throughput);
      if (LatencyDistribution own{client, step, read_buckets(entry.path())}; !own.buckets.empty())
        found[{is_group, client}] = std::move(own);
    }
  std::vector<LatencyDistribution> distributions;
  for (auto& [key, distribution] : found) distributions.push_back(std::move(distribution));
  return distributions;
}

// For a result without flows, the gaps are the samples in which a partition has lost its lag.
std::vector<Mark> lag_gaps_of(const RunData& run, const std::string& group) {
  for (const FlowData& flow : run.flows)
    if (flow.is_group && flow.name == group) return flow.committed_lag_gaps;
  std::vector<Mark> gaps;
  const Csv& lag = run.committed_lag;
  for (std::size_t column = 1; column < lag.names.size(); ++column) {
    double known = HUGE_VAL;  // just after the last sample that has a value
    for (std::size_t row = 0; lag.names[column].starts_with(group + " ") && row < lag.rows.size(); ++row) {
      if (!std::isnan(lag.number(row, column))) {
        if (!gaps.empty() && gaps.back().begin == known) gaps.back().end = lag.number(row, 0);
        known = lag.number(row, 0) + 1e-9;
      } else if (known < HUGE_VAL && !std::isnan(lag.number(row - 1, column))) {
        gaps.push_back({known, HUGE_VAL, false, ""});
      }
    }
  }
  return gaps;
}

}  // namespace

std::string RunData::label_of(const std::string& client) const {
  const std::string words = presentation["labels"][client].string();
  return words.empty() ? client : words;
}

Points RunData::points(Csv RunData::*series, const std::string& column) const {
  const Csv& table = this->*series;
  const std::size_t index = table.column(column);
  Points found;
  for (std::size_t row = 0; row < table.rows.size(); ++row)
    if (const double at = table.number(row, 0); !std::isnan(at)) found.push_back({at, table.number(row, index)});
  const char* file = series == &RunData::committed_lag  ? "committed_lag "
                     : series == &RunData::lag          ? "lag "
                     : series == &RunData::repeats      ? "repeats "
                     : series == &RunData::curves       ? "curves "
                     : series == &RunData::offsets      ? "offsets "
                     : series == &RunData::availability ? "availability "
                                                        : "";
  if (const auto between = extremes.find(file + column); between != extremes.end()) {
    // The rows of these files have the peaks of their intervals, and the extremes have the samples.
    if (series == &RunData::committed_lag || series == &RunData::lag || series == &RunData::repeats)
      for (Curve::Point& sample : found)
        for (const Curve::Point& exact : between->second)
          if (exact.x == sample.x) sample.y = exact.y;
    found.insert_range(found.begin(), between->second);
  }
  if (series == &RunData::committed_lag)
    for (const Mark& gap : lag_gaps_of(*this, column)) {
      for (Curve::Point& point : found)
        if (point.x >= gap.begin && point.x < gap.end) point.y = std::nan("");
      found.push_back({gap.begin, std::nan("")});
    }
  stable_order(found, [](const Curve::Point& a, const Curve::Point& b) { return a.x < b.x; });
  return found;
}

std::vector<std::string> expressions_of(const RunData& run) {
  std::vector<std::string> expressions;
  const JsonValue shown = run.result["shown_values"];
  for (const std::string& label : shown.keys()) expressions.push_back(shown[label]["expression"].string());
  for (const JsonValue& line : run.result["expectations"].elements()) expressions.push_back(line["text"].string());
  return expressions;
}

std::vector<std::string> clients_with_column(const Csv& series, std::string_view ending) {
  std::vector<std::string> names;
  for (std::size_t i = 1; i < series.names.size(); ++i)
    if (const std::string& column = series.names[i]; column.ends_with(ending))
      if (std::string name = column.substr(0, column.size() - ending.size()); !name.contains(' '))
        names.push_back(std::move(name));
  return names;
}

bool has_flows(const std::vector<RunData>& runs) {
  for (const RunData& run : runs)
    if (run.flows.empty()) return false;
  return true;
}

bool is_in_start_up(const RunData& run, const std::string& group, double time) {
  return time < number_of(run.presentation["start_up_end_s"][group]);
}

double start_up_end(const RunData& run, const std::string& group) {
  const double end = std::fmax(0, number_of(run.presentation["start_up_end_s"][group]));
  for (std::size_t row = 0; end > 0 && row < run.end_to_end.rows.size(); ++row)
    if (const double sample = run.end_to_end.number(row, 0); sample >= end) return sample;
  return end;
}

double number_of(const JsonValue& value) {
  const std::optional<double> number = value.number();
  return number ? *number : Csv{{""}, {{value.string()}}}.number(0, 0);
}

FigureValue stored_figure(const std::string& name, const JsonValue& count) {
  const FigureRow* row = name.empty() ? nullptr : figure_of_metric(name);
  return {.figure = row == nullptr ? Figure::none : row->figure,
          .amount = static_cast<std::int64_t>(count.unsigned_integer().value_or(0))};
}

RunData read_series(const StoredRun& stored) {
  RunData run;
  const JsonValue& document = stored.result();
  run.has_result = static_cast<bool>(document["scenario"]);
  run.scenario = document["scenario"].string();
  run.variant = document["variant"].string();
  run.version = document["version"].string();
  run.committed_lag = stored.table("series/committed_lag.csv");
  run.throughput = stored.table("series/throughput.csv");
  run.latency = stored.table("series/latency.csv");
  run.availability = stored.table("series/availability.csv");
  run.lag = stored.table("series/lag.csv");
  run.repeats = stored.table("series/repeats.csv");
  run.records = stored.table("series/records.csv");
  run.offsets = stored.table("series/offsets.csv");
  run.changes = stored.table("series/changes.csv");
  run.end_to_end = stored.table("series/first_delivery.csv");
  run.curves = stored.table("series/curves.csv");
  const Csv extremes = stored.table("series/extremes.csv");
  for (std::size_t row = 0; row < extremes.rows.size(); ++row)
    if (const double at = extremes.number(row, 0); !std::isnan(at))
      run.extremes[extremes.text(row, 1) + " " + extremes.text(row, 2)].push_back({at, extremes.number(row, 3)});
  run.presentation = stored.json("series/plots.json");
  run.plots = run.presentation["plots"].strings();
  run.pictures = stored.json("series/pictures.json");
  const JsonValue flows = stored.json("series/flow.json");
  run.flows = read_flows(flows);
  run.traffic_end = number_of(flows["traffic_end_s"]);
  run.result = document;
  run.figures = stored_figures(document);
  run.split = stored.table("latency/split.csv");
  run.pauses = stored.table("latency/pauses.csv");
  for (const Csv* series : {&run.committed_lag, &run.throughput, &run.latency, &run.availability})
    if (!series->rows.empty())
      if (const double last = series->number(series->rows.size() - 1, 0); !std::isnan(last))
        run.last = std::max(run.last, last);
  return run;
}

RunData read_run(const fs::path& directory, const std::string& folder) {
  const fs::path from = folder.empty() ? directory : directory / folder;
  const StoredRun stored{from};
  RunData run = read_series(stored);
  run.folder = folder;
  run.path = from;
  if (run.last <= 0) throw OutputError{(from / "series").string() + ": contains no time series to plot"};
  run.marks = read_marks(stored.table("series/faults.csv"), run.last);
  run.distributions = read_distributions(from / "latency", run.throughput);
  return run;
}

}  // namespace kafkasim::sim
