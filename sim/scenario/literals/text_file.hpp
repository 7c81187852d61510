// Files that people write.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

namespace kafkasim::sim {

inline constexpr std::size_t kMaxFileBytes = std::size_t{1} << 20;

/// Its text, of at most kMaxFileBytes, with line ends; nullopt: it cannot be read, or is larger.
std::optional<std::string> read_text_file(const std::string& path);

/// Lines may end as on old Macs, too.
void mend_line_ends(std::string& text);

/// Why there is no text to be read.
std::string no_text(const std::string& path);

}  // namespace kafkasim::sim
