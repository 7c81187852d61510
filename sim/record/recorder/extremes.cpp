#include "sim/record/recorder/extremes.hpp"

#include <utility>

#include "sim/common/text/csv.hpp"
#include "sim/common/text/number_format.hpp"

namespace kafkasim::sim {

std::size_t Extremes::add(const char* file, const std::string& column, bool in_millionths) {
  columns_.push_back({"," + std::string{file} + "," + csv_field(column) + ",", in_millionths});
  return columns_.size() - 1;
}

void Extremes::observe(std::size_t column, Instant at, std::optional<std::int64_t> value) {
  Column& of = columns_[column];
  if (!value) return;
  if (!of.low || *value < of.low->value) of.low = Point{at, *value};
  if (!of.high || *value > of.high->value) of.high = Point{at, *value};
}

void Extremes::end_interval(std::size_t column) {
  Column& of = columns_[column];
  if (!of.low || !of.high) return;
  const auto write = [&](const Point& point) {
    text_ += seconds_text(point.at - kStart) + of.fields +
             (of.in_millionths ? millis_text(Duration{point.value}) : std::to_string(point.value)) + "\n";
  };
  if (of.high->at < of.low->at) std::swap(of.low, of.high);
  write(*of.low);
  if (of.high->value != of.low->value) write(*of.high);
  of.low = of.high = std::nullopt;
}

void Extremes::end_intervals() {
  for (std::size_t column = 0; column < columns_.size(); ++column) end_interval(column);
}

std::string with_peaks(const char* file, const std::string& csv, std::string& extremes) {
  Csv table = parse_csv(csv);
  const Csv samples = table, peaks = parse_csv(extremes);
  std::vector<std::size_t> next(table.names.size());  // by column: the first row that a later peak can belong to
  for (std::size_t i = 0; i < peaks.rows.size() && !table.rows.empty(); ++i) {
    const std::size_t column = peaks.text(i, 1) == file ? table.column(peaks.text(i, 2)) : std::string::npos;
    if (column == std::string::npos) continue;
    std::size_t& row = next[column];
    while (row + 2 < table.rows.size() && table.number(row, 0) < peaks.number(i, 0)) ++row;
    if (!(table.number(row, column) >= peaks.number(i, 3))) table.rows[row][column] = peaks.text(i, 3);
  }
  std::string text = csv.substr(0, csv.find('\n'));
  for (std::size_t row = 0; row < table.rows.size(); ++row)
    for (std::size_t column = 0; column < table.names.size(); ++column) {
      (text += column == 0 ? '\n' : ',') += table.text(row, column);
      if (const std::string& sample = samples.text(row, column); sample != table.text(row, column))
        extremes += table.text(row, 0) + "," + file + "," + csv_field(table.names[column]) + "," + sample + "\n";
    }
  return text + "\n";
}

}  // namespace kafkasim::sim
