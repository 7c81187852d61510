// Variants and --set: paths laid over the tree of a scenario file before it is read.
#pragma once

#include <string>
#include <string_view>

#include "sim/scenario/change/change.hpp"
#include "sim/scenario/sections/context.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {

/// Puts `value` where the dotted `path` leads (`producers.checkout.config.acks`, `timeline.kill.for`). A map merges key
/// by key into a map; entries of the timeline are found by their id; everything behind `config.` is one setting's name.
/// What is wrong with the path is reported at `place`.
void set_path(Diagnostics& diagnostics, Node& root, std::string_view path, const Node& value, const Place& place);

/// The value that `--set` would replace at `path`. Its kind is `nothing` if the tree has none, or after an error.
Node value_at_path(Diagnostics& diagnostics, Node root, std::string_view path, const Place& place);

/// Applies a change that the command line's `option` has given. Its path can be a short key. Files that it names are
/// looked for in `folder`. The value `null` removes the key, also inside a map. A key that the tree lacks is no error.
void apply_change(Diagnostics& diagnostics, Node& root, const Change& change, const std::string& folder,
                  std::string_view option = "--set ");

}  // namespace kafkasim::sim
