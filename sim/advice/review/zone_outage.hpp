// What fails together with a zone, and which zones a design depends on. A zone is a rack (`broker.rack`). A voter is a
// KRaft controller or a ZooKeeper server. `work` is what a run without a fault has shown about the design.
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
  std::vector<std::string> machines;  // the names of the brokers, members and voters that fail
  std::string assumption;             // tells the user where the voters without a rack are placed; empty without any
};

/// The machines that fail with `zone`. Voters without a rack are taken to be spread evenly over the zones, with the
/// largest share in this zone: of 3 voters in 2 zones, 2 fail. The index `run` rotates which of those voters fail.
ZoneOutage zone_outage(const ClusterSpec& cluster, const ObservedRun& work, const std::string& zone, std::size_t run);

/// A zone is critical if its loss leaves the quorum without a majority, a group without a member, or a partition with
/// fewer replicas than min.insync.replicas.
std::set<std::string> critical_zones(const Scenario& scenario, const ObservedRun& work);

bool has_replica_in(const ObservedRun& work, const ObservedWork& partition, const std::string& zone);

/// Whether each machine of the zone is a voter, and none of them has a replica of a partition with records.
bool has_only_voters(const ObservedRun& work, const std::string& zone);

/// Alternative changes with which the quorum would survive the loss of any zone. There are none if the quorum survives
/// already, or if the brokers have no racks.
std::vector<Proposal> quorum_changes(const ClusterSpec& cluster);

}  // namespace kafkasim::sim
