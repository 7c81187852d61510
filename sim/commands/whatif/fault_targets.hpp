// What the faults of a run hit. A change that takes a fault's target away avoids the fault, and fixes nothing.
#pragma once

#include <map>
#include <set>
#include <string>

#include "sim/commands/whatif/symptom.hpp"

namespace kafkasim::sim {

class View;

/// By host name: whether the host leads, replicates or consumes each topic.
using HostRoles = std::map<std::string, std::set<std::string>>;
HostRoles host_roles(const View& view);

/// The roles that the hosts of each entry have, for the entries that the symptom's finding blames. `roles` are those
/// before the first fault. Two runs have the same targets if their faults hit other hosts with the same roles.
std::set<std::string> fault_targets(const Scenario& scenario, const Result& result, const Symptom& symptom,
                                    const HostRoles& roles);

}  // namespace kafkasim::sim
