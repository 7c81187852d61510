// Selects and names the stored reactions of a run for the strip above a plot.
#pragma once

#include <limits>
#include <string>
#include <vector>

#include "sim/present/plot/run_data.hpp"
#include "sim/record/result/reaction.hpp"

namespace kafkasim::sim {

inline constexpr double kSameTime = 0.005;  // changes closer than this fraction of the run count as one event

inline constexpr double kNoCause = std::numeric_limits<double>::quiet_NaN();

/// A ClusterReaction as the plots need it. Its times are seconds.
struct Reaction {
  ReactionKind kind = ReactionKind::election;
  double cause = kNoCause;  // the start or the end of the mark that caused it
  double at = 0;
  std::string client{};  // the group or the producer
  int count = 1;         // for an election, the number of partitions
  std::string former{};  // the machine that had the role
};

bool lists_name(const std::vector<std::string>& names, const std::string& name);

/// Returns the reactions to draw, in the order of time. Those that the plot cannot show apart count as one.
std::vector<Reaction> reactions_of(const RunData& run);
/// Returns the reaction without its delay, such as "new leaders".
std::string reaction_name(const RunData& run, const Reaction& reaction);
/// Returns a name such as "the restart" if the end of a fault caused the reaction, and otherwise "".
std::string repair_name(const RunData& run, const Reaction& reaction);
/// Returns the times of the elections and rebalances that have a cause, or none if there are more than six.
std::vector<double> reaction_times(const RunData& run);

/// Returns the groups whose coordinator the fault took from its broker.
std::vector<std::string> groups_without_coordinator(const RunData& run, const Mark& fault);
/// Returns the leader of a partition just before a time, such as "broker 1". It is empty if no leader is known.
std::string leader_before(const RunData& run, const std::string& partition, double time);

}  // namespace kafkasim::sim
