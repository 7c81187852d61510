// Spring Boot's words for Kafka's settings.
#pragma once

#include <string>
#include <string_view>

#include "sim/scenario/schema/kafka_settings.hpp"

namespace kafkasim::sim {

/// A path as Spring compares them: batch-size, batchSize and batch_size are one name. What stands below `properties`
/// are Kafka's own names and stays, without the brackets of [linger.ms].
std::string spring_path(std::string_view written);

/// The setting that a property of a producer or consumer stands for; "" = Spring has no such property.
std::string_view kafka_name(Section section, std::string_view property);

/// Spring's durations (5s, 1m, PT5S) and sizes (16KB) in Kafka's units.
std::string kafka_value(std::string_view setting, const std::string& value);

/// Keys, certificates, addresses, serializers.
bool is_about_connections(std::string_view property);

}  // namespace kafkasim::sim
