// Finds the cluster's reactions in a stored result, and the timeline entry that caused each.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/present/plot/run_data.hpp"

namespace kafkasim::sim {

inline constexpr double kSameTime = 0.005;  // changes closer than this fraction of the run count as one event

struct Reaction {
  enum class Kind : std::uint8_t {
    election,
    unclean_election,
    preferred_election,
    controller,
    rebalance,
    unfinished_rebalance,
    empty_group,
    coordinator,
    reassigned,
    isr_shrink,
    in_sync,
    transaction_abort,
    client_stops,
    writes_resume,
    producer_switch
  };
  Kind kind = Kind::election;
  double cause =
      0;  // the start or the end of the entry that caused it, in seconds; NaN if the result does not show one
  double at = 0;
  std::string client{};  // the group or the producer
  int count = 1;         // for an election, the number of partitions
};

/// Returns the reactions in the order of time. The start-up of a group is no reaction.
std::vector<Reaction> reactions_of(const RunData& run);
/// Returns the reaction without its delay, such as "new leaders".
std::string reaction_name(const RunData& run, const Reaction& reaction);
/// Returns a name such as "the restart" if the end of a fault caused the reaction, and otherwise "".
std::string repair_name(const RunData& run, const Reaction& reaction);
/// Returns the times of the elections and rebalances that have a cause, or none if there are more than six.
std::vector<double> reaction_times(const RunData& run);

/// Whether the fault took the role of group coordinator from its broker.
bool moves_coordinator(const RunData& run, const Mark& fault);
/// Returns the leader of a partition just before a time, such as "broker 1". It is empty if no leader is known.
std::string leader_before(const RunData& run, const std::string& partition, double time);

}  // namespace kafkasim::sim
