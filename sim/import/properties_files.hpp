// Imports a list of client settings, from a properties file or from code.
#pragma once

#include <string>
#include <vector>

#include "sim/import/imported_config.hpp"
#include "sim/scenario/literals/properties.hpp"

namespace kafkasim::sim {

/// Whether a Java client or librdkafka has this setting.
bool is_client_setting(const std::string& name);

/// Adds each kind of client for which there is a specific setting, and returns whether one is a consumer. If the
/// settings do not decide, the words "producer", "consumer" and "rdkafka" in `hints` do. `source` is for comments.
bool read_clients(const std::vector<Property>& properties, const std::string& source, const std::string& hints,
                  ImportedConfig& imported);

}  // namespace kafkasim::sim
