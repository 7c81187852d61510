// Files in one go: written whole or an error with path and reason.
#pragma once

#include <cstddef>
#include <filesystem>
#include <string>
#include <string_view>

#include "sim/common/util/json_value.hpp"

namespace kafkasim::sim {

/// Throws OutputError with path and reason.
void write_file(const std::filesystem::path& path, std::string_view text);
/// The same, but an interruption leaves the old content whole.
void replace_file(const std::filesystem::path& path, std::string_view text);
/// Throws OutputError when it cannot be read.
std::string read_file(const std::filesystem::path& path);
/// At most the first `bytes` bytes. The result is empty if the file is not a regular file or cannot be read.
std::string read_first_bytes(const std::filesystem::path& path, std::size_t bytes);
/// The result is absent if the file is missing or is not valid JSON.
JsonValue read_json(const std::filesystem::path& file);

}  // namespace kafkasim::sim
