// Turns the variables, mounted files and start command of a Kafka container into settings, as its image does.
#pragma once

#include <cstdint>

#include "sim/import/compose/shell.hpp"

namespace kafkasim::sim::compose {

enum class ImageFamily : std::uint8_t {
  none,     // not a broker image, as far as its name tells
  unknown,  // a broker image with unknown rules
  apache,
  confluent,
  confluent_local,
  bitnami,
  wurstmeister,
  debezium,
};

ImageFamily family_of(std::string_view image);

/// Whether a variable that only brokers and controllers have is set.
bool has_node_variables(const Variables& variables);

/// Whether the call starts Kafka itself, without the start script of the image.
bool starts_server(const ShellCall& call);

/// Adds the node that the container runs.
void read_node(const Container& container, const ShellTrace& trace, ImportedConfig& imported);

}  // namespace kafkasim::sim::compose
