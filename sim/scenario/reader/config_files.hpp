// Supports `config: server.properties`, that is, a Kafka properties file instead of a map of settings.
#pragma once

#include <string>

#include "sim/scenario/yaml/diagnostics.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {

/// Replaces each such file name in the tree, variants included, with the settings in the file. Relative paths start at
/// `folder`. Afterwards the tree is self-contained and includes Kafka's defaults for topics. Returns whether it
/// replaced anything.
bool expand_config_files(Diagnostics& diagnostics, Node& root, const std::string& folder);

/// Like expand_config_files() for the value of one path, such as `producers.p.config`.
bool expand_config_file(Diagnostics& diagnostics, std::string_view path, Node& value, const std::string& folder);

}  // namespace kafkasim::sim
