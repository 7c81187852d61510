// Lists the costs of a change: the measurements that are clearly worse in the rerun than in the original run.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/record/result/result.hpp"

namespace kafkasim::sim {

/// What a cost measures. Of two equally serious costs, the one with the earlier role is printed.
enum class CostRole : std::uint8_t {
  direct,  // a figure of the summary that shows a harm by itself, such as lost records
  /// A figure that also grows if records only wait in another place, such as in the log instead of the producer. It is
  /// a cost only if the group gets or processes its records later.
  place_of_wait,
  minor,        // a figure of a risk that has done no harm in this run
  total,        // the lasting harm of one kind to all clients; it omits a failure that a resend repairs, for example
  unprocessed,  // the records that no consumer has processed
};

struct ChangeCost {
  SymptomKind kind;
  std::int64_t before;  // the amount without the change
  std::int64_t after;   // the amount with the change
  CostRole role;
  /// The figure with the change. It is Figure::none for the roles `total` and `unprocessed`.
  FigureValue value{};

  std::int64_t increase() const { return after - before; }
  bool is_total() const { return role == CostRole::total; }
  bool is_delay() const { return severity_of(kind) == SymptomSeverity::delay; }
  /// Empty for a cost of the whole run.
  const std::string& client() const { return value.client; }
};

/// The order is: the figures that are problems, the other figures, the totals, and the unprocessed records.
std::vector<ChangeCost> list_costs(const Result& before, const Result& after);

}  // namespace kafkasim::sim
