// Lists the costs of a change: the measurements that are clearly worse in the rerun than in the original run.
// `before` is the original run, and `after` is the rerun with the change.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/record/result/result.hpp"

namespace kafkasim::sim {

/// The measurement that a cost comes from.
enum class CostSource : std::uint8_t {
  figure,  // one figure of the summary, such as the longest write outage of a producer
  /// The lasting harm of one kind to all clients together. A total omits a failure that a resend repairs, for example.
  total,
  unprocessed,  // the records that no consumer has processed at the end of the run; their kind is `lag`
};

struct ChangeCost {
  CostSource source;
  SymptomKind kind;
  std::int64_t before;  // the amount without the change
  std::int64_t after;   // the amount with the change
  FigureValue value{};  // the figure with the change; set only for CostSource::figure

  std::int64_t increase() const { return after - before; }
  bool is_total() const { return source == CostSource::total; }
  bool is_delay() const { return severity_of(kind) == SymptomSeverity::delay; }
  /// Empty for a cost of the whole run.
  const std::string& client() const { return value.client; }
};

/// The order is: the figures that are problems, the other figures, the totals, and the unprocessed records.
std::vector<ChangeCost> list_costs(const Result& before, const Result& after);

/// Whether the figure also grows if records only wait in another place, such as in the log instead of the producer.
/// Such a figure is a cost only if the group gets or processes its records later.
bool shows_place_of_wait(const FigureRow& row);

}  // namespace kafkasim::sim
