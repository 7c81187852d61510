// Reads a container: a Kafka node, a tool that creates topics, or a client.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/import/imported_config.hpp"

namespace kafkasim::sim {

/// Stands for the part of a text that the files do not determine, such as the value of a secret.
inline constexpr char kUnknownText = '\x1a';

/// A file or a folder that is mounted into a container.
struct ContainerMount {
  std::string target;               // the absolute path in the container
  std::string source;               // the path of the file or folder on this machine; empty if there is none
  std::optional<std::string> text;  // the content of a file that has no `source`, such as a key of a ConfigMap
};

/// A container after its platform has replaced the platform's own variables. Any text may contain kUnknownText.
struct Container {
  std::string label;  // its name in messages, such as "service web"; empty for a script or an environment file
  std::string image;
  Variables variables;
  std::vector<std::string> entrypoint, command;  // Kubernetes calls them `command` and `args`
  std::vector<ContainerMount> mounts;
  int count = 1;
};

/// Adds the nodes, topics and clients of a container, and lists the rest of what concerns Kafka. `imported.place` must
/// name the container. Returns whether it concerns Kafka.
bool read_container(const Container& container, ImportedConfig& imported);

}  // namespace kafkasim::sim
