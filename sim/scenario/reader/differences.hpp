// Describes how the variants of a scenario, and its clients, differ from each other, as in "acks=1, retries=0". The run
// summary shows this, so that it can be read without the scenario file.
#pragma once

#include <vector>

#include "sim/scenario/model/scenario.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {

/// Fills Scenario::traits. `trees` has the YAML tree of each scenario, with its variant and --set applied. `variants`
/// has the definition of each variant, or null for a scenario without one.
void describe_differences(std::vector<Scenario>& scenarios, const std::vector<Node>& trees,
                          const std::vector<const Field*>& variants);

/// Whether `path` names a setting of the classic group protocol in a `config` of `tree` that has
/// `group.protocol: consumer`. That protocol does not allow the setting.
bool is_excluded_by_protocol(const Node& tree, const std::string& path);

}  // namespace kafkasim::sim
