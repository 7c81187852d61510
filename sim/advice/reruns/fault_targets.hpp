// What the faults of a run hit, and what they could hit instead. A change that takes a fault's target away, or that
// helps with only one target, avoids the fault and fixes nothing.
#pragma once

#include <cstddef>
#include <map>
#include <set>
#include <string>

#include "sim/advice/symptoms/symptom.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {

class View;

/// By host name: whether the host leads, replicates or consumes each topic.
using HostRoles = std::map<std::string, std::set<std::string>>;
HostRoles host_roles(const View& view);

/// The number of hosts of each fault, and their roles for the entries that the symptom's finding blames. `roles` are
/// those before the first fault. Two runs have the same targets if their faults hit other hosts with the same roles.
std::set<std::string> fault_targets(const Scenario& scenario, const Result& result, const Symptom& symptom,
                                    const HostRoles& roles);

/// The number of shifts that bring the faults to other targets. It is 0 if no fault names one of several, or if the
/// judged `expectation` names a target, because it then makes no claim about the others. It may be null.
std::size_t count_target_shifts(const Scenario& scenario, const Line* expectation);

/// Replaces each target with the one that comes `shift` places later among its kind. All entries move alike, so those
/// with the same target still have the same one.
void shift_targets(Node& timeline, const Scenario& scenario, std::size_t shift);

}  // namespace kafkasim::sim
