// Describes what the faults of a run hit. A change that takes a fault's target away avoids the fault and fixes nothing.
#pragma once

#include <cstddef>
#include <map>
#include <set>
#include <string>

#include "sim/advice/symptoms/symptom.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {

class View;

/// The roles of each host, by its name. A role is "leads TOPIC", "replicates TOPIC" or "consumes TOPIC".
using HostRoles = std::map<std::string, std::set<std::string>>;
HostRoles host_roles(const View& view);

/// Describes the targets as a set of facts that start with the index of a timeline entry:
/// - "0 strikes host 0" and "0 strikes host 1" say that fault 0 strikes at least two hosts.
/// - "0 leads orders" gives a role of such a host. Only the entries that the symptom's finding blames have these facts.
/// No fact names a host. A rerun therefore has the same facts if its faults hit other hosts with the same roles, and it
/// has avoided a fault if it lacks a fact. `roles` are the roles before the first fault.
std::set<std::string> fault_targets(const Scenario& scenario, const Result& result, const Symptom& symptom,
                                    const HostRoles& roles);

}  // namespace kafkasim::sim
