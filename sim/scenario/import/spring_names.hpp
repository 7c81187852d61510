// Translates Spring Boot's property names and values to Kafka's.
#pragma once

#include <string>
#include <string_view>

#include "sim/scenario/schema/kafka_settings.hpp"

namespace kafkasim::sim {

/// Normalizes a property path as Spring does: batch-size, batchSize and batch_size are equal. The part after
/// `properties` is the name of a Kafka setting. It stays unchanged, except that brackets as in [linger.ms] are removed.
std::string spring_path(std::string_view written);

/// Returns the Kafka setting for a normalized producer or consumer property, or "" if it is not in the table.
std::string_view kafka_name(Section section, std::string_view property);

/// Converts Spring's durations (5s, 1m, PT5S) and sizes (16KB) to the unit of the Kafka setting.
std::string kafka_value(std::string_view setting, const std::string& value);

/// Whether the property configures security, addresses, the client id, serializers or the admin client.
bool is_deployment_property(std::string_view property);

}  // namespace kafkasim::sim
