// Java properties, as Kafka's own files are written.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace kafkasim::sim {

struct Property {
  std::string key, value;  // UTF-8
  int line = 0, column = 0;
};

/// As java.util.Properties reads a stream: Latin-1, continuation lines, escapes; of equal keys the last counts.
/// A byte order mark at the start is left out.
std::vector<Property> parse_properties(std::string_view text);

/// The name behind such a mark, which Java takes for a part of it; "" = there is none.
std::string marked_name(std::string_view text);

}  // namespace kafkasim::sim
