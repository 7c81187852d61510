// A scenario as a YAML tree that can be edited, and that can be written as a file of its own.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/time.hpp"
#include "sim/scenario/change/overrides.hpp"
#include "sim/scenario/model/scenario.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {

/// The tree of one run. `scenario` is the variant that was read from `text` with `overrides`. The tree
/// includes the variant's settings, the seed and the content of properties files. Its `expect` has only `expectations`.
/// It has no variants, no questions and no values of unmodelled settings.
Node tree_of_run(const Scenario& scenario, const std::string& text, const Overrides& overrides,
                 const std::vector<ExpectLine>& expectations);

/// The tree as a file, with one line for each topic, client and timeline entry.
std::string scenario_text(const Node& root);

/// Seconds without trailing zeros, such as "5s" or "5.59702394s".
Node seconds_node(Duration time);
/// Returns nothing if the node is null, a range, or no duration.
std::optional<Duration> fixed_time(const Node* node);

/// Replaces the value of the key, or appends the key.
void set_field(Node& map, std::string_view key, Node value);

/// The FILE of a value `empirical(FILE)`. It is empty for other values.
std::string sample_file(const Node& node);

}  // namespace kafkasim::sim
