// Reads the text files that users write, with a size limit.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

namespace kafkasim::sim {

inline constexpr std::size_t kMaxFileBytes = std::size_t{1} << 20;

/// Returns the text with normalized line ends, or nullopt if the file is unreadable or larger than kMaxFileBytes.
std::optional<std::string> read_text_file(const std::string& path, std::size_t most_bytes = kMaxFileBytes);

/// Converts the line ends of a text that uses only CR, as classic Mac OS did, to LF.
void normalize_line_ends(std::string& text);

/// Explains to the user why read_text_file() failed for `path`.
std::string unreadable_reason(const std::string& path);

}  // namespace kafkasim::sim
