#include "sim/present/files/series_csv.hpp"

#include <algorithm>
#include <iterator>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "core/base/stable_order.hpp"
#include "sim/common/text/csv.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/record/recorder/series/series_table.hpp"

namespace kafkasim::sim {
namespace {

std::string sample_text(const SeriesColumn& series, SeriesSample sample) {
  if (!sample) return series.kind == SeriesKind::availability ? "" : "NaN";
  return series.in_millionths ? millis_text(Duration{*sample}) : std::to_string(*sample);
}

std::string extreme_row(const SeriesColumn& series, Instant at, SeriesSample value) {
  return fmt::format("{},{},{},{}\n", seconds_text(at - kStart),
                     kSeriesKindNames[static_cast<std::size_t>(series.kind)], csv_field(series.name),
                     sample_text(series, value));
}

// The last row stays the state at the end, so the peak of the row before it covers both intervals.
std::vector<SeriesSample> written_samples(const SeriesColumn& series, const std::vector<Instant>& times) {
  std::vector<SeriesSample> samples = series.samples;
  if (!has_peaks(series.kind) || samples.empty()) return samples;
  std::size_t row = 0;
  for (const SeriesPoint& extreme : series.extremes) {
    while (row + 2 < times.size() && times[row] < extreme.at) ++row;
    if (samples[row] < extreme.value) samples[row] = extreme.value;
  }
  return samples;
}

bool has_omitted_time(const SeriesTable& table, const std::vector<Instant>& times, std::size_t row) {
  return std::ranges::any_of(table.omitted, [&](const auto& period) {
    return period.first < times[row] && (row == 0 || times[row - 1] < period.second);
  });
}

}  // namespace

std::map<std::string, std::string> series_csv(const SeriesTable& table) {
  std::map<std::string, std::string> files;
  std::string replaced;  // with these samples, a reader can still draw the exact line
  for (std::size_t number = 0; number < std::size(kSeriesKindNames); ++number) {
    const auto kind = static_cast<SeriesKind>(number);
    const std::vector<Instant>& times = table.times(kind);
    std::string text = "time_s";
    std::vector<std::string> rows;
    for (const Instant at : times) rows.push_back(seconds_text(at - kStart));
    for (const SeriesColumn& series : table.columns) {
      if (series.kind != kind || series.samples.size() != times.size()) continue;
      text += "," + csv_field(series.name);
      const std::vector<SeriesSample> samples = written_samples(series, times);
      for (std::size_t row = 0; row < rows.size(); ++row) {
        (rows[row] += ',') += sample_text(series, samples[row]);
        if (samples[row] != series.samples[row]) replaced += extreme_row(series, times[row], series.samples[row]);
      }
    }
    if (!table.omitted.empty()) {
      (text += ',') += kLeftOutColumn;
      for (std::size_t row = 0; row < rows.size(); ++row)
        rows[row] += has_omitted_time(table, times, row) ? ",1" : ",0";
    }
    for (const std::string& row : rows) (text += '\n') += row;
    files[std::string{kSeriesKindNames[number]} + ".csv"] = text + "\n";
  }
  std::vector<std::pair<const SeriesPoint*, const SeriesColumn*>> extremes;
  for (const SeriesColumn& series : table.columns)
    for (const SeriesPoint& extreme : series.extremes) extremes.emplace_back(&extreme, &series);
  stable_order(extremes, [](const auto& a, const auto& b) { return a.first->at < b.first->at; });
  std::string& text = files["extremes.csv"] = "time_s,file,column,value\n";
  for (const auto& [extreme, series] : extremes) text += extreme_row(*series, extreme->at, extreme->value);
  text += replaced;
  return files;
}

}  // namespace kafkasim::sim
