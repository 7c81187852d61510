// Parses the floating-point values of Kafka settings as Java does.
#pragma once

#include <optional>
#include <string_view>

namespace kafkasim::sim {

/// Like Java's Double.valueOf, accepts `0.5`, `.5`, `1.79E308` and `3d`. A value that is too large becomes infinite.
/// Returns nullopt if Java rejects the text. Hexadecimal numbers are not supported.
std::optional<double> read_java_double(std::string_view text);

}  // namespace kafkasim::sim
