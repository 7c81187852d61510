// Recognizes files that the import cannot use. Each result says what the file seems to be and what to import instead.
#pragma once

#include <string>

#include "sim/import/readers.hpp"

namespace kafkasim::sim {

/// Describes a file that no reader may get, although it can contain the names of settings. Otherwise returns "".
std::string describe_foreign_file(const InputFile& file);

/// Describes a file that no reader accepts.
std::string describe_unknown_file(const InputFile& file);

/// Whether the file is YAML, and one of its top-level values is a text with lines such as `acks=all`.
bool has_property_blocks(const InputFile& file);

}  // namespace kafkasim::sim
