// Translates Spring Boot's property names and values to Kafka's.
#pragma once

#include <string>
#include <string_view>

#include "sim/scenario/schema/kafka_settings.hpp"

namespace kafkasim::sim {

/// Normalizes a property path as Spring does: batch-size, batchSize and batch_size are equal. The part after
/// `properties` or `configuration` is the name of a Kafka setting. It only loses brackets, as in [linger.ms].
std::string spring_path(std::string_view written);

/// Returns the path that an environment variable sets. With `spring`, SPRING_KAFKA_PRODUCER_BATCH_SIZE gives
/// spring.kafka.producer.batchsize.
std::string path_of_variable(std::string_view variable, bool spring);

/// Returns the Kafka setting for a normalized producer or consumer property, or "" if it is not in the table.
std::string_view kafka_name(Section section, std::string_view property);

/// Converts Spring's durations (5s, PT0.1S), sizes (16KB), booleans (on) and enums (READ-COMMITTED) to Kafka's form.
std::string kafka_value(std::string_view setting, const std::string& value);

/// Whether the property configures security, addresses, the client id, serializers or the admin client.
bool is_deployment_property(std::string_view property);

}  // namespace kafkasim::sim
