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

}  // namespace kafkasim::sim
