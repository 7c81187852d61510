// The lowest and the highest value of sampled columns between two samples (series/extremes.csv).
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/time.hpp"

namespace kafkasim::sim {

class Extremes {
 public:
  /// Returns the number of the new column. The values of a column `in_millionths` are written with a decimal point.
  std::size_t add(const char* file, const std::string& column, bool in_millionths = false);
  /// The times must not decrease.
  void observe(std::size_t column, Instant at, std::optional<std::int64_t> value);
  /// The highest value in the current interval, or 0.
  std::int64_t highest(std::size_t column) const { return columns_[column].high ? columns_[column].high->value : 0; }
  /// Writes the extremes of a column, and begins its next interval.
  void end_interval(std::size_t column);
  void end_intervals();
  const std::string& csv() const { return text_; }

 private:
  struct Point {
    Instant at;
    std::int64_t value = 0;
  };
  struct Column {
    std::string fields;
    bool in_millionths = false;
    std::optional<Point> low{}, high{};
  };

  std::vector<Column> columns_;
  std::string text_ = "time_s,file,column,value\n";
};

}  // namespace kafkasim::sim
