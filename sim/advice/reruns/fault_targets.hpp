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

/// The assignments of each host, by the host's name. An assignment is "leads TOPIC", "replicates TOPIC" or "consumes
/// TOPIC".
using HostAssignments = std::map<std::string, std::set<std::string>>;
HostAssignments host_assignments(const View& view);

/// Describes the targets as a set of facts that start with the index of a timeline entry:
/// - "0 strikes host 0" and "0 strikes host 1" say that fault 0 strikes at least two hosts.
/// - "0 leads orders" gives an assignment of such a host. Only the entries that the finding blames have these facts.
/// No fact names a host. A rerun therefore has the same facts if its faults hit other hosts with the same assignments,
/// and it has avoided a fault if it lacks a fact. `assignments` describes the hosts before the first fault.
std::set<std::string> fault_targets(const Scenario& scenario, const Result& result, const Symptom& symptom,
                                    const HostAssignments& assignments);

}  // namespace kafkasim::sim
