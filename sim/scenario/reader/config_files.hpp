// `config: server.properties`: Kafka's own files in place of maps.
#pragma once

#include <string>

#include "sim/scenario/yaml/diagnostics.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {

/// Puts what such files say into the tree, below `cluster`, `topics`, `producers`, `consumers` and in variants; they
/// are looked for in `folder`. From then on the tree says everything that counts, Kafka's silent defaults of topics
/// included. True: there was one.
bool expand_config_files(Diagnostics& diagnostics, Node& root, const std::string& folder);

/// The same for the value of a path, such as `producers.p.config`.
bool expand_config_file(Diagnostics& diagnostics, std::string_view path, Node& value, const std::string& folder);

}  // namespace kafkasim::sim
