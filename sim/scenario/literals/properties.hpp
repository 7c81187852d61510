// Parses Java properties files, the format of Kafka's configuration files.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace kafkasim::sim {

struct Property {
  std::string key, value;  // UTF-8
  int line = 0, column = 0;
};

/// Parses as java.util.Properties reads a stream: Latin-1, continuation lines and escapes. If a key is repeated, the
/// last value is used. Unlike Java, it skips a byte order mark at the start.
std::vector<Property> parse_properties(std::string_view text);

/// Returns the key that directly follows a byte order mark, or "". Java reads the mark as part of that key.
std::string key_after_byte_order_mark(std::string_view text);

}  // namespace kafkasim::sim
