// Labels the timeline entries and the reactions of the runs that share a column.
#pragma once

#include "sim/present/plot/lanes.hpp"

namespace kafkasim::sim {

struct SharedMark {
  Mark mark;
  std::vector<std::string> runs{};  // the names of those that have it
};

bool affects_only_other_clients(const RunData& run, const Mark& mark);
std::vector<SharedMark> shared_marks(std::span<const RunData> runs, const Axis& x);
/// The label names the role of a broker if that is the same in all runs. Each form ends with `suffix`.
LaneEvent entry_event(std::span<const RunData> runs, const Mark& mark, const std::string& suffix);
/// Reactions of one kind to the same cause share an arrow, with the range of their delays. A label names the runs
/// unless all of them have the reaction.
std::vector<LaneEvent> reaction_events(std::span<const RunData> runs, const Axis& x);

}  // namespace kafkasim::sim
