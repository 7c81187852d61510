// Short keys of --set and --vary: `acks` or `checkout.acks` for `producers.checkout.config.acks`.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/change/change.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {

/// The paths that a key stands for in the scenario `root`. A path that begins with a top-level key stands for itself,
/// and so does an unknown key. If only one section of the scenario writes the key, the other sections do not count.
/// A setting of both topics and the cluster means that of the only topic, or the default if no topic overrides it.
std::vector<std::string> paths_of_key(const Node& root, const std::string& key);

/// The only path of the key, or else the key itself.
std::string full_path(const Node& root, const std::string& key);

/// The shortest key that stands only for this path, whichever keys the scenario writes.
std::string shortest_key(const Node& root, const std::string& path);

/// The change with the shortest key for its path.
Change with_shortest_key(const Node& root, const Change& change);

}  // namespace kafkasim::sim
