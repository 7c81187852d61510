// The figures of real applications and their groups, in addition to those in Result::records.
#pragma once

#include <cstdint>
#include <optional>

#include "sim/record/result/result.hpp"
#include "sim/run/check/outside.hpp"
#include "sim/run/history/outside_history.hpp"

namespace kafkasim::sim {

struct OutsideGroupFigures : OutsideGroupVerdict {
  std::optional<std::int64_t> lag;  // at the end
  std::vector<OutsideRebalance> rebalances;
  bool has_uncommitted = false;
};

struct OutsideApplicationFigures : OutsideApplication, OutsideApplicationVerdict {
  std::vector<std::string> topic_names;  // those that it has written to
};

struct OutsideFigures {
  Named<OutsideApplicationFigures> applications;
  Named<OutsideGroupFigures> groups;  // the names are safe to print
  bool has_witness = false;
  Duration behind{};  // see OutsideHistory
};

/// Does nothing without real applications.
void add_outside_figures(const View& view, Result& result);

}  // namespace kafkasim::sim
