#include "sim/run/check/stuck_records.hpp"

#include <algorithm>

#include "sim/run/check/verdict.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/progress/waiting_records.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {

Instant stuck_since(const View& view, const Verdict& verdict, const std::string& group) {
  const auto& partitions = verdict.groups.at(group).ledger.partitions;
  const auto has_unfinished = [](const auto& partition) { return partition.second.unfinished > 0; };
  if (std::ranges::none_of(partitions, has_unfinished) ||
      view.history().group(group)->first_delivery.slowest() == nullptr)
    return kNever;
  return GroupWaits{view, view.group(group)}.oldest(view, {});
}

}  // namespace kafkasim::sim
