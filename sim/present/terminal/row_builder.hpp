// Collects values into tables. Values with the same subject and label share a row.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/present/terminal/metric_rows.hpp"

namespace kafkasim::sim {

/// A row is visible if one of its values asks for that. A returned row is valid until the next call.
class RowBuilder {
 public:
  explicit RowBuilder(std::size_t columns) : columns_{columns} {}

  void select_column(std::size_t column) { column_ = column; }
  /// Selects the table for the next rows. `subject` is a message id.
  void begin(std::string_view subject, const std::string& client);

  /// Combines `value` with the one that the cell already has; see RowKind. It ignores the values of `row`.
  MetricRow& add_value(const MetricRow& row, const Value& value);
  MetricRow& add(const Message& label, RowKind kind, std::optional<std::int64_t> number, bool visible = true);
  MetricRow& add_time(const Message& label, Duration time, bool visible = true);
  void add_remark(std::string_view id, bool applies);
  /// Adds p50, p99 and the maximum.
  void add_latency(std::string_view id, const LatencyFigures& latency, bool visible = true);
  /// Adds the fixed counts, then the other counts, then the times. `hidden` has keys, each between blanks.
  /// The figure with the key `shown` appears even if it is 0.
  void add_figures(std::span<const FigureRow> figures, std::span<const std::optional<std::int64_t>> values,
                   std::string_view hidden = "", std::string_view shown = "");

  /// Writes the cells and returns the tables.
  std::vector<SummaryTable> take();

 private:
  std::vector<SummaryTable> tables_;
  std::map<std::string, std::size_t> by_subject_;
  std::size_t columns_, column_ = 0, table_ = 0, next_row_ = 0;
};

}  // namespace kafkasim::sim
