// The rows of the section Measurements, with a table for each client.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/common/text/message.hpp"
#include "sim/record/result/result.hpp"

namespace kafkasim::sim {

/// The counts and problems of several clients add up. For the other kinds, the highest value stands for all.
enum class RowKind : std::uint8_t {
  count,
  problem,  // a count that should be 0
  peak,
  time,
  part,    // of the time above it
  shown,   // the scenario asks for it
  remark,  // the label qualifies the rows above it, in the columns with the value 1
};

struct MetricRow {
  Message label;
  RowKind kind = RowKind::count;
  bool visible = true;          // a hidden row keeps its values, because another column of its table may need the row
  Message paired_label{};       // its label if it can share the line of the row above
  Message note{};               // explains the label
  std::vector<Value> values{};  // by column
  std::vector<std::string> cells{};  // their texts; "-" if a value was not measured
};

struct SummaryTable {
  Message subject{};  // such as "group billing"; empty for the values of `show`
  std::string client{};
  std::vector<MetricRow> rows{};
  std::vector<std::string> columns{};  // their headings; a single column needs none
};

/// Each run is a column. The instances of a client share a table. `details` adds the parts of latencies and pauses,
/// and the figures that include the start-up.
std::vector<SummaryTable> summary_tables(const std::vector<Result>& runs, bool details);

}  // namespace kafkasim::sim
