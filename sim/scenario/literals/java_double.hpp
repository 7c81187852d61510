// Numbers of Java's settings.
#pragma once

#include <optional>
#include <string_view>

namespace kafkasim::sim {

/// What Java's Double.valueOf makes of a text: `0.5`, `.5`, `1.79E308`, `3d`; what is too large is infinite. Nothing if
/// Java refuses it. Hexadecimal numbers are not read: nobody configures Kafka with them.
std::optional<double> read_java_double(std::string_view text);

}  // namespace kafkasim::sim
