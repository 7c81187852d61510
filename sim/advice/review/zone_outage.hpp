// What fails together with a zone, and which zones a design depends on.
#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <vector>

#include "sim/advice/fixes/proposal.hpp"
#include "sim/advice/review/work_observer.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

struct ZoneOutage {
  std::vector<std::string> machines;
  std::string assumption;  // empty if each voter has a rack
};

/// Voters without a rack are spread evenly over the zones, and this zone has the most. `run` selects which they are.
ZoneOutage zone_outage(const ClusterSpec& cluster, const ObservedRun& work, const std::string& rack, std::size_t run);

/// The zones without which the quorum has no majority, a group has no member, or a partition has too few replicas.
std::set<std::string> critical_zones(const Scenario& scenario, const ObservedRun& work);

bool has_replica_in(const ObservedRun& work, const ObservedWork& partition, const std::string& zone);
/// Whether the zone has neither a broker with records nor a member.
bool has_only_voters(const ObservedRun& work, const std::string& zone);

/// The changes with which the quorum would survive the loss of any zone. It is empty if the quorum does already.
std::vector<Proposal> quorum_changes(const ClusterSpec& cluster);

}  // namespace kafkasim::sim
