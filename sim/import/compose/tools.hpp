// Imports the topics, ACLs and quotas that Kafka's command-line tools create.
#pragma once

#include "sim/import/compose/shell.hpp"

namespace kafkasim::sim::compose {

/// Takes or lists a call of a Kafka tool. Returns false for other programs. `local_host` replaces localhost in the
/// tool's addresses.
bool read_tool_call(const ShellCall& call, const std::string& local_host, ImportedConfig& imported);

/// Reads a list such as "orders:3:1,payments:1:1:compact" from the variable `written`.
void read_topic_list(const std::string& list, const std::string& separators, const std::string& written,
                     ImportedConfig& imported);

}  // namespace kafkasim::sim::compose
