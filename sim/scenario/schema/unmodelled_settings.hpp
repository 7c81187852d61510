// Classifies the settings in real configuration files that the simulator does not model.
#pragma once

#include <string>
#include <string_view>

#include "sim/scenario/schema/kafka_settings.hpp"

namespace kafkasim::sim {

/// The error message if this valid value turns on a feature that is not modelled. Otherwise the result is empty.
std::string unmodelled_feature(const KafkaSetting& setting, std::string_view value);

/// Explains why a value that is valid in Kafka cannot be simulated. Returns "" if it can be simulated.
std::string unmodelled_value(Section section, std::string_view name, std::string_view value);

/// Whether a line with an unknown name still looks like a setting. Any other line may be the rest of a wrapped value,
/// such as a password, and must not be shown.
bool looks_like_setting(Section section, std::string_view name, std::string_view value);

/// Whether the setting configures connections, security, directories or metrics.
bool is_deployment_setting(std::string_view name);

/// Whether the setting applies to one named listener, as `listener.name.internal.ssl.keystore.location` does.
bool is_listener_setting(std::string_view name);

/// Whether the setting exists only in versions before Kafka 4.0.
bool was_removed(std::string_view name);

}  // namespace kafkasim::sim
